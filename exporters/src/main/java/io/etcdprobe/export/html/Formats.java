package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats values for the templates. */
public final class Formats {

  /** The dash that stands for an unknown value. */
  public static final String UNKNOWN = "\u2013";

  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private Formats() {}

  /** Formats a time with a precision of one second, such as {@code 2026-01-02 03:04:05 UTC}. */
  public static String utc(Instant time) {
    return UTC.format(time);
  }

  /** Formats a number with thousands separators, such as {@code 12,400,000}. */
  public static String grouped(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** Formats a latency in nanoseconds, or returns {@link #UNKNOWN} for null. */
  public static String latency(@Nullable Long nanos) {
    return nanos == null ? UNKNOWN : LatencyText.of(nanos);
  }
}
