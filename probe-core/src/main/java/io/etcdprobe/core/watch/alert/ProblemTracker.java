package io.etcdprobe.core.watch.alert;

import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.history.PolledPeriods;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeReading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows a sidecar's reports, and returns the open {@link Problems}. Lost writes come from the
 * {@link Timeline}, whatever their cause. All other problems come from findings. Not thread-safe.
 */
public final class ProblemTracker {

  private final LostWrites lost = new LostWrites();
  private final FoundProblems found = new FoundProblems();
  private String clusterId = "";
  private @Nullable Instant committed;

  /**
   * Adds a report.
   *
   * @param facts the facts that the report was made from
   * @param local the name of this node's member; empty if there is none
   */
  public Problems update(Facts facts, WatchReport report, String local) {
    ClusterWindow window = facts.window();
    rememberCluster(window, report);
    if (report.respondingCount() > 0) {
      committed =
          Stream.concat(Stream.ofNullable(committed), commits(window))
              .max(Instant::compareTo)
              .orElse(null);
    }
    Instant now = monotonic(window.nowNanos());
    Moment moment = new Moment(now, report, local, timeline(facts));
    return new Problems(
        clusterId,
        committed == null ? null : Duration.between(committed, now),
        update(moment, rejected(window) ? null : committed));
  }

  List<Problem> update(Moment moment, @Nullable Instant lastCommit) {
    List<Problem> open = new ArrayList<>(lost.update(moment, lastCommit));
    open.addAll(found.update(moment, List.copyOf(open)));
    return open;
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

  /**
   * Returns the latest harm on the monotonic clock, so that a clock step cannot page. A request
   * that is too slow to renew a Kubernetes lease counts as failed.
   */
  private static Timeline timeline(Facts facts) {
    ClusterWindow window = facts.window();
    long timeout = facts.servesKubernetes() ? ClientDeadlines.RENEWAL_NANOS : Long.MAX_VALUE;
    return Timeline.of(
        PolledPeriods.withVoters(PolledPeriods.of(facts, timeout), window, window.now()).stream()
            .map(each ->
                new MemberPeriod(
                    each.member(),
                    each.state(),
                    monotonic(window.nanosAt(each.from())),
                    monotonic(window.nanosAt(each.to())),
                    each.seenBy()))
            .toList(),
        window.voters());
  }

  private static Instant monotonic(long nanos) {
    return Instant.EPOCH.plusNanos(nanos);
  }
}
