package io.etcdprobe.core.check;

import io.etcdprobe.core.check.Episode.Basis;
import io.etcdprobe.core.check.PastReport.Coverage;
import io.etcdprobe.core.check.PastReport.Source;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.Assessment;
import io.etcdprobe.core.explain.CountedProblem;
import io.etcdprobe.core.explain.CountedProblems;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.LookbackPeriod;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.Observations;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.Risk;
import io.etcdprobe.core.watch.history.RiskFinder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the part of the {@link Assessment} that a check shows: what lies in its period, and is
 * not the present problem. It adds the counts that no incident accounts for.
 *
 * @param history the cluster's history, which is empty without a sidecar. It ends when the check
 *     ended
 * @param log the local member's log, or those of all pods; null if there is none
 * @param present the findings of the check itself
 * @param flapped the members whose network link went down at some time
 * @param replaced the starts of pods that Kubernetes has replaced
 */
public record Retrospect(
    History history,
    @Nullable MemberLog log,
    List<Finding> present,
    LookbackPeriod period,
    Set<String> flapped,
    List<MemberPeriod> replaced) {

  /** The part of a period that a history must cover to show that nothing happened in it. */
  private static final double MOSTLY = 0.9;

  /** Leaves out the notes among the present findings, except that a member is starting. */
  public Retrospect {
    present =
        present.stream()
            .filter(each -> each.severity() != Severity.INFO || each.cause() == Cause.NOT_SERVING)
            .toList();
  }

  /** Creates a view that knows nothing about network interfaces and pods. */
  public Retrospect(
      History history, @Nullable MemberLog log, List<Finding> present, LookbackPeriod period) {
    this(history, log, present, period, Set.of(), List.of());
  }

  /**
   * Returns the episodes.
   *
   * @param totals the counters of the members, without a problem of the present
   * @param members the size of the cluster
   * @param risks the members at risk, from {@link #risks}
   * @param shown selects the episodes and risks by their member, which may be {@code cluster}
   */
  public PastReport report(
      List<ProcessTotals> totals, int members, List<Risk> risks, Predicate<String> shown) {
    List<CountedProblem> counted = CountedProblems.judge(totals, members, period);
    Explanation read = log == null ? null : log.explanation();
    Observations seen =
        Optional.ofNullable(read)
            .map(Explanation::logged)
            .orElse(Observations.NONE)
            .withCounters(totals, period.length())
            .and(Observations.of(history))
            .and(Observations.of(present, now()))
            .and(new Observations(replaced, List.of(), members));
    // A follower's log shows a transfer like any election. The counters tell them apart, but they
    // also excuse one election for each restart, which may not have had one.
    boolean requested =
        totals.stream().anyMatch(each -> each.leaderMoves() != null && each.leaderMoves() > 0);
    boolean onlyTransfers =
        totals.size() == members && !has(counted, CountedProblem.Kind.ELECTIONS);
    Assessment assessment =
        Assessment.of(onlyTransfers && requested ? seen.withOnlyTransfers() : seen, now());

    List<Episode> recorded =
        assessment.incidents().stream()
            .filter(each -> !(onlyTransfers && each.onlyLeaderChange()))
            .map(each -> Episode.of(each, flapped))
            .filter(each -> each.endsAfter(from()))
            .toList();
    List<Episode> all = new ArrayList<>();
    recorded.forEach(
        each -> all.add(recentOrRecurring(each, recorded) ? each : each.with(Status.OK)));
    List<Episode> dated = all.stream().filter(each -> !each.isPresent(present)).toList();
    counted.stream()
        .filter(each -> !isPlannedStart(each, assessment.planned()))
        .forEach(each -> undated(each, counted, all).ifPresent(all::add));
    List<Coverage> coverage = coverage(totals);
    boolean blind =
        coverage.isEmpty()
            || (logged().isZero()
                && !mostlyWatched()
                && counted.stream()
                    .anyMatch(each -> CountedProblems.undated(each.totals(), period)));
    return PastReport.of(
        from(),
        now(),
        coverage,
        blind,
        all.stream().filter(each -> each.concerns(shown) && !each.isPresent(present)).toList(),
        assessment.planned().stream()
            .filter(each -> each.to().isAfter(from()) && shown.test(each.member()))
            .toList(),
        risks.stream().filter(risk -> shown.test(risk.member()) && isNew(risk, dated)).toList());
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

  /** Returns the members at risk. If the user chose the period, older stalls don't count. */
  public List<Risk> risks(List<String> members, ElectionTiming timing) {
    return new RiskFinder(period.chosen() ? history.since(from()) : history, timing).judge(members);
  }

  private boolean recentOrRecurring(Episode episode, List<Episode> all) {
    return episode.endsAfter(now().minus(period.recent()))
        || all.stream()
                .filter(each -> each.repeats(episode) && each.status() == episode.status())
                .map(each -> Objects.requireNonNull(each.to()).truncatedTo(ChronoUnit.HOURS))
                .distinct()
                .count()
            >= LookbackPeriod.RECURRING;
  }

  private boolean isPlannedStart(CountedProblem problem, List<Restart> planned) {
    Instant started = Episode.of(problem, now()).to();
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

  /** Drops a count that a known episode accounts for, and demotes one that must be old. */
  private Optional<Episode> undated(
      CountedProblem problem, List<CountedProblem> all, List<Episode> known) {
    Episode episode = Episode.of(problem, now());
    boolean ownLog = log != null && log.isOf(episode.member()) && logged().isPositive();
    if (problem.kind() == CountedProblem.Kind.LATE_START) {
      // A leader's crash and its planned restart can leave the same counters.
      boolean mayBeCrash = logged().isZero() && has(all, CountedProblem.Kind.FAILED_REQUESTS);
      return ownLog
          ? Optional.empty()
          : Optional.of(episode.with(mayBeCrash ? Status.UNKNOWN : Status.OK));
    }
    if (known.stream()
        .filter(each -> each.warns() && each.asHarmfulAs(episode))
        .anyMatch(each ->
            episode.cause() == null
                || (each.member().equals(episode.member())
                    && each.basis().atLeast(Basis.COUNTED)))) {
      return Optional.empty();
    }
    return Optional.of(
        episode.to() == null && wouldBeDated(problem, ownLog) ? episode.with(Status.OK) : episode);
  }

  /** Returns whether a source with dates would show a counted problem if it needed action. */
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

  /**
   * Returns whether a risk is more than a stall that already is a warning, or that was only the
   * start of another node's cut.
   */
  private boolean isNew(Risk risk, List<Episode> dated) {
    Risk.NearMiss near = risk.nearMiss();
    return near == null
        || (present.stream()
                .noneMatch(now -> now.member().equals(risk.member()) && now.cause().stalls())
            && dated.stream()
                .filter(each ->
                    each.member().equals(risk.member())
                        ? each.warns()
                        : each.cause() == Cause.NETWORK_PARTITION)
                .flatMap(each -> Objects.requireNonNull(each.incident()).findings().stream())
                .filter(each -> each.finding().member().equals(risk.member()))
                .noneMatch(each -> each.finding().stallNanos() >= near.stall().nanos()));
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
