package io.etcdprobe.core.disk.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.HeartbeatLaw;
import io.etcdprobe.core.disk.forecast.StallHistory.Spell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallForecasterTest {

  private static final ElectionTiming TIMING = ElectionTiming.DEFAULT;
  private static final double MILLI = 1e6;
  private static final double SECOND = 1e9;

  @Test
  void forecastsOnlyAnUpperLimitWhenNoStallWasSeen() {
    Forecast forecast =
        StallForecaster.of(new StallHistory(List.of(), (long) (60 * SECOND), 9000), TIMING, 3);

    // With no stalls in one minute, the upper confidence limit (Garwood) is 3.689 stalls per
    // minute. A day has 1,440 minutes, and each stall can delay the heartbeats to two followers.
    assertThat(forecast.leadershipLossesPerDay().point()).isNull();
    assertThat(forecast.leadershipLossesPerDay().low()).isZero();
    assertThat(forecast.leadershipLossesPerDay().high()).isCloseTo(3.689 * 1440, within(1.0));
    assertThat(forecast.lateHeartbeatsPerDay().high()).isCloseTo(2 * 3.689 * 1440, within(2.0));
    assertThat(forecast.lostWriteSecondsPerDay().high()).isNull();
    assertThat(forecast.basis()).isEqualTo(Forecast.Basis.NONE);
    assertThat(forecast.advice().changes()).isFalse();
    assertThat(forecast.advice().timing()).isEqualTo(TIMING);
  }

  @Test
  void forecastsOnlyAConfidenceIntervalWhenJustTwoStallsWereSeen() {
    Forecast forecast = StallForecaster.of(history(60, 1500, 1500), TIMING, 3);

    assertThat(forecast.stallsSeen()).isEqualTo(2);
    assertThat(forecast.leadershipLossesPerDay().point()).isNull();
    assertThat(forecast.leadershipLossesPerDay().low()).isPositive();
    assertThat(forecast.lateHeartbeatsPerDay().point()).isNull();
    assertThat(forecast.lostWriteSecondsPerDay().point()).isNull();
    assertThat(forecast.lostWriteSecondsPerDay().high()).isNull();
    assertThat(forecast.basis()).isEqualTo(Forecast.Basis.SEEN);
  }

  @ParameterizedTest
  @CsvSource({"3,0.4,400", "3,1.5,250", "5,1,300"})
  @Tag("slow")
  void confidenceIntervalsCoverTheTrueValuesInMostRuns(
      int members, double perSecond, double meanMillis) {
    Truth truth = truth(members, perSecond, meanMillis);
    int runs = 200;
    int late = 0;
    int lost = 0;
    int seconds = 0;
    for (int run = 0; run < runs; run++) {
      Forecast forecast =
          StallForecaster.of(poisson(run, 120, perSecond, meanMillis), TIMING, members);
      late += holds(forecast.lateHeartbeatsPerDay(), truth.late);
      lost += holds(forecast.leadershipLossesPerDay(), truth.losses);
      seconds += holds(forecast.lostWriteSecondsPerDay(), truth.seconds);
    }
    assertThat((double) late / runs).as("late heartbeats").isGreaterThan(0.92);
    assertThat((double) lost / runs).as("lost leaderships").isGreaterThan(0.92);
    assertThat((double) seconds / runs).as("seconds without writes").isGreaterThan(0.9);
  }

  @Test
  void forecastsLeadershipLossesFromStallsLongerThanAnyObserved() {
    Forecast forecast = StallForecaster.of(poisson(1, 600, 1, 130), TIMING, 3);
    Truth truth = truth(3, 1, 130);

    assertThat(forecast.basis()).isEqualTo(Forecast.Basis.FITTED);
    assertThat(forecast.leadershipLossesPerDay().point()).isNotNull();
    assertThat(holds(forecast.leadershipLossesPerDay(), truth.losses)).isEqualTo(1);
  }

  @Test
  void forecastsFromObservedLongStallsRatherThanFromAFittedDistribution() {
    SplittableRandom random = new SplittableRandom(1);
    List<Spell> spells = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      double millis = i < 97 ? 100.1 + 20 * random.nextExponential() : 2000;
      spells.add(new Spell((long) (random.nextDouble() * 3600 * SECOND), (long) (millis * MILLI)));
    }
    Forecast forecast =
        StallForecaster.of(new StallHistory(spells, (long) (3600 * SECOND), 540_000), TIMING, 3);

    assertThat(forecast.basis()).isEqualTo(Forecast.Basis.SEEN);
    assertThat(forecast.leadershipLossesPerDay().point()).isCloseTo(72.0, within(8.0));
  }

  @Test
  void neverForecastsMoreThan24HoursWithoutWritesPerDay() {
    List<Spell> spells = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      spells.add(new Spell((long) (i * 0.2 * SECOND), (long) (0.2 * SECOND)));
    }
    PerDay lost =
        StallForecaster.of(new StallHistory(spells, (long) (60 * SECOND), 300), TIMING, 3)
            .lostWriteSecondsPerDay();

    assertThat(lost.point()).isEqualTo(86_400);
    assertThat(lost.high()).isEqualTo(86_400);
  }

  @Test
  void fitsNoDistributionWhenStallLengthsFormTwoSeparateGroups() {
    List<Spell> spells = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(4);
    for (int i = 0; i < 200; i++) {
      double nanos = (i % 4 == 0 ? 600 : 110) * MILLI + random.nextDouble() * MILLI;
      spells.add(new Spell((long) (3 * i * SECOND), (long) nanos));
    }
    Forecast forecast =
        StallForecaster.of(new StallHistory(spells, (long) (600 * SECOND), 90_000), TIMING, 3);

    assertThat(forecast.basis()).isEqualTo(Forecast.Basis.NONE);
    assertThat(forecast.leadershipLossesPerDay().low()).isZero();
  }

  @Test
  void countsClusteredStallsAsOneEvent() {
    List<Spell> together = new ArrayList<>();
    List<Spell> apart = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(8);
    double at = 0;
    for (int burst = 0; burst < 12; burst++) {
      at += 40 * SECOND * random.nextExponential();
      for (int i = 0; i < 10; i++) {
        together.add(new Spell((long) (at + i * 0.35 * SECOND), (long) (300 * MILLI)));
        apart.add(new Spell((long) (random.nextDouble() * 600 * SECOND), (long) (300 * MILLI)));
      }
    }
    PerDay bursts = late(together);
    PerDay single = late(apart);

    assertThat(bursts.point()).isCloseTo(orZero(single.point()), withinPercentage(5));
    assertThat(width(bursts)).isGreaterThan(2 * width(single));
  }

  @Test
  void forecastsNoLeadershipLossForASingleMember() {
    Forecast forecast = StallForecaster.of(history(60, 1500, 1500, 3000), TIMING, 1);

    assertThat(forecast.basis()).isEqualTo(Forecast.Basis.NONE);
    assertThat(forecast.advice().changes()).isFalse();

    assertThat(forecast.leadershipLossesPerDay()).isEqualTo(PerDay.NEVER);
    assertThat(forecast.lateHeartbeatsPerDay()).isEqualTo(PerDay.NEVER);
    assertThat(forecast.lostWriteSecondsPerDay().point()).isCloseTo(6 * 1440.0, within(1.0));
  }

  @Test
  void recommendsAnElectionTimeoutThatToleratesTwiceTheLongestStall() {
    TimingAdvice advice = StallForecaster.of(history(60, 700, 1200), TIMING, 3).advice();

    assertThat(advice.changes()).isTrue();
    assertThat(advice.timing())
        .isEqualTo(new ElectionTiming(Duration.ofMillis(270), Duration.ofMillis(2700)));
    assertThat(advice.reason()).contains("1.2s", "2.4s");
  }

  @Test
  void recommendsNoSettingsWhenEvenTheMaximumElectionTimeoutIsTooShort() {
    TimingAdvice advice = StallForecaster.of(history(60, 30_000), TIMING, 3).advice();

    assertThat(advice.timing()).isNull();
    assertThat(advice.reason()).contains("no timing that etcd accepts");
  }

  @Property(tries = 300)
  void recommendedElectionTimeoutAlwaysToleratesTwiceTheLongestStall(
      @ForAll @IntRange(min = 1, max = 20_000) int millis,
      @ForAll @IntRange(min = 1, max = 500) int heartbeat,
      @ForAll @IntRange(min = 5, max = 40) int ticks) {
    ElectionTiming present =
        new ElectionTiming(Duration.ofMillis(heartbeat), Duration.ofMillis(heartbeat * ticks));
    TimingAdvice advice = StallForecaster.of(history(60, heartbeat + millis), present, 3).advice();
    ElectionTiming advised = advice.timing();

    assertThat(advised).isNotNull();
    assertThat(advice.changes()).isEqualTo(!advised.equals(present));
    assertThat(advised.leadershipAtRiskNanos())
        .isGreaterThanOrEqualTo((long) (2 * (heartbeat + millis) * MILLI));
    assertThat(advised.electionTicks()).isGreaterThanOrEqualTo(5);
  }

  @Property(tries = 50)
  void neverForecastsFewerLeadershipLossesWhenStallsGetLonger(
      @ForAll @IntRange(min = 100, max = 3000) int millis) {
    PerDay one =
        StallForecaster.of(history(60, millis, millis, millis), TIMING, 3).leadershipLossesPerDay();
    PerDay longer =
        StallForecaster.of(history(60, millis + 50, millis + 50, millis + 50), TIMING, 3)
            .leadershipLossesPerDay();

    assertThat(orZero(longer.high())).isGreaterThanOrEqualTo(orZero(one.high()) - 1e-9);
    assertThat(longer.low()).isGreaterThanOrEqualTo(one.low() - 1e-9);
  }

  @Test
  void rejectsAHistoryWithoutObservationTime() {
    assertThatThrownBy(() -> StallForecaster.of(StallHistory.NONE, TIMING, 3))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /**
   * The true numbers of late heartbeats, leadership losses and seconds without writes per day,
   * which a forecast should match.
   */
  private record Truth(double late, double losses, double seconds) {}

  private static Truth truth(int members, double perSecond, double meanMillis) {
    SplittableRandom random = new SplittableRandom(1);
    int samples = 100_000;
    long[] nanos = new long[samples];
    double[] times = new double[samples];
    double perDay = perSecond * 86_400;
    double late = 0;
    double seconds = 0;
    for (int i = 0; i < samples; i++) {
      nanos[i] = length(random, meanMillis);
      times[i] = perDay / samples;
      late += (members - 1) * HeartbeatLaw.late(nanos[i], TIMING) * times[i];
    }
    for (int i = 0; i < samples; i += 50) {
      seconds += ElectionLaw.outageNanos(nanos[i], TIMING, members) * 50 * times[i] / SECOND;
    }
    double losses = ElectionLaw.losses(nanos, times, TIMING, members);
    return new Truth(late - (members - 1) * losses, losses, seconds);
  }

  private static StallHistory poisson(
      long seed, double seconds, double perSecond, double meanMillis) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Spell> spells = new ArrayList<>();
    double at = 0;
    while (true) {
      at += random.nextExponential() / perSecond * SECOND;
      if (at > seconds * SECOND) {
        break;
      }
      spells.add(new Spell((long) at, length(random, meanMillis)));
    }
    return new StallHistory(spells, (long) (seconds * SECOND), (long) (150 * seconds));
  }

  private static long length(SplittableRandom random, double meanMillis) {
    return (long) ((100 + meanMillis * random.nextExponential()) * MILLI) + 1;
  }

  private static StallHistory history(double seconds, double... millis) {
    List<Spell> spells = new ArrayList<>();
    for (int i = 0; i < millis.length; i++) {
      long at = (long) ((i + 0.5) * seconds / millis.length * SECOND);
      spells.add(new Spell(at, (long) (millis[i] * MILLI)));
    }
    return new StallHistory(spells, (long) (seconds * SECOND), (long) (150 * seconds));
  }

  private static PerDay late(List<Spell> spells) {
    return StallForecaster.of(new StallHistory(spells, (long) (600 * SECOND), 90_000), TIMING, 3)
        .lateHeartbeatsPerDay();
  }

  private static int holds(PerDay expected, double truth) {
    return expected.low() <= truth && (expected.high() == null || truth <= expected.high()) ? 1 : 0;
  }

  private static double width(PerDay expected) {
    return orZero(expected.high()) - expected.low();
  }

  private static double orZero(@Nullable Double value) {
    return value == null ? 0 : value;
  }
}
