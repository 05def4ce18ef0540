package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.LoggedProblem;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.explain.CountedProblem;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.explain.CounterText;
import io.etcdprobe.export.text.explain.IncidentSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds what happened earlier to the result of a check. A problem of the present always keeps the
 * headline, the impact and the next step.
 *
 * @param present the result for the present
 */
public record PastText(CheckReport present) {

  private static final int MAX_LISTED = 3;

  /** The causes whose advice is only to find out why a member is missing. */
  private static final Set<Cause> MISSING =
      EnumSet.of(Cause.MEMBER_DOWN, Cause.NOT_STARTED, Cause.NO_LEADER);

  /** What a leader's crash leaves in the counters. Its planned restart can leave the same. */
  private static final Set<CountedProblem.Kind> MAY_BE_CRASH =
      Set.of(CountedProblem.Kind.FAILED_REQUESTS, CountedProblem.Kind.LATE_START);

  private static final Step CONFIRM =
      Step.of("To confirm a fix, pass the time since then, as in --since 10m.");

  /** Returns the result with a row that says why nothing earlier is known. */
  public CheckReport withoutPast(String reason) {
    return withRows(List.of(new Item(Topic.EARLIER, null, reason)), null);
  }

  /**
   * Returns the result with the earlier problems.
   *
   * @param log the local member's log; null if there is no local member
   */
  public CheckReport with(PastReport past, @Nullable MemberLog log) {
    List<LoggedProblem> logged = past.logged().stream().filter(LoggedProblem::warning).toList();
    List<CountedProblem> counted = past.counted().stream().filter(CountedProblem::warning).toList();
    boolean problemNow = present.status().compareTo(Status.WARNING) >= 0;
    // A member's own counters say more about its disk than a guess from a log.
    boolean fromLog =
        !logged.isEmpty()
            && (counted.isEmpty()
                || !counted.getFirst().kind().blamesMember()
                || logged.getFirst().sure());
    List<Item> rows = new ArrayList<>();
    if (!logged.isEmpty() || !counted.isEmpty()) {
      String details = details(logged, counted, fromLog, problemNow);
      rows.add(
          new Item(
              Topic.EARLIER,
              Status.WARNING,
              (heldUp() ? "possibly for the same reason: " : "") + details));
    } else if (!problemNow) {
      rows.add(withoutWarning(past));
    }
    if (log != null && log.problem() != null) {
      rows.add(new Item(Topic.LOG, null, log.problem()));
    }
    CheckReport report = withRows(rows, past);
    if (problemNow || report.status() != Status.WARNING) {
      return report;
    }

    String now = present.status() == Status.OK ? ". It is fine now" : "";
    return fromLog
        ? lead(
            report,
            title(logged.getFirst()) + now,
            impact(logged.getFirst()),
            Step.concat(next(logged.getFirst(), log), List.of(CONFIRM)))
        : lead(
            report,
            CounterText.of(counted.getFirst()) + now,
            logged.isEmpty() ? "" : impact(logged.getFirst()),
            CounterText.next(counted.getFirst()));
  }

  /**
   * Returns whether something other than its disk holds up the local member now. etcd's log and
   * counters then show slow fsyncs too, because they include that wait.
   */
  private boolean heldUp() {
    WatchReport watch = present.watch();
    return watch != null
        && watch.findings().stream()
            .map(Finding::reason)
            .anyMatch(reason -> reason != null && !reason.kind().ofDisk());
  }

  /** Returns the result with the reason why the local member is down. */
  public CheckReport withExit(MemberLog log) {
    Culprit reason = log.exit().orElse(null);
    if (reason == null) {
      return withRows(List.of(new Item(Topic.LOG, null, noReason(log))), null);
    }
    Event error = reason.evidence().getFirst();
    String when = log.time().isEmpty() ? "" : ago(MemberLog.instant(error.toNanos())) + ", ";
    Status status = present.status().worse(Status.WARNING);
    WatchReport watch = present.watch();
    // The cluster knows better than the log how to bring back a member that left without an error.
    boolean logKnowsBest =
        watch == null
            || (reason.cause() != Cause.STOPPED
                && reason.cause() != Cause.MEMBER_REMOVED
                && Headline.of(watch)
                    .finding()
                    .map(Finding::cause)
                    .filter(MISSING::contains)
                    .isPresent());
    return lead(
        withRows(List.of(new Item(Topic.LOG, status, when + "etcd " + error.text())), null),
        present.headline() + ". Reason in its log: " + reason.why(),
        present.impact(),
        logKnowsBest ? reason.advice().stream().map(PastText::elsewhere).toList() : present.next());
  }

