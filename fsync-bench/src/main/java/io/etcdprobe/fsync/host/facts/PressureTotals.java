package io.etcdprobe.fsync.host.facts;

import org.jspecify.annotations.Nullable;

/**
 * The totals from one file in /proc/pressure, in microseconds since boot.
 *
 * @param some the time in which at least one task was waiting
 * @param full the time in which all tasks were waiting, or 0 if the kernel does not count it
 */
public record PressureTotals(long some, long full) {

  /** Parses the text of a file in /proc/pressure. Returns null if the text is malformed. */
  public static @Nullable PressureTotals parse(String pressure) {
    long some = -1;
    long full = 0;
    for (String line : pressure.split("\n", -1)) {
      int at = line.indexOf("total=");
      if (at < 0) {
        continue;
      }
      long total;
      try {
        total = Long.parseLong(line.substring(at + "total=".length()).trim());
      } catch (NumberFormatException malformed) {
        return null;
      }
      if (line.startsWith("some ")) {
        some = total;
      } else if (line.startsWith("full ")) {
        full = total;
      }
    }
    return some < 0 ? null : new PressureTotals(some, full);
  }

  public double someSince(PressureTotals earlier, long nanos) {
    return ratio(some - earlier.some, nanos);
  }

  public double fullSince(PressureTotals earlier, long nanos) {
    return ratio(full - earlier.full, nanos);
  }

  private static double ratio(long micros, long nanos) {
    return nanos <= 0 ? 0 : Math.clamp(micros * 1000.0 / nanos, 0.0, 1.0);
  }
}
