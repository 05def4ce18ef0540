package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Account;
import io.etcdprobe.core.attribution.host.Amounts;
import io.etcdprobe.core.attribution.host.Usage;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the resource usage of this machine's cgroups. Uses io.stat, cpu.stat and memory.current on
 * cgroup v2, and the blkio, cpuacct and memory files on v1. Any user can read these counters, and
 * they include exited processes.
 *
 * <p>A cgroup's counters include the usage of its child cgroups, so that usage is subtracted. If
 * the kernel has no counters for a systemd unit, the usage is attributed to the slice that contains
 * the unit.
 */
final class GroupAccounts {

  /**
   * Maximum number of cgroups per hierarchy. The usage of a skipped cgroup is attributed to its
   * parent.
   */
  static final int MAX_CGROUPS = 2000;

  /**
   * Maximum length of a cgroup path. A container's path in nested Kubernetes has about 350
   * characters.
   */
  static final int MAX_PATH_LENGTH = 512;

  private static final int MAX_DEPTH = 12;

  /**
   * Matches the names of a cgroup's control files, so that they can be skipped without a stat call.
   */
  private static final Pattern FILE =
      Pattern.compile(
          "(?:cgroup|cpu|cpuacct|cpuset|io|blkio|memory|pids|hugetlb|rdma|misc|irq|freezer|devices"
              + "|dmem|net_cls|net_prio|perf_event)\\.(?!.*\\.?(?:slice|scope|service)$).*"
              + "|tasks|notify_on_release|release_agent");

  /** The cgroup hierarchies. Each provides some of the usage counters. */
  private enum Source {
    UNIFIED("", "cgroup.controllers"),
    BLOCK("blkio", "blkio.throttle.io_service_bytes_recursive"),
    CPU("cpuacct", "cpuacct.usage"),
    MEMORY("memory", "memory.usage_in_bytes");

    private final String dir;
    private final String file;

    Source(String dir, String file) {
      this.dir = dir;
      this.file = file;
    }
  }

  /** The child cgroups of a directory, and the directory's link count when they were listed. */
  private record Children(int links, List<String> names) {}

  /**
   * The counters of one cgroup hierarchy. {@code totals} maps each cgroup's path to its total
   * usage. {@code truncated} is true if some cgroups were skipped.
   */
  private record Tree(Map<String, Amounts> totals, boolean truncated) {}

  private final Path root;
  private final KernelFile file = new KernelFile();
  private Map<Path, Children> listed = new HashMap<>();
  private Map<Source, Tree> known = Map.of();
  private boolean hasRead;
  private long readAt;
  private boolean seesDisk;

  /**
   * Creates a reader for the cgroups below a directory.
   *
   * @param root the cgroup mount point
   */
  GroupAccounts(Path root) {
    this.root = root;
  }

  /** Returns whether the cgroups of the whole machine are visible and have disk I/O counters. */
  boolean seesDisk() {
    return seesDisk;
  }

  /**
   * Returns whether the last scan skipped cgroups because there were too many, or their paths were
   * too long or too deep.
   */
  boolean skipped() {
    return known.values().stream().anyMatch(Tree::truncated);
  }

  /**
   * Reads the counters of all cgroups.
   *
   * @param disks the device numbers of the disks that hold etcd's data, such as {@code 259:0}
   * @return the usage since the last call, or an empty list on the first call
   */
  List<Usage> read(long nanoTime, Set<String> disks) {
    Map<Source, Tree> trees = new EnumMap<>(Source.class);
    Map<Path, Children> listedBefore = listed;
    listed = new HashMap<>();
    seesDisk = false;
    for (Source source : Source.values()) {
      Path top = root.resolve(source.dir);
      if (isOfMachine(top, source)) {
        trees.put(source, walk(top, source, disks, listedBefore));
        if (source == Source.BLOCK && file.read(top, source.file)) {
          // Newer kernels keep cgroup v1 I/O counters only for disks that have had an I/O limit.
          seesDisk &= block(file.text(), disks, "Write") > 0;
        }
      }
    }
    List<Usage> users = new ArrayList<>();
    if (hasRead) {
      Map<String, Amounts> own = new HashMap<>();
      trees.forEach((source, tree) -> addOwnUse(tree, known.get(source), own));
      own.remove("");
      own.forEach((group, used) -> users.add(new Usage(new Account("", group), 0, readAt, used)));
    }
    known = trees;
    hasRead = true;
    readAt = nanoTime;
    return users;
  }

  private static void addOwnUse(Tree now, @Nullable Tree before, Map<String, Amounts> own) {
    now.totals.forEach((group, total) -> {
      Amounts earlier = before == null ? null : before.totals.get(group);
      if (earlier == null && before != null && before.truncated) {
        // The previous scan may have skipped this cgroup. We cannot tell how much of its usage is
        // recent, so none is counted.
        return;
      }
      Amounts used = total.since(earlier == null ? Amounts.NONE : earlier);
      own.merge(group, used, Amounts::plus);
      own.merge(group.substring(0, group.lastIndexOf('/')), used.negated(), Amounts::plus);
    });
  }

