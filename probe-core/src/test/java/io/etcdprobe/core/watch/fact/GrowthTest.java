package io.etcdprobe.core.watch.fact;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.window.DatabaseSize;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GrowthTest {

  /**
   * Returns the first second with a forecast for a level in percent, or -1 if there is none before
   * the limit.
   */
  private static int firstForecast(IntToDoubleFunction percent, int from) {
    List<DatabaseSize> levels = new ArrayList<>();
    for (int second = 0; second < 20_000 && percent.applyAsDouble(second) < 100; second += 10) {
      long now = second * Lookback.SECOND;
      levels.add(new DatabaseSize(now, percent.applyAsDouble(second)));
      levels.removeIf(each -> now - each.nanos() > Growth.KEPT_NANOS);
      if (second >= from && Growth.of(levels, 100 - percent.applyAsDouble(second)).isPresent()) {
        return second;
      }
    }
    return -1;
  }

  @ParameterizedTest
  @CsvSource({"400, 1", "600, 1", "600, 30", "1800, 120", "3600, 300", "14000, 1"})
  void warnsFiveMinutesBeforeTheLimit(int secondsToFull, int secondsPerStep) {
    int first =
        firstForecast(second -> 20 + 80.0 * (second - second % secondsPerStep) / secondsToFull, 0);

    assertThat(first).isBetween(0, secondsToFull - 300);
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 120, 300, 600})
  void acceptsACycleOnceItHasFallen(int period) {
    assertThat(firstForecast(second -> 20 + 40.0 * (second % period) / period, period))
        .isEqualTo(-1);
  }

  @Test
  void warnsAgainAfterANearlyFullVolumeWasCleanedUp() {
    assertThat(firstForecast(second -> second < 100 ? 97 : 40 + 0.1 * (second - 100), 0))
        .isBetween(100, 400);
  }
}
