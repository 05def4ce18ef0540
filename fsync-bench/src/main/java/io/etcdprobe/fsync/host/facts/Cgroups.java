package io.etcdprobe.fsync.host.facts;

import static io.etcdprobe.fsync.host.facts.SmallFile.text;

import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.stall.WaitDetail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the limits of a process's cgroups and their ancestors, in cgroup v1 and v2
 * (Documentation/admin-guide/cgroup-v1 and cgroup-v2.rst). Unreadable files give no limit.
 *
 * @param process the process's directory in /proc
 * @param mount the mount point of the cgroups
 */
public record Cgroups(Path process, Path mount) {
  private static final Pattern SYSTEM_UNIT =
      Pattern.compile("(?:[^/]+\\.slice/)*(?!user@)(\\w[\\w@.:-]*\\.(?:service|scope))");

  /** In cgroup v1, "no memory limit" is the largest multiple of the page size. */
  private static final long UNLIMITED_BYTES = Long.MAX_VALUE / 2;

  private static final List<String> MEMORY_LIMITS = List.of("high", "max", "limit_in_bytes");

  /**
   * A limit and its counter.
   *
   * @param perSecond for I/O, the writes or bytes that are allowed per second; otherwise 0
   * @param count for I/O, the writes or bytes so far; otherwise how often the limit was hit
   */
  public record Limit(WaitDetail detail, long perSecond, long count) {}

  /** Returns the directories of the cgroup for a controller and its ancestors, innermost first. */
  public List<Path> lineage(String controller) {
    Path top = mount;
    String group = null;
    for (String line : text(process, "cgroup").lines().toList()) {
      String[] fields = line.split(":", 3);
      if (fields.length == 3 && List.of(fields[1].split(",", -1)).contains(controller)) {
        top = mount.resolve(controller);
        group = fields[2];
        break;
      } else if (fields.length == 3 && fields[1].isEmpty()) {
        group = fields[2];
      }
    }
    List<Path> lineage = new ArrayList<>();
    for (Path at = group == null ? null : directory(top, group);
        at != null && at.startsWith(top);
        at = at.getParent()) {
      lineage.add(at);
    }
    return lineage;
  }

  private @Nullable Path directory(Path top, String group) {
    try {
      Path directory = Path.of(top + "/" + group).normalize();
      if (directory.startsWith(top) && Files.isDirectory(directory)) {
        return directory;
      }
    } catch (InvalidPathException notAPath) {
      return null;
    }
    // In a container, /proc may show the host's path, while the mount starts at our own cgroup.
    return process.endsWith("self") ? top : null;
  }

  /** Returns the system's unit that a cgroup is, given its path without the mount point. */
  public static Optional<String> unit(String group) {
    Matcher unit = SYSTEM_UNIT.matcher(group.replaceFirst("^/", ""));
    return unit.matches() ? Optional.of(unit.group(1)) : Optional.empty();
  }

  /** Returns the CPU quotas. */
  public List<Limit> cpuLimits() {
    return lineage("cpu").stream().flatMap(group -> cpuLimit(group).stream()).toList();
  }

  /** Returns the CPU quota that one cgroup sets. */
  public static Optional<Limit> cpuLimit(Path group) {
    List<String> max = ProcFs.fields(text(group, "cpu.max"));
    boolean v2 = max.size() == 2;
    long quota = number(v2 ? max.getFirst() : text(group, "cpu.cfs_quota_us"));
    long period = quota <= 0 ? 0 : number(v2 ? max.getLast() : text(group, "cpu.cfs_period_us"));
    if (period <= 0) {
      return Optional.empty();
    }
    WaitDetail detail =
        new WaitDetail(
            group.resolve(v2 ? "cpu.max" : "cpu.cfs_quota_us").toString(),
            LatencyText.significant((double) quota / period) + (quota == period ? " CPU" : " CPUs"),
            v2 ? "max" : "-1");
    return Optional.of(new Limit(detail, 0, after(text(group, "cpu.stat"), "", "nr_throttled ")));
  }

