package io.etcdprobe.cli.check;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.cli.watch.ClusterArguments;
import io.etcdprobe.cli.watch.LiveCluster;
import io.etcdprobe.cli.watch.LocalMachine;
import io.etcdprobe.core.check.ClusterChecklist;
import io.etcdprobe.core.check.MachineReading;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Watches a cluster until the verdict is stable or the time limit is reached. */
final class ClusterCheck {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final boolean localOnly;
  private final CountDownLatch stop;
  private volatile @Nullable WatchReport latest;

  /**
   * Creates a check.
   *
   * @param localOnly whether to report only the member at the first endpoint
   * @param stop ends the check early when counted down
   */
  ClusterCheck(boolean localOnly, CountDownLatch stop) {
    this.localOnly = localOnly;
    this.stop = stop;
  }

  /** Returns the latest report, or null before the first one. This method is thread-safe. */
  @Nullable WatchReport latest() {
    return latest;
  }

  /**
   * Checks the cluster for at most {@code duration}.
   *
   * @throws ProbeException if the cluster is unreachable, or the time was too short for a verdict
   */
  ClusterChecklist run(ClusterArguments arguments, Settings settings, Duration duration)
      throws UsageException, ProbeException, InterruptedException {
    List<URI> given = AccessOptions.uris(settings);
    try (LiveCluster live =
        LiveCluster.start(
            arguments, settings, localOnly ? given : LocalEndpoint.first(given), INTERVAL, false)) {
      WatchReport report = follow(live, duration);
      requireComplete(report);
      requireWritten(report, live.writes());
      return new ClusterChecklist(
          report, unconfirmed(live.watch().evaluation(), report), machine(live.machine()));
    }
  }

  private WatchReport follow(LiveCluster live, Duration duration) throws InterruptedException {
    long start = System.nanoTime();
    for (long due = start; ; ) {
      WatchReport whole = live.judge();
      WatchReport report = localOnly ? whole.of(live.watch().localMember()) : whole;
      latest = report;
      long now = System.nanoTime();
      due = Math.max(due + INTERVAL.toNanos(), now);
      long left = start + duration.toNanos() - now;
      if (left <= 0
          || live.watch().settled(duration)
          || stop.await(Math.min(due - now, left), TimeUnit.NANOSECONDS)) {
        return report;
      }
    }
  }

  /**
   * Returns the problems that were detected but were still unconfirmed when the check ended. These
   * problems are not in the report.
   */
  private static List<Finding> unconfirmed(@Nullable Evaluation evaluation, WatchReport report) {
    if (evaluation == null) {
      return List.of();
    }
    Set<String> members =
        report.members().stream().map(MemberReport::name).collect(Collectors.toSet());
    return evaluation.fired().stream()
        .filter(fired -> fired.suppressed() == null)
        .map(Evaluation.Fired::suspicion)
        .filter(suspicion ->
            suspicion.severity() != Severity.INFO && members.contains(suspicion.member()))
        .filter(suspicion ->
            report.findings().stream()
                .noneMatch(found ->
                    found.member().equals(suspicion.member())
                        && found.cause() == suspicion.cause()
                        && found.severity() != Severity.INFO))
        .map(suspicion ->
            new Finding(
                suspicion.member(),
                suspicion.cause(),
                suspicion.severity(),
                report.time(),
                suspicion.text(),
                suspicion.evidence(),
                suspicion.advice()))
        .toList();
  }

  private static @Nullable MachineReading machine(@Nullable LocalMachine machine) {
    ReadResult<HostReading> first = machine == null ? null : machine.firstHost();
    if (machine == null || first == null) {
      return null;
    }
    ReadResult<HostReading> last = machine.host();
    HostReading before = first.answer();
    HostReading after = last.answer();
    return before == null || after == null
        ? null
        : MachineReading.between(before, after, last.endNanos() - first.endNanos());
  }

  /**
   * Throws if the report says OK but it is too early to be sure.
   *
   * <p>This happens in two cases. In the first case, a member has not responded yet, so it may be
   * hanging. In the second case, a voting member was added but has not started. The report shows
   * that as a problem only after a few seconds.
   */
  static void requireComplete(WatchReport report) throws ProbeException {
    if (report.status() != Status.OK) {
      return;
    }
    for (MemberReport member : report.members()) {
      if (!member.reachable() && member.errors().isEmpty()) {
        throw new ProbeException(
            "no verdict, because %s has neither responded nor timed out yet. Use a longer --duration or a shorter --timeout"
                .formatted(member.name()));
      }
    }
    for (UnwatchedMember member : report.unwatched()) {
      if (member.kind() == UnwatchedMember.Kind.NEVER_STARTED
          && !member.learner()
          && report.findings().stream().noneMatch(found -> found.member().equals(member.name()))) {
        throw new ProbeException(
            "no verdict, because %s was added and has not started yet. Use a longer --duration"
                .formatted(member.name()));
      }
    }
  }

  /**
   * Throws if the report says OK but no test write to etcd has finished yet. OK could be wrong in
   * that case, because the writes may be hanging.
   *
   * @param written whether this check sends test writes
   */
  static void requireWritten(WatchReport report, boolean written) throws ProbeException {
    if (written
        && report.status() == Status.OK
        && report.members().stream()
            .noneMatch(member ->
                member.latency().containsKey("put") || member.errors().containsKey("put"))) {
      throw new ProbeException(
          "no verdict, because no test write has finished yet. Use a longer --duration");
    }
  }
}
