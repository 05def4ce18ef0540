package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.DatabaseSize;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DatabaseSizesTest {

  private static final long SECOND = 1_000_000_000L;

  private static ReadResult<MetricsReading> reading(long second, double process, double size) {
    return ReadResult.answered(
        second * SECOND,
        second * SECOND,
        new MetricsReading(
            Map.of(EtcdMetric.DB_IN_USE, size, EtcdMetric.PROCESS_START, process),
            Map.of(),
            Map.of(),
            Map.of(),
            null));
  }

  @Test
  void keepsTwentyMinutesOfSizesAndClearsThemWhenTheMemberRestarts() {
    DatabaseSizes sizes = new DatabaseSizes();
    for (int second = 0; second < 5000; second++) {
      sizes.see(reading(second, 1, second));
    }

    assertThat(sizes.all()).hasSizeBetween(600, 640);
    assertThat(sizes.all().getLast()).isEqualTo(new DatabaseSize(4998 * SECOND, 4998));

    sizes.see(reading(5001, 2, 7));
    assertThat(sizes.all()).containsExactly(new DatabaseSize(5001 * SECOND, 7));
  }
}
