package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.watch.fact.QuotaForecast;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.window.DatabaseSize;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's database, and how it grew.
 *
 * @param endpoint of the member
 * @param bytes size of the file's used part; writes are refused when it reaches the quota
 * @param inUseBytes without the free pages, which the next writes take
 * @param quotaBytes null if it has none
 * @param growthBytesPerSecond of what is in use, may be negative: compaction frees space
 * @param untilQuotaNanos time until the quota is reached at this pace, nanoseconds; null if the
 *     growth does not show that it will be
 */
public record DatabaseGrowth(
    String endpoint,
    long bytes,
    long inUseBytes,
    @Nullable Long quotaBytes,
    double growthBytesPerSecond,
    @Nullable Long untilQuotaNanos) {

  /**
   * Derives it from what a member's metrics had.
   *
   * @param metrics the last reading
   * @param sizes at least two, oldest first
   */
  public static DatabaseGrowth of(
      String endpoint, MetricsReading metrics, List<DatabaseSize> sizes) {
    double quotaBytes = metrics.quotaBytes();
    DatabaseSize first = sizes.getFirst();
    DatabaseSize last = sizes.getLast();
    return new DatabaseGrowth(
        endpoint,
        Math.round(metrics.value(EtcdMetric.DB_SIZE)),
        Math.round(last.inUseBytes()),
        Double.isFinite(quotaBytes) ? (Long) Math.round(quotaBytes) : null,
        (last.inUseBytes() - first.inUseBytes()) / ((last.nanos() - first.nanos()) / 1e9),
        QuotaForecast.of(sizes, quotaBytes)
            .map(forecast -> Math.round(forecast.secondsLeft() * 1e9))
            .orElse(null));
  }
}
