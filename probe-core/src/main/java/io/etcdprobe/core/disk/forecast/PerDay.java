package io.etcdprobe.core.disk.forecast;

import io.etcdprobe.core.common.json.Interval;
import org.jspecify.annotations.Nullable;

/**
 * What to expect of a day.
 *
 * @param point the estimate; null if fewer than three events were seen
 * @param ci95 its 95 % interval; the upper end is null if what was seen does not bound it
 */
public record PerDay(@Nullable Double point, Interval ci95) {

  /**
   * @throws IllegalArgumentException unless low, point and high are in this order
   */
  public PerDay {
    double middle = point == null ? ci95.low() : point;
    if (!(ci95.low() >= 0 && ci95.low() <= middle && middle <= ci95.high())) {
      throw new IllegalArgumentException("not in order: " + point + " within " + ci95);
    }
  }

  /**
   * @param high the upper end; null if what was seen does not bound it
   */
  public PerDay(@Nullable Double point, double low, @Nullable Double high) {
    this(point, new Interval(low, high == null ? Double.POSITIVE_INFINITY : high));
  }

  /** The lower end of the interval. */
  public double low() {
    return ci95.low();
  }

  /** The upper end of the interval; null if what was seen does not bound it. */
  public @Nullable Double high() {
    return ci95.bounded() ? (Double) ci95.high() : null;
  }

  /** Nothing can happen. */
  public static final PerDay NEVER = new PerDay(0.0, 0, 0.0);
}
