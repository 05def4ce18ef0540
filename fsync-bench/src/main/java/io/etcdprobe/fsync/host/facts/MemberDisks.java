package io.etcdprobe.fsync.host.facts;

import io.etcdprobe.core.common.storage.Layer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells whether an etcd member uses the disk of a directory.
 *
 * <p>etcd locks its current WAL file and the next one, with whole-file locks of the open file
 * description (client/pkg/fileutil/lock_linux.go). Such locks have no process, so /proc/locks shows
 * them to every user and in every container. Another program with two of them counts too.
 *
 * @param locks the path of /proc/locks
 */
public record MemberDisks(Path locks, TargetInspector mounts, StackReader stacks) {

  /** The instance for this machine. */
  public static final MemberDisks SYSTEM =
      new MemberDisks(
          Path.of("/proc/locks"), new TargetInspector(), StackReader.layoutOnly(Path.of("/sys")));

  private static final int LOCKS_OF_MEMBER = 2;

  /** The groups are the major and the minor number of the device, in hexadecimal. */
  private static final Pattern LOCK =
      Pattern.compile("\\d+: OFDLCK +ADVISORY +WRITE +-1 (\\p{XDigit}+):(\\p{XDigit}+):\\d+ 0 EOF");

  /** Returns whether a member uses the directory's file system, or another one on the same disk. */
  public boolean inUse(Path directory) {
    try {
      Set<String> members = devices();
      Mount mount = members.isEmpty() ? null : mounts.mountOf(directory.toRealPath());
      if (mount == null) {
        return !members.isEmpty();
      }
      // A container's own file system does not say which disk it is on.
      return mount.type().equals("overlay")
          || members.contains(mount.deviceNumber())
          || members.stream()
              .anyMatch(each -> !Collections.disjoint(disks(onDevice(each)), disks(mount)));
    } catch (IOException unreadable) {
      // Without /proc or without the directory, the test itself fails with the reason.
      return false;
    }
  }

  /** Returns the devices that have the locks of a member, as {@code MAJOR:MINOR} in decimal. */
  private Set<String> devices() throws IOException {
    Map<String, Integer> counts = new HashMap<>();
    for (String line : Files.readAllLines(locks)) {
      Matcher lock = LOCK.matcher(line);
      if (lock.matches()) {
        String device =
            Integer.parseInt(lock.group(1), 16) + ":" + Integer.parseInt(lock.group(2), 16);
        counts.merge(device, 1, Integer::sum);
      }
    }
    counts.values().removeIf(count -> count < LOCKS_OF_MEMBER);
    return counts.keySet();
  }

  /** The member's mount may be in another namespace, but its device is enough to find the disks. */
  private static Mount onDevice(String number) {
    return new Mount(number, Path.of("/"), "", "", List.of());
  }

  private List<String> disks(Mount mount) {
    var stack = stacks.read(mount);
    return stack == null ? List.of() : stack.disks().stream().map(Layer::device).toList();
  }
}
