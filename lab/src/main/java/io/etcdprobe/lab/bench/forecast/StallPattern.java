package io.etcdprobe.lab.bench.forecast;

import java.io.IOException;
import java.util.SplittableRandom;

/**
 * Describes when a disk stalls and for how long. All disks of one {@link ForecastSetting} use the
 * same probability distributions, but each disk stalls at different times.
 */
sealed interface StallPattern {

  /** A disk that the block layer limits to {@code iops} writes per second. */
  record Throttled(int iops) implements StallPattern {}

  /**
   * A disk that stalls repeatedly. The stalls come in groups, and the stalls of one group follow
   * each other closely.
   *
   * @param meanGapMillis the mean time between two groups. These times are exponentially
   *     distributed.
   * @param train the number of stalls in one group
   * @param shortestMillis the minimum duration of a stall
   * @param moreMillis the mean extra duration of a stall. Each stall lasts the minimum duration
   *     plus a random extra duration.
   * @param law the probability distribution of the extra duration
   */
  record Freezing(
      int meanGapMillis, int train, int shortestMillis, int moreMillis, Distribution law)
      implements StallPattern {}

  /** The probability distribution of stall durations. */
  enum Distribution {
    FIXED,
    UNIFORM,
    EXPONENTIAL,
    /**
     * Most stalls are short, but a few are very long. This is a generalized Pareto distribution
     * with shape 0.3.
     */
    HEAVY
  }

  /**
   * Applies a stall pattern to a disk. Repeated stalls continue until the thread is interrupted.
   */
  static void run(StallPattern stalls, StallingDisk disk, SplittableRandom random)
      throws IOException, InterruptedException {
    switch (stalls) {
      case Throttled throttled -> disk.limitWrites(throttled.iops);
      case Freezing freezing -> freeze(freezing, disk, random);
    }
  }

  private static void freeze(Freezing stalls, StallingDisk disk, SplittableRandom random)
      throws IOException, InterruptedException {
    while (true) {
      Thread.sleep(Math.round(stalls.meanGapMillis * random.nextExponential()));
      for (int i = 0; i < stalls.train; i++) {
        if (i > 0) {
          Thread.sleep(random.nextLong(20, 150));
        }
        disk.limitWrites(1);
        try {
          Thread.sleep(Math.round(stalls.shortestMillis + more(stalls, random)));
        } finally {
          disk.limitWrites(0);
        }
      }
    }
  }

  private static double more(Freezing stalls, SplittableRandom random) {
    double mean = stalls.moreMillis;
    return switch (stalls.law) {
      case FIXED -> mean;
      case UNIFORM -> 2 * mean * random.nextDouble();
      case EXPONENTIAL -> mean * random.nextExponential();
      // The mean of a generalized Pareto distribution is scale / (1 - shape). The shape is 0.3, so
      // the scale must be mean * 0.7.
      case HEAVY -> mean * 0.7 * Math.expm1(0.3 * random.nextExponential()) / 0.3;
    };
  }
}
