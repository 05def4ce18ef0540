package io.etcdprobe.fsync.usage;

import io.etcdprobe.core.usage.Account;
import io.etcdprobe.core.usage.Amounts;
import io.etcdprobe.core.usage.Usage;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads what the control groups of this machine use: of version 2 io.stat, cpu.stat and
 * memory.current, of version 1 the files of blkio, cpuacct and memory. Everybody may read them, and
 * they have what processes did that have ended. A group's account has those of the groups inside,
 * which are taken off. So if the kernel has no account of a unit, its slice has it.
 */
final class GroupAccounts {

  /** More groups are not read. */
  private static final int MOST = 2000;

  private static final int DEEPEST = 12;

  /** The files of a group, without a look at each of them. */
  private static final Pattern FILE =
      Pattern.compile(
          "(?:cgroup|cpu|cpuacct|cpuset|io|blkio|memory|pids|hugetlb|rdma|misc|irq|freezer|devices"
              + "|dmem|net_cls|net_prio|perf_event)\\.(?!.*\\.?(?:slice|scope|service)$).*"
              + "|tasks|notify_on_release|release_agent");

  /** Parts of an account, each from a hierarchy. */
  private enum Source {
    UNIFIED("", "cgroup.controllers"),
    BLOCK("blkio", "blkio.throttle.io_service_bytes_recursive"),
    PROCESSOR("cpuacct", "cpuacct.usage"),
    MEMORY("memory", "memory.usage_in_bytes");

    private final String folder;
    private final String file;

    Source(String folder, String file) {
      this.folder = folder;
      this.file = file;
    }
  }

  /** Its groups, and how many links the folder had when they were listed. */
  private record Children(int links, List<Path> names) {}

  private final Path root;
  private final KernelFile file = new KernelFile();
  private final Map<Path, Children> listed = new HashMap<>();
  private Map<String, Amounts> known = new HashMap<>();
  private Map<String, Amounts> totals = new HashMap<>();
  private boolean hasRead;
  private long readAt;
  private boolean seesDisk;

  /**
   * @param root where the control groups are mounted
   */
  GroupAccounts(Path root) {
    this.root = root;
  }

  /** Whether the groups of the whole machine are there, with their use of disks. */
  boolean seesDisk() {
    return seesDisk;
  }

  /**
   * Reads all groups.
   *
   * @param disks numbers of the disks under etcd's data: {@code 259:0}
   * @return what was used since the last reading; nothing in the first one
   */
  List<Usage> read(long nanoTime, Set<String> disks) {
    totals = new HashMap<>();
    seesDisk = false;
    for (Source source : Source.values()) {
      Path top = root.resolve(source.folder);
      if (isOfMachine(top, source)) {
        walk(top, "", source, disks, 0);
        if (source == Source.BLOCK && file.read(top, source.file)) {
          // Newer kernels count only for disks that have had a limit.
          seesDisk &= block(file.text(), disks, "Write") > 0;
        }
      }
    }
    List<Usage> users = new ArrayList<>();
    if (hasRead) {
      Map<String, Amounts> own = new HashMap<>(2 * totals.size());
      totals.forEach(
          (group, total) -> {
            Amounts used = total.since(known.getOrDefault(group, Amounts.NONE));
            own.merge(group, used, Amounts::plus);
            String parent = group.substring(0, group.lastIndexOf('/'));
            own.merge(parent, used.negated(), Amounts::plus);
          });
      own.remove("");
      own.forEach((group, used) -> users.add(new Usage(new Account("", group), 0, readAt, used)));
    }
    known = totals;
    if (listed.size() > Source.values().length * MOST) {
      listed.clear();
    }
    hasRead = true;
    readAt = nanoTime;
    return users;
  }

  /** Whether this is the root of all groups, and not that of a container. */
  private static boolean isOfMachine(Path top, Source source) {
    return switch (source) {
      case UNIFIED ->
          Files.exists(top.resolve(source.file)) && !Files.exists(top.resolve("cgroup.type"));
      case BLOCK, PROCESSOR, MEMORY -> Files.exists(top.resolve("release_agent"));
    };
  }

  private void walk(Path folder, String group, Source source, Set<String> disks, int depth) {
    List<Path> inside = depth > DEEPEST ? List.of() : groupsIn(folder);
    if (!group.isEmpty()) {
      Amounts amounts = amounts(folder, source, disks);
      if (amounts != null) {
        totals.merge(group, amounts, Amounts::plus);
      }
    }
    for (Path name : inside) {
      if (totals.size() < MOST) {
        walk(folder.resolve(name), group + "/" + name, source, disks, depth + 1);
      }
    }
  }

  /** A folder has a link from each folder inside, so it is listed again only if that changed. */
  private List<Path> groupsIn(Path folder) {
    try {
      int links = (int) Files.getAttribute(folder, "unix:nlink");
      Children before = listed.get(folder);
      if (before != null && before.links == links && links > 1) {
        return before.names;
      }
      List<Path> names = links == 2 ? List.of() : list(folder);
      listed.put(folder, new Children(links, names));
      return names;
    } catch (IOException | DirectoryIteratorException gone) {
      listed.remove(folder);
      return List.of();
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    List<Path> names = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path each : files) {
        Path name = folder.relativize(each);
        if (!FILE.matcher(name.toString()).matches() && Files.isDirectory(each)) {
          names.add(name);
        }
      }
    }
    return names;
  }

  private @Nullable Amounts amounts(Path folder, Source source, Set<String> disks) {
    return switch (source) {
      case UNIFIED -> {
        boolean io = file.read(folder, "io.stat");
        seesDisk |= io;
        String text = io ? file.text() : "";
        long cpu = file.read(folder, "cpu.stat") ? Math.max(0, file.after("usage_usec")) : 0;
        long memory = file.read(folder, "memory.current") ? Math.max(0, file.after("")) : 0;
        yield new Amounts(
            unified(text, disks, "wbytes="), unified(text, disks, "rbytes="), cpu * 1000, memory);
      }
      case BLOCK -> {
        boolean io = file.read(folder, source.file);
        seesDisk |= io;
        String text = io ? file.text() : "";
        yield new Amounts(block(text, disks, "Write"), block(text, disks, "Read"), 0, 0);
      }
      case PROCESSOR ->
          file.read(folder, source.file) ? new Amounts(0, 0, Math.max(0, file.after("")), 0) : null;
      case MEMORY ->
          file.read(folder, source.file) ? new Amounts(0, 0, 0, Math.max(0, file.after(""))) : null;
    };
  }

  /** A sum of io.stat: {@code 259:0 rbytes=4096 wbytes=8192 rios=1 wios=2 dbytes=0 dios=0}. */
  static long unified(String stat, Set<String> disks, String key) {
    long sum = 0;
    for (String line : stat.split("\n", -1)) {
      String[] fields = line.split(" ", -1);
      if (disks.contains(fields[0])) {
        for (String field : fields) {
          sum += field.startsWith(key) ? number(field.substring(key.length())) : 0;
        }
      }
    }
    return sum;
  }

  /** A sum of blkio.throttle.io_service_bytes_recursive: {@code 259:0 Write 8192}. */
  static long block(String stat, Set<String> disks, String operation) {
    long sum = 0;
    for (String line : stat.split("\n", -1)) {
      String[] fields = line.split(" ", -1);
      if (fields.length == 3 && disks.contains(fields[0]) && fields[1].equals(operation)) {
        sum += number(fields[2]);
      }
    }
    return sum;
  }

  private static long number(String text) {
    try {
      return Math.max(0, Long.parseLong(text));
    } catch (NumberFormatException malformed) {
      return 0;
    }
  }
}
