package io.etcdprobe.core.incident;

import java.time.Duration;
import java.time.Instant;

/**
 * How far back earlier problems count, and which of them deserve a warning. The numbers are our own
 * choice. An hour covers the time from an alert to a login, and a day covers nightly jobs.
 *
 * @param length how far back to look
 * @param chosen whether the user chose the length. Then every problem in the period is recent
 */
public record LookbackPeriod(Duration length, boolean chosen) {

  public static final LookbackPeriod DEFAULT = new LookbackPeriod(Duration.ofDays(1), false);

  /** A problem recurs if it happened in this many different hours of the period. */
  public static final int RECURRING = 3;

  /**
   * Returns the period that the user chose, as of the end of a check. It counts back from the
   * start, so that the time which the check takes does not shorten it.
   */
  public static LookbackPeriod chosen(Duration length, Instant start, Instant end) {
    // The end may come from a sidecar whose clock is behind.
    return new LookbackPeriod(
        end.isAfter(start) ? length.plus(Duration.between(start, end)) : length, true);
  }

  /** Returns the age up to which a single problem deserves a warning. */
  public Duration recent() {
    return chosen ? length : Duration.ofHours(1);
  }
}
