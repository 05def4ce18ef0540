package io.etcdprobe.cli.risk;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.node.NodeReport;
import io.etcdprobe.cli.node.NodeSidecar;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.OneLine;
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
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.WatchOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the members of a running cluster from the sidecars' history, or else from their counters.
 *
 * @param given the timing from the options, for members that do not report theirs
 * @param from the start of the history that is used
 * @param changedAt when the user changed something, or null
 */
record ClusterRanking(
    Environment environment,
    AccessOptions access,
    HistoryOption files,
    @Nullable ElectionTiming given,
    Instant from,
    @Nullable Instant changedAt) {

  private static final Duration SURVEY = Duration.ofSeconds(5);

  /** How much longer to wait if no member has sent its metrics, as on a busy machine. */
  private static final Duration BUSY_SURVEY = Duration.ofSeconds(15);

  /**
   * What the sidecars know.
   *
   * @param watch a sidecar's latest report; null if none has responded
   */
  private record Recorded(History history, @Nullable WatchReport watch) {}

  RiskReport read() throws ProbeException, UsageException, InterruptedException {
    LibraryLogs.silence();
    Target target = access.target();
    Recorded recorded = recorded(target);
    WatchReport known =
        target.endpointsChosen() && !(target instanceof Target.InPods) ? null : recorded.watch;
    if (known != null && !known.members().isEmpty()) {
      RiskReport report = fromHistory(recorded.history, known);
      boolean onlySidecars =
          target instanceof Target.InPods cluster && !cluster.pods().readings().lacking().isEmpty();
      if (report.status() != Status.UNKNOWN || onlySidecars) {
        return fitted(report, target.installation(environment), known);
      }
    }
    try (MemberSources sources = access.sources(target)) {
      access.checkConnection(target, sources, _ -> null);
      access.announce(target);
      return survey(target, sources, recorded.history);
    } catch (ProbeException unreachable) {
      if (recorded.history.intervals().isEmpty()
          || (target.endpointsChosen() && !(target instanceof Target.InPods))) {
        throw unreachable;
      }
      environment
          .err()
          .println(OneLine.of("etcd-probe: using only the history: " + unreachable.getMessage()));
      WatchReport watch = known == null ? WatchReport.unknown(environment.now()) : known;
      History latest = recorded.history.of(recorded.history.intervals().getLast().clusterId());
      return fitted(fromHistory(latest, watch), target.installation(environment), watch);
    }
  }

  private Recorded recorded(Target target) throws UsageException, InterruptedException {
    Instant now = environment.now();
    if (target instanceof Target.InPods cluster) {
      return new Recorded(
          Objects.requireNonNullElse(cluster.pods().history(), History.empty(now)),
          cluster.pods().readings().overview().orElse(null));
    }
    HistoryOption.Reading reading = files.start();
    Optional<NodeReport> sidecar = NodeSidecar.ask(files, environment).anyReport();
    HistoryOption.Found found = reading.await(now);
    if (found.problem() != null) {
      environment.err().println("etcd-probe: history: " + OneLine.of(found.problem()));
    }
    return new Recorded(
        sidecar.map(each -> found.history().updatedBy(each.unsaved())).orElse(found.history()),
        sidecar.map(NodeReport::watch).orElse(null));
  }

  /** Reads the member list, the timing and the counters. It sends no test write. */
  private RiskReport survey(Target target, MemberSources sources, History history)
      throws UsageException, InterruptedException {
    WatchOptions options =
        new WatchOptions(
            target.settings().endpoints(),
            Duration.ofSeconds(1),
            new Canary(Canary.DEFAULT_KEY, false),
            true,
            given);
    try (ClusterProbe probe = access.probe(target, options, sources).onNode(false).start()) {
      WatchReport watch = probe.awaitVerdict(SURVEY, () -> hasAllCounters(probe));
      if (probe.pastMetrics().isEmpty()) {
        watch = probe.awaitVerdict(BUSY_SURVEY, () -> hasAllCounters(probe));
      }
      // Unrelated clusters of one member have the same ID if they use etcd's defaults.
      boolean identified =
          target.local() != null
              || target instanceof Target.InPods
              || (!watch.cluster().id().isEmpty() && watch.known() > 1);
      RiskReport recorded = fromHistory(identified ? history : History.empty(watch.time()), watch);
      boolean compared =
          recorded.members().stream()
              .anyMatch(
                  each -> each.change() != null && each.change().before().watched().isPositive());
      if (changedAt != null && !compared) {
        throw new UsageException(
            "--changed-at needs data from before that time, and the members' counters have no"
                + " times. Run it beside a sidecar, or add --prometheus URL.");
      }
      RiskReport counted =
          rank(
              MetricSlots.ofCounters(
                  probe.pastMetrics(), watch.memberNames(), timing(watch), watch.time()));
      boolean counters =
          changedAt == null
              && recorded.status() == Status.UNKNOWN
              && (counted.status() != Status.UNKNOWN || recorded.from() == null);
      return fitted(counters ? counted : recorded, target.installation(environment), watch);
    }
  }

  private static boolean hasAllCounters(ClusterProbe probe) {
    int size = probe.latest().cluster().size();
    return size > 0 && probe.pastMetrics().size() >= size;
  }

  private RiskReport fromHistory(History all, WatchReport watch) {
    Instant now = environment.now();
    History history = all.at(now).of(watch.cluster().id()).last(Duration.between(from, now));
    return rank(HistorySlots.of(history, watch.memberNames(), timing(watch)));
  }

  private RiskReport rank(Measurements measured) {
    return RiskPolicy.rank(measured, changedAt, Tool.version(Version.number()));
  }

  private MemberTiming timing(WatchReport watch) {
    MemberTiming known = watch.memberTiming();
    return given == null || known.origin() == MemberTiming.Origin.CONFIGURED
        ? known
        : MemberTiming.given(given);
  }

  private static RiskReport fitted(RiskReport report, Installation found, WatchReport watch) {
    return report.withNext(ClusterProbe.installation(watch, found, null).fit(report.next()));
  }
}