  /** Returns the cgroups of the containers with these IDs, below the top of a hierarchy. */
  public static List<Path> ofContainers(Path top, List<String> ids) {
    // With cgroup v1, "cpu" is usually a link to "cpu,cpuacct".
    return tree(top.resolve(".")).stream()
        .map(Path::normalize)
        .filter(each -> {
          String name = String.valueOf(each.getFileName());
          String id = Place.of(name).container();
          // CRI-O's monitor has a cgroup with the same ID.
          return id != null && ids.contains(id) && !name.contains("conmon");
        })
        .toList();
  }

  /**
   * The counters of a CPU quota, in nanoseconds.
   *
   * @param summed the throttled time, which the kernel adds up for each CPU
   * @param throttled the periods with any throttling
   * @param counted the periods in which the cgroup has run
   */
  public record CpuCounters(WaitDetail limit, long summed, long throttled, long counted) {

    /** Returns the throttling since an earlier reading. Both counters are upper limits for it. */
    public Throttling since(CpuCounters earlier) {
      return new Throttling(
          limit,
          Math.min(summed - earlier.summed, throttled - earlier.throttled),
          counted - earlier.counted);
    }
  }

  /** Reads the counters of one of the {@link #cpuLimits}. */
  public static CpuCounters counters(Limit cpu) {
    Path group = Path.of(cpu.detail().place()).resolveSibling("");
    String stat = text(group, "cpu.stat");
    List<String> max = ProcFs.fields(text(group, "cpu.max"));
    long period = 1000 * number(max.size() == 2 ? max.getLast() : text(group, "cpu.cfs_period_us"));
    return new CpuCounters(
        cpu.detail(),
        Math.max(1000 * after(stat, "", "throttled_usec "), after(stat, "", "throttled_time ")),
        cpu.count() * period,
        after(stat, "", "nr_periods ") * period);
  }

  /** Returns how long one of the {@link #cpuLimits} has throttled its cgroup. */
  public static Throttling throttling(Limit cpu) {
    return counters(cpu).since(new CpuCounters(cpu.detail(), 0, 0, 0));
  }

  /** Returns the memory limits. */
  public List<Limit> memoryLimits() {
    List<Limit> limits = new ArrayList<>();
    for (Path group : lineage("memory")) {
      for (String name : MEMORY_LIMITS) {
        long bytes = number(text(group, "memory." + name));
        boolean v1 = name.equals("limit_in_bytes");
        if (bytes > 0 && bytes < UNLIMITED_BYTES) {
          WaitDetail detail =
              new WaitDetail(
                  group.resolve("memory." + name).toString(),
                  ValueText.bytes((double) bytes),
                  v1 ? "-1" : "max");
          long hits =
              v1
                  ? number(text(group, "memory.failcnt"))
                  : after(text(group, "memory.events.local"), "", name + " ");
          limits.add(new Limit(detail, 0, hits));
        }
      }
    }
    return limits;
  }

  /**
   * Returns the limits on writes to a device.
   *
   * @param device the device's major and minor number, such as {@code 8:0}
   */
  public List<Limit> writeLimits(String device) {
    return lineage("blkio").stream().flatMap(group -> writeLimits(group, device).stream()).toList();
  }

  /** Returns the limits that one cgroup sets on writes to a device. */
  static List<Limit> writeLimits(Path group, String device) {
    List<Limit> limits = new ArrayList<>();
    String line = device + " ";
    for (boolean bytes : new boolean[] {false, true}) {
      String unit = bytes ? "bps" : "iops";
      String v1 = "blkio.throttle.write_" + unit + "_device";
      long max = after(text(group, "io.max"), line, "w" + unit + "=");
      boolean v2 = max > 0;
      long rate = v2 ? max : after(text(group, v1), line, "");
      if (rate > 0) {
        String counter = bytes ? "io_service_bytes" : "io_serviced";
        long used =
            v2
                ? after(text(group, "io.stat"), line, bytes ? "wbytes=" : "wios=")
                : after(text(group, "blkio.throttle." + counter + "_recursive"), line, "Write ");
        WaitDetail detail =
            new WaitDetail(
                group.resolve(v2 ? "io.max" : v1).toString(),
                bytes ? ValueText.bytes((double) rate) + "/s" : rate + " writes/s",
                line + (v2 ? "w" + unit + "=max" : "0"));
        limits.add(new Limit(detail, rate, used));
      }
    }
    return limits;
  }

