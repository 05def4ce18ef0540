package io.etcdprobe.core.incident.event;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A time range. For log lines without timestamps, it holds line positions instead ({@link
 * LineOrder}).
 *
 * @param fromNanos the start, in nanoseconds since the epoch
 * @param toNanos the end, in nanoseconds since the epoch
 */
public record TimeRange(long fromNanos, long toNanos) {

  private static final long SECOND = 1_000_000_000L;

  /**
   * The start and end of a time range.
   *
   * @param from the start; null if the log lines have no timestamps
   * @param to the end; null if the log lines have no timestamps
   */
  public record Moments(@Nullable Instant from, @Nullable Instant to) {}

  /** Returns the JSON form of this range. */
  @JsonValue
  public Moments summary() {
    return new Moments(moment(fromNanos), moment(toNanos));
  }

  /**
   * Creates a range from its JSON form. Times that are centuries away are clamped to the range of a
   * long.
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static TimeRange of(Moments moments) {
    return new TimeRange(nanos(moments.from), nanos(moments.to));
  }

  /** Returns the range between two times. */
  public static TimeRange of(Instant from, Instant to) {
    return new TimeRange(nanos(from), nanos(to));
  }

  /** Returns the start. */
  public Instant from() {
    return Instant.EPOCH.plusNanos(fromNanos);
  }

  /** Returns the end. */
  public Instant to() {
    return Instant.EPOCH.plusNanos(toNanos);
  }

  /** Returns the time between this range and another in nanoseconds. It is 0 if they overlap. */
  public double gapNanos(TimeRange other) {
    return Math.max(
        0, (double) Math.max(fromNanos, other.fromNanos) - Math.min(toNanos, other.toNanos));
  }

  private static @Nullable Instant moment(long nanos) {
    return LineOrder.is(nanos)
        ? null
        : Instant.ofEpochSecond(Math.floorDiv(nanos, SECOND), Math.floorMod(nanos, SECOND));
  }

  private static long nanos(@Nullable Instant moment) {
    if (moment == null) {
      return 0;
    }
    long seconds = moment.getEpochSecond();
    return Math.abs(seconds) < Long.MAX_VALUE / SECOND
        ? seconds * SECOND + moment.getNano()
        : seconds < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
  }

  /** Returns the length of the range in nanoseconds. */
  public double nanos() {
    return (double) toNanos - fromNanos;
  }

  /** Returns whether this range overlaps the given one, including its endpoints. */
  public boolean overlaps(long from, long to) {
    return toNanos >= from && fromNanos <= to;
  }

  /** Returns the smallest range that contains both ranges. */
  public TimeRange and(TimeRange other) {
    return new TimeRange(Math.min(fromNanos, other.fromNanos), Math.max(toNanos, other.toNanos));
  }

  /** Returns the intersection with the given range, which must overlap this one. */
  public TimeRange between(long from, long to) {
    long end = Math.min(toNanos, to);
    return new TimeRange(Math.min(end, Math.max(fromNanos, from)), end);
  }
}
