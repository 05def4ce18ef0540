package io.etcdprobe.fsync.host;

import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads this process's CPU time, memory use, thread count and file descriptor count. An unavailable
 * value is 0. Values from the kernel are cached for 5s, because reading them also costs CPU time.
 * Not thread-safe.
 */
public final class SelfReader {

  private static final long FRESH_NANOS = Duration.ofSeconds(5).toNanos();

  /** A snapshot of the values read from the kernel. */
  private record Kernel(
      long atNanos, long cpuNanos, long resident, long anonymous, int threads, int descriptors) {}

  private final PauseWatch pauses;
  private final ProcFs proc;
  private final Path self;
  private final double startSeconds;
  private @Nullable Kernel latest;

  /**
   * Creates a reader for the current process.
   *
   * @param pauses provides this process's delays and garbage collections
   */
  public SelfReader(PauseWatch pauses) {
    this(pauses, Path.of("/proc"));
  }

  SelfReader(PauseWatch pauses, Path proc) {
    this.pauses = pauses;
    this.proc = new ProcFs(proc);
    this.self = proc.resolve("self");
    this.startSeconds =
        ProcessHandle.current().info().startInstant().map(Instant::toEpochMilli).orElse(0L)
            / 1000.0;
  }

  private Kernel kernel() {
    String status = SmallFile.text(self.resolve("status"));
    return new Kernel(
        System.nanoTime(),
        cpuNanos(proc.ownStat()),
        kibibytes(status, "VmRSS:") * 1024,
        kibibytes(status, "RssAnon:") * 1024,
        (int) Math.min(Integer.MAX_VALUE, kibibytes(status, "Threads:")),
        descriptors());
  }

  /**
   * Returns the current resource usage.
   *
   * @param droppedEvents the number of events that the sidecar could not write. It is copied into
   *     the result
   * @param historyProblem why the sidecar cannot save its history, or null. It is copied too
   * @param afterCrash whether the previous sidecar crashed. It is copied too
   */
  public SelfReading read(long droppedEvents, @Nullable String historyProblem, boolean afterCrash) {
    Kernel kernel = latest;
    if (kernel == null || System.nanoTime() - kernel.atNanos >= FRESH_NANOS) {
      kernel = kernel();
      latest = kernel;
    }
    return new SelfReading(
        kernel.cpuNanos,
        kernel.resident,
        kernel.anonymous,
        kernel.threads,
        kernel.descriptors,
        pauses.collections(),
        pauses.collectionNanos(),
        pauses.longestDelayNanos(),
        droppedEvents,
        historyProblem,
        afterCrash,
        startSeconds);
  }

  /** Returns the sum of utime and stime. */
  static long cpuNanos(List<String> stat) {
    return stat.size() < 14 ? 0 : (number(stat.get(11)) + number(stat.get(12))) * ProcFs.TICK_NANOS;
  }

  /** Returns the value of a field in /proc/PID/status, in the unit that the file uses. */
  static long kibibytes(@Nullable String status, String name) {
    int at = status == null ? -1 : ("\n" + status).indexOf("\n" + name);
    if (status == null || at < 0) {
      return 0;
    }
    String rest = status.substring(at + name.length());
    int end = rest.indexOf('\n');
    String[] words = (end < 0 ? rest : rest.substring(0, end)).trim().split("\\s+", 2);
    return number(words[0]);
  }

  private static long number(String text) {
    boolean digits =
        !text.isEmpty() && text.length() <= 15 && text.chars().allMatch(c -> c >= '0' && c <= '9');
    return digits ? Long.parseLong(text) : 0;
  }

  /** Returns the number of open file descriptors, excluding the one used to list them. */
  private int descriptors() {
    int count = 0;
    try (DirectoryStream<Path> open = Files.newDirectoryStream(self.resolve("fd"))) {
      for (Path ignored : open) {
        count++;
      }
      return Math.max(0, count - 1);
    } catch (IOException | DirectoryIteratorException unreadable) {
      return 0;
    }
  }
}
