package io.etcdprobe.core.common.latency;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How many consecutive samples carry as much information as one independent sample.
 *
 * <p>Successive latencies are correlated, and a disk is slower in one second than in another. So
 * the parts of a measurement differ more than with independent latencies. Parts of about a tenth of
 * the measurement show correlation over shorter times (batch means; Law and Kelton, Simulation
 * Modeling and Analysis, 9.5.3). Correlation over longer times shows only between measurements.
 *
 * @param p50 for the median, 1 or more; null if the measurement was too short
 * @param p99 for the 99th percentile, 1 or more; null if the measurement was too short
 */
public record SampleDependence(@Nullable Double p50, @Nullable Double p99) {

  /** Unknown. */
  public static final SampleDependence UNKNOWN = new SampleDependence(null, null);

  /**
   * @throws IllegalArgumentException if one of them is below 1
   */
  public SampleDependence {
    if ((p50 != null && !(p50 >= 1)) || (p99 != null && !(p99 >= 1))) {
      throw new IllegalArgumentException("alike are 1 or more, not " + p50 + " and " + p99);
    }
  }

  /** Number of parts. Fewer make the variance too uncertain, more make the parts too short. */
  private static final int PIECES = 8;

  /** Fewest blocks. With fewer, the parts would be as short as the correlation. */
  static final int FEWEST = 20;

  /**
   * Measures one of the two.
   *
   * @param counts latencies in each block
   * @param over how many of them are in the tail in question, such as the slowest percent
   */
  static @Nullable Double of(long[] counts, long[] over) {
    double all = Arrays.stream(counts).sum();
    double part = Arrays.stream(over).sum() / all;
    double independent = all * part * (1 - part);
    if (counts.length < FEWEST || !(independent > 0)) {
      return null;
    }
    double[] surplus = new double[counts.length];
    Arrays.setAll(surplus, block -> over[block] - part * counts[block]);
    while (surplus.length / 2 >= PIECES) {
      surplus = joined(surplus);
    }
    return Math.max(1, variance(surplus) / independent);
  }

  /** The variance of the whole, by how much its blocks differ. */
  private static double variance(double[] surplus) {
    double squares = 0;
    for (double each : surplus) {
      squares += each * each;
    }
    return squares * surplus.length / (surplus.length - 1);
  }

  private static double[] joined(double[] surplus) {
    double[] joined = new double[(surplus.length + 1) / 2];
    for (int i = 0; i < surplus.length; i++) {
      joined[i / 2] += surplus[i];
    }
    return joined;
  }
}
