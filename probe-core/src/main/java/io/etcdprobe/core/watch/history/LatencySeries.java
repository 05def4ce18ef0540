package io.etcdprobe.core.watch.history;

import java.time.Duration;
import java.util.List;

/**
 * A time series of one kind of latency for one member.
 *
 * @param member the member's name
 * @param points the values, oldest first
 */
public record LatencySeries(String member, List<Point> points) {

  /**
   * The highest latency in one time slot.
   *
   * @param age the time from the measurement to the latest report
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
