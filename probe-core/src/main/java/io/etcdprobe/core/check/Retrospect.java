package io.etcdprobe.core.check;

import io.etcdprobe.core.check.PastReport.Coverage;
import io.etcdprobe.core.check.PastReport.Source;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.CountedProblem;
import io.etcdprobe.core.incident.CountedProblems;
import io.etcdprobe.core.incident.CpuLimit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.Observations;
import io.etcdprobe.core.incident.OwnHarm;
import io.etcdprobe.core.incident.Verdict;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.risk.HistorySlots;
import io.etcdprobe.core.risk.MemberRisk;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the part of the {@link Assessment} that lies in a check's period. It adds the counts that
 * no incident accounts for.
 *
 * @param history the cluster's history, which is empty without a sidecar. It ends when the check
 *     ended
 * @param log the local member's log, or those of all pods; null if there is none
 * @param present the findings of the check itself
 * @param replaced the starts of pods that Kubernetes has replaced
 * @param limit the local member's CPU limit, if that has held it up; otherwise null
 */
public record Retrospect(
    History history,
    @Nullable MemberLog log,
    List<Finding> present,
    LookbackPeriod period,
    List<MemberPeriod> replaced,
    @Nullable CpuLimit limit) {

  /** The part of a period that a history must cover to show that nothing happened in it. */
  private static final double MOSTLY = 0.9;

  /** A younger incident needs no row of its own, because the check's findings describe it. */
  private static final Duration YOUNG = Duration.ofSeconds(30);

  /** Leaves out the notes among the present findings, except that a member is starting. */
  public Retrospect {
    present =
        present.stream()
            .filter(each -> each.severity() != Severity.INFO || each.cause() == Cause.NOT_SERVING)
            .toList();
  }

  /** Creates a view that knows nothing about pods and limits. */
  public Retrospect(
      History history, @Nullable MemberLog log, List<Finding> present, LookbackPeriod period) {
    this(history, log, present, period, List.of(), null);
  }

  /**
   * Returns the past that can-stop recalls, first without the peers' records and then with them. A
   * peer can give an incident another member or cause, which must not turn a no into a yes.
   */
  public static List<PastReport> beforeStop(
      History history, List<ProcessTotals> totals, int members) {
    return Stream.of(history.own(), history)
        .distinct()
        .map(each -> new Retrospect(each, null, List.of(), LookbackPeriod.DEFAULT))
        .map(each -> each.report(totals, members, List.of(), _ -> true))
        .toList();
  }

  /**
   * Returns the incidents, the counts and the risks.
   *
   * @param totals the counters of the members, without a problem of the present
   * @param members the size of the cluster
   * @param risks the members at risk, from {@link #ranking}
   * @param shown selects them by their member, which may be {@code cluster}
   */
  public PastReport report(
      List<ProcessTotals> totals, int members, List<MemberRisk> risks, Predicate<String> shown) {
    List<CountedProblem> ofEtcd = CountedProblems.judge(totals, members, period);
    List<CountedProblem> counted =
        Stream.concat(
                Stream.ofNullable(limit).flatMap(each -> each.beside(ofEtcd).stream()),
                ofEtcd.stream())
            .toList();
    Explanation read = log == null ? null : log.explanation();
    Observations logged =
        Optional.ofNullable(read)
            .map(Explanation::logged)
            .map(each -> limit == null ? each : each.and(limit.during(each)))
            .orElse(Observations.NONE)
            .withCounters(totals, period.length());
    // A follower's log shows a transfer like any election. The counters tell them apart, but they
    // also excuse one election for each restart, which may not have had one.
    boolean requested =
        totals.stream().anyMatch(each -> each.leaderMoves() != null && each.leaderMoves() > 0);
    boolean onlyTransfers =
        totals.size() == members && !has(counted, CountedProblem.Kind.ELECTIONS);
    // A history from the same evaluation as the findings already says which are open.
    boolean upToDate = history.own().records().stream().anyMatch(each -> each.to().equals(now()));
    Assessment assessment =
        OwnHarm.keep(
            history,
            recorded -> {
              Observations seen =
                  logged.and(recorded).and(new Observations(replaced, List.of(), members));
              Observations judged = onlyTransfers && requested ? seen.withOnlyTransfers() : seen;
              return upToDate
                  ? Assessment.of(judged, now())
                  : Assessment.of(judged, present, now());
            });
    List<Incident> all =
        assessment.all().stream()
            .filter(each -> !(onlyTransfers && each.onlyLeaderChange()))
            .filter(each -> each.ongoing() || each.timeWithStalls().to().isAfter(from()))
            .sorted(Incident.ORDER)
            .toList();
    List<Incident> current =
        all.stream().filter(each -> Verdict.counts(each, all, period, now())).toList();
    List<Incident> warnings =
        current.stream()
            .filter(each -> each.ongoing() || each.statusAfterward() == Status.WARNING)
            .toList();
    List<Incident> listed =
        all.stream().filter(each -> concerns(each, shown) && !addsNothing(each)).toList();
    List<Coverage> coverage = coverage(totals);
    boolean blind =
        coverage.isEmpty()
            || (logged().isZero()
                && !mostlyWatched()
                && counted.stream()
                    .anyMatch(each -> CountedProblems.undated(each.totals(), period)));
    return new PastReport(
            null,
            Status.OK,
            from(),
            coverage,
            0,
            true,
            listed.stream().filter(this::goesOn).toList(),
            listed.stream().filter(each -> !goesOn(each) && current.contains(each)).toList(),
            listed.stream().filter(each -> !current.contains(each)).toList(),
            remaining(counted, assessment.planned(), warnings).stream()
                .filter(each -> shown.test(each.member()) && !isPresent(each))
                .sorted(Ranked.by(CountedProblem::status).reversed())
                .toList(),
            assessment.planned().stream()
                .filter(each -> each.to().isAfter(from()) && shown.test(each.member()))
                .toList(),
            risks.stream().map(MemberRisk::name).filter(shown).map(PastReport.Risk::new).toList())
        .judged(now(), blind);
  }

  /**
   * Returns whether an incident still goes on. The history can be some seconds old, so it has ended
   * if the check itself has found nothing.
   */
  private boolean goesOn(Incident incident) {
    return incident.ongoing() && Finding.worst(present) != Status.OK;
  }

  /**
   * Returns whether one of the members caused an incident, or was harmed by one without a cause.
   */
  private static boolean concerns(Incident incident, Predicate<String> members) {
    Harm harm = incident.cause() == null ? incident.harm() : null;
    return members.test(incident.member())
        || (harm != null && harm.members().stream().anyMatch(members));
  }

  /** Returns whether the findings of the present say all that is known about an incident. */
  private boolean addsNothing(Incident incident) {
    // A log shows only that nothing responds at the old address of a member that has moved.
    if (incident.culprit().filter(each -> each.hostSilent()).isPresent()
        && incident.time().to().plus(YOUNG).isAfter(now())
        && present.stream()
            .anyMatch(now ->
                now.cause() == Cause.WRONG_ADDRESS && now.member().equals(incident.member()))) {
      return true;
    }
    Harm harm = incident.harm();
    if (!goesOn(incident)) {
      // m2 logs that it has no leader until it has received its snapshot.
      return incident.recorded() == null
          && incident.cause() == null
          && harm != null
          && harm.is(Harm.Kind.MEMBER_OUT)
          && present.stream()
              .anyMatch(now ->
                  now.cause() == Cause.NOT_SERVING && concerns(incident, now.member()::equals));
    }
    boolean logStatesCause =
        incident.main().isEmpty()
            && incident.culprit().filter(each -> each.confidence() == Confidence.HIGH).isPresent()
            && present.stream().noneMatch(now -> now.cause() == incident.cause());
    boolean worseBefore =
        harm != null
            && harm.kind().outage()
            && present.stream()
                .flatMap(now -> now.harm().stream())
                .noneMatch(now -> now.atLeast(harm.kind()));
    // The history does not record when a problem with the setup began, so its age is unknown.
    boolean old =
        incident.time().nanos() >= YOUNG.toNanos()
            && incident.open().stream().allMatch(now -> now.cause().isEvent());
    return !logStatesCause && !worseBefore && !old;
  }

  /** Any present harm can account for slow and failed requests, but not for elections. */
  private boolean isPresent(CountedProblem problem) {
    Cause cause = problem.cause();
    Harm.Kind least =
        problem.kind() == CountedProblem.Kind.ELECTIONS
            ? Harm.Kind.MEMBER_OUT
            : Harm.Kind.SLOW_REQUESTS;
    return present.stream()
        .filter(now -> cause == null || now.member().equals(problem.member()))
        .anyMatch(now ->
            now.cause() == cause || now.harm().filter(each -> each.atLeast(least)).isPresent());
  }

  /** Returns the counters of the members that have a metrics page, which are given by name. */
  public static List<ProcessTotals> totals(WatchReport all, Map<String, MetricsReading> metrics) {
    List<ProcessTotals> totals = new ArrayList<>();
    for (MemberReport member : all.members()) {
      MetricsReading page = metrics.get(member.name());
      if (page != null) {
        // The member's own clock, because its start time comes from that clock too.
        Long seconds = page.serverSeconds();
        totals.add(
            ProcessTotals.of(
                member.name(),
                page,
                member.timing() == null ? ElectionTiming.DEFAULT : member.timing().timing(),
                seconds == null ? all.time() : Instant.ofEpochSecond(seconds)));
      }
    }
    return totals;
  }

  /** Ranks the members from the history. If the user chose the period, older data doesn't count. */
  public RiskReport ranking(List<String> members, MemberTiming timing, Tool tool) {
    History part = period.chosen() ? history.since(from()) : history;
    return RiskPolicy.rank(HistorySlots.of(part, members, timing), null, tool);
  }

  private boolean isPlannedStart(CountedProblem problem, List<Restart> planned) {
    Instant started = problem.end(now()).orElse(null);
    return problem.kind() == CountedProblem.Kind.LATE_START
        && started != null
        && planned.stream()
            .filter(each -> each.member().equals(problem.totals().member()))
            .anyMatch(each -> ends(each, started));
  }

  /** kubeadm stops the sidecar of a removed member, so that sidecar does not see the join. */
  private static boolean ends(Restart restart, Instant started) {
    Duration late = restart.kind() == Restart.Kind.REMOVAL ? Restart.LONGEST : Timeline.GAP;
    return !started.isBefore(restart.to().minus(Timeline.GAP))
        && !started.isAfter(restart.to().plus(late));
  }

  /** Returns the counts that nothing else accounts for. Causes come before their effects. */
  private List<CountedProblem> remaining(
      List<CountedProblem> counted, List<Restart> planned, List<Incident> warnings) {
    List<CountedProblem> kept = new ArrayList<>();
    for (CountedProblem next : counted) {
      if (!isPlannedStart(next, planned)
          && kept.stream().noneMatch(each -> accountsFor(each, next))) {
        undated(next, counted, warnings).ifPresent(kept::add);
      }
    }
    return kept;
  }

  private static boolean accountsFor(CountedProblem first, CountedProblem next) {
    return first.status() == Status.WARNING
        && next.kind() != CountedProblem.Kind.LATE_START
        && first.kind().harm().atLeast(next.kind().harm())
        && (next.cause() == null
            || (first.cause() != null && first.member().equals(next.member())));
  }

  /** Drops a count that an incident accounts for, and demotes one that must be old. */
  private Optional<CountedProblem> undated(
      CountedProblem problem, List<CountedProblem> all, List<Incident> warnings) {
    boolean ownLog = log != null && log.isOf(problem.member()) && logged().isPositive();
    if (problem.kind() == CountedProblem.Kind.LATE_START) {
      // A leader's crash and its planned restart can leave the same counters.
      boolean mayBeCrash =
          logged().isZero() && all.stream().anyMatch(each -> failedWithout(each, problem));
      return ownLog ? Optional.empty() : Optional.of(problem.withRecent(mayBeCrash));
    }
    if (warnings.stream().anyMatch(each -> accountsFor(each, problem))) {
      return Optional.empty();
    }
    return Optional.of(wouldBeDated(problem, ownLog) ? problem.withRecent(false) : problem);
  }

  /**
   * Returns whether a member has failed requests, and has lost the one that started late. Nobody
   * has lost a member that joined.
   */
  private static boolean failedWithout(CountedProblem count, CountedProblem lateStart) {
    String id = lateStart.totals().id();
    return count.kind() == CountedProblem.Kind.FAILED_REQUESTS
        && (id == null || count.totals().disconnects().getOrDefault(id, 0L) > 0);
  }

  /** Returns whether an incident did as much harm as was counted, on the member that it blames. */
  private static boolean accountsFor(Incident incident, CountedProblem problem) {
    // The row of an ongoing incident says nothing about its elections.
    if (problem.kind() == CountedProblem.Kind.ELECTIONS
        && problem.count() > 1
        && incident.ongoing()) {
      return false;
    }
    return incident.harms().stream().anyMatch(each -> each.kind().atLeast(problem.kind().harm()))
        && (problem.cause() == null
            || incident
                .culprit()
                .filter(each -> each.member().equals(problem.member()))
                .filter(each -> each.confidence() != Confidence.LOW)
                .isPresent());
  }

  /**
   * Returns whether the log or the history would show a counted problem if it were recent. For
   * example, the counters have three elections, but the log of the last hour has none, so they are
   * old.
   */
  private boolean wouldBeDated(CountedProblem problem, boolean ownLog) {
    if (problem.kind().blamesMember() && mostlyWatched()) {
      return true;
    }
    Explanation read = log == null ? null : log.explanation();
    Duration uptime = problem.totals().uptime();
    if (log == null || read == null || uptime == null) {
      return false;
    }
    boolean bothSides = ownLog && problem.peer() != null && log.isOf(problem.peer());
    return (bothSides && !read.incidents().isEmpty())
        || (uptime.compareTo(period.recent()) > 0
            && logged().compareTo(period.recent()) >= 0
            && switch (problem.kind()) {
              case ELECTIONS -> read.electionsKnown();
              // etcd logs no fsync under 1s.
              case SLOW_FSYNCS -> false;
              default -> ownLog;
            });
  }

  private List<Coverage> coverage(List<ProcessTotals> totals) {
    Duration counted =
        totals.stream()
            .flatMap(each -> Stream.ofNullable(each.uptime()))
            .min(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return Stream.of(
            new Coverage(Source.HISTORY, history.watched(period.length())),
            new Coverage(Source.LOG, logged()),
            new Coverage(Source.COUNTERS, counted))
        .filter(each -> each.length().isPositive())
        .toList();
  }

  /** Returns how much of the period the log covers. */
  private Duration logged() {
    return Optional.ofNullable(log)
        .flatMap(MemberLog::time)
        .map(time -> Collections.max(List.of(MemberLog.instant(time.fromNanos()), from())))
        .map(start -> Duration.between(start, now()))
        .orElse(Duration.ZERO);
  }

  /** Returns whether the history covers the recent time, except for its unsaved last interval. */
  private boolean mostlyWatched() {
    return history.watched(period.recent()).toMillis() >= MOSTLY * period.recent().toMillis();
  }

  private static boolean has(List<CountedProblem> counted, CountedProblem.Kind kind) {
    return counted.stream().anyMatch(each -> each.kind() == kind);
  }

  private Instant now() {
    return history.time();
  }

  private Instant from() {
    return now().minus(period.length());
  }
}
