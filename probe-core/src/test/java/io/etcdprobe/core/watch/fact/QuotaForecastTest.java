package io.etcdprobe.core.watch.fact;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.window.DatabaseSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuotaForecastTest {

  private static final long SECOND = 1_000_000_000L;
  private static final double MB = 1e6;
  private static final double GB = 1e9;

  /** Gives the database bytes in use at each second. */
  private interface SizeCurve {
    double at(int second);
  }

  /** Returns the forecasts that a continuous watch would make every two seconds. */
  private static List<Optional<Growth>> forecasts(double quota, int seconds, SizeCurve curve) {
    List<DatabaseSize> sizes = new ArrayList<>();
    List<Optional<Growth>> forecasts = new ArrayList<>();
    for (int second = 0; second <= seconds; second += 2) {
      long now = second * SECOND;
      sizes.add(new DatabaseSize(now, curve.at(second)));
      sizes.removeIf(size -> now - size.nanos() > Growth.KEPT_NANOS);
      forecasts.add(QuotaForecast.of(sizes, quota));
    }
    return forecasts;
  }

  /**
   * Returns the time of the first warning in seconds, or -1 if there is none. A warning is a
   * forecast that the quota is reached in less than four hours.
   */
  private static int firstWarningSecond(double quota, int seconds, SizeCurve curve) {
    List<Optional<Growth>> forecasts = forecasts(quota, seconds, curve);
    for (int i = 0; i < forecasts.size(); i++) {
      if (forecasts.get(i).filter(each -> each.secondsLeft() < 4 * 3600).isPresent()) {
        return 2 * i;
      }
    }
    return -1;
  }

  /**
   * The database grows at a constant rate and is never compacted. The first case comes from a real
   * incident, and it reaches the quota after 81s.
   */
  @ParameterizedTest
  @CsvSource({"200, 2.4, 8", "2000, 10, 15", "2000, 4, 30", "2000, 1, 660", "8000, 1, 660"})
  void warnsEarlyWhenWritesRapidlyFillTheDatabase(double quotaMb, double mbPerSecond, int latest) {
    int quietSeconds = 400;

    int warningSecond =
        firstWarningSecond(
            quotaMb * MB,
            2000,
            second -> 5 * MB + mbPerSecond * MB * Math.max(0, second - quietSeconds));

    assertThat(warningSecond - quietSeconds).isBetween(8, latest + 2);
  }

  @Test
  void computesGrowthRateAndTimeLeft() {
    Growth forecast =
        forecasts(2 * GB, 720, second -> 100 * MB + 0.5 * MB * second).getLast().orElseThrow();

    assertThat(forecast.perSecond()).isBetween(0.499 * MB, 0.501 * MB);
    assertThat(forecast.secondsLeft()).isBetween(3070.0, 3090.0);
    assertThat(forecast.overNanos()).isEqualTo(600 * SECOND);
  }

  /**
   * Simulates the API server, which compacts every five minutes and keeps the last five minutes of
   * revisions. The writes start {@code phase} seconds after a compaction. They are too slow to ever
   * fill the quota.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 20, 60, 150, 240, 280, 298})
  void doesNotWarnIfCompactionKeepsUpWithTheLoad(int phase) {
    for (double mbPerSecond : new double[] {0.2, 2.9}) {
      int begin = 600 + phase;
      SizeCurve curve =
          second -> {
            int keptFrom = Math.max(begin, (second / 300 - 1) * 300);
            return 50 * MB + mbPerSecond * MB * Math.max(0, second - keptFrom);
          };

      assertThat(firstWarningSecond(2 * GB, 4200, curve)).as("%s MB/s", mbPerSecond).isEqualTo(-1);
    }
  }

  @Test
  void doesNotWarnIfTheWriteRateIsHigherForOnlyOneMinute() {
    SizeCurve curve =
        second -> {
          int keptFrom = Math.max(0, (second / 300 - 1) * 300);
          double more = 0.4 * MB * Math.clamp(second - 1810L, 0, 60);
          return 100 * MB + 2 * MB * (second - keptFrom) + (second < 2100 ? more : 0);
        };

    assertThat(firstWarningSecond(2 * GB, 3000, curve)).isEqualTo(-1);
  }

  @Test
  void warnsIfCompactionFreesLessThanIsWritten() {
    // Each second adds 0.3 MB of permanent data and 0.5 MB of old revisions.
    SizeCurve curve =
        second ->
            50 * MB + 0.3 * MB * second + 0.5 * MB * (second - Math.max(0, second / 300 - 1) * 300);

    List<Optional<Growth>> forecasts = forecasts(2 * GB, 1500, curve);

    Growth last = forecasts.getLast().orElseThrow();
    assertThat(last.perSecond()).isBetween(0.29 * MB, 0.31 * MB);
    assertThat(last.secondsLeft()).isBetween(3600.0, 6000.0);
  }

  @Test
  void doesNotWarnIfTheDatabaseGrowsOnceAndThenStops() {
    assertThat(firstWarningSecond(2 * GB, 3000, second -> second < 900 ? 20 * MB : 1.5 * GB))
        .isEqualTo(-1);
    // The database grows by 80 MB within ten seconds.
    assertThat(
            firstWarningSecond(
                2 * GB, 3000, second -> 20 * MB + 8 * MB * Math.clamp(second - 900L, 0, 10)))
        .isEqualTo(-1);
  }

  @Test
  void doesNotWarnAboutSmallFluctuationsInSize() {
    Random random = new Random(3);

    assertThat(firstWarningSecond(0.2 * GB, 7200, second -> 150 * MB + MB * random.nextDouble()))
        .isEqualTo(-1);
  }

  @Test
  void neverForecastsANegativeOrInfiniteTimeForRandomDatabaseSizes() {
    Random random = new Random(4);
    for (int round = 0; round < 300; round++) {
      double quota = random.nextInt(4) == 0 ? Double.POSITIVE_INFINITY : random.nextDouble() * GB;
      for (Optional<Growth> forecast :
          forecasts(quota, 60, second -> random.nextInt(3) * random.nextDouble() * GB)) {
        forecast.ifPresent(each -> {
          assertThat(each.secondsLeft()).isNotNegative().isFinite();
          assertThat(each.perSecond()).isPositive();
        });
      }
    }
    assertThat(QuotaForecast.of(List.of(), GB)).isEmpty();
  }
}
