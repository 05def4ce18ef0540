package io.etcdprobe.watch.live.fleet;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MetricsEndpoints;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The watch configuration of one of many clusters.
 *
 * @param name its unique name
 * @param labels the user's labels, by name
 * @param endpoints client URLs, at least one
 * @param access credentials for its members
 * @param timeout of each request
 * @param metricsEndpoints where members serve HTTP if they do not serve it together with gRPC
 * @param canary the key that is read, and written if allowed
 * @param discover whether all listed members are watched
 * @param timing of members that do not show their own, or null for etcd's defaults
 * @param sidecars where the members' sidecars listen; {@link MetricsEndpoints#NONE} if unknown
 */
public record ClusterPlan(
    String name,
    Map<String, String> labels,
    List<URI> endpoints,
    Access access,
    Duration timeout,
    MetricsEndpoints metricsEndpoints,
    Canary canary,
    boolean discover,
    @Nullable ElectionTiming timing,
    MetricsEndpoints sidecars) {

  /** Takes copies of the collections. */
  public ClusterPlan {
    labels = Map.copyOf(labels);
    endpoints = List.copyOf(endpoints);
  }
}
