package io.etcdprobe.lab.bench.figures;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Computes ratios between two sets of latencies that were measured at the same time, second by
 * second. Noise on the machine affects both sets, so it cancels out. If the two programs took turns
 * instead, the noise would dominate the ratio.
 *
 * <p>The confidence interval comes from a block bootstrap. This method computes the ratio many
 * times, each time from a random selection of the measured seconds. A second may be selected more
 * than once, and both sets use the same selection. Whole seconds are selected because successive
 * latencies are correlated (Künsch, The jackknife and the bootstrap for general stationary
 * observations, 1989).
 */
public final class PairedRatio {

  private static final int DRAWS = 1000;
  private static final double CONFIDENCE = 0.95;

  private final Times ours;
  private final Times theirs;
  private final int[][] draws;

  /**
   * Makes the random selections of seconds (bootstrap samples) from which the confidence intervals
   * are computed.
   *
   * @param ours the latencies of the measured program, with one array per second
   * @param theirs the latencies of the reference program in the same seconds
   */
  public PairedRatio(List<long[]> ours, List<long[]> theirs, RandomGenerator random) {
    if (ours.size() != theirs.size()) {
      throw new IllegalArgumentException(ours.size() + " seconds beside " + theirs.size());
    }
    this.ours = new Times(ours);
    this.theirs = new Times(theirs);
    draws = new int[DRAWS][ours.size()];
    for (int[] draw : draws) {
      for (int second = 0; second < draw.length; second++) {
        draw[random.nextInt(draw.length)]++;
      }
    }
  }

  /**
   * A ratio with its 95% confidence interval. The values are NaN if there is too little data to
   * compare.
   *
   * @param ratio the measured program's value divided by the reference program's value. Both values
   *     are computed from all recorded latencies.
   */
  public record Estimate(double ratio, double atLeast, double atMost) {}

  /**
   * Computes a statistic, such as the mean, from a random selection of the measured seconds (a
   * bootstrap sample). If a second was selected n times, each of its latencies counts n times.
   */
  private interface Statistic {
    double of(Times times, int[] drawn);
  }

  /** Returns the ratio of the means. */
  public Estimate means() {
    return estimate(Times::mean);
  }

  /**
   * Returns the ratio of the latencies at a quantile.
   *
   * @param quantile the quantile, from 0 to 1
   */
  public Estimate quantiles(double quantile) {
    return estimate((times, drawn) -> times.quantile(drawn, quantile));
  }

  /**
   * Computes the fraction of each program's latencies that exceed the limit, and returns the ratio
   * of the two fractions.
   */
  public Estimate sharesOver(long limit) {
    return estimate((times, drawn) -> times.shareOver(drawn, limit));
  }

  private Estimate estimate(Statistic statistic) {
    int[] once = new int[draws[0].length];
    Arrays.fill(once, 1);
    double[] ratios =
        Arrays.stream(draws)
            .mapToDouble(drawn -> ratio(statistic, drawn))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    if (ratios.length < DRAWS / 2) {
      return new Estimate(ratio(statistic, once), Double.NaN, Double.NaN);
    }
    int outside = (int) (ratios.length * (1 - CONFIDENCE) / 2);
    return new Estimate(
        ratio(statistic, once), ratios[outside], ratios[ratios.length - 1 - outside]);
  }

  private double ratio(Statistic statistic, int[] drawn) {
    return RatioMedian.of(statistic.of(ours, drawn), statistic.of(theirs, drawn));
  }

  /** The latencies of one program, in ascending order. */
  private static final class Times {

    private final long[] times;

    /** The second in which each latency was measured. */
    private final int[] seconds;

    Times(List<long[]> bySecond) {
      List<long[]> all = new ArrayList<>();
      for (int second = 0; second < bySecond.size(); second++) {
        for (long time : bySecond.get(second)) {
          all.add(new long[] {time, second});
        }
      }
      all.sort(Comparator.comparingLong(each -> each[0]));
      times = all.stream().mapToLong(each -> each[0]).toArray();
      seconds = all.stream().mapToInt(each -> (int) each[1]).toArray();
    }

    private long count(int[] drawn) {
      long count = 0;
      for (int second : seconds) {
        count += drawn[second];
      }
      return count;
    }

    double mean(int[] drawn) {
      double sum = 0;
      for (int i = 0; i < times.length; i++) {
        sum += (double) times[i] * drawn[seconds[i]];
      }
      return sum / count(drawn);
    }

    double quantile(int[] drawn, double quantile) {
      long rank = (long) Math.ceil(quantile * count(drawn));
      for (int i = 0; i < times.length; i++) {
        rank -= drawn[seconds[i]];
        if (rank <= 0 && drawn[seconds[i]] > 0) {
          return times[i];
        }
      }
      return Double.NaN;
    }

    double shareOver(int[] drawn, long limit) {
      long over = 0;
      for (int i = times.length - 1; i >= 0 && times[i] > limit; i--) {
        over += drawn[seconds[i]];
      }
      return (double) over / count(drawn);
    }
  }
}
