package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.function.Supplier;

/**
 * The state of many clusters as metrics of {@link MetricCatalog} with the label {@code cluster}. A
 * cluster of three members without findings has some 40 series. It never has more than 150: the
 * first nine members and the worst twenty findings have series.
 */
public final class FleetMetrics {

  private final CollectorRegistry registry = new CollectorRegistry();

  /**
   * @param latest the latest report
   * @param self etcd-probe's present resource usage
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

  /** The registry from which a server of metrics reads them. */
  public CollectorRegistry registry() {
    return registry;
  }

  /** The metrics of one cluster, without the label {@code cluster}. */
  public static CollectorRegistry of(ClusterState cluster) {
    CollectorRegistry registry = new CollectorRegistry();
    registry.register(
        new Collector() {
          @Override
          public List<MetricFamilySamples> collect() {
            MetricFamilies families = new MetricFamilies();
            put(families, cluster);
            return families.list();
          }
        });
    return registry;
  }

  private static void put(MetricFamilies families, ClusterState cluster) {
    WatchReport report = cluster.report();
    if (report != null) {
      new WatchSeries(families, report).putBriefly();
      return;
    }
    for (WatchStatus status : WatchStatus.values()) {
      families.putFlag(MetricCatalog.STATUS, status == cluster.status(), status.key());
    }
  }
}
