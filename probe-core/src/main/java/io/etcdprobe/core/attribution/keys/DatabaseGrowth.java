package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.fact.QuotaForecast;
import io.etcdprobe.core.watch.window.DatabaseSize;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The size and growth rate of a member's database.
 *
 * @param endpoint the member's client URL
 * @param bytes allocated size of the database, in bytes. etcd rejects writes when this size reaches
 *     the quota
 * @param inUseBytes size without the free pages, in bytes. New writes reuse the free pages
 * @param quotaBytes the quota, in bytes; null if the member has none
 * @param growthBytesPerSecond growth of the size in use, in bytes per second. May be negative,
 *     because compaction frees space
 * @param untilQuotaNanos time until the quota is reached at this rate, in nanoseconds; null if the
 *     growth does not show that the quota will be reached
 */
public record DatabaseGrowth(
    String endpoint,
    long bytes,
    long inUseBytes,
    @Nullable Long quotaBytes,
    double growthBytesPerSecond,
    @Nullable Long untilQuotaNanos) {

  /**
   * Computes the database growth from a member's metrics.
   *
   * @param metrics the member's latest metrics
   * @param sizes at least two database sizes, oldest first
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
