package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.function.Supplier;

/**
 * Exports the state of many clusters as {@link MetricCatalog} metrics with a {@code cluster} label.
 * A three-member cluster without findings has about 40 series. No cluster has more than 150,
 * because only the first nine members and the twenty worst findings are exported.
 */
public final class FleetMetrics {

  private final CollectorRegistry registry = new CollectorRegistry();

  /**
   * Creates the metrics and registers them in a new registry.
   *
   * @param latest supplies the latest fleet report
   * @param self supplies the current resource usage of etcd-probe
   */
  public FleetMetrics(
      Supplier<FleetReport> latest, Supplier<SelfReading> self, String version, String revision) {
    registry.register(
        new Collector() {
          @Override
          public List<MetricFamilySamples> collect() {
            MetricFamilies families = new MetricFamilies();
            for (ClusterState cluster : latest.get().clusters()) {
              families.of(LabelText.of(cluster.name()));
              put(families, cluster);
              families.putLabels(MetricCatalog.CLUSTER_LABELS, cluster.labels());
            }
            families.of("");
            new SelfSeries(families).put(self.get(), version, revision);
            return families.list();
          }
        });
  }

  /** Returns the registry that the metrics endpoint serves. */
  public CollectorRegistry registry() {
    return registry;
  }

  private static void put(MetricFamilies families, ClusterState cluster) {
    WatchReport report = cluster.report();
    if (report != null) {
      new WatchSeries(families, report).putBriefly();
      return;
    }
    for (Status status : Status.values()) {
      families.putFlag(MetricCatalog.STATUS, status == cluster.status(), status.key());
    }
  }
}
