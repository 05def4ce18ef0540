package io.etcdprobe.cli.common;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses durations such as {@code 250ms}, {@code 8s}, {@code 1.5h} and {@code 1m40s}. The unit is
 * required.
 */
public final class DurationText implements ITypeConverter<Duration> {

  private static final String PART = "([0-9]{1,18}(?:\\.[0-9]{1,9})?)(ns|us|µs|ms|s|m|h|d)";
  private static final Pattern ONE_PART = Pattern.compile(PART);
  private static final Pattern FORM = Pattern.compile("[+-]?(?:" + PART + "){1,4}");
  private static final BigDecimal MAX_NANOS = new BigDecimal(365L * 86_400).movePointRight(9);

  @Override
  public Duration convert(String text) {
    if (!FORM.matcher(text).matches()) {
      throw new TypeConversionException(
          text.matches("[0-9.]+")
              ? "'" + text + "' has no unit. Use " + text + "s or " + text + "ms."
              : "'" + text + "' is not a duration. Use a value such as 250ms, 8s, 5m or 2h.");
    }
    BigDecimal nanos =
        ONE_PART
            .matcher(text)
            .results()
            .map(part -> new BigDecimal(part.group(1)).multiply(nanosOf(part.group(2))))
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    if (text.startsWith("-")) {
      throw new TypeConversionException("'" + text + "' is negative. Use 0s or more.");
    }
    if (nanos.compareTo(MAX_NANOS) > 0) {
      throw new TypeConversionException("'" + text + "' is longer than a year");
    }
    return Duration.ofNanos(nanos.longValue());
  }

  private static BigDecimal nanosOf(String unit) {
    return BigDecimal.valueOf(
        switch (unit) {
          case "ns" -> 1L;
          case "us", "µs" -> 1_000L;
          case "ms" -> 1_000_000L;
          case "s" -> 1_000_000_000L;
          case "m" -> 60_000_000_000L;
          case "h" -> 3_600_000_000_000L;
          default -> 86_400_000_000_000L;
        });
  }
}
