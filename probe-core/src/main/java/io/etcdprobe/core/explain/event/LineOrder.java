package io.etcdprobe.core.explain.event;

/**
 * The order of lines that have no times, as people paste them into tickets. It stands where others
 * have nanoseconds since the epoch: in the first hour of 1970, in which no cluster ran.
 */
public final class LineOrder {

  /** The place of the first line. */
  public static final long FIRST_NANOS = 1_000_000_000L;

  private static final long HOUR_NANOS = 3_600_000_000_000L;

  private LineOrder() {}

  /** Whether this is no time, but the place of a line. */
  public static boolean is(long nanos) {
    return nanos >= 0 && nanos < HOUR_NANOS;
  }
}
