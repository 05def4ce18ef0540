package io.etcdprobe.core.watch.fleet;

import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Many clusters, the most urgent first. A fault that was seen comes before a cluster that cannot be
 * reached, because that may be a problem of the network path to it, or a cluster that was retired.
 * Among equals, those that cannot be watched properly come first, then the order is by name.
 *
 * @param time wall clock
 * @param clusters each name once
 */
public record FleetReport(Instant time, List<ClusterState> clusters) {

  private static final Comparator<ClusterState> WORST_FIRST =
      Comparator.comparingInt((ClusterState cluster) -> -urgency(cluster))
          .thenComparing(cluster -> cluster.trouble().isEmpty())
          .thenComparing(ClusterState::name);

  /** Takes a copy of the list. */
  public FleetReport {
    clusters = List.copyOf(clusters);
  }

  /** Ranks the clusters. If two of them have the same identifier, both get a warning. */
  public static FleetReport of(Instant time, Collection<ClusterState> clusters) {
    Map<String, List<String>> names = new HashMap<>();
    for (ClusterState cluster : clusters) {
      if (cluster.report() != null && !cluster.report().cluster().id().isEmpty()) {
        names
            .computeIfAbsent(cluster.report().cluster().id(), absent -> new ArrayList<>())
            .add(cluster.name());
      }
    }
    List<ClusterState> ranked = new ArrayList<>();
    for (ClusterState cluster : clusters) {
      String id = cluster.report() == null ? "" : cluster.report().cluster().id();
      ranked.add(sameAs(cluster, names.getOrDefault(id, List.of())));
    }
    ranked.sort(WORST_FIRST);
    return new FleetReport(time, ranked);
  }

  private static ClusterState sameAs(ClusterState cluster, List<String> names) {
    Optional<String> other =
        names.stream().filter(name -> !name.equals(cluster.name())).sorted().findFirst();
    return other.isEmpty() || !cluster.trouble().isEmpty()
        ? cluster
        : cluster.with(
            "has the same cluster ID as "
                + other.get()
                + ", so they are one cluster or were started with the same token and URLs");
  }

  private static int urgency(ClusterState cluster) {
    return switch (cluster.status()) {
      case CRITICAL -> 4;
      case WARNING -> 3;
      // A cluster that stopped responding comes before one that was never seen.
      case UNKNOWN ->
          cluster.worst().filter(found -> found.severity() == Severity.CRITICAL).isPresent()
              ? 2
              : 1;
      case OK -> 0;
    };
  }

  /** The status of the most urgent cluster; {@link WatchStatus#UNKNOWN} without any. */
  public WatchStatus status() {
    return clusters.isEmpty() ? WatchStatus.UNKNOWN : clusters.getFirst().status();
  }

  /** How many clusters have this status. */
  public int count(WatchStatus status) {
    return (int) clusters.stream().filter(cluster -> cluster.status() == status).count();
  }

  /** How many members are watched. */
  public int members() {
    return clusters.stream()
        .mapToInt(cluster -> cluster.report() == null ? 0 : cluster.report().members().size())
        .sum();
  }

  /** The cluster of a name. */
  public Optional<ClusterState> cluster(String name) {
    return clusters.stream().filter(cluster -> cluster.name().equals(name)).findFirst();
  }
}
