package io.etcdprobe.core.watch.fleet;

import io.etcdprobe.core.common.limit.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The states of many clusters, most urgent first.
 *
 * <p>Among equally urgent clusters, those that cannot be watched properly come first. The rest are
 * sorted by headroom, least first, and then by name.
 *
 * @param time the wall-clock time of the report
 * @param clusters the clusters, each with a unique name
 */
public record FleetReport(Instant time, List<ClusterState> clusters) {

  private static final Comparator<ClusterState> WORST_FIRST =
      Comparator.comparing(ClusterState::status)
          .reversed()
          // An unreachable cluster may be retired, or the network to it may be down.
          .thenComparing(
              cluster -> cluster.report() == null || cluster.report().respondingCount() == 0)
          .thenComparing(cluster -> cluster.error().isEmpty())
          .thenComparingInt(ClusterState::headroomRank)
          .thenComparing(ClusterState::name);

  /** Copies the list. */
  public FleetReport {
    clusters = List.copyOf(clusters);
  }

  /** Ranks the clusters. If two clusters have the same cluster ID, both get a warning. */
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
    return other.isEmpty() || !cluster.error().isEmpty()
        ? cluster
        : cluster.with(
            "has the same cluster ID as "
                + other.get()
                + ", so they are one cluster or were started with the same token and URLs");
  }

  /**
   * Returns the status of the most urgent cluster, or {@link Status#UNKNOWN} if there are no
   * clusters.
   */
  public Status status() {
    return clusters.isEmpty() ? Status.UNKNOWN : clusters.getFirst().status();
  }

  /** Returns the number of clusters with the given status. */
  public int count(Status status) {
    return (int) clusters.stream().filter(cluster -> cluster.status() == status).count();
  }

  /** Returns the total number of watched members. */
  public int members() {
    return clusters.stream()
        .mapToInt(cluster -> cluster.report() == null ? 0 : cluster.report().members().size())
        .sum();
  }

  /** Returns the cluster with the given name. */
  public Optional<ClusterState> cluster(String name) {
    return clusters.stream().filter(cluster -> cluster.name().equals(name)).findFirst();
  }
}
