package io.etcdprobe.cli.fleet;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.export.text.watch.WatchLine;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;

/** Prints what changes in many clusters, a line for each change. Use from one thread. */
final class FleetChanges {

  private final PrintStream out;
  private final PrintStream err;

  /** The last state with a report of each cluster. */
  private final Map<String, ClusterState> reported = new HashMap<>();

  /**
   * @param out for the clusters' reports
   * @param err for the reasons why a cluster cannot be watched properly
   */
  FleetChanges(PrintStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  /** Prints what is new in a cluster. */
  void print(ClusterState cluster) {
    ClusterState before = reported.get(cluster.name());
    String trouble = cluster.newTrouble(before);
    if (!trouble.isEmpty()) {
      err.println("etcd-probe: " + cluster.name() + ": " + trouble);
    }
    WatchReport report = cluster.report();
    if (report != null) {
      reported.put(cluster.name(), cluster);
      WatchReport last = before == null ? null : before.report();
      WatchLine.changes(last, report)
          .forEach(line -> out.println(WatchLine.of(cluster.name(), line)));
    }
  }
}
