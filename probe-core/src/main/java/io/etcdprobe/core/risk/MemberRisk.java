package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outlook of one member.
 *
 * @param name the member's name. From Prometheus, it is its pod or its instance
 * @param status warning if it is at risk, and unknown if there is too little data for an OK
 * @param concern why it is at risk; null if it is not
 * @param watched how much time its data covers, without restarts, in nanoseconds
 * @param latest the end of its data, in UTC; null without data
 * @param fsyncMeanNanos its mean WAL fdatasync in its last day, in nanoseconds; null without data
 * @param fsyncP99Nanos the upper bound of the bucket with the p99 of the same calls, in
 *     nanoseconds; null if unknown
 * @param timesSlower how many times as long its usual fdatasync takes as that of its fastest peer;
 *     null without a peer
 * @param stalls the stalls that keep coming; null if none do
 * @param past longer stalls that have not come back; null if there were none
 * @param trend the latest change that its data shows; null if there is none
 * @param change the comparison for {@code --changed-at}; null without that option
 * @param chartNanos its longest stall in each seventh of the period, in nanoseconds. It is 0 if
 *     there was none, and -1 without data. The list is empty if the data is too coarse
 */
public record MemberRisk(
    String name,
    Status status,
    @Nullable Concern concern,
    Duration watched,
    @Nullable Instant latest,
    @Nullable Long fsyncMeanNanos,
    @Nullable Long fsyncP99Nanos,
    @Nullable Double timesSlower,
    @Nullable Recurring stalls,
    @Nullable Past past,
    @Nullable Comparison trend,
    @Nullable Comparison change,
    List<Long> chartNanos) {

  /** Why a member is at risk. */
  public enum Concern implements Keyed {
    /** Stalls of half the election timeout or more keep coming. */
    LONG_STALLS,
    /** Shorter stalls take a noticeable share of the time. */
    FREQUENT_STALLS,
    /** Its disk has become slower than it was, and than a peer's. */
    SLOWER_DISK,
    /** Its disk is slow most of the time. */
    SLOW_DISK
  }

  /**
   * Stalls that keep coming. If they have changed, only the time since then counts.
   *
   * @param kind what the member waited for most of the time
   * @param count how many there were
   * @param perHour how many there were per hour
   * @param longestNanos the longest, in nanoseconds
   * @param margin the part of the election timeout that the longest left unused. It is negative if
   *     the stall was longer
   * @param electionsPerDay how many elections they can cause in a day as the leader. Use it to
   *     compare members, because a leader whose followers have drawn long timeouts loses fewer
   * @param latest about when the latest ended, in UTC
   * @param schedule their schedule; null if they show none
   * @param culprit the process or pod that a sidecar named for most of the longer ones; null if
   *     there is none
   * @param reason the reason that it measured for most of those; null if there is none, or it is
   *     only the disk itself
   */
  public record Recurring(
      Stalls.Kind kind,
      long count,
      double perHour,
      long longestNanos,
      double margin,
      double electionsPerDay,
      Instant latest,
      @Nullable Schedule schedule,
      @Nullable String culprit,
      @Nullable String reason) {}

  /**
   * The times at which stalls come.
   *
   * @param period the time from one run of stalls to the next, in nanoseconds
   * @param latest about when the latest run began, in UTC
   */
  public record Schedule(Duration period, Instant latest) {}

  /**
   * Stalls that have not come back.
   *
   * @param count how many took at least half as long as the longest
   * @param longestNanos the longest, in nanoseconds
   * @param latest about when the latest ended, in UTC
   */
  public record Past(long count, long longestNanos, Instant latest) {}

  /** Copies the list. */
  public MemberRisk {
    chartNanos = List.copyOf(chartNanos);
  }
}
