package io.etcdprobe.cli.common;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a rate in operations per second, such as {@code 150}, {@code 0.5} or {@code max}. The
 * value {@code max} is returned as 0 and means that each operation starts as soon as the previous
 * one finishes.
 */
public final class RateText implements ITypeConverter<Double> {

  public static final double MAX = 0;

  /** The highest allowed rate, in operations per second. */
  public static final double HIGHEST_RATE = 1_000_000;

  /** The lowest allowed rate, in operations per second. */
  public static final double LOWEST_RATE = 0.001;

  @Override
  public Double convert(String text) {
    if (text.equals("max")) {
      return MAX;
    }
    if (!text.matches("[+-]?[0-9]{1,12}(\\.[0-9]{1,9})?")) {
      throw new TypeConversionException(
          "'" + text + "' is not a rate. Use a number per second, such as 150, or max.");
    }
    double rate = Double.parseDouble(text);
    if (rate < LOWEST_RATE || rate > HIGHEST_RATE) {
      throw new TypeConversionException(
          "'" + text + "' is not between 0.001 and 1000000 per second. Use max for no limit.");
    }
    return rate;
  }
}