  /** Sends the user to another node if a step is the command that has just run on this one. */
  private static Step elsewhere(Step step) {
    return step.command().equals(List.of("sudo", "etcd-probe", "check"))
        ? new Step(step.text() + ", run on another member", step.command())
        : step;
  }

  private String noReason(MemberLog log) {
    if (log.problem() != null) {
      return log.problem();
    }
    return log.time().map(time -> "ends " + ago(MemberLog.instant(time.toNanos()))).orElse("ends")
        + " without a known reason. Last line: "
        + log.lastLine();
  }

  private Item withoutWarning(PastReport past) {
    String notes =
        Stream.concat(
                past.logged().stream().map(this::title),
                past.counted().stream().map(CounterText::of))
            .limit(MAX_LISTED)
            .collect(Collectors.joining("; "));
    if (past.undated()) {
      return new Item(
          Topic.EARLIER, null, "counters have no dates, so this may be older or not: " + notes);
    }
    if (past.counted().stream().map(CountedProblem::kind).toList().containsAll(MAY_BE_CRASH)
        && past.logFrom() == null) {
      return new Item(
          Topic.EARLIER, null, "counters cannot tell a crash from a planned restart: " + notes);
    }
    List<String> seen = new ArrayList<>();
    Optional.ofNullable(past.logFrom()).ifPresent(from -> seen.add(age(from) + " of the log"));
    Optional.ofNullable(past.countersFrom())
        .ifPresent(from -> seen.add(age(from) + " of counters"));
    if (seen.isEmpty()) {
      return new Item(Topic.EARLIER, null, "not visible from here (no metrics and no log)");
    }
    String period = String.join(" and ", seen);
    return new Item(
        Topic.EARLIER,
        Status.OK,
        notes.isEmpty()
            ? "no trouble in " + period
            : "nothing to act on in " + period + ". Note: " + notes);
  }

  /**
   * Lists the problems. Effects that the counters show are left out if a cause is listed.
   *
   * @param titled whether to name the main problem, because the headline does not
   */
  private String details(
      List<LoggedProblem> logged, List<CountedProblem> counted, boolean fromLog, boolean titled) {
    List<String> parts = new ArrayList<>();
    if (fromLog) {
      parts.add(titled ? withEvidence(logged.getFirst()) : evidence(logged.getFirst()));
    } else {
      CountedProblem main = counted.getFirst();
      parts.add(titled ? CounterText.of(main) : CounterText.evidence(main));
    }
    logged.stream().skip(fromLog ? 1 : 0).map(this::title).forEach(parts::add);
    counted.stream()
        .skip(fromLog ? 0 : 1)
        .filter(problem -> problem.kind().blamesMember())
        .map(CounterText::of)
        .forEach(parts::add);
    return parts.stream().limit(MAX_LISTED).collect(Collectors.joining("; "))
        + (parts.size() > MAX_LISTED ? " (and " + (parts.size() - MAX_LISTED) + " more)" : "");
  }

  private String withEvidence(LoggedProblem problem) {
    return title(problem) + (problem.sure() ? " (" + evidence(problem) + ")" : "");
  }

  /** Describes the main evidence, summed up over the worst incident. */
  private static String evidence(LoggedProblem problem) {
    Incident worst = problem.worst();
    List<Event> sums = Event.joined(worst.course());
    Optional<Event> main = worst.culprit().flatMap(each -> each.evidence().stream().findFirst());
    return main.map(
            first -> sums.stream().filter(sum -> sameKind(sum, first)).findFirst().orElse(first))
        .or(() -> IncidentSummary.course(sums, 1).stream().findFirst())
        .map(event -> event.member() + " " + text(event))
        .orElse("see etcd-probe explain");
  }

  private static String text(Event event) {
    if (event.is(EventType.STARTED)) {
      return "restarted "
          + CounterText.times(event.count())
          + " without logging a stop or an error";
    }
    return deposed(event) ? "stopped being the leader" : event.text();
  }

