package io.etcdprobe.core.common.json;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Types without parts. */
public enum Scalar implements JsonType {
  FLAG(boolean.class, Boolean.class),
  TEXT(String.class, String.class),

  /** A whole number in the range of an int. */
  SMALL(int.class, Integer.class),

  /** A whole number in the range of a long. */
  WHOLE(long.class, Long.class),

  /** Any number. One that is not finite is null in JSON. */
  NUMBER(double.class, Double.class),

  /** A moment, as a text in UTC. */
  MOMENT(Instant.class, Instant.class),

  /** A duration, as nanoseconds. */
  DURATION(Duration.class, Duration.class),

  /** Two numbers, of which the second is null if the data do not bound it. */
  INTERVAL(Interval.class, Interval.class);

  /** Up to here a long represents every whole double exactly. */
  private static final double LARGEST_WHOLE = 0x1p53;

  private final Class<?> plain;
  private final Class<?> boxed;

  Scalar(Class<?> plain, Class<?> boxed) {
    this.plain = plain;
    this.boxed = boxed;
  }

  static @Nullable Scalar of(Class<?> type) {
    for (Scalar scalar : values()) {
      if (scalar.plain == type || scalar.boxed == type) {
        return scalar;
      }
    }
    return null;
  }

  /** What stands for an unknown value where there is no null. */
  Object unknown(int number) {
    return switch (this) {
      case TEXT -> "";
      case SMALL -> number;
      case WHOLE -> (long) number;
      case NUMBER -> number == 0 ? Double.NaN : (double) number;
      case FLAG, MOMENT, DURATION, INTERVAL -> throw new IllegalStateException(this + " has none");
    };
  }

  @Override
  public @Nullable Object write(Object value) {
    return switch (value) {
      case Double number -> number(number);
      case Instant moment -> moment.toString();
      case Duration duration -> duration.toNanos();
      case Interval interval -> {
        List<@Nullable Object> ends = new ArrayList<>();
        ends.add(number(interval.low()));
        ends.add(number(interval.high()));
        yield ends;
      }
      default -> value;
    };
  }

  private static @Nullable Number number(double number) {
    if (!Double.isFinite(number)) {
      return null;
    }
    boolean whole = number == Math.rint(number) && Math.abs(number) <= LARGEST_WHOLE;
    return whole ? (Number) (long) number : (Number) number;
  }

  @Override
  public Object read(@Nullable Object json) throws MismatchException {
    return switch (this) {
      case FLAG, TEXT -> JsonType.expect(boxed, json);
      case SMALL -> {
        long number = whole(json);
        if (number != (int) number) {
          throw MismatchException.at(" cannot be " + number);
        }
        yield (int) number;
      }
      case WHOLE -> whole(json);
      case NUMBER -> JsonType.expect(Number.class, json).doubleValue();
      case MOMENT -> {
        try {
          yield Instant.parse(JsonType.expect(String.class, json));
        } catch (DateTimeException impossible) {
          throw MismatchException.impossible(impossible);
        }
      }
      case DURATION -> Duration.ofNanos(whole(json));
      case INTERVAL -> interval(JsonType.expect(List.class, json));
    };
  }

  private static long whole(@Nullable Object json) throws MismatchException {
    if (json instanceof Long || json instanceof Integer) {
      return ((Number) json).longValue();
    }
    throw MismatchException.kind();
  }

  private static Interval interval(List<?> ends) throws MismatchException {
    if (ends.size() != 2) {
      throw MismatchException.at(" has " + ends.size() + " ends instead of two");
    }
    double low = JsonType.expect(Number.class, ends.getFirst()).doubleValue();
    Object high = ends.getLast();
    try {
      return new Interval(
          low,
          high == null
              ? Double.POSITIVE_INFINITY
              : JsonType.expect(Number.class, high).doubleValue());
    } catch (IllegalArgumentException impossible) {
      throw MismatchException.impossible(impossible);
    }
  }
}
