package io.etcdprobe.core.member;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The metrics that the probe uses from a member's {@code /metrics}. A metric is absent if the
 * member's etcd version does not have it.
 *
 * @param values gauges and counters without labels, and single series such as {@link
 *     EtcdMetric#SNAPSHOT_MESSAGES}
 * @param byLabel gauges and counters that have one value per label value. The label is, for
 *     example, a peer's ID or a gRPC status code
 * @param histograms histograms without labels
 * @param histogramsByLabel histograms by peer ID
 * @param serverSeconds the time on the member's clock when it responded, in seconds since the
 *     epoch, rounded down; null if unknown
 */
public record MetricsReading(
    Map<String, Double> values,
    Map<String, Map<String, Double>> byLabel,
    Map<String, Buckets> histograms,
    Map<String, Map<String, Buckets>> histogramsByLabel,
    @Nullable Long serverSeconds) {

  /** The quota of a member without {@code --quota-backend-bytes} (2 GiB). */
  private static final double DEFAULT_QUOTA = 2147483648.0;

  public MetricsReading {
    values = Map.copyOf(values);
    byLabel = Map.copyOf(byLabel);
    histograms = Map.copyOf(histograms);
    histogramsByLabel = Map.copyOf(histogramsByLabel);
  }

  /**
   * Returns an equal reading that reuses the unchanged parts of an earlier one. This saves memory,
   * because many readings are kept per member.
   */
  public MetricsReading sharing(MetricsReading earlier) {
    return new MetricsReading(
        shared(values, earlier.values, (now, then) -> now.equals(then) ? then : now),
        shared(byLabel, earlier.byLabel, (now, then) -> now.equals(then) ? then : now),
        shared(histograms, earlier.histograms, Buckets::sharing),
        shared(
            histogramsByLabel,
            earlier.histogramsByLabel,
            (now, then) -> shared(now, then, Buckets::sharing)),
        serverSeconds);
  }

  @SuppressWarnings("ReferenceEquality")
  private static <T> Map<String, T> shared(
      Map<String, T> now, Map<String, T> earlier, BinaryOperator<T> sharing) {
    Map<String, T> shared = HashMap.newHashMap(now.size());
    boolean same = now.size() == earlier.size();
    for (Map.Entry<String, T> entry : now.entrySet()) {
      T then = earlier.get(entry.getKey());
      T held = then == null ? entry.getValue() : sharing.apply(entry.getValue(), then);
      same &= held == then;
      shared.put(entry.getKey(), held);
    }
    return same ? earlier : Map.copyOf(shared);
  }

  /** Returns the value of a metric, or NaN if it is absent. */
  public double value(String family) {
    return values.getOrDefault(family, Double.NaN);
  }

  /**
   * Returns the database quota in bytes. Returns infinity if the quota is unknown or disabled. etcd
   * reports a disabled quota as -1.
   */
  public double quotaBytes() {
    double quota = value(EtcdMetric.QUOTA);
    return quota > 0 ? quota : quota == 0 ? DEFAULT_QUOTA : Double.POSITIVE_INFINITY;
  }

  /** Returns the values of a metric by label, or an empty map if it is absent. */
  public Map<String, Double> byLabel(String family) {
    return byLabel.getOrDefault(family, Map.of());
  }

  /** Returns a histogram, or null if it is absent. */
  public @Nullable Buckets histogram(String family) {
    return histograms.get(family);
  }

  /**
   * Returns how much a counter has increased since an earlier reading. If the counter was reset,
   * returns its current value. Returns NaN if the counter is missing from either reading.
   */
  public double growth(String family, MetricsReading earlier) {
    double now = value(family);
    double before = earlier.value(family);
    return now >= before ? now - before : now < before ? now : Double.NaN;
  }

  /** Returns the increase of a counter since an earlier reading, for each label value. */
  public Map<String, Double> growthByLabel(String family, MetricsReading earlier) {
    Map<String, Double> before = earlier.byLabel(family);
    Map<String, Double> growth = new HashMap<>();
    byLabel(family)
        .forEach((peer, now) -> {
          double then = before.getOrDefault(peer, 0.0);
          growth.put(peer, now >= then ? now - then : now);
        });
    return growth;
  }

  /**
   * Returns the events that a histogram has recorded since the {@code earlier} metrics. Returns
   * null if the histogram is missing from these metrics or from the earlier ones.
   *
   * <p>Also returns null if the member has restarted. A starting member reads its whole log, and
   * the histogram of the new process includes that startup period.
   */
  public @Nullable Buckets histogramGrowth(String family, MetricsReading earlier) {
    return growth(histogram(family), earlier.histogram(family), earlier);
  }

  /**
   * Returns the events that the histogram for one peer has recorded since the {@code earlier}
   * metrics. Returns null if the histogram is missing from these metrics or from the earlier ones.
   * Also returns null if the member has restarted.
   */
  public @Nullable Buckets histogramGrowth(String family, String peer, MetricsReading earlier) {
    return growth(
        histogramsByLabel.getOrDefault(family, Map.of()).get(peer),
        earlier.histogramsByLabel.getOrDefault(family, Map.of()).get(peer),
        earlier);
  }

  private @Nullable Buckets growth(
      @Nullable Buckets now, @Nullable Buckets before, MetricsReading earlier) {
    return now == null || before == null || !sameProcess(earlier) ? null : now.since(before);
  }

  /**
   * Returns the ID of the member that served these metrics, in lower-case hexadecimal; empty if
   * unknown.
   */
  public String memberId() {
    Map<String, Double> ids = byLabel(EtcdMetric.SERVER_ID);
    return ids.size() == 1 ? ids.keySet().iterator().next() : "";
  }

  /** Returns the version of the member's etcd, such as 3.5.30; empty if unknown. */
  public String serverVersion() {
    return current(EtcdMetric.SERVER_VERSION);
  }

  /** Returns the version that the members have agreed on, such as 3.5; empty if unknown. */
  public String clusterVersion() {
    return current(EtcdMetric.CLUSTER_VERSION);
  }

  private String current(String family) {
    return byLabel(family).entrySet().stream()
        .filter(series -> series.getValue() == 1)
        .map(Map.Entry::getKey)
        .max(EtcdVersion.TEXT_ORDER)
        .orElse("");
  }

  /** Returns whether both readings come from the same etcd process. */
  public boolean sameProcess(MetricsReading other) {
    double start = value(EtcdMetric.PROCESS_START);
    return Double.isNaN(start) || start == other.value(EtcdMetric.PROCESS_START);
  }
}
