package io.etcdprobe.core.check;

import io.etcdprobe.core.explain.CountedProblem;
import io.etcdprobe.core.explain.CounterJudge;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.LookbackPeriod;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.finding.Cause;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which earlier problems deserve a warning. The local member's log has dates, so it takes
 * precedence over the counters wherever both show the same thing.
 *
 * @param now when the check ended
 */
public record PastJudge(Instant now, LookbackPeriod period) {

  /** The causes that planned work has too. They did no harm unless they cost the leadership. */
  private static final Set<Cause> MAY_BE_PLANNED =
      EnumSet.of(
          Cause.STOPPED,
          Cause.MEMBER_DOWN,
          Cause.MEMBER_REMOVED,
          Cause.NOT_STARTED,
          Cause.CHANGE_REFUSED);

  /**
   * Combines the counters with the log.
   *
   * @param totals the counters of the members, as they were when the check began
   * @param members the size of the cluster
   * @param log the local member's log; null if there is no local member
   */
  public PastReport judge(List<ProcessTotals> totals, int members, @Nullable MemberLog log) {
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
            .flatMap(problem -> besideLog(problem, log, logFrom, logged))
            .sorted(Comparator.comparing(problem -> !problem.warning()))
            .toList();
    return new PastReport(
        from(),
        logFrom,
        totals.stream()
            .flatMap(each -> Stream.ofNullable(each.uptime()))
            .min(Comparator.naturalOrder())
            .map(now::minus)
            .orElse(null),
        logFrom == null
            && counted.stream().anyMatch(each -> CounterJudge.undated(each.totals(), period)),
        logged,
        counted);
  }

  private Instant from() {
    return now.minus(period.length());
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
    if (member.equals(log.member()) && problem.kind() == CountedProblem.Kind.LATE_START) {
      return Stream.empty();
    }
    if (problem.kind().blamesMember()
        && logged.stream()
            .anyMatch(each -> each.warning() && each.sure() && blamesDisk(each.worst(), member))) {
      return Stream.empty();
    }
    Duration uptime = problem.totals().uptime();
    Duration visible = Duration.between(logFrom, now);
    boolean old =
        uptime != null
            && uptime.compareTo(period.recent()) > 0
            && visible.compareTo(period.recent()) >= 0;
    boolean dated =
        problem.kind() == CountedProblem.Kind.ELECTIONS
            ? read.electionsKnown() && old
            : member.equals(log.member()) && old;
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
    return log.incidents().stream()
        .filter(incident -> end(incident).isAfter(from()))
        .filter(incident -> !(onlyTransfers && onlyLeaderChange(incident)))
        .collect(
            Collectors.groupingBy(
                incident -> incident.culprit().map(each -> List.of(each.member(), each.cause()))))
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
    boolean recent = harm.stream().anyMatch(end -> end.isAfter(now.minus(period.recent())));
    long hours = harm.stream().map(end -> end.truncatedTo(ChronoUnit.HOURS)).distinct().count();
    return new LoggedProblem(
        same.stream().mapToLong(PastJudge::times).sum(),
        MemberLog.instant(same.getFirst().timeWithStalls().fromNanos()),
        end(same.getLast()),
        same.stream().mapToInt(Incident::elections).sum(),
        recent || hours >= LookbackPeriod.RECURRING,
        Collections.min(same, Incident.WORST_FIRST));
  }

  private static boolean onlyLeaderChange(Incident incident) {
    return incident.elections() > 0 && incident.culprit().isEmpty() && incident.impact().isEmpty();
  }

  private static boolean harmful(Incident incident, MemberLog log) {
    Incident.Culprit culprit = incident.culprit().orElse(null);
    if (incident.critical() || culprit == null || !MAY_BE_PLANNED.contains(culprit.cause())) {
      return true;
    }
    // A member logs a planned stop. So if its own log shows it only as down, it was killed.
    return culprit.cause() == Cause.MEMBER_DOWN && culprit.member().equals(log.member());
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
