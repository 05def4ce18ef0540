package io.etcdprobe.cli.check;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.SidecarAddress;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.CpuLimit;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.risk.MetricSlots;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.export.text.check.PastText;
import io.etcdprobe.export.text.check.RiskLine;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.logs.local.LocalLog;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.engine.ClusterProbe;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what a sidecar's history, the members' counters and the local log say about the time
 * before a check.
 *
 * @param history the history on this machine, which is being read
 * @param local the member on this machine, or null
 * @param podLogs the logs of all members, if they run in pods
 * @param pods what the plugin has read from Kubernetes and the sidecars; otherwise null
 * @param period how far to look back from the end of the check
 * @param localOnly whether to leave out what the other members caused
 * @param scrubbed whether to remove keys and credentials from the log first
 */
record PastCheck(
    Environment environment,
    HistoryOption.Reading history,
    @Nullable LocalEtcd local,
    List<LogSource> podLogs,
    @Nullable PodReadings pods,
    Function<Instant, LookbackPeriod> period,
    boolean localOnly,
    boolean scrubbed) {

  private static final Duration LOG_LIMIT = Duration.ofSeconds(3);

  /** Chooses the sources that exist for a target, and starts to read the history. */
  static PastCheck of(
      Environment environment,
      Target target,
      @Nullable PodReadings pods,
      HistoryOption files,
      AccessOptions access,
      Function<Instant, LookbackPeriod> period,
      Check.Request request)
      throws UsageException, ProbeException {
    HistoryOption.Reading history =
        switch (target) {
          case Target.InPods cluster ->
              now -> {
                History week =
                    Objects.requireNonNullElse(cluster.pods().history(), History.empty(now));
                return new HistoryOption.Found(week.at(now), null);
              };
          case Target.Sidecar sidecar -> SidecarAddress.history(sidecar.address(), access);
          default -> files.start();
        };
    List<LogSource> podLogs =
        target instanceof Target.InPods cluster ? cluster.pods().logs() : List.of();
    return new PastCheck(
        environment,
        history,
        target.local(),
        podLogs,
        pods,
        period,
        request.localOnly(),
        request.bundle());
  }

  /** Returns a copy that prefers a sidecar's latest records to their copies in the files. */
  PastCheck with(History unsaved) {
    HistoryOption.Reading updated =
        now -> {
          HistoryOption.Found files = history.await(now);
          return new HistoryOption.Found(
              files.history().updatedBy(unsaved), files.problem(), files.traces());
        };
    return new PastCheck(environment, updated, local, podLogs, pods, period, localOnly, scrubbed);
  }

  /**
   * Returns the result of our own measurement, with the earlier problems and the members at risk.
   * The log can correct its findings. It never corrects a sidecar's, whose alert must say the same.
   *
   * @param shown the part of the probe's latest report that the result is about
   */
  CheckReport lookBack(
      WatchReport shown, Function<WatchReport, CheckReport> checklist, ClusterProbe probe)
      throws InterruptedException {
    WatchReport all = probe.latest();
    Map<String, MetricsReading> pages = probe.pastMetrics();
    List<ProcessTotals> totals = Retrospect.totals(all, pages);
    String localName = probe.watch().localMember();
    String member = member(localName, probe.onNode());
    MemberLog log = readLog(shown.time(), all, localName);
    return log == null
        ? judge(checklist.apply(shown), all, totals, pages, null, member)
        : judge(checklist.apply(log.addTo(shown)), log.addTo(all), totals, pages, log, member);
  }

  /**
   * Adds the earlier problems from a report on all members and from their counters.
   *
   * @param localName the name of the member at the first endpoint
   * @param onNode whether that member runs on this machine
   */
  CheckReport lookBack(
      CheckReport present,
      WatchReport all,
      List<ProcessTotals> totals,
      String localName,
      boolean onNode)
      throws InterruptedException {
    MemberLog log = readLog(present.time(), all, localName);
    return judge(present, all, totals, Map.of(), log, member(localName, onNode));
  }

  /** In a sidecar's pod, the member is on this node although its process is not visible. */
  private String member(String localName, boolean onNode) {
    return podLogs.isEmpty() && (local != null || onNode) ? localName : "";
  }

  private @Nullable MemberLog readLog(Instant now, WatchReport all, String localName)
      throws InterruptedException {
    Map<String, String> names = new HashMap<>();
    String localId = "";
    for (MemberReport member : all.members()) {
      if (!member.id().isEmpty()) {
        names.put(member.id(), member.name());
      }
      localId = member.name().equals(localName) ? member.id() : localId;
    }

    if (!podLogs.isEmpty()) {
      return LocalLog.ofAll(
          environment.inputs(), podLogs, names, pods == null ? List.of() : pods.pods(), scrubbed);
    }
    LogSource source = local == null || !local.running() ? null : environment.machine().log(local);
    return local == null || source == null
        ? null
        : diskHangs(all, localName)
            ? new MemberLog("", null, "not read, because the disk hangs", "")
            : new LocalLog(environment.inputs(), source, localId, names, local.timing(), scrubbed)
                .read(now.minus(period.apply(now).length()), environment.zone(), LOG_LIMIT);
  }

  /**
   * Adds only what the history shows, for a check that has no counters.
   *
   * @param member the name of the member whose sidecar recorded it; empty if unknown
   */
  CheckReport lookBack(CheckReport present, String member) throws InterruptedException {
    WatchReport all =
        Objects.requireNonNullElse(present.watch(), WatchReport.unknown(present.time()));
    return judge(present, all, List.of(), Map.of(), null, member);
  }

  /** Adds what a sidecar's history shows, with steps for someone who may not be on its node. */
  CheckReport lookBack(CheckReport present, SidecarVerdict sidecar, URI page)
      throws InterruptedException {
    String member = sidecar.member();
    return new PastText(judge(present, sidecar.watch(), List.of(), Map.of(), null, member))
        .through(page + "/", member);
  }

  private CheckReport judge(
      CheckReport present,
      WatchReport all,
      List<ProcessTotals> totals,
      Map<String, MetricsReading> pages,
      @Nullable MemberLog log,
      String member)
      throws InterruptedException {
    HistoryOption.Found found = history.await(present.time());
    String cluster = all.cluster().id();
    boolean onNode = local != null || !member.isEmpty();
    // Unrelated clusters of one member have the same ID if they use etcd's defaults.
    boolean identified = onNode || !podLogs.isEmpty() || (!cluster.isEmpty() && all.known() > 1);
    Throttling throttling =
        local == null || !local.running() ? null : environment.machine().throttling(local);
    Retrospect earlier =
        new Retrospect(
            identified ? found.history().of(cluster) : History.empty(present.time()),
            log,
            all.findings(),
            period.apply(present.time()),
            pods == null ? List.of() : pods.starts(),
            throttling == null ? null : new CpuLimit(member, throttling, present.time()));
    MemberTiming timing = all.memberTiming();
    RiskReport recorded = earlier.ranking(all.memberNames(), timing, present.tool());
    RiskReport ranking =
        recorded.status() == Status.UNKNOWN
            ? RiskPolicy.rank(
                MetricSlots.ofCounters(pages, all.memberNames(), timing, present.time()),
                null,
                present.tool())
            : recorded;
    List<String> shown = names(Objects.requireNonNullElse(present.watch(), all));
    PastReport past =
        earlier.report(
            totals, all.known(), recorded.atRisk(), name -> !localOnly || shown.contains(name));
    CheckReport report =
        new PastText(present.with(past))
            .describe(
                log,
                member,
                name -> name.equals(member) || (pods != null && pods.hasReportOf(name)));
    report = new RiskLine(ranking).addTo(report);
    return found.problem() == null || !onNode
        ? report
        : new PastText(report).withHistoryProblem(found.problem());
  }

  /**
   * Returns whether a member's disk hangs now. Its log may be on that disk, and a process cannot
   * exit while one of its threads waits for it.
   */
  private static boolean diskHangs(WatchReport report, String member) {
    return report.findings().stream()
        .filter(found -> found.member().equals(member) && found.cause() == Cause.DISK_STALL)
        .filter(found ->
            found.longestNanos(Set.of(Measure.HANGING_SECONDS, Measure.BLOCKED_SECONDS)) > 0)
        .flatMap(found -> Stream.ofNullable(found.latestStall()))
        .anyMatch(stall -> stall.to().isAfter(report.time().minusSeconds(1)));
  }

  private static List<String> names(WatchReport report) {
    return report.members().stream().map(MemberReport::name).toList();
  }

  /** Reads the last starts of a member that does not serve. */
  static MemberLog starts(Environment environment, LogSource source) throws InterruptedException {
    return new LocalLog(environment.inputs(), source, "", Map.of(), null, true)
        .readStarts(environment.zone(), LOG_LIMIT);
  }

  /** Reads the log of a member that is down. */
  static MemberLog log(Environment environment, LogSource source, boolean scrubbed)
      throws InterruptedException {
    return new LocalLog(environment.inputs(), source, "", Map.of(), null, scrubbed)
        .readLastProcess(environment.zone(), LOG_LIMIT);
  }
}
