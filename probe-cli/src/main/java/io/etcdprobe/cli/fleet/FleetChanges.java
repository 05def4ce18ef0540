package io.etcdprobe.cli.fleet;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.export.text.watch.WatchLine;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;

/** Prints one line for each change in the clusters of a fleet. Not thread-safe. */
final class FleetChanges {

  private final PrintStream out;
  private final PrintStream err;

  /** Maps a cluster's name to its latest state. A state is only stored if it contains a report. */
  private final Map<String, ClusterState> reported = new HashMap<>();

  /**
   * Creates a printer.
   *
   * @param out receives the changes in the clusters' reports
   * @param err receives the errors that prevent watching a cluster properly
   */
  FleetChanges(PrintStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  /** Prints the changes since the cluster's previous state. */
  void print(ClusterState cluster) {
    ClusterState before = reported.get(cluster.name());
    String error = cluster.newError(before);
    if (!error.isEmpty()) {
      err.println("etcd-probe: " + cluster.name() + ": " + error);
    }
    WatchReport report = cluster.report();
    if (report != null && !report.provisional()) {
      reported.put(cluster.name(), cluster);
      WatchReport last = before == null ? null : before.report();
      WatchLine.changes(last, report)
          .forEach(line -> out.println(WatchLine.of(cluster.name(), line)));
    }
  }
}
