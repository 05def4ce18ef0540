package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.alert.Problems;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.watch.history.WriteTimes;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Exports the sidecar's results as the metrics in {@link MetricCatalog}. Each sample of the disk
 * probe is counted as soon as it arrives. All other values come from the latest report. Until the
 * first report arrives, only the metrics of the disk samples are exported.
 *
 * <p>Some histogram buckets depend on the member's heartbeat interval and election timeout. For
 * example, one bucket ends at the latency that can trigger an election. When one of these two
 * settings changes, the histograms reset to 0. Prometheus treats this like a process restart. The
 * stall counters do not reset. Each stall is compared with the limits that applied at the time of
 * the stall.
 *
 * <p>Series use memory only during a scrape. Recording a sample allocates no memory. This class is
 * thread-safe.
 */
public final class SidecarMetrics {

  private final LongSupplier clockNanos;
  private final CollectorRegistry registry = new CollectorRegistry();
  private final StallCounts stalls = new StallCounts();
  private final ProblemSeries problems = new ProblemSeries();
  private final RiskSeries risks = new RiskSeries();
  private final Map<String, WindowMaximum> maxima = new LinkedHashMap<>();
  private volatile ProbeHistograms series;
  private volatile @Nullable SidecarReport latest;
  private volatile WriteTimes writes = WriteTimes.NONE;
  private volatile Map<String, Long> waits = Map.of();

  /**
   * Creates the metrics and registers them in a new registry.
   *
   * @param timing the heartbeat interval and election timeout to use until a report provides the
   *     member's actual values
   */
  public SidecarMetrics(ElectionTiming timing) {
    this(timing, System::nanoTime);
  }

  SidecarMetrics(ElectionTiming timing, LongSupplier clockNanos) {
    this.clockNanos = clockNanos;
    this.series = new ProbeHistograms(timing);
    maxima.put("1m", new WindowMaximum(Duration.ofMinutes(1).toNanos()));
    maxima.put("5m", new WindowMaximum(Duration.ofMinutes(5).toNanos()));
    maxima.put("1h", new WindowMaximum(Duration.ofHours(1).toNanos()));
    registry.register(new Page());
  }

  /** Records one sample of the disk probe. */
  public void observe(DiskSample sample) {
    ProbeHistograms current = series;
    current.record(sample);
    stalls.record(sample, current.timing());
    if (sample.origin() != StallOrigin.PROBE) {
      long now = clockNanos.getAsLong();
      maxima.values().forEach(maximum -> maximum.record(sample.serviceNanos(), now));
    }
  }

  /** Replaces the latest report. */
  public void update(SidecarReport report) {
    ElectionTiming timing = report.timing().timing();
    if (!timing.equals(series.timing())) {
      series = new ProbeHistograms(timing);
    }
    latest = report;
  }

  /** Sets for how long writes have succeeded and failed. */
  public void updateWrites(WriteTimes times) {
    writes = times;
  }

  /** Sets the longest recent wait through each member, in nanoseconds by name. */
  public void updateWaits(Map<String, Long> nanos) {
    Map<String, Long> labeled = new TreeMap<>();
    nanos.forEach((member, wait) -> labeled.merge(LabelText.of(member), wait, Math::max));
    waits = labeled;
  }

  /** Replaces the problems that the alert rules read. The installation adapts their commands. */
  public void updateProblems(Problems open, Installation installation) {
    problems.update(open, installation, clockNanos.getAsLong());
  }

  /** Replaces the ranking. The installation adapts the commands in its tickets. */
  public void updateRanking(RiskReport ranking, Installation installation) {
    risks.update(ranking, installation);
  }

  /** Returns the registry that the metrics endpoint serves. */
  public CollectorRegistry registry() {
    return registry;
  }

  /** Collects the metric families for one scrape. */
  private final class Page extends Collector implements Collector.Describable {

    @Override
    public List<MetricFamilySamples> collect() {
      MetricFamilies families = new MetricFamilies();
      SidecarReport report = latest;
      disk(families, report);
      if (report != null) {
        new ReportSeries(families, report).put();
        problems.put(families, report.member(), clockNanos.getAsLong());
        risks.put(families, problems.clusterId());
        waits.forEach((member, nanos) ->
            families.putSeconds(MetricCatalog.MEMBER_LONGEST_WAIT, nanos, member));
        WriteTimes times = writes;
        families.putSeconds(MetricCatalog.CLUSTER_WRITES, times.available().toNanos(), "available");
        families.putSeconds(MetricCatalog.CLUSTER_WRITES, times.degraded().toNanos(), "slow");
        families.putSeconds(
            MetricCatalog.CLUSTER_WRITES, times.unavailable().toNanos(), "unavailable");
      }
      return families.list();
    }

    @Override
    public List<MetricFamilySamples> describe() {
      return Arrays.stream(MetricCatalog.values())
          .map(metric -> MetricFamilies.family(metric, List.of()))
          .toList();
    }
  }

  /**
   * Adds the disk probe's metrics. Adds nothing if the probe is off, because zero values would look
   * like a perfect disk.
   */
  private void disk(MetricFamilies families, @Nullable SidecarReport report) {
    if (report != null && report.probe().state() == ProbeState.OFF) {
      return;
    }
    ProbeHistograms current = series;
    families.putHistogram(MetricCatalog.DISK_FSYNC_DURATION, current.fsync(), current.labels());
    families.putHistogram(MetricCatalog.DISK_WRITE_DURATION, current.write(), current.labels());
    families.putHistogram(
        MetricCatalog.DISK_RESPONSE_DURATION, current.response(), current.labels());
    long now = clockNanos.getAsLong();
    long inFlightNanos = report == null ? 0 : report.probe().underWayNanos();
    maxima.forEach((window, maximum) -> {
      long largest = Math.max(maximum.largest(now), inFlightNanos);
      families.putSeconds(
          MetricCatalog.DISK_SERVICE_MAX, largest > 0 ? (Long) largest : null, window);
    });
    stalls.put(families);
  }
}
