package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.json.Keyed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member before and after a time.
 *
 * @param time that time, in UTC
 * @param outcome how the member is after it
 * @param subject what has changed; null if nothing has
 * @param before the time before it, back to an earlier change for the worse
 * @param after the time after it
 * @param needs about how much more data a verdict needs, in nanoseconds; null unless waiting helps
 */
public record Comparison(
    Instant time,
    Outcome outcome,
    @Nullable Subject subject,
    Period before,
    Period after,
    @Nullable Duration needs) {

  /** The verdict. */
  public enum Outcome implements Keyed {
    BETTER,
    WORSE,
    /** Any difference may be chance. */
    SAME,
    TOO_LITTLE_DATA
  }

  /** What is compared. */
  public enum Subject implements Keyed {
    /** The time in which the member stalled. */
    STALLS,
    /** Its mean fdatasync, at a similar load. */
    FSYNC
  }

  /**
   * The numbers of one side.
   *
   * @param watched how much time the data covers, in nanoseconds
   * @param fsyncMeanNanos the mean WAL fdatasync, in nanoseconds; null without data
   * @param stalls the number of stalls
   * @param longestNanos the longest stall, in nanoseconds; 0 if there was none
   */
  public record Period(
      Duration watched, @Nullable Long fsyncMeanNanos, long stalls, long longestNanos) {

    static Period of(List<Slot> slots) {
      return new Period(
          Duration.ofSeconds(Math.round(Slot.seconds(slots))),
          slots.isEmpty() ? null : Math.round(Block.sum(slots).meanNanos()),
          slots.stream().flatMap(each -> each.stalls().stream()).mapToLong(Stalls::count).sum(),
          slots.stream().mapToLong(Slot::longestStallNanos).max().orElse(0));
    }
  }

  /** Returns whether the member is better or worse. */
  public boolean changed() {
    return outcome == Outcome.BETTER || outcome == Outcome.WORSE;
  }
}
