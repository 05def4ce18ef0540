package io.etcdprobe.core.alert;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeReading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Returns a sidecar's {@link Problems}. It follows the cluster's ID and its last commit, and asks
 * {@link DueProblems} which incidents are due. Not thread-safe.
 */
public final class ProblemTracker {

  private final DueProblems delays = new DueProblems();
  private String clusterId = "";
  private @Nullable Instant committed;

  /**
   * Adds a report.
   *
   * @param measured what this sidecar has found itself
   * @param assessment the conclusion that the report has its incidents from
   * @param local the name of this node's member; empty if there is none
   */
  public Problems update(
      Evaluation measured, WatchReport report, Assessment assessment, String local) {
    ClusterWindow window = measured.facts().window();
    rememberCluster(window, report);
    if (report.respondingCount() > 0) {
      committed =
          Stream.concat(Stream.ofNullable(committed), commits(window))
              .max(Instant::compareTo)
              .orElse(null);
    }
    Duration sinceCommit =
        committed == null ? null : Duration.between(committed, monotonic(window.nowNanos()));
    return new Problems(
        clusterId,
        sinceCommit,
        delays.due(
            assessment, report, measured.findings(), local, rejected(window) ? null : sinceCommit));
  }

  private void rememberCluster(ClusterWindow window, WatchReport report) {
    NodeReading.Stopped stopped = window.membership().node().stopped();
    if (!report.cluster().id().isEmpty()) {
      clusterId = report.cluster().id();
    } else if (clusterId.isEmpty() && stopped != null) {
      clusterId = stopped.clusterId();
    }
  }

  /**
   * Returns when test requests proved a quorum. Reads count only if writes are off or refused,
   * because they can succeed while all disks hang.
   */
  private static Stream<Instant> commits(ClusterWindow window) {
    return window.members().stream()
        .map(MemberWindow::canary)
        .flatMap(tests ->
            canWrite(tests.puts())
                ? tests.puts().stream().filter(ReadResult::ok)
                : tests.linearizable().stream().filter(Lookback::reachedQuorum))
        .map(result -> monotonic(result.endNanos()));
  }

  /** Returns whether a member rejects our credentials, so that missing commits prove nothing. */
  private static boolean rejected(ClusterWindow window) {
    return window.members().stream()
        .flatMap(member -> member.canary().linearizable().reversed().stream().limit(1))
        .filter(read -> !Lookback.reachedQuorum(read))
        .flatMap(read -> Stream.ofNullable(read.error()))
        .anyMatch(error -> !error.ofMember());
  }

  private static boolean canWrite(List<ReadResult<Long>> puts) {
    return !puts.isEmpty() && (puts.getLast().ok() || RequestWait.waited(puts.getLast()));
  }

  private static Instant monotonic(long nanos) {
    return Instant.EPOCH.plusNanos(nanos);
  }
}