  /** Returns how many evicted pages the process's cgroup has read again, or -1 if unknown. */
  public long reloadedPages() {
    String stat =
        lineage("memory").stream().findFirst().map(own -> text(own, "memory.stat")).orElse("");
    return Math.max(
        after(stat, "", "workingset_refault_file "), after(stat, "", "workingset_refault "));
  }

  /** Returns the innermost cgroup below another that has the most memory in use, or null. */
  public static @Nullable Path largestBelow(Path group) {
    return tree(group).stream()
        .skip(1)
        .filter(each -> !text(each, "cgroup.procs").isEmpty())
        .max(Comparator.comparingLong(Cgroups::heldBytes))
        .orElse(null);
  }

  /** Returns how many processes are visible in a cgroup and below it. */
  public static long processesIn(Path group) {
    return tree(group).stream().flatMap(each -> text(each, "cgroup.procs").lines()).count();
  }

  private static List<Path> tree(Path group) {
    try (Stream<Path> tree = Files.find(group, 6, (_, file) -> file.isDirectory())) {
      return tree.toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }

  /**
   * Returns the memory of a cgroup and those below it that the kernel cannot reclaim without swap.
   */
  public static long heldBytes(Path group) {
    String stat = text(group, "memory.stat");
    return Stream.of("anon ", "rss ", "total_rss ")
            .mapToLong(key -> after(stat, "", key))
            .reduce(0, Math::max)
        + Stream.of("shmem ", "total_shmem ")
            .mapToLong(key -> after(stat, "", key))
            .reduce(0, Math::max);
  }

  /** Returns the bytes that a cgroup and those below it have in swap, or -1 if unknown. */
  public static long swappedBytes(Path group) {
    long v2 = number(text(group, "memory.swap.current"));
    return v2 >= 0 ? v2 : after(text(group, "memory.stat"), "", "total_swap ");
  }

  /** Returns the lowest memory limit that a cgroup itself sets in bytes, or -1 if it sets none. */
  public static long memoryLimitBytes(Path group) {
    return MEMORY_LIMITS.stream()
        .mapToLong(name -> number(text(group, "memory." + name)))
        .filter(bytes -> bytes > 0 && bytes < UNLIMITED_BYTES)
        .min()
        .orElse(-1);
  }

  /**
   * Returns the innermost CPU weight that is less than a third of the default, or null. A pod that
   * requests 1 CPU can have 39 of 100.
   */
  public @Nullable WaitDetail lowCpuWeight() {
    for (Path group : lineage("cpu")) {
      boolean v2 = Files.exists(group.resolve("cpu.weight"));
      String file = v2 ? "cpu.weight" : "cpu.shares";
      long usual = v2 ? 100 : 1024;
      long weight = number(text(group, file));
      if (weight > 0 && weight < usual / 3) {
        return new WaitDetail(
            group.resolve(file).toString(),
            weight + " (the default is " + usual + ")",
            Long.toString(10 * usual));
      }
    }
    return null;
  }

  /** Returns the file that freezes the process, or null if it is not frozen. */
  public @Nullable WaitDetail freezer() {
    for (Path group : lineage("freezer")) {
      if (text(group, "cgroup.freeze").equals("1")) {
        return new WaitDetail(group.resolve("cgroup.freeze").toString(), "", "0");
      }
      if (text(group, "freezer.self_freezing").equals("1")) {
        return new WaitDetail(group.resolve("freezer.state").toString(), "", "THAWED");
      }
    }
    return null;
  }

  /** Returns the number that follows a word in the first line that has the prefix, or -1. */
  private static long after(String text, String prefix, String word) {
    for (String line : text.lines().filter(each -> each.startsWith(prefix)).toList()) {
      String rest = " " + line.substring(prefix.length()) + " ";
      int at = rest.indexOf(" " + word);
      int end = at < 0 ? -1 : rest.indexOf(' ', at + 1 + word.length());
      if (end >= 0) {
        return number(rest.substring(at + 1 + word.length(), end));
      }
    }
    return -1;
  }

  /** Parses the value of a cgroup file. Returns -1 if it is not a number. */
  public static long number(String text) {
    try {
      return text.isEmpty() || !Character.isDigit(text.charAt(0)) ? -1 : Long.parseLong(text);
    } catch (NumberFormatException malformed) {
      return -1;
    }
  }
}
