package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;

/**
 * How long the burst at the end of a paced run lasts: writes back to back, which show how many of
 * them the disk makes durable in a second.
 */
public final class Burst {

  /** No burst is longer. */
  public static final long MOST_NANOS = 10_000_000_000L;

  /**
   * No burst writes more: half a segment of etcd's write-ahead log, for which the segments of the
   * paced run have room.
   */
  public static final long MOST_BYTES = 32_000_000;

  private Burst() {}

  /**
   * Returns the longest burst after a run, nanoseconds: a fifth of the run, as a user who gives a
   * short {@code --duration} wants a short run.
   *
   * @param durationNanos longest paced time; 0 for no limit
   */
  public static long mostNanos(long durationNanos) {
    return durationNanos == 0 ? MOST_NANOS : Math.min(MOST_NANOS, durationNanos / 5);
  }

  /**
   * Whether more writes would not change the judgement. A moment proves little, and a disk may let
   * a burst through for some seconds, so no burst ends before {@link EarlyEnd#LEAST_TO_PASS_NANOS}.
   *
   * @param rate of the burst so far
   */
  public static boolean isDecided(SequentialIops rate, Limits limits) {
    return rate.nanos() >= EarlyEnd.LEAST_TO_PASS_NANOS
        && RateJudge.certain(rate, limits) != Status.UNKNOWN;
  }
}
