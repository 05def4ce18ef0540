package io.etcdprobe.lab.bench.parts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The resources that a process has used.
 *
 * @param anonymousKib the resident memory that is not backed by a file, in KiB
 * @param residentKib the total resident memory, in KiB
 * @param cpuSeconds the user and system CPU time, in seconds
 * @param writtenBytes the bytes that the process caused to be written to disk
 */
public record ProcessUsage(
    long anonymousKib,
    long residentKib,
    long threads,
    long descriptors,
    double cpuSeconds,
    long writtenBytes) {

  /**
   * The value of {@code sysconf(_SC_CLK_TCK)}, which is 100 on every Linux platform that Java
   * supports.
   */
  private static final double TICKS_PER_SECOND = 100;

  /** Reads the current resource usage of a process from /proc. */
  public static ProcessUsage of(long pid) throws IOException {
    Path proc = Path.of("/proc", Long.toString(pid));
    List<String> status = Files.readAllLines(proc.resolve("status"));
    String stat = Files.readString(proc.resolve("stat"));
    String[] after = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    // In proc(5), utime and stime are fields 14 and 15. The array starts after the process name, at
    // field 3, so their indexes are 11 and 12.
    double ticks = Double.parseDouble(after[11]) + Double.parseDouble(after[12]);
    return new ProcessUsage(
        number(status, "RssAnon:"),
        number(status, "VmRSS:"),
        number(status, "Threads:"),
        descriptors(proc),
        ticks / TICKS_PER_SECOND,
        number(Files.readAllLines(proc.resolve("io")), "write_bytes:"));
  }

  private static long descriptors(Path proc) throws IOException {
    try (Stream<Path> open = Files.list(proc.resolve("fd"))) {
      return open.count();
    }
  }

  private static long number(List<String> lines, String key) throws IOException {
    for (String line : lines) {
      if (line.startsWith(key)) {
        return Long.parseLong(line.substring(key.length()).strip().split(" ", 2)[0]);
      }
    }
    throw new IOException("no " + key);
  }
}
