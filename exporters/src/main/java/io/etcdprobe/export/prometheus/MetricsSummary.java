package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.AlertText;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.FindingState;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.MemberState;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import io.prometheus.client.CollectorRegistry;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds a summary from the samples of a scrape, so that it cannot tell more than they do. */
public final class MetricsSummary {

  private static final List<String> NOT_NOW =
      List.of(Problem.Kind.DISRUPTED.key(), Problem.Kind.AT_RISK.key());

  private static final List<Severity> SEVERITIES =
      List.of(Severity.INFO, Severity.WARNING, Severity.CRITICAL);

  private final Map<String, List<Sample>> samples = new HashMap<>();

  private MetricsSummary(CollectorRegistry registry) {
    Collections.list(registry.metricFamilySamples())
        .forEach(family -> samples.put(family.name, family.samples));
  }

  /** Returns the summary, or empty before the sidecar's first report. */
  public static Optional<SidecarSummary> of(CollectorRegistry registry) {
    MetricsSummary scrape = new MetricsSummary(registry);
    return scrape.all(MetricCatalog.LAST_REPORT).findFirst().map(scrape::summary);
  }

  private SidecarSummary summary(Sample report) {
    return new SidecarSummary(
        Instant.ofEpochMilli(Math.round(report.value * 1000)),
        constant(Status.values(), first(MetricCatalog.STATUS, "status")),
        first(MetricCatalog.LOCAL_MEMBER_INFO, "member"),
        all(MetricCatalog.CLUSTER_COMMIT_AGE)
            .map(each -> label(each, "cluster_id"))
            .findFirst()
            .orElse(""),
        all(MetricCatalog.MEMBER_REACHABLE).map(this::member).toList(),
        all(MetricCatalog.FINDING_SEVERITY)
            .filter(each -> each.value > 0)
            .sorted(Comparator.comparingDouble(each -> -each.value))
            .map(MetricsSummary::finding)
            .toList(),
        all(MetricCatalog.PROBLEM)
            .filter(each -> !NOT_NOW.contains(label(each, "kind")))
            .map(each ->
                new AlertText(
                    label(each, "member"), label(each, "headline"), label(each, "impact")))
            .toList());
  }

  private MemberState member(Sample reachable) {
    String name = label(reachable, "member");
    return new MemberState(
        name, reachable.value == 1, name.equals(first(MetricCatalog.MEMBER_IS_LEADER, "member")));
  }

  private static FindingState finding(Sample severity) {
    return new FindingState(
        label(severity, "member"),
        constant(Cause.values(), label(severity, "cause")),
        SEVERITIES.get((int) severity.value - 1));
  }

  private Stream<Sample> all(MetricCatalog metric) {
    return samples.getOrDefault(metric.metric(), List.of()).stream();
  }

  /** Returns a label of the first sample whose value is 1, or an empty string. */
  private String first(MetricCatalog metric, String label) {
    return all(metric)
        .filter(each -> each.value == 1)
        .map(each -> label(each, label))
        .findFirst()
        .orElse("");
  }

  private static String label(Sample sample, String name) {
    return sample.labelValues.get(sample.labelNames.indexOf(name));
  }

  private static <T extends Keyed> T constant(T[] all, String key) {
    return Stream.of(all).filter(each -> each.key().equals(key)).findFirst().orElseThrow();
  }
}
