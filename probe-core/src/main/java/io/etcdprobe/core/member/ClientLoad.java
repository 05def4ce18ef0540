package io.etcdprobe.core.member;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.OneLine;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The client load on a member between two readings of its metrics. The probe's own requests are
 * included. All rates are 0 or more.
 *
 * @param cpus CPU time that etcd used per second, so 0.5 is half a CPU; null if unknown
 * @param requestsPerSecond gRPC requests per second, by method. For a stream, each message from the
 *     client counts. Methods without requests are omitted
 * @param sentBytesPerSecond bytes per second sent to gRPC clients as responses, watch events and
 *     snapshots; null if unknown
 * @param receivedBytesPerSecond bytes per second received from gRPC clients; null if unknown
 * @param watchEventsPerSecond events per second sent to watchers; null if unknown
 * @param watchers open watches at the last reading; null if unknown
 * @param slowWatchers watches that were lagging at the last reading, including any that had just
 *     started at an old revision; null if unknown
 */
public record ClientLoad(
    @MaybeUnknown double cpus,
    Map<String, Double> requestsPerSecond,
    @MaybeUnknown double sentBytesPerSecond,
    @MaybeUnknown double receivedBytesPerSecond,
    @MaybeUnknown double watchEventsPerSecond,
    @MaybeUnknown double watchers,
    @MaybeUnknown double slowWatchers) {

  /** Copies the map, sorted by method. */
  public ClientLoad {
    requestsPerSecond = Collections.unmodifiableMap(new TreeMap<>(requestsPerSecond));
  }

  /**
   * Returns the client load between two readings of a member's metrics. Returns null if the member
   * restarted in that time.
   *
   * @param nanos time between the readings, above 0
   */
  public static @Nullable ClientLoad between(
      MetricsReading first, MetricsReading last, long nanos) {
    if (!last.sameProcess(first)) {
      return null;
    }
    double seconds = nanos / 1e9;
    Map<String, Double> requests = last.growthByLabel(EtcdMetric.REQUESTS, first);
    requests.values().removeIf(count -> count == 0);
    requests.replaceAll((method, count) -> count / seconds);
    return new ClientLoad(
        last.growth(EtcdMetric.CPU_SECONDS, first) / seconds,
        requests,
        last.growth(EtcdMetric.CLIENT_SENT_BYTES, first) / seconds,
        last.growth(EtcdMetric.CLIENT_RECEIVED_BYTES, first) / seconds,
        last.growth(EtcdMetric.WATCH_EVENTS, first) / seconds,
        last.value(EtcdMetric.WATCHERS),
        last.value(EtcdMetric.SLOW_WATCHERS));
  }

  /**
   * Returns the most frequent gRPC methods with their rates, such as "12 Range/s". Authenticate is
   * always listed first, even if it is rare. It is expensive, because each call computes a bcrypt
   * hash (server/auth/store.go, CheckPassword).
   */
  public List<String> busiestMethods(int limit) {
    return requestsPerSecond.entrySet().stream()
        .sorted(
            Comparator.comparing(
                    (Map.Entry<String, Double> method) -> !method.getKey().equals("Authenticate"))
                .thenComparingDouble(method -> -method.getValue()))
        .limit(limit)
        .map(method ->
            LatencyText.significant(method.getValue())
                + " "
                + OneLine.brief(method.getKey())
                + "/s")
        .toList();
  }
}