  private static boolean deposed(Event event) {
    return event.is(EventType.LEADER_LOST) && event.peer().equals(event.member());
  }

  private static boolean sameKind(Event one, Event other) {
    // Errors are not summed up, because each exit may have had another one.
    return other.quote().isEmpty()
        && one.type() == other.type()
        && one.member().equals(other.member())
        && one.peer().equals(other.peer());
  }

  /** Returns a phrase such as {@code m1: disk stalls, 4 times in 2m, most recently 35s ago}. */
  private String title(LoggedProblem problem) {
    String what = what(problem);
    return problem.count() == 1
        ? what + ", " + ago(problem.last())
        : "%s, %s in the last %s, most recently %s"
            .formatted(
                what,
                CounterText.times(problem.count()),
                age(problem.first()),
                ago(problem.last()));
  }

  /** Names the member and the cause, or else what the log shows. */
  private static String what(LoggedProblem problem) {
    Culprit culprit = problem.worst().culprit().orElse(null);
    if (culprit == null || problem.oneSided()) {
      return symptom(problem) + " (cause unknown)";
    }
    return (culprit.member().equals(Finding.CLUSTER) ? "Cluster" : culprit.member())
        + ": "
        + culprit.why()
        + (problem.sure() ? "" : " (best guess)");
  }

  private static String symptom(LoggedProblem problem) {
    Incident worst = problem.worst();
    Culprit culprit = worst.culprit().orElse(null);
    if (culprit != null) {
      String writer = culprit.evidence().getFirst().member();
      return writer
          + " lost contact with "
          + (writer.equals(culprit.member()) ? "its peers" : culprit.member());
    }
    return worst.course().stream()
        .filter(PastText::deposed)
        .findFirst()
        .map(event -> event.member() + " lost the leadership")
        .orElseGet(() ->
            worst.kind() == Incident.Kind.LEADERSHIP
                ? "Leadership lost or at risk"
                : evidence(problem));
  }

  private static String impact(LoggedProblem problem) {
    String elections =
        problem.elections() == 0
            ? ""
            : " The cluster held " + Plural.of(problem.elections(), "election") + ".";
    return (problem.worst().impact() + elections).strip();
  }

  private static boolean blames(LoggedProblem problem, @Nullable MemberLog log) {
    return log != null
        && problem.worst().culprit().filter(each -> each.member().equals(log.member())).isPresent();
  }

  private static List<Step> next(LoggedProblem problem, @Nullable MemberLog log) {
    Step timeline = Step.run("See the evidence and the timeline", "sudo etcd-probe explain -v");
    Culprit culprit = problem.worst().culprit().orElse(null);
    if (!blames(problem, log) || culprit == null || problem.oneSided()) {
      String where =
          culprit == null || culprit.member().equals(Finding.CLUSTER) || blames(problem, log)
              ? "the other members"
              : culprit.member();
      return List.of(
          timeline,
          Step.run("This log is only one side. Also run on " + where, "sudo etcd-probe check"));
    }
    // The usual advice for a slow member looks at the present, in which there is nothing to see.
    return culprit.cause().affectsAllMembers()
        ? List.of(
            timeline,
            Step.run(
                "To name the process behind it next time, leave this running",
                "sudo etcd-probe watch"))
        : List.of(timeline);
  }

  private String ago(Instant time) {
    return age(time) + " ago";
  }

  private String age(Instant time) {
    return LatencyText.span(Duration.between(time, present.time()));
  }

  private CheckReport withRows(List<Item> rows, @Nullable PastReport past) {
    return new CheckReport(
        present.tool(),
        present.time(),
        present.status(),
        present.headline(),
        present.subject(),
        Stream.concat(present.items().stream(), rows.stream()).toList(),
        present.impact(),
        present.next(),
        present.watch(),
        present.disk(),
        past);
  }

  private static CheckReport lead(
      CheckReport report, String headline, String impact, List<Step> next) {
    return new CheckReport(
        report.tool(),
        report.time(),
        report.status(),
        headline,
        report.subject(),
        report.items(),
        impact,
        next,
        report.watch(),
        report.disk(),
        report.earlier());
  }
}
