package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DailyStallsTest {

  private static final long SECOND = 1_000_000_000L;

  /**
   * Returns a metrics response with the given total number of fdatasyncs, each of which took 1ms.
   */
  private static ReadResult<MetricsReading> reading(long second, long fdatasyncs) {
    double[] bounds = {0.001, Double.POSITIVE_INFINITY};
    Buckets buckets = Buckets.of(bounds, new long[] {fdatasyncs, fdatasyncs}, fdatasyncs / 1e3);
    return ReadResult.answered(
        second * SECOND,
        second * SECOND,
        new MetricsReading(
            Map.of(EtcdMetric.PROCESS_START, 1.0),
            Map.of(),
            Map.of(EtcdMetric.WAL_FSYNC, buckets),
            Map.of(),
            null));
  }

  @Test
  void ignoresFdatasyncsFromALongGapBetweenMetricsResponses() {
    List<Long> passedOn = new ArrayList<>();
    DailyStalls stalls =
        new DailyStalls(SECOND / 10, (fsyncs, longest) -> passedOn.add(fsyncs.count()));

    stalls.see(reading(0, 100));
    stalls.see(reading(8, 103));
    for (int second = 16; second < 1800; second += 8) {
      stalls.see(
          ReadResult.failed(
              second * SECOND, second * SECOND, new ReadError(ReadError.Kind.OTHER, "refused")));
    }
    stalls.see(reading(1800, 9000));
    stalls.see(reading(1808, 9004));
    stalls.see(reading(1868, 9009));

    assertThat(passedOn).containsExactly(3L, 4L, 5L);
  }
}
