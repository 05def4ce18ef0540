package io.etcdprobe.fsync.host.look;

import io.etcdprobe.core.look.Seen;
import io.etcdprobe.core.look.Share;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads all processes once, as ps does. It does not read their memory, which can block.
 *
 * @param proc the mount point of the proc file system
 */
public record Processes(Path proc) {

  /** Reads this machine. */
  public static final Processes SYSTEM = new Processes(Path.of("/proc"));

  private static final Duration SAMPLE = Duration.ofMillis(500);

  private static final Pattern HELD = Pattern.compile("(?m)^Rss(?:Anon|Shmem):\\s+(\\d{1,15})");

  /** The position of utime in {@link ProcFs#statFields}. stime follows it. */
  private static final int USER_TIME = 11;

  /**
   * One file descriptor.
   *
   * @param link its entry in /proc
   * @param target its path, or a text such as {@code socket:[123]}
   */
  record OpenFile(long pid, Path link, String target) {}

  /** Returns the CPUs that the busiest processes use during half a second. */
  public Seen busiest() throws InterruptedException {
    long start = System.nanoTime();
    Map<Long, Long> before = new HashMap<>();
    others().forEach(pid -> before.put(pid, ticks(pid)));
    Thread.sleep(SAMPLE);
    double ticks = (double) (System.nanoTime() - start) / ProcFs.TICK_NANOS;
    return Seen.of(
        others()
            .map(pid -> share(pid, (ticks(pid) - before.getOrDefault(pid, 0L)) / ticks))
            .filter(each -> each.amount() > 0));
  }

  /** Returns the bytes that the largest processes hold, without the page cache. */
  public Seen largest() {
    return Seen.of(
        others()
            .map(pid ->
                share(
                    pid,
                    HELD.matcher(text(pid, "status"))
                        .results()
                        .mapToDouble(each -> 1024.0 * Long.parseLong(each.group(1)))
                        .sum()))
            .filter(each -> each.amount() > 0));
  }

  /** Returns the processes with a name. */
  public Seen named(String name) {
    return Seen.of(others().map(pid -> share(pid, 1)).filter(each -> each.name().equals(name)));
  }

  /**
   * Returns whether a socket is known to belong to another program than etcd. An etcd with an
   * unusual name is recognized by its open database.
   */
  public boolean isOtherProgram(long socket, Duration limit) {
    Set<Long> holders = new HashSet<>();
    Set<Long> members = new HashSet<>();
    openFiles(System.nanoTime() + limit.toNanos())
        .forEach(each -> {
          if (each.target().equals("socket:[" + socket + "]")) {
            holders.add(each.pid());
          } else if (each.target().endsWith("/member/snap/db")) {
            members.add(each.pid());
          }
        });
    return !holders.isEmpty()
        && holders.stream()
            .noneMatch(
                pid -> members.contains(pid) || share(pid, 0).name().matches("(etcd|k3s).*"));
  }

  Share share(long pid, double amount) {
    return new Share(text(pid, "comm"), pid, amount);
  }

  /** Returns the file descriptors of all processes, until a time on the monotonic clock. */
  Stream<OpenFile> openFiles(long untilNanos) {
    return pids()
        .flatMap(pid -> {
          Path directory = proc.resolve(pid + "/fd");
          return names(directory).map(each -> open(pid, directory.resolve(each)));
        })
        .takeWhile(_ -> System.nanoTime() - untilNanos < 0);
  }

  private static OpenFile open(long pid, Path link) {
    try {
      return new OpenFile(pid, link, Files.readSymbolicLink(link).toString());
    } catch (IOException closed) {
      return new OpenFile(pid, link, "");
    }
  }

  private Stream<Long> others() {
    long own = ProcessHandle.current().pid();
    return pids().filter(pid -> pid != own);
  }

  private Stream<Long> pids() {
    return names(proc).filter(each -> each.chars().allMatch(Character::isDigit)).map(Long::valueOf);
  }

  private static Stream<String> names(Path directory) {
    return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of);
  }

  private long ticks(long pid) {
    List<String> fields = ProcFs.statFields(text(pid, "stat"));
    return fields.size() <= USER_TIME + 1
        ? 0
        : Long.parseLong(fields.get(USER_TIME)) + Long.parseLong(fields.get(USER_TIME + 1));
  }

  private String text(long pid, String file) {
    return SmallFile.text(proc, pid + "/" + file);
  }
}
