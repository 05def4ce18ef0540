package io.etcdprobe.core.incident.event;

/**
 * Represents the order of log lines that have no timestamps, such as lines pasted into a ticket.
 * Their positions are stored as timestamps in the first hour of 1970, when no cluster was running.
 */
public final class LineOrder {

  /**
   * The artificial time of the first line in a log without timestamps. Such times only keep the
   * lines in order.
   */
  public static final long FIRST_NANOS = 1_000_000_000L;

  private static final long HOUR_NANOS = 3_600_000_000_000L;

  private LineOrder() {}

  /**
   * Returns whether a time value is artificial. Lines in a log without timestamps get artificial
   * times, which only keep the lines in order.
   */
  public static boolean is(long nanos) {
    return nanos >= 0 && nanos < HOUR_NANOS;
  }
}
