package io.etcdprobe.core.watch.history;

import java.time.Duration;
import java.util.List;

/**
 * One latency of one member over time.
 *
 * @param member the member's name
 * @param points oldest first
 */
public record LatencySeries(String member, List<Point> points) {

  /**
   * The slowest value of one time slot.
   *
   * @param age how long before the latest report it was measured
   * @param nanos the latency; NaN if the request failed
   */
  public record Point(Duration age, double nanos) {

    /** Returns whether the request failed, so that there is no latency. */
    public boolean failed() {
      return Double.isNaN(nanos);
    }
  }

  public LatencySeries {
    points = List.copyOf(points);
  }
}
