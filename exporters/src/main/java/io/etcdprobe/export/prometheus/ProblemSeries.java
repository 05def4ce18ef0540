package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.alert.Problems;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.finding.Cause;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Exports the open problems with their texts as labels. Each new text is a new series in
 * Prometheus, so a text is kept until its problem is a tenth older, or for an hour. It is replaced
 * at once if it would name the wrong member or cause, or misstate which members are left.
 * Thread-safe.
 */
final class ProblemSeries {

  private static final Duration OLDEST_TEXT = Duration.ofHours(1);

  /** Each open problem as it was when its text was last renewed. */
  private Map<Problem.Id, ProblemText> described = Map.of();

  private Problems latest = Problems.NONE;
  private Installation installation = Installation.UNKNOWN;
  private long updatedNanos;

  synchronized void update(Problems problems, Installation installed, long nowNanos) {
    Map<Problem.Id, ProblemText> next = new HashMap<>();
    for (Problem problem : problems.open()) {
      ProblemText now = new ProblemText(problem, writesFail(problems));
      ProblemText kept = described.getOrDefault(problem.id(), now);
      Problem before = kept.problem();
      Duration age = problem.length().minus(before.length()).abs();
      boolean fresh =
          age.compareTo(before.length().dividedBy(10)) < 0 && age.compareTo(OLDEST_TEXT) < 0;
      next.put(problem.id(), fresh && kept.claims().equals(now.claims()) ? kept : now);
    }
    described = next;
    latest = problems;
    installation = installed;
    updatedNanos = nowNanos;
  }

  synchronized String clusterId() {
    return latest.clusterId();
  }

  private static boolean writesFail(Problems problems) {
    return problems.open().stream()
        .map(each -> each.id().kind())
        .anyMatch(kind -> kind == Problem.Kind.UNAVAILABLE || kind == Problem.Kind.WRITES_REFUSED);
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
      ProblemText text = Objects.requireNonNull(described.get(id));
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
