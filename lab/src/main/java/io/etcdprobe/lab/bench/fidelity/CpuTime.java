package io.etcdprobe.lab.bench.fidelity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The CPU time since boot, from /proc/stat.
 *
 * @param all the clock ticks of all CPUs
 * @param idle the clock ticks in which a CPU was idle or only waiting for I/O
 */
record CpuTime(long all, long idle) {

  private static final Path STAT = Path.of("/proc/stat");
  private static final int IDLE = 4;
  private static final int WAITING = 5;

  /**
   * The index of the first guest field. Guest time is skipped because it is already included in
   * user time (see proc(5)).
   */
  private static final int GUESTS = 9;

  static CpuTime now() throws IOException {
    try (var lines = Files.lines(STAT)) {
      String[] fields = lines.findFirst().orElseThrow().split(" +", -1);
      long all = 0;
      for (int field = 1; field < Math.min(GUESTS, fields.length); field++) {
        all += Long.parseLong(fields[field]);
      }
      return new CpuTime(all, Long.parseLong(fields[IDLE]) + Long.parseLong(fields[WAITING]));
    }
  }

  /** Returns the CPU utilization between the time of these counters and now, from 0 to 1. */
  double untilNow() throws IOException {
    CpuTime now = now();
    return now.all == all ? 0 : 1 - (double) (now.idle - idle) / (now.all - all);
  }
}
