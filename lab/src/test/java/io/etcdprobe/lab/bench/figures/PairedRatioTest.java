package io.etcdprobe.lab.bench.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.etcdprobe.lab.bench.figures.PairedRatio.Estimate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class PairedRatioTest {

  private static final int RUNS = 200;
  private static final int SECONDS = 20;
  private static final int IN_A_SECOND = 60;

  /** The latency of a sync without any noise, in nanoseconds. */
  private static final double BASE_LATENCY_NANOS = 1e6;

  @Test
  void ratioIsOneWhenBothSidesHaveSameNoisyLatencies() {
    Random random = new Random(1);
    List<long[]> times = seconds(random, disturbances(random), 1);

    PairedRatio ratio = new PairedRatio(times, times, random);

    assertThat(ratio.means()).isEqualTo(new Estimate(1, 1, 1));
    assertThat(ratio.quantiles(0.99)).isEqualTo(new Estimate(1, 1, 1));
  }

  /**
   * The test requires that the 95% confidence interval contains the true ratio in more than 88% of
   * the runs. It does not require 95%, because the interval comes from resampling one-second blocks
   * (a bootstrap). With few blocks, such an interval is slightly too narrow (Efron and Tibshirani,
   * 1993, chapter 14).
   */
  @Test
  void intervalContainsTrueRatioInMostRuns() {
    assertThat(held(1.2, PairedRatio::means)).isGreaterThan(0.88);
    assertThat(held(0.8, ratio -> ratio.quantiles(0.5))).isGreaterThan(0.88);
  }

  @Test
  void comparesHowOftenTwoProgramsExceedLatencyLimit() {
    List<long[]> ours = List.of(new long[] {1, 5, 5, 5}, new long[] {1, 1, 1, 5});
    List<long[]> theirs = List.of(new long[] {1, 1, 5, 5}, new long[] {1, 1, 1, 1});

    assertThat(new PairedRatio(ours, theirs, new Random(1)).sharesOver(1).ratio())
        .isCloseTo(2, within(1e-9));
  }

  @Test
  void ratioIsNaNWithoutBaselineSamplesAndRunsOfDifferentLengthAreRejected() {
    List<long[]> some = List.of(new long[] {1, 2}, new long[] {3});
    List<long[]> none = List.of(new long[0], new long[0]);

    assertThat(new PairedRatio(some, none, new Random(1)).means().ratio()).isNaN();
    assertThatThrownBy(() -> new PairedRatio(some, List.of(new long[0]), new Random(1)))
        .hasMessageContaining("2 seconds beside 1");
  }

  private static double held(double factor, Function<PairedRatio, Estimate> statistic) {
    long held = 0;
    double sum = 0;
    for (int run = 0; run < RUNS; run++) {
      Random random = new Random(run);
      double[] disturbances = disturbances(random);
      Estimate estimate =
          statistic.apply(
              new PairedRatio(
                  seconds(random, disturbances, factor), seconds(random, disturbances, 1), random));
      held += estimate.atLeast() <= factor && factor <= estimate.atMost() ? 1 : 0;
      sum += estimate.ratio();
    }
    assertThat(sum / RUNS).isCloseTo(factor, within(factor * 0.02));
    return (double) held / RUNS;
  }

  /**
   * Returns one random factor for each second of a run. All latencies in that second are multiplied
   * by the factor.
   */
  private static double[] disturbances(Random random) {
    return random.doubles(SECONDS).map(any -> Math.exp(2 * any)).toArray();
  }

  private static List<long[]> seconds(Random random, double[] disturbances, double factor) {
    List<long[]> seconds = new ArrayList<>();
    for (double disturbance : disturbances) {
      seconds.add(
          random
              .doubles(IN_A_SECOND)
              .mapToLong(
                  any -> (long) (BASE_LATENCY_NANOS * disturbance * factor * (0.7 + 0.6 * any)))
              .toArray());
    }
    return seconds;
  }
}
