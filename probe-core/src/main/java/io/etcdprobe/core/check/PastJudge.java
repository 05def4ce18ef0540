package io.etcdprobe.core.check;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.CountedProblem;
import io.etcdprobe.core.explain.CounterJudge;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.LookbackPeriod;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.explain.scoring.RecordedCauses;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.RecordedIncident;
import io.etcdprobe.core.watch.history.Risk;
import io.etcdprobe.core.watch.history.RiskJudge;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which earlier problems deserve a warning. Where several sources show the same thing, the
 * best one counts: a sidecar's history has measured reasons, the local member's log has dates, and
 * the counters have neither.
 *
 * @param history the cluster's history, which is empty without a sidecar. It ends when the check
 *     ended
 */
public record PastJudge(History history, LookbackPeriod period) {

  /** The part of a period that a history must cover to show that nothing happened in it. */
  private static final double MOSTLY = 0.9;

  /** The causes that planned work has too. They did no harm unless they cost the leadership. */
  private static final Set<Cause> MAY_BE_PLANNED =
      EnumSet.of(
          Cause.STOPPED,
          Cause.MEMBER_DOWN,
          Cause.MEMBER_REMOVED,
          Cause.NOT_STARTED,
          Cause.CHANGE_REFUSED);

  /**
   * Combines the history, the log and the counters.
   *
   * @param totals the counters of the members, without a problem of the present
   * @param members the size of the cluster
   * @param log the local member's log; null if there is no local member
   * @param risks the members at risk, from {@link #risks}
   */
  public PastReport judge(
      List<ProcessTotals> totals, int members, @Nullable MemberLog log, List<Risk> risks) {
    List<RecordedProblem> recorded = recorded(log);
    Instant logFrom = log == null ? null : logFrom(log);
    List<CountedProblem> all = CounterJudge.judge(totals, members, period);
    // A follower's log shows a planned transfer between two others like any election. The counters
    // tell them apart.
    boolean onlyTransfers =
        totals.size() == members
            && all.stream().noneMatch(each -> each.kind() == CountedProblem.Kind.ELECTIONS);
    List<LoggedProblem> logged = log == null ? List.of() : logged(log, onlyTransfers);
    List<CountedProblem> counted =
        all.stream()
            .flatMap(problem -> besideHistory(problem, recorded))
            .flatMap(problem -> besideLog(problem, log, logFrom, logged))
            .sorted(Comparator.comparing(problem -> !problem.warning()))
            .toList();
    return new PastReport(
        from(),
        logFrom,
        totals.stream()
            .flatMap(each -> Stream.ofNullable(each.uptime()))
            .min(Comparator.naturalOrder())
            .map(now()::minus)
            .orElse(null),
        history.watched(period.length()),
        logFrom == null
            && !mostlyWatched()
            && counted.stream().anyMatch(each -> CounterJudge.undated(each.totals(), period)),
        recorded,
        logged,
        counted,
        risks.stream().filter(risk -> !repeats(risk, recorded)).toList());
  }

  /** Returns the members at risk. If the user chose the period, older stalls don't count. */
  public List<Risk> risks(List<String> members, ElectionTiming timing) {
    return new RiskJudge(period.chosen() ? history.since(from()) : history, timing).judge(members);
  }

  /** Returns whether a risk is only the stall that already is a warning. */
  private static boolean repeats(Risk risk, List<RecordedProblem> recorded) {
    Risk.NearMiss near = risk.nearMiss();
    return near != null
        && recorded.stream()
            .filter(RecordedProblem::warning)
            .map(each -> each.worst().finding())
            .anyMatch(each ->
                each.member().equals(risk.member()) && each.stallNanos() >= near.stall().nanos());
  }

  private Instant now() {
    return history.time();
  }

  private Instant from() {
    return now().minus(period.length());
  }

  private List<RecordedProblem> recorded(@Nullable MemberLog log) {
    Explanation read = log == null ? null : log.explanation();
    RecordedCauses causes = new RecordedCauses(history, Map.of());
    return history.problems().stream()
        .filter(incident -> incident.to().isAfter(from()))
        .filter(incident ->
            read == null
                || !incident.mayBePlanned()
                || !causes.logSettles(incident, read.incidents(), read.planned()))
        .collect(
            Collectors.groupingBy(incident ->
                List.of(
                    incident.main().finding().member(),
                    incident.main().finding().cause(),
                    incident.main().stalled())))
        .values()
        .stream()
        .map(this::problem)
        .sorted(
            Comparator.comparing(RecordedProblem::warning)
                .thenComparing(RecordedProblem::worst, RecordedFinding.BY_IMPORTANCE)
                .thenComparing(RecordedProblem::last)
                .reversed())
        .toList();
  }

  private RecordedProblem problem(List<RecordedIncident> same) {
    List<RecordedFinding> mains = same.stream().map(RecordedIncident::main).toList();
    return new RecordedProblem(
        same.size(),
        mains.getFirst().from(),
        Collections.max(mains.stream().map(RecordedFinding::to).toList()),
        same.stream().mapToInt(RecordedIncident::elections).sum(),
        recentOrRecurring(
            mains.stream().filter(RecordedFinding::disrupted).map(RecordedFinding::to).toList()),
        same.getFirst().mayBePlanned()
            && recentOrRecurring(mains.stream().map(RecordedFinding::to).toList()),
        Collections.max(mains, RecordedFinding.BY_IMPORTANCE),
        mains.getLast());
  }

  private boolean recentOrRecurring(List<Instant> harm) {
    return harm.stream().anyMatch(end -> end.isAfter(now().minus(period.recent())))
        || harm.stream().map(end -> end.truncatedTo(ChronoUnit.HOURS)).distinct().count()
            >= LookbackPeriod.RECURRING;
  }