  /**
   * Returns whether a directory is the root cgroup of the whole machine. Returns false for a
   * container's cgroup.
   */
  private static boolean isOfMachine(Path top, Source source) {
    return switch (source) {
      case UNIFIED ->
          Files.exists(top.resolve(source.file)) && !Files.exists(top.resolve("cgroup.type"));
      case BLOCK, CPU, MEMORY -> Files.exists(top.resolve("release_agent"));
    };
  }

  /**
   * Reads a cgroup hierarchy level by level (breadth first). Otherwise one systemd slice with many
   * cgroups could use up {@link #MAX_CGROUPS} before the other slices are read.
   */
  private Tree walk(Path top, Source source, Set<String> disks, Map<Path, Children> listedBefore) {
    Map<String, Amounts> totals = new HashMap<>();
    boolean truncated = false;
    int room = MAX_CGROUPS;
    List<String> level = List.of("");
    for (int depth = 0; !level.isEmpty(); depth++) {
      List<String> next = new ArrayList<>();
      for (String group : level) {
        Path directory = resolve(top, group);
        if (directory == null) {
          continue;
        }
        Amounts amounts = group.isEmpty() ? null : amounts(directory, source, disks);
        if (amounts != null) {
          totals.put(group, amounts);
        }
        // Ask for one more cgroup than the limit allows. If we get it, we know that the limit was
        // exceeded.
        for (String name : groupsIn(directory, room + 1, listedBefore)) {
          if (room == 0 || depth > MAX_DEPTH) {
            truncated = true;
            break;
          }
          room--;
          if (group.length() + name.length() < MAX_PATH_LENGTH) {
            next.add(group + "/" + name);
          } else {
            truncated = true;
          }
        }
      }
      level = next;
    }
    return new Tree(totals, truncated);
  }

  /** Returns the directory of a cgroup, or null if the current locale cannot encode its name. */
  private static @Nullable Path resolve(Path top, String group) {
    try {
      return Path.of(top + group);
    } catch (InvalidPathException unmappable) {
      return null;
    }
  }

  /**
   * Returns the child cgroups of a directory. To save time, it reuses the previous list if two
   * conditions hold. The directory's link count must be unchanged, because it shows the number of
   * children. And every known child must still exist, because otherwise a new cgroup may have
   * replaced it.
   */
  private List<String> groupsIn(Path directory, int limit, Map<Path, Children> listedBefore) {
    try {
      int links = (int) Files.getAttribute(directory, "unix:nlink");
      if (links == 2) {
        return List.of();
      }
      Children children = listedBefore.get(directory);
      if (children == null
          || children.links != links
          || links < 2
          || children.names.size() >= limit
          || !children.names.stream().allMatch(name -> exists(directory, name))) {
        children = new Children(links, list(directory, limit));
      }
      if (children.names.size() < limit) {
        listed.put(directory, children);
      }
      return children.names;
    } catch (IOException | DirectoryIteratorException gone) {
      return List.of();
    }
  }

  private static boolean exists(Path directory, String name) {
    Path group = resolve(directory, "/" + name);
    return group != null && Files.exists(group);
  }

  private static List<String> list(Path directory, int limit) throws IOException {
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path each : files) {
        String name = String.valueOf(each.getFileName());
        if (!FILE.matcher(name).matches() && Files.isDirectory(each)) {
          names.add(name);
          if (names.size() == limit) {
            break;
          }
        }
      }
    }
    return names;
  }

  private @Nullable Amounts amounts(Path dir, Source source, Set<String> disks) {
    return switch (source) {
      case UNIFIED -> {
        boolean io = file.read(dir, "io.stat");
        seesDisk |= io;
        String text = io ? file.text() : "";
        long cpu = file.read(dir, "cpu.stat") ? Math.max(0, file.after("usage_usec")) : 0;
        long memory = file.read(dir, "memory.current") ? Math.max(0, file.after("")) : 0;
        yield new Amounts(
            unified(text, disks, "wbytes="), unified(text, disks, "rbytes="), cpu * 1000, memory);
      }
      case BLOCK -> {
        boolean io = file.read(dir, source.file);
        seesDisk |= io;
        String text = io ? file.text() : "";
        yield new Amounts(block(text, disks, "Write"), block(text, disks, "Read"), 0, 0);
      }
      case CPU ->
          file.read(dir, source.file) ? new Amounts(0, 0, Math.max(0, file.after("")), 0) : null;
      case MEMORY ->
          file.read(dir, source.file) ? new Amounts(0, 0, 0, Math.max(0, file.after(""))) : null;
    };
  }

  /**
   * Returns the total of one io.stat counter, such as wbytes, for the given disks. A line looks
   * like {@code 259:0 rbytes=4096 wbytes=8192 rios=1 wios=2 dbytes=0 dios=0}.
   */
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

  /**
   * Returns the total bytes of one operation, such as Write, for the given disks. The text comes
   * from blkio.throttle.io_service_bytes_recursive, where a line looks like {@code 259:0 Write
   * 8192}.
   */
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
