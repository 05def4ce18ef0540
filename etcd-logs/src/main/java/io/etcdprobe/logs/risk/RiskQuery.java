package io.etcdprobe.logs.risk;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.risk.HistorySlots;
import io.etcdprobe.core.risk.Measurements;
import io.etcdprobe.core.risk.MetricSlots;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.logs.metrics.PrometheusMeasurements;
import io.etcdprobe.logs.metrics.PrometheusServer;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.history.HistoryFiles;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the members as {@code etcd-probe risk} does, from one of its three sources. Too little data
 * gives the status unknown, and no exception.
 *
 * @param from the start of the period
 * @param to its end, which is usually now
 * @param changedAt the time of a change, to compare before and after; null if there was none
 * @param timing the cluster's heartbeat interval and election timeout
 * @param toolVersion the version to put into the report
 */
public record RiskQuery(
    Instant from,
    Instant to,
    @Nullable Instant changedAt,
    ElectionTiming timing,
    String toolVersion) {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * Checks the times.
   *
   * @throws IllegalArgumentException if the period is empty, or the change is outside of it
   */
  public RiskQuery {
    if (!from.isBefore(to)
        || (changedAt != null && !(changedAt.isAfter(from) && changedAt.isBefore(to)))) {
      throw new IllegalArgumentException("the times must be in the order from, changedAt, to");
    }
  }

  /**
   * Ranks from a sidecar's history directory. Of several clusters, it takes the latest.
   *
   * @throws ProbeException if the directory cannot be read, or has a damaged record
   */
  public RiskReport ofHistory(Path directory) throws ProbeException {
    HistoryFiles.Content content;
    try {
      content = new HistoryFiles(directory).read(to);
    } catch (IOException unreadable) {
      throw new ProbeException("cannot read " + directory + ": " + unreadable, unreadable);
    }
    String skipped = content.skipped().describe("cannot read");
    if (skipped != null) {
      throw new ProbeException(skipped + " in " + directory);
    }
    History all = content.history().at(to).last(Duration.between(from, to));
    History latest =
        all.intervals().isEmpty() ? all : all.of(all.intervals().getLast().clusterId());
    return rank(HistorySlots.of(latest, List.of(), MemberTiming.given(timing)));
  }

  /**
   * Ranks from the etcd metrics in a Prometheus.
   *
   * @param selector label matchers that choose the cluster, such as {@code cluster="prod"}; empty
   *     if the server has only one
   * @param tls the certificates for an https URL
   * @param headers the headers for each request, such as {@code Authorization}
   * @throws ProbeException if the server fails, or has no such cluster or several
   */
  public RiskReport ofPrometheus(URI url, String selector, Access tls, Map<String, String> headers)
      throws ProbeException {
    try {
      PrometheusServer server =
          new PrometheusServer(
              url, Credentials.of(tls).sslContext(), headers, TIMEOUT, Proxy.NO_PROXY);
      return rank(
          PrometheusMeasurements.read(server, selector, from, to, MemberTiming.given(timing)));
    } catch (SourceException | AccessException failed) {
      throw new ProbeException(String.valueOf(failed.getMessage()), failed);
    }
  }

  /**
   * Ranks from the counters that a probe has read, so call {@link ClusterProbe#awaitVerdict()}
   * first. Counters cover the time since each member's start, whatever the period.
   *
   * @throws IllegalStateException if the query has a change, because counters have no times
   */
  public RiskReport ofCounters(ClusterProbe probe) {
    if (changedAt != null) {
      throw new IllegalStateException("counters cannot show a change");
    }
    WatchReport watch = probe.latest();
    return rank(
        MetricSlots.ofCounters(
            probe.pastMetrics(), watch.memberNames(), MemberTiming.given(timing), watch.time()));
  }

  private RiskReport rank(Measurements measured) {
    RiskReport report = RiskPolicy.rank(measured, changedAt, Tool.version(toolVersion));
    return report.withNext(Installation.UNKNOWN.fit(report.next()));
  }
}
