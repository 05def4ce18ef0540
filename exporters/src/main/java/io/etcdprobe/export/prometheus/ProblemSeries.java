package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.alert.Problems;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.finding.Cause;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Exports the open problems with their texts as labels. Each new text is a new series in
 * Prometheus, so a text is kept until its problem is a tenth older, or for an hour. It is replaced
 * at once if it would name the wrong member or cause. Thread-safe.
 */
final class ProblemSeries {

  private static final Duration OLDEST_TEXT = Duration.ofHours(1);

  /** Each open problem as it was when its text was last renewed. */
  private Map<Problem.Id, Problem> described = Map.of();

  private Problems latest = Problems.NONE;
  private Installation installation = Installation.UNKNOWN;
  private long updatedNanos;

  synchronized void update(Problems problems, Installation installed, long nowNanos) {
    Map<Problem.Id, Problem> next = new HashMap<>();
    for (Problem problem : problems.open()) {
      Problem before = described.getOrDefault(problem.id(), problem);
      Duration age = problem.length().minus(before.length()).abs();
      boolean fresh =
          age.compareTo(before.length().dividedBy(10)) < 0 && age.compareTo(OLDEST_TEXT) < 0;
      next.put(problem.id(), fresh && blame(before).equals(blame(problem)) ? before : problem);
    }
    described = next;
    latest = problems;
    installation = installed;
    updatedNanos = nowNanos;
  }

  private static Optional<Map.Entry<String, Cause>> blame(Problem problem) {
    return problem.report().findings().stream()
        .findFirst()
        .map(lead -> Map.entry(lead.member(), lead.cause()));
  }

  synchronized void put(MetricFamilies families, String local, long nowNanos) {
    Duration sinceCommit = latest.sinceCommit();
    if (sinceCommit != null) {
      // It grows even if the evaluations have stopped, because it can hold back a page.
      families.putSeconds(
          MetricCatalog.CLUSTER_COMMIT_AGE,
          sinceCommit.toNanos() + nowNanos - updatedNanos,
          latest.clusterId());
    }
    for (Problem problem : latest.open()) {
      Problem.Id id = problem.id();
      // Without the cluster's ID, a problem would be a second alert beside that of the other
      // sidecars. The outage remains, because EtcdProbeBlind reads it.
      if (latest.clusterId().isEmpty() && id.kind() != Problem.Kind.UNAVAILABLE) {
        continue;
      }
      ProblemText text = new ProblemText(described.getOrDefault(id, problem));
      families.put(
          MetricCatalog.PROBLEM,
          problem.length().toSeconds(),
          latest.clusterId(),
          id.kind().key(),
          LabelText.of(id.member()),
          Optional.ofNullable(id.cause()).map(Cause::key).orElse(""),
          OneLine.brief(text.headline()),
          LabelText.lines(text.impact()),
          LabelText.lines(text.next(local, installation)),
          text.runbook());
    }
  }
}
