package io.etcdprobe.fsync.host.facts;

import static io.etcdprobe.fsync.host.facts.SmallFile.text;

import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.fsync.posix.Errno;
import io.etcdprobe.fsync.posix.FileStatus;
import io.etcdprobe.fsync.posix.PosixException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a file system that takes no writes until it is mounted again. Both ext4 and XFS still show
 * "rw" and their free space then. This writes nothing, and needs no root.
 */
public record StoppedFileSystems(Path proc, Path sys) {

  /** Reads this machine. */
  public static final StoppedFileSystems SYSTEM =
      new StoppedFileSystems(Path.of("/proc"), Path.of("/sys"));

  /** The index of a process's start time among {@link ProcFs#statFields}. */
  private static final int START_TIME = 19;

  /** Returns the fault of the file system on a device, or null if none is visible. */
  @Nullable LayerFault find(@Nullable String type, String device, @Nullable Mount mount) {
    boolean stopped =
        "ext4".equals(type)
            ? aborted(device)
            : "xfs".equals(type) && mount != null && failsStat(mount.mountPoint());
    return stopped ? fault(type, device) : null;
  }

  /** Returns the fault for a file system that is known to have stopped. */
  public LayerFault fault(@Nullable String type, String device) {
    String number = text(sys.resolve("class/block").resolve(device), "dev");
    List<Mount> mounts =
        new ProcFs(proc)
            .ownMounts().stream().filter(each -> each.deviceNumber().equals(number)).toList();
    // Two commands cannot restore bind mounts or subvolumes, nor unmount the root directory.
    boolean simple =
        mounts.size() == 1
            && mounts.getFirst().root().getNameCount() == 0
            && mounts.getFirst().mountPoint().getNameCount() > 0;
    return new LayerFault(
        "ext4".equals(type) ? LayerFault.Kind.JOURNAL_ABORTED : LayerFault.Kind.SHUT_DOWN,
        device,
        simple ? mounts.getFirst().mountPoint().toString() : null,
        0);
  }

  /**
   * Linux 6.15 and later list the state among the options. Older kernels record an error when a
   * write finds the journal aborted, and that record outlasts the mount.
   */
  private boolean aborted(String device) {
    if (text(proc.resolve("fs/ext4").resolve(device), "options")
        .lines()
        .anyMatch(each -> each.equals("emergency_ro") || each.equals("shutdown"))) {
      return true;
    }
    Path state = sys.resolve("fs/ext4").resolve(device);
    return text(state, "last_error_func").equals("ext4_journal_check_start")
        && Cgroups.number(text(state, "last_error_time")) > mountSeconds(state);
  }

  /** Returns when the journal's thread started, or the largest value if that is not visible. */
  private long mountSeconds(Path state) {
    long task = Cgroups.number(text(state, "journal_task"));
    List<String> stat = ProcFs.statFields(text(proc, task + "/stat"));
    long boot =
        new ProcFs(proc)
            .lines("stat").stream()
                .filter(each -> each.startsWith("btime "))
                .mapToLong(each -> Cgroups.number(each.substring("btime ".length())))
                .findFirst()
                .orElse(0);
    return stat.size() <= START_TIME || boot <= 0
        ? Long.MAX_VALUE
        // Both parts are rounded down.
        : boot + Cgroups.number(stat.get(START_TIME)) * ProcFs.TICK_NANOS / 1_000_000_000 + 1;
  }

  private static boolean failsStat(Path mountPoint) {
    try {
      FileStatus.of(mountPoint);
      return false;
    } catch (PosixException failed) {
      return failed.number() == Errno.EIO.number();
    }
  }
}
