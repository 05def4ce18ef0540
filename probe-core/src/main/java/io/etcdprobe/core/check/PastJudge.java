package io.etcdprobe.core.check;

import io.etcdprobe.core.check.Episode.Basis;
import io.etcdprobe.core.check.PastReport.Coverage;
import io.etcdprobe.core.check.PastReport.Source;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.CountedProblem;
import io.etcdprobe.core.explain.CounterJudge;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.LookbackPeriod;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.CountedPeriods;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.explain.scoring.Outages;
import io.etcdprobe.core.explain.scoring.RecordedCauses;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Harm;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedIncident;
import io.etcdprobe.core.watch.history.Risk;
import io.etcdprobe.core.watch.history.RiskJudge;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the incidents that {@code explain} would show, and the counters, into episodes. It rates
 * and orders them by their harm, whatever their source (decision 0073).
 *
 * @param history the cluster's history, which is empty without a sidecar. It ends when the check
 *     ended
 * @param log the local member's log, or those of all pods; null if there is none
 * @param present the findings of the check itself
 */
public record PastJudge(
    History history, @Nullable MemberLog log, List<Finding> present, LookbackPeriod period) {

  /** An episode that ended within this time is probably why the user runs the check. */
  private static final Duration JUST_NOW = Duration.ofMinutes(5);

  /** The part of a period that a history must cover to show that nothing happened in it. */
  private static final double MOSTLY = 0.9;

  /** Trouble is over after this many times its longest gap, and never before {@link #QUIET}. */
  private static final int GAPS = 3;

  private static final Duration QUIET = Duration.ofSeconds(10);

  /** The causes that planned work has too. */
  private static final Set<Cause> MAY_BE_PLANNED =
      EnumSet.of(
          Cause.STOPPED,
          Cause.MEMBER_DOWN,
          Cause.MEMBER_REMOVED,
          Cause.NOT_STARTED,
          Cause.CHANGE_REFUSED);

  /** Leaves out the notes among the present findings, except that a member is starting. */
  public PastJudge {
    present =
        present.stream()
            .filter(each -> each.severity() != Severity.INFO || each.cause() == Cause.NOT_SERVING)
            .toList();
  }

  /**
   * Returns the episodes and the verdict on them.
   *
   * @param totals the counters of the members, without a problem of the present
   * @param members the size of the cluster
   * @param risks the members at risk, from {@link #risks}
   * @param shown selects the episodes and risks by their member, which may be {@code cluster}
   */
  public PastReport judge(
      List<ProcessTotals> totals, int members, List<Risk> risks, Predicate<String> shown) {
    List<CountedProblem> counted = CounterJudge.judge(totals, members, period);
    // A follower's log shows a planned transfer between two others like any election. The counters
    // tell them apart.
    List<Episode> dated =
        dated(
            totals,
            members,
            totals.size() == members && !has(counted, CountedProblem.Kind.ELECTIONS));
    List<Episode> all = new ArrayList<>(dated);
    counted.forEach(each -> undated(each, counted, all).ifPresent(all::add));
    List<Episode> episodes =
        all.stream()
            .filter(each -> each.concerns(shown) && !continues(each))
            .map(each -> overruled(each) ? each.withoutCause() : each)
            .sorted(importance().reversed())
            .toList();
    List<Episode> series =
        episodes.stream().filter(each -> each.repeats(episodes.getFirst())).toList();
    List<Coverage> coverage = coverage(totals);
    boolean blind =
        coverage.isEmpty()
            || (logged().isZero()
                && !mostlyWatched()
                && counted.stream().anyMatch(each -> CounterJudge.undated(each.totals(), period)));
    return new PastReport(
        status(episodes, blind),
        from(),
        coverage,
        series.size(),
        episodes.isEmpty() || over(episodes.getFirst(), series),
        episodes,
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
    return new RiskJudge(period.chosen() ? history.since(from()) : history, timing).judge(members);
  }

  private @Nullable Status status(List<Episode> episodes, boolean blind) {
    Status worst = episodes.isEmpty() ? Status.OK : episodes.getFirst().status();
    boolean untold =
        worst == Status.UNKNOWN
            ? !episodes.getFirst().endsAfter(now().minus(JUST_NOW))
            : worst == Status.OK && blind;
    return untold ? null : worst;
  }

  /**
   * Ranks an outage first, then a lost leader, then what has just happened, then the best basis.
   */
  private Comparator<Episode> importance() {
    Instant justNow = now().minus(JUST_NOW);
    return Comparator.comparing(Episode::status)
        .thenComparing(each ->
            each.harm() == null || each.to() == null || each.atMost(Harm.Kind.MEMBER_OUT)
                ? Harm.Kind.MEMBER_OUT
                : each.harm())
        .thenComparing(each -> each.basis().compareTo(Basis.COUNTED) >= 0)
        .thenComparing(each -> each.to() != null)
        .thenComparing(
            each -> each.endsAfter(justNow) ? Objects.requireNonNull(each.to()) : justNow)
        .thenComparing(Episode::basis)
        .thenComparing(Episode::incident, Comparator.nullsFirst(Incident.WORST_FIRST.reversed()));
  }

  private List<Episode> dated(List<ProcessTotals> totals, int members, boolean onlyTransfers) {
    Explanation read = log == null ? null : log.explanation();
    List<Incident> incidents =
        new RecordedCauses(history, Map.of())
            .join(
                read == null ? List.of() : read.incidents(),
                read == null ? List.of() : read.planned());
    List<MemberPeriod> logged = read == null ? List.of() : read.periods();
    List<MemberPeriod> counted = CountedPeriods.of(totals, logged, period.length());
    List<Episode> all =
        Outages.addTo(incidents, logged, counted, members).stream()
            .filter(incident -> !(onlyTransfers && incident.onlyLeaderChange()))
            .map(incident -> Episode.of(incident, rate(incident)))
            .filter(each -> each.endsAfter(from()))
            .toList();
    return all.stream()
        .map(each -> recentOrRecurring(each, all) ? each : each.with(Status.OK))
        .toList();
  }

  /** Rates an incident as if it were recent. Planned work excuses no outage and no lost leader. */
  private Status rate(Incident incident) {
    RecordedIncident recorded = incident.recorded();
    if (incident.critical()) {
      return Status.WARNING;
    }
    if (incident.quorumInDoubt()) {
      return Status.UNKNOWN;
    }
    if (recorded != null) {
      boolean harmed =
          incident.harm() != null && recorded.main().finding().cause() != Cause.DEFRAGMENTATION;
      return recorded.mayBePlanned()
          ? Status.UNKNOWN
          : harmed || recorded.main().disrupted() ? Status.WARNING : Status.OK;
    }
    return incident.culprit().filter(each -> planned(each, incident)).isPresent()
        ? Status.OK
        : Status.WARNING;
  }

  /** In a planned stop, a member logs the signal, and closes its connections in an orderly way. */
  private boolean planned(Incident.Culprit culprit, Incident incident) {
    if (culprit.cause() != Cause.MEMBER_DOWN || log == null) {
      return MAY_BE_PLANNED.contains(culprit.cause());
    }
    return !log.coversBefore(culprit.member(), incident.timeWithStalls().fromNanos())
        && !culprit.member().equals(log.member())
        && incident.course().stream()
            .anyMatch(event -> event.closedCleanly() && event.peer().equals(culprit.member()));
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
        .filter(each -> each.warns() && episode.atMost(each.harm()))
        .anyMatch(each ->
            episode.cause() == null
                || (each.member().equals(episode.member())
                    && each.basis().compareTo(Basis.COUNTED) >= 0))) {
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

  /** Returns whether an episode is only the last minute of a problem in the present. */
  private boolean continues(Episode episode) {
    Instant from = episode.from();
    Harm harm = episode.incident() == null ? null : episode.incident().harm();
    if (harm != null
        && harm.kind() == Harm.Kind.MEMBER_OUT
        && episode.cause() == null
        && present.stream()
            .anyMatch(now ->
                now.cause() == Cause.NOT_SERVING && harm.members().equals(List.of(now.member())))) {
      return true;
    }
    return present.stream()
        .filter(now -> now.harm().isPresent() || now.cause() == episode.cause())
        .filter(now -> episode.cause() == null || now.member().equals(episode.member()))
        .filter(_ ->
            episode.atMost(Harm.Kind.LEADER_LOST)
                || present.stream().anyMatch(any -> episode.atMost(any.harm().orElse(null))))
        .anyMatch(now ->
            from == null
                || (episode.endsAfter(now.since().minus(QUIET))
                    && from.isAfter(now.since().minusSeconds(60))
                    && (episode.basis().compareTo(Basis.STATED) < 0
                        || episode.cause() == now.cause()
                        || now.reason() != null)));
  }

  /**
   * Returns whether the disk is blamed for a member that is now measured to wait for something
   * else.
   */
  private boolean overruled(Episode episode) {
    return episode.basis() != Basis.MEASURED
        && (episode.cause() == Cause.DISK_SLOW || episode.cause() == Cause.DISK_STALL)
        && present.stream()
            .filter(now -> now.member().equals(episode.member()))
            .anyMatch(now -> now.reason() != null && !now.reason().kind().ofDisk());
  }

  private boolean over(Episode lead, List<Episode> series) {
    if (lead.counted() != null) {
      // Without a date, the quiet time is unknown.
      return lead.to() != null;
    }
    long gap = 0;
    long end = 0;
    for (TimeRange sign :
        series.stream()
            .flatMap(each -> Objects.requireNonNull(each.incident()).signs())
            .sorted(Comparator.comparingLong(TimeRange::fromNanos))
            .toList()) {
      gap = end == 0 ? 0 : Math.max(gap, sign.fromNanos() - end);
      end = Math.max(end, sign.toNanos());
    }
    return MemberLog.instant(end).plusNanos(Math.max(GAPS * gap, QUIET.toNanos())).isBefore(now());
  }

  /** Returns whether a risk is more than a stall that already is a warning. */
  private boolean isNew(Risk risk, List<Episode> dated) {
    Risk.NearMiss near = risk.nearMiss();
    return near == null
        || (present.stream()
                .noneMatch(now -> now.member().equals(risk.member()) && now.cause().stalls())
            && dated.stream()
                .filter(each -> each.warns() && each.member().equals(risk.member()))
                .flatMap(
                    each -> Stream.ofNullable(Objects.requireNonNull(each.incident()).recorded()))
                .noneMatch(each -> each.main().finding().stallNanos() >= near.stall().nanos()));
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
