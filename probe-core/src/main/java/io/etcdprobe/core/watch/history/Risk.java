package io.etcdprobe.core.watch.history;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An observation which shows that a member is heading for trouble.
 *
 * @param member the member's name
 * @param nearMiss the longest stall of the last day; null unless that is the observation
 * @param recurrence the daily stall; null unless that is the observation
 * @param decline the slower fdatasync; null unless that is the observation
 */
public record Risk(
    String member,
    @Nullable NearMiss nearMiss,
    @Nullable Recurrence recurrence,
    @Nullable Decline decline) {

  /**
   * A stall of at least half the election timeout.
   *
   * @param stall the longest stall of the last day
   * @param election the election timeout, in nanoseconds
   */
  public record NearMiss(RecordedStall stall, Duration election) {}

  /**
   * Stalls at the same time of day.
   *
   * @param stalls the longest stall of each day that had one at that time, oldest first
   * @param days the number of days on which that time was watched, since the first of the stalls
   */
  public record Recurrence(List<RecordedStall> stalls, int days) {

    /** Copies the list. */
    public Recurrence {
      stalls = List.copyOf(stalls);
    }
  }

  /**
   * An fdatasync latency that has risen for at least most of a day. Each latency is the median of
   * the five-minute means.
   *
   * @param nowNanos the member's latency in the last day, in nanoseconds
   * @param beforeNanos its latency on its best earlier day with a similar load, in nanoseconds
   * @param daysAgo how many days ago that was, 1 to 6
   * @param peersNanos the latency of its slowest peer in the last day, in nanoseconds
   */
  public record Decline(long nowNanos, long beforeNanos, int daysAgo, long peersNanos) {}
}
