package io.etcdprobe.cli.fleet;

import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.watch.live.fleet.ClusterPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The content of one fleet file (a list of clusters to watch), or of all fleet files combined.
 *
 * @param clusters the clusters to watch, with unique names
 * @param refused the clusters that are not watched because their configuration is invalid, each
 *     with the reason
 * @param faults the errors in the files, one line each. A cluster with an error keeps its previous
 *     configuration or is not watched
 * @param exposed the files that contain secrets and are readable by all users of the machine
 */
public record FleetPlan(
    List<ClusterPlan> clusters,
    List<ClusterState> refused,
    List<String> faults,
    List<Path> exposed) {

  /** Copies the lists. */
  public FleetPlan {
    clusters = List.copyOf(clusters);
    refused = List.copyOf(refused);
    faults = List.copyOf(faults);
    exposed = List.copyOf(exposed);
  }

  /**
   * Adds the clusters with an invalid configuration to the given report, and returns the result.
   */
  public FleetReport with(FleetReport watched) {
    List<ClusterState> all = new ArrayList<>(watched.clusters());
    all.addAll(refused);
    return FleetReport.of(watched.time(), all);
  }

  /** Returns a one-line warning about world-readable secrets, or empty if there are none. */
  public Optional<String> readableSecretsWarning() {
    return exposed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (exposed.size() == 1
                    ? "all users can read this secret"
                    : "all users can read " + exposed.size() + " files with secrets")
                + ". Restrict access, for example: chmod o-r "
                + exposed.getFirst());
  }
}