  /** Returns whether the history covers the recent time, except for its unsaved last interval. */
  private boolean mostlyWatched() {
    return history.watched(period.recent()).toMillis() >= MOSTLY * period.recent().toMillis();
  }

  /** Drops a counted problem that the history shows too, and demotes one that it calls old. */
  private Stream<CountedProblem> besideHistory(
      CountedProblem problem, List<RecordedProblem> recorded) {
    if (!problem.kind().blamesMember()) {
      return Stream.of(problem);
    }
    String member = problem.totals().member();
    return recorded.stream()
            .anyMatch(each -> each.warning() && each.worst().finding().member().equals(member))
        ? Stream.empty()
        : Stream.of(mostlyWatched() ? problem.asNote() : problem);
  }

  private @Nullable Instant logFrom(MemberLog log) {
    return log.time()
        .map(time -> Collections.max(List.of(MemberLog.instant(time.fromNanos()), from())))
        .orElse(null);
  }

  /** Drops a counted problem that the log shows too, and demotes one that the log calls old. */
  private Stream<CountedProblem> besideLog(
      CountedProblem problem,
      @Nullable MemberLog log,
      @Nullable Instant logFrom,
      List<LoggedProblem> logged) {
    Explanation read = log == null ? null : log.explanation();
    if (log == null || read == null || logFrom == null) {
      return Stream.of(problem);
    }
    String member = problem.totals().member();
    if (log.isOf(member) && problem.kind() == CountedProblem.Kind.LATE_START) {
      return Stream.empty();
    }
    String peer = problem.peer();
    if (problem.kind() == CountedProblem.Kind.DISCONNECTS
        && peer != null
        && log.isOf(member)
        && log.isOf(peer)
        && !read.incidents().isEmpty()) {
      // The logs of both sides say whether it was planned, unless the rules found nothing in them.
      return Stream.of(problem.asNote());
    }
    if (problem.kind().blamesMember()
        && logged.stream()
            .anyMatch(each -> each.warning() && each.sure() && blamesDisk(each.worst(), member))) {
      return Stream.empty();
    }
    Duration uptime = problem.totals().uptime();
    Duration visible = Duration.between(logFrom, now());
    boolean old =
        uptime != null
            && uptime.compareTo(period.recent()) > 0
            && visible.compareTo(period.recent()) >= 0;
    boolean dated =
        problem.kind() == CountedProblem.Kind.ELECTIONS
            ? read.electionsKnown() && old
            : log.isOf(member) && old;
    return Stream.of(dated ? problem.asNote() : problem);
  }

  private static boolean blamesDisk(Incident incident, String member) {
    return incident
        .culprit()
        .filter(culprit -> culprit.member().equals(member))
        .filter(culprit -> Topic.of(culprit.cause()) == Topic.DISK)
        .isPresent();
  }

  private List<LoggedProblem> logged(MemberLog log, boolean onlyTransfers) {
    List<RecordedIncident> explained =
        history.problems().stream().filter(each -> each.main().explains()).toList();
    // Leaves out the incidents for which the history has a better cause, as explain does.
    return new RecordedCauses(new History(now(), history.intervals(), explained), Map.of())
        .join(log.incidents(), List.of()).stream()
            .filter(incident -> incident.recorded() == null)
            .filter(incident -> end(incident).isAfter(from()))
            .filter(incident -> !(onlyTransfers && incident.onlyLeaderChange()))
            .collect(
                Collectors.groupingBy(incident ->
                    incident.culprit().map(each -> List.of(each.member(), each.cause()))))
            .values()
            .stream()
            .map(same -> problem(same, log))
            .sorted(
                Comparator.comparing((LoggedProblem problem) -> !problem.warning())
                    .thenComparing(problem -> problem.worst().culprit().isEmpty())
                    .thenComparing(LoggedProblem::worst, Incident.WORST_FIRST)
                    .thenComparing(LoggedProblem::last))
            .toList();
  }

  /** Sums up incidents with the same culprit and cause, which are in the order of their start. */
  private LoggedProblem problem(List<Incident> same, MemberLog log) {
    List<Instant> harm =
        same.stream().filter(each -> harmful(each, log)).map(PastJudge::end).toList();
    return new LoggedProblem(
        same.stream().mapToLong(PastJudge::times).sum(),
        MemberLog.instant(same.getFirst().timeWithStalls().fromNanos()),
        end(same.getLast()),
        same.stream().mapToInt(Incident::elections).sum(),
        recentOrRecurring(harm),
        Collections.min(same, Incident.WORST_FIRST));
  }

  private static boolean harmful(Incident incident, MemberLog log) {
    Incident.Culprit culprit = incident.culprit().orElse(null);
    if (incident.critical() || culprit == null || !MAY_BE_PLANNED.contains(culprit.cause())) {
      return true;
    }
    // In a planned stop, a member logs the signal, and closes its connections in an orderly way.
    return culprit.cause() == Cause.MEMBER_DOWN
        && (culprit.member().equals(log.member())
            || log.coversBefore(culprit.member(), incident.timeWithStalls().fromNanos())
            || incident.course().stream()
                .noneMatch(
                    event -> event.closedCleanly() && event.peer().equals(culprit.member())));
  }

  private static long times(Incident incident) {
    String member = incident.culprit().map(Incident.Culprit::member).orElse("");
    long stalls =
        incident.course().stream()
            .filter(event -> event.is(EventType.SLOW_FDATASYNC) && event.member().equals(member))
            .mapToLong(Event::count)
            .sum();
    return blamesDisk(incident, member) ? Math.max(1, stalls) : 1;
  }

  private static Instant end(Incident incident) {
    return MemberLog.instant(incident.timeWithStalls().toNanos());
  }
}
