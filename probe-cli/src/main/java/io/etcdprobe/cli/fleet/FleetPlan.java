package io.etcdprobe.cli.fleet;

import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.watch.live.fleet.ClusterPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one file of a fleet lists, or all of them together.
 *
 * @param clusters to watch, each name once
 * @param modules ways to reach clusters that a scraper names
 * @param refused clusters that cannot be understood and are not watched, each with the reason
 * @param faults what is wrong with the files, one line each; the clusters that they concern are
 *     watched as before, or not at all
 * @param exposed files with secrets that everybody on the machine may read
 */
public record FleetPlan(
    List<ClusterPlan> clusters,
    List<ProbeModule> modules,
    List<ClusterState> refused,
    List<String> faults,
    List<Path> exposed) {

  /** Takes copies of the lists. */
  public FleetPlan {
    clusters = List.copyOf(clusters);
    modules = List.copyOf(modules);
    refused = List.copyOf(refused);
    faults = List.copyOf(faults);
    exposed = List.copyOf(exposed);
  }

  /** The report on the clusters that are watched, with those that are not. */
  public FleetReport with(FleetReport watched) {
    List<ClusterState> all = new ArrayList<>(watched.clusters());
    all.addAll(refused);
    return FleetReport.of(watched.time(), all);
  }

  /** One line about the secrets that everybody on the machine may read, if there are any. */
  public Optional<String> exposure() {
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
