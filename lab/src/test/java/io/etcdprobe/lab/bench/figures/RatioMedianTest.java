package io.etcdprobe.lab.bench.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.Size;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class RatioMedianTest {

  @Test
  void medianIsMiddleValueOrMeanOfMiddleTwo() {
    assertThat(RatioMedian.median(9, 1, 2)).isEqualTo(2);
    assertThat(RatioMedian.median(4, 1, 2, 100)).isEqualTo(3);
    assertThat(RatioMedian.median()).isNaN();
  }

  @Test
  void undefinedRatioIsNaNAndIgnoredByMedian() {
    assertThat(RatioMedian.of(1, 0)).isNaN();
    assertThat(RatioMedian.of(Double.NaN, 1)).isNaN();
    assertThat(RatioMedian.median(Double.NaN, 3)).isEqualTo(3);
  }

  @Property
  void halfOfValuesAreOnEachSideOfMedian(
      @ForAll @Size(min = 1, max = 40) double @DoubleRange(min = 0, max = 1e9) [] values) {
    double median = RatioMedian.median(values);

    assertThat(Arrays.stream(values).filter(value -> value <= median).count() * 2)
        .isGreaterThanOrEqualTo(values.length);
    assertThat(Arrays.stream(values).filter(value -> value >= median).count() * 2)
        .isGreaterThanOrEqualTo(values.length);
  }

  @Test
  void confidenceIntervalOfMedianMatchesTextbookValues() {
    assertThat(RatioMedian.intervalOfMedian(1, 2, 3, 4, 5)).containsOnly(Double.NaN);
    assertThat(RatioMedian.intervalOfMedian(6, 1, 2, 3, 4, 5)).containsExactly(1, 6);
    assertThat(RatioMedian.intervalOfMedian(upTo(9))).containsExactly(2, 8);
    assertThat(RatioMedian.intervalOfMedian(upTo(20))).containsExactly(6, 15);
    assertThat(RatioMedian.intervalOfMedian(upTo(100))).containsExactly(40, 61);
    assertThat(RatioMedian.intervalOfMedian(upTo(5000))[0]).isBetween(2425.0, 2435.0);
  }

  @Property(tries = 50)
  void intervalContainsTrueMedianInMostRuns(@ForAll long seed) {
    Random random = new Random(seed);
    int held = 0;
    for (int i = 0; i < 200; i++) {
      double[] interval =
          RatioMedian.intervalOfMedian(random.doubles(31).map(any -> Math.exp(4 * any)).toArray());
      held += interval[0] <= Math.exp(2) && Math.exp(2) <= interval[1] ? 1 : 0;
    }
    assertThat(held).isGreaterThan(170);
  }

  private static double[] upTo(int values) {
    return IntStream.rangeClosed(1, values).asDoubleStream().toArray();
  }

  @Test
  void oneNoisyRoundChangesPooledRatioButNotMedianRatio() {
    RatioTable table = new RatioTable("title", "etcd", LatencyStatistic.MEAN);
    table.add(1, "probe", of(100_000), of(100_000));
    table.add(2, "probe", of(100_000), of(100_000));
    table.add(3, "probe", of(100_000), of(400_000));

    assertThat(table.medians("probe")[0]).isEqualTo(1, within(0.01));
    assertThat(table.table().text()).containsPattern("pooled +probe +0\\.500");
  }

  @Test
  void medianIsNaNForProgramWithoutMeasurements() {
    assertThat(new RatioTable("title", "etcd", LatencyStatistic.P50).medians("fio")[0]).isNaN();
  }

  private static Histogram of(long nanos) {
    Histogram histogram = LatencyRecorder.emptyHistogram();
    histogram.recordValue(nanos);
    return histogram;
  }
}
