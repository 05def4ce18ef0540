package io.etcdprobe.core.common.stat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Against values that are printed in tables. */
class ComparisonStatisticsTest {

  @ParameterizedTest
  @CsvSource({"0.05, 7, 2.3646", "0.01, 7, 3.4995", "0.05, 1, 12.7062", "0.01, 30, 2.7500"})
  void shouldKnowStudentsDistribution(double error, double degrees, double distance) {
    assertThat(StudentT.twoSided(error, degrees)).isCloseTo(distance, within(1e-4));
  }

  /** 20 of 30 events: Clopper and Pearson's interval of the part is 0.4719 to 0.8271. */
  @Test
  void shouldBoundHowManyTimesAsOftenEventsCome() {
    assertThat(EventRatio.low(10, 1, 20, 1, 0.025)).isCloseTo(0.4719 / 0.5281, within(1e-3));
    assertThat(EventRatio.high(10, 1, 20, 1, 0.025)).isCloseTo(0.8271 / 0.1729, within(3e-3));
    assertThat(EventRatio.low(10, 2, 20, 1, 0.025)).isCloseTo(2 * 0.4719 / 0.5281, within(2e-3));
  }

  @Test
  void shouldNotBoundWhatWasNotSeen() {
    assertThat(EventRatio.low(3, 1, 0, 1, 0.025)).isZero();
    assertThat(EventRatio.high(0, 1, 3, 1, 0.025)).isInfinite();
  }
}
