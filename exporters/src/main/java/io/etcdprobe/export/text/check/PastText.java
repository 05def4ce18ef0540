package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.LoggedProblem;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.RecordedProblem;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.explain.CountedProblem;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.Risk;
import io.etcdprobe.core.watch.pod.PodJudge;
import io.etcdprobe.export.text.explain.CounterText;
import io.etcdprobe.export.text.explain.IncidentSummary;
import io.etcdprobe.export.text.watch.HistoryText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

  /** A problem that ended within this time is probably why the user runs the check. */
  private static final Duration JUST_NOW = Duration.ofMinutes(5);

  /** The causes whose advice is only to find out why a member is missing. */
  private static final Set<Cause> MISSING =
      EnumSet.of(Cause.MEMBER_DOWN, Cause.NOT_STARTED, Cause.NO_LEADER);

  /** What a leader's crash leaves in the counters. Its planned restart can leave the same. */
  private static final Set<CountedProblem.Kind> MAY_BE_CRASH =
      Set.of(CountedProblem.Kind.FAILED_REQUESTS, CountedProblem.Kind.LATE_START);

  private static final Step TIMELINE =
      Step.run("See the evidence and the timeline", "sudo etcd-probe explain -v");

  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final Step CONFIRM =
      Step.of("To confirm a fix, pass the time since then, as in --since 10m.");

  /**
   * Returns the result with steps that can be followed away from the sidecar's node.
   *
   * @param page the URL of the sidecar's status page
   * @param member the name of the sidecar's member
   */
  public CheckReport through(String page, String member) {
    if (!present.next().contains(CONFIRM)) {
      return present;
    }
    List<Step> next = new ArrayList<>();
    for (Step step : present.next()) {
      if (step.text().equals(TIMELINE.text())) {
        next.add(Step.of("See " + page + " for the evidence and the timeline."));
      } else if (!step.command().isEmpty() && step.node() == null) {
        next.add(step.on(member));
      } else {
        next.add(step);
      }
    }
    return lead(present, present.headline(), present.impact(), next);
  }

  /**
   * Returns the result with the earlier problems and the members at risk.
   *
   * @param log the local member's log; null if there is no local member
   * @param local the name of the member on this machine; empty if there is none
   */
  public CheckReport with(PastReport past, @Nullable MemberLog log, String local) {
    List<Problem> problems = problems(past, log, local);
    boolean problemNow = present.status().compareTo(Status.WARNING) >= 0;
    Problem restart = unexplainedRestart(past);
    List<Item> rows = new ArrayList<>();
    if (!problems.isEmpty()) {
      boolean guessed = heldUp() && past.recorded().stream().noneMatch(RecordedProblem::warning);
      rows.add(
          new Item(
              Topic.EARLIER,
              Status.WARNING,
              (guessed ? "possibly for the same reason: " : "") + details(problems, problemNow)));
    } else if (!problemNow) {
      Item row = withoutWarning(past);
      rows.add(restart == null ? row : new Item(Topic.EARLIER, Status.UNKNOWN, row.text()));
    }
    List<Problem> risks =
        past.risks().stream().filter(this::isNew).map(risk -> risk(risk, local)).toList();
    if (!risks.isEmpty()) {
      rows.add(
          new Item(Topic.RISK, Status.WARNING, details(risks, problemNow || !problems.isEmpty())));
    }
    if (log != null && log.problem() != null) {
      rows.add(new Item(Topic.LOG, null, log.problem()));
    }
    CheckReport report = withRows(rows, past);
    if (restart != null && present.status() == Status.OK && report.status() == Status.UNKNOWN) {
      return lead(report, restart.title + ". It is fine now", restart.impact, restart.next);
    }
    if (problemNow || report.status() != Status.WARNING) {
      return report;
    }
    Problem main = problems.isEmpty() ? risks.getFirst() : problems.getFirst();
    String now = present.status() == Status.OK ? ". It is fine now" : ". The present is unknown";
    return lead(report, main.title + now, main.impact, main.next);
  }

  /** Returns the result with a row that says why the history, or a part of it, is missing. */
  public CheckReport withHistoryProblem(String problem) {
    return withRows(List.of(new Item(Topic.HISTORY, null, problem)), present.earlier());
  }

  /**
   * An earlier problem or a risk, from any source.
   *
   * @param last when it last happened; {@link Instant#MIN} unless its time and cause are known
   * @param evidence what to show if the headline has the title
   * @param full what to show if it is the main problem, but the headline is about something else
   * @param listed whether it is worth a mention after another problem
   */
  private record Problem(
      Instant last,
      String title,
      String evidence,
      String full,
      boolean listed,
      String impact,
      List<Step> next) {}

  /**
   * Returns the problems that deserve a warning. One that has just happened is first, or else the
   * one with the best known cause.
   */
  private List<Problem> problems(PastReport past, @Nullable MemberLog log, String local) {
    List<RecordedProblem> recorded =
        past.recorded().stream().filter(RecordedProblem::warning).filter(this::isOver).toList();
    List<LoggedProblem> logged =
        past.logged().stream().filter(LoggedProblem::warning).filter(this::isNew).toList();
    List<CountedProblem> counted = past.counted().stream().filter(CountedProblem::warning).toList();
    List<Problem> all = new ArrayList<>();
    recorded.stream()
        .filter(each -> each.worst().explains())
        .forEach(each -> all.add(problem(each, local)));
    // A member's own counters say more about its disk than a guess from a log.
    boolean countersFirst =
        !counted.isEmpty()
            && counted.getFirst().kind().blamesMember()
            && (logged.isEmpty() || !logged.getFirst().sure());
    // Counters have no impact of their own, and the log shows the same trouble.
    String impact = logged.isEmpty() ? "" : problem(logged.getFirst(), log).impact;
    counted.stream().limit(countersFirst ? 1 : 0).forEach(each -> all.add(problem(each, impact)));
    logged.forEach(each -> all.add(problem(each, log)));
    recorded.stream()
        .filter(each -> !each.worst().explains())
        .forEach(each -> all.add(problem(each, local)));
    counted.stream().skip(countersFirst ? 1 : 0).forEach(each -> all.add(problem(each, impact)));
    Instant justNow = present.time().minus(JUST_NOW);
    all.sort(
        Comparator.comparing((Problem each) -> each.last.isAfter(justNow) ? each.last : justNow)
            .reversed());
    return all;
  }

  /**
   * Returns a restart that has just happened and may have been a crash, or null. Neither OK nor a
   * warning is proven then, and only the member's log can decide.
   */
  private @Nullable Problem unexplainedRestart(PastReport past) {
    Instant justNow = present.time().minus(JUST_NOW);
    Stream<Map.Entry<String, Instant>> recorded =
        past.recorded().stream()
            .filter(RecordedProblem::undecided)
            .map(each -> Map.entry(each.latest().finding().member(), each.last()));
    Stream<Map.Entry<String, Instant>> counted =
        past.counted().stream()
            .filter(each -> each.kind() == CountedProblem.Kind.LATE_START && mayBeCrash(past))
            .map(CountedProblem::totals)
            .flatMap(each ->
                Stream.ofNullable(each.uptime())
                    .map(uptime -> Map.entry(each.member(), present.time().minus(uptime))));
    return Stream.concat(recorded, counted)
        .filter(each -> each.getValue().isAfter(justNow) && each.getValue().isAfter(past.from()))
        .max(Map.Entry.comparingByValue())
        .map(each -> {
          String title = each.getKey() + " crashed or was restarted " + ago(each.getValue());
          List<Step> next =
              List.of(
                  Step.readLog("See whether it crashed", each.getKey()),
                  Step.of("After a planned restart, pass --since 0s to check only the present."));
          return new Problem(each.getValue(), title, "", title, true, "", next);
        })
        .orElse(null);
  }

  private static boolean mayBeCrash(PastReport past) {
    return past.logFrom() == null
        && past.counted().stream().map(CountedProblem::kind).toList().containsAll(MAY_BE_CRASH);
  }

  /** Returns whether a recorded problem is more than the beginning of one in the present. */
  private boolean isOver(RecordedProblem problem) {
    Finding recorded = problem.worst().finding();
    return problem.count() > 1
        || problem.last().isBefore(present.time().minus(History.CONTINUED))
        || presentFindings()
            .filter(
                now -> now.member().equals(recorded.member()) && now.cause() == recorded.cause())
            .noneMatch(now -> now.stallNanos() > 0 || !problem.worst().stalled());
  }

  /** Returns whether a logged problem is more than an exit that a pod's state already explains. */
  private boolean isNew(LoggedProblem problem) {
    Culprit culprit = problem.worst().culprit().orElse(null);
    boolean continues = problem.last().isAfter(present.time().minus(History.CONTINUED));
    return culprit == null
        || presentFindings()
            // While there is no member list, a log may not have the member's name.
            .filter(now -> continues || now.member().equals(culprit.member()))
            .filter(now ->
                now.evidence().stream().anyMatch(each -> each.key().equals(PodJudge.RESTARTS)))
            .noneMatch(
                now -> culprit.cause() == now.cause() || culprit.cause() == Cause.MEMBER_DOWN);
  }

  /** Returns whether a risk says more than the member's row already does. */
  private boolean isNew(Risk risk) {
    return risk.nearMiss() == null
        || presentFindings()
            .noneMatch(now -> now.member().equals(risk.member()) && now.cause().stalls());
  }

  private Stream<Finding> presentFindings() {
    WatchReport watch = present.watch();
    return (watch == null ? List.<Finding>of() : watch.findings())
        .stream().filter(finding -> finding.severity() != Severity.INFO);
  }

  private Problem problem(RecordedProblem problem, String local) {
    RecordedFinding shown = shown(problem);
    Finding finding = shown.finding();
    String title = title(problem);
    String worst = HistoryText.facts(problem.worst(), present.time());
    String facts =
        shown.equals(problem.worst())
            ? (problem.count() > 1 ? "at worst, " : "") + worst
            : HistoryText.facts(shown, present.time()) + "; at worst, " + worst;
    return new Problem(
        shown.explains() ? problem.last() : Instant.MIN,
        title,
        finding.member() + ": " + facts,
        title + " (" + facts + ")",
        true,
        elections(problem.elections()).strip(),
        Step.concat(
            HistoryText.next(finding, finding.member().equals(local)),
            List.of(timeline(shown), CONFIRM)));
  }

  private RecordedFinding shown(RecordedProblem problem) {
    return problem.last().isAfter(present.time().minus(JUST_NOW))
        ? problem.latest()
        : problem.worst();
  }

  /** Selects the time, because explain would otherwise show the worst incident of the week. */
  private static Step timeline(RecordedFinding finding) {
    return TIMELINE
        .words("--from " + MINUTE.format(finding.from().minusSeconds(30)))
        .words("--to " + MINUTE.format(finding.to().plusSeconds(90)));
  }

  private Problem problem(LoggedProblem problem, @Nullable MemberLog log) {
    String title = title(problem);
    return new Problem(
        problem.sure() ? problem.last() : Instant.MIN,
        title,
        evidence(problem),
        title + (problem.sure() ? " (" + evidence(problem) + ")" : ""),
        true,
        (problem.worst().impact() + elections(problem.elections())).strip(),
        Step.concat(next(problem, log), List.of(CONFIRM)));
  }

  /** Effects that the counters show are not listed after a cause. */
  private static Problem problem(CountedProblem problem, String impact) {
    String title = CounterText.of(problem);
    return new Problem(
        Instant.MIN,
        title,
        CounterText.evidence(problem),
        title,
        problem.kind().blamesMember(),
        impact,
        CounterText.next(problem));
  }

  private Problem risk(Risk risk, String local) {
    String title = HistoryText.title(risk);
    String facts = HistoryText.facts(risk, present.time());
    return new Problem(
        Instant.MIN,
        title,
        risk.member() + ": " + facts,
        title + " (" + facts + ")",
        true,
        HistoryText.impact(risk),
        Step.concat(HistoryText.next(risk, risk.member().equals(local)), List.of(CONFIRM)));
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
      return withRows(List.of(new Item(Topic.LOG, null, noReason(log))), present.earlier());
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
                    .map(finding -> MISSING.contains(finding.cause()))
                    .orElse(true));
    return lead(
        withRows(
            List.of(new Item(Topic.LOG, status, when + "etcd " + error.text())), present.earlier()),
        present.headline() + ". Reason in its log: " + reason.why(),
        present.impact(),
        logKnowsBest ? afterExit(reason) : present.next());
  }

  /** Returns the steps that remove the reason for the local member's exit, and start it again. */
  private static List<Step> afterExit(Culprit reason) {
    List<Step> steps =
        reason.advice().stream()
            .map(step -> reason.member().equals(step.node()) ? step.on(null) : step)
            .toList();
    boolean starts =
        steps.stream()
            .map(Step::action)
            .anyMatch(action -> action == Step.Action.START || action == Step.Action.CHANGE_FLAGS);
    return starts || reason.cause().needsRecovery()
        ? steps
        : Step.concat(steps, List.of(Step.start("Then start etcd.", null)));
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
        Stream.of(
                past.recorded().stream()
                    .sorted(Comparator.comparing(problem -> !problem.undecided()))
                    .map(this::title),
                past.logged().stream().map(this::title),
                past.counted().stream().map(CounterText::of))
            .flatMap(titles -> titles)
            .limit(MAX_LISTED)
            .collect(Collectors.joining("; "));
    if (past.recorded().stream().anyMatch(RecordedProblem::undecided)) {
      return new Item(Topic.EARLIER, null, HistoryText.CRASH_OR_RESTART + ": " + notes);
    }
    if (past.undated()) {
      return new Item(
          Topic.EARLIER, null, "counters have no dates, so this may be older or not: " + notes);
    }
    if (mayBeCrash(past)) {
      return new Item(
          Topic.EARLIER, null, "counters cannot tell a crash from a planned restart: " + notes);
    }
    List<String> seen = new ArrayList<>();
    if (past.watched().isPositive()) {
      seen.add(LatencyText.span(past.watched()) + " of history");
    }
    Optional.ofNullable(past.logFrom()).ifPresent(from -> seen.add(age(from) + " of the log"));
    Optional.ofNullable(past.countersFrom())
        .ifPresent(from -> seen.add(age(from) + " of counters"));
    if (seen.isEmpty()) {
      return new Item(Topic.EARLIER, null, "not visible from here (no metrics and no log)");
    }
    String period = WordList.of(seen);
    return new Item(
        Topic.EARLIER,
        Status.OK,
        notes.isEmpty()
            ? "no trouble in " + period
            : "nothing to act on in " + period + ". Note: " + notes);
  }

  /**
   * Lists the problems.
   *
   * @param titled whether to name the main problem, because the headline does not
   */
  private static String details(List<Problem> problems, boolean titled) {
    List<String> parts = new ArrayList<>();
    parts.add(titled ? problems.getFirst().full : problems.getFirst().evidence);
    problems.stream().skip(1).filter(Problem::listed).map(Problem::title).forEach(parts::add);
    return parts.stream().limit(MAX_LISTED).collect(Collectors.joining("; "))
        + (parts.size() > MAX_LISTED ? " (and " + (parts.size() - MAX_LISTED) + " more)" : "");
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

  private String title(RecordedProblem problem) {
    return title(
        Headline.title(shown(problem).finding()), problem.count(), problem.first(), problem.last());
  }

  private String title(LoggedProblem problem) {
    return title(what(problem), problem.count(), problem.first(), problem.last());
  }

  /** Returns a phrase such as {@code m1: disk stalls, 4 times in 2m, most recently 35s ago}. */
  private String title(String what, long count, Instant first, Instant last) {
    return count == 1
        ? what + ", " + ago(last)
        : "%s, %s in the last %s, most recently %s"
            .formatted(what, CounterText.times(count), age(first), ago(last));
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

  private static String elections(int count) {
    return count == 0 ? "" : " The cluster held " + Plural.of(count, "election") + ".";
  }

  private static boolean blames(LoggedProblem problem, @Nullable MemberLog log) {
    return log != null
        && problem.worst().culprit().filter(each -> log.isOf(each.member())).isPresent();
  }

  private static List<Step> next(LoggedProblem problem, @Nullable MemberLog log) {

    Culprit culprit = problem.worst().culprit().orElse(null);
    if (!blames(problem, log) || culprit == null || problem.oneSided()) {
      String where =
          culprit == null || culprit.member().equals(Finding.CLUSTER) || blames(problem, log)
              ? "the other members"
              : culprit.member();
      return List.of(
          TIMELINE, Step.check("This log is only one side. Check the other side", where));
    }
    // The usual advice for a slow member looks at the present, in which there is nothing to see.
    return culprit.cause().affectsAllMembers()
        ? List.of(
            TIMELINE,
            Step.run(
                "To name the process behind it next time, leave this running",
                "sudo etcd-probe watch"))
        : List.of(TIMELINE);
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
