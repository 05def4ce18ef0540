package io.etcdprobe.export.text.explain;

import static io.etcdprobe.export.text.explain.ScreenLayout.row;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.QuorumSteps;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.core.incident.MissingInput.Kind;
import io.etcdprobe.core.incident.RuledOut;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventText;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.explain.ScreenLayout.Priority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the text about one incident to a {@link ScreenLayout}. The text gives the time, the member
 * at fault, the evidence, the impact and the next step.
 */
record IncidentText(
    Explanation explanation, Incident incident, ScreenLayout layout, TimeText times) {

  private static final int EVIDENCE = 3;
  private static final int POSSIBLE = 4;
  private static final int BRIEF_EVENT = 100;

  /**
   * The maximum width of a reference such as {@code m1.log:18}, so that it fits on one line with
   * its parentheses.
   */
  private static final int LOCATION_COLUMNS = 64;

  private static final Set<Kind> WHOLE_LOGS =
      Set.of(Kind.LOG, Kind.LEADER_LOG, Kind.OTHER_LOG, Kind.ETCD_LOGS, Kind.ALL_LOGS);

  private static final List<Step> WHERE_LOGS_ARE =
      List.of(
          Step.run("Without arguments, explain finds the log", "sudo etcd-probe explain")
              .on(Role.EACH_MEMBER));

  /**
   * Returns the verdict line with the member, the cause and the confidence. An outage is mentioned
   * first.
   */
  String verdict() {
    Optional<String> culprit = incident.culprit().map(this::blamed);
    Harm harm = incident.harm();
    if (harm != null && harm.kind().outage()) {
      return incident.harmText(layout::name)
          + IncidentSummary.whileOut(incident.alreadyOut().stream().map(layout::name).toList())
          + "; "
          + IncidentSummary.successiveFaults(incident, layout::name)
              .or(() -> culprit)
              .orElse("cause unknown");
    }
    return culprit
        .or(() -> IncidentSummary.undecided(incident))
        .orElse(
            harm == null
                ? "Found an incident, but not its cause"
                : IncidentSummary.unexplained(harm, layout.name(incident.member())));
  }

  /** Names all members that were down in an outage, so that each node names the same. */
  private String blamed(Culprit culprit) {
    List<String> members =
        culprit.cause() == Cause.MEMBER_DOWN
            ? IncidentSummary.culprits(incident, culprit)
            : List.of(culprit.member());
    // The other commands say "m1 responds slowly" or "m1 is not responding".
    String cause =
        incident
            .main()
            .map(RecordedFinding::finding)
            .filter(
                each -> each.member().equals(culprit.member()) && each.cause() == culprit.cause())
            .filter(_ -> incident.why(culprit).equals(Cause.UNRESPONSIVE.text()))
            .map(Headline::title)
            .filter(title -> title.startsWith(culprit.member() + " "))
            .map(title -> title.substring(culprit.member().length()))
            .orElse(": " + (members.size() > 1 ? culprit.why() : incident.why(culprit)));
    return members.stream().map(layout::name).collect(Collectors.joining(", "))
        + cause
        + " "
        + IncidentSummary.confidence(culprit.confidence());
  }

  private Culprit renamed(Culprit culprit) {
    String member = culprit.member();
    return new Culprit(
        Where.of(member) instanceof Where.Named ? Step.name(layout.name(member)) : member,
        culprit.cause(),
        culprit.confidence(),
        culprit.alternative(),
        culprit.reason(),
        culprit.evidence());
  }

  void addRows() {
    layout.required(
        Priority.VERDICT,
        times.zoned(incident.timeWithStalls()) + assumedZone() + length(),
        3,
        2,
        row("when"));
    Optional.ofNullable(incident.id()).ifPresent(id -> optional(Priority.CONTEXT, "incident", id));
    Culprit culprit = incident.culprit().orElse(null);
    List<Suspect> others =
        incident.suspects().stream().filter(each -> culprit == null || !culprit.is(each)).toList();
    if (culprit != null) {
      String member =
          culprit.member().equals(Finding.CLUSTER)
              ? "no single member"
              : WordList.of(
                  IncidentSummary.culprits(incident, culprit).stream().map(layout::name).toList());
      optional(Priority.CONTEXT, "culprit", member + " (" + IncidentSummary.basis(culprit) + ")");
      evidence(culprit.evidence());
      suspects(
          "also",
          others.stream()
              .filter(each -> each.confidence() != null)
              .filter(each ->
                  each.cause() != Cause.MEMBER_DOWN
                      || !IncidentSummary.culprits(incident, culprit).contains(each.member()))
              .toList());
    }
    if (culprit == null || layout.verbose()) {
      suspects("possible", others.stream().filter(each -> each.confidence() == null).toList());
    }
    if (culprit == null) {
      List<Event> signs = others.stream().flatMap(each -> each.evidence().stream()).toList();
      evidence(
          signs.isEmpty()
              ? IncidentSummary.events(Event.joined(incident.events()), EVIDENCE)
              : signs.stream().distinct().toList());
      RuledOut.of(incident, explanation).ifPresent(this::ruledOut);
    }
    if (!explanation.unseen().isEmpty()) {
      optional(Priority.CONTEXT, "client", StepText.line(explanation.unseen()));
    }
    // If no culprit is known, the "Next" row already asks the user for the first entries in this
    // list of missing input. Skip those entries here.
    incident.missing().stream()
        .skip(culprit == null ? Math.max(1, missingLogs().size()) : 0)
        .limit(layout.verbose() ? Long.MAX_VALUE : 1)
        .forEach(missing -> optional(Priority.DETAIL, "missing", MissingText.of(missing).full()));
    incident.clients().stream()
        .limit(layout.verbose() ? Long.MAX_VALUE : 1)
        .forEach(client -> optional(Priority.DETAIL, "client", client.text()));
    incident.experience().ifPresent(usual -> optional(Priority.DETAIL, "hint", usual));
  }

  private String assumedZone() {
    return explanation.zoneAssumed() && !LineOrder.is(incident.time().toNanos())
        ? " (time zone assumed)"
        : "";
  }

  private void ruledOut(RuledOut absent) {
    optional(
        Priority.CONTEXT,
        "ruled out",
        "%s in the %s of %s"
            .formatted(
                WordList.of(absent.signs().stream().map(each -> "no " + each).toList()),
                absent.members().size() == 1 ? "log" : "logs",
                WordList.of(absent.members().stream().map(layout::name).toList())));
  }

  /** Returns what only a sidecar's history knows about the length, or else "". */
  private String length() {
    Incident.Measured recorded = incident.recorded();
    if (recorded == null) {
      return "";
    }
    TimeRange time = incident.time();
    return incident
            .longestStall()
            .map(stall ->
                ", longest stall "
                    + LatencyText.of(stall.finding().stallNanos())
                    + " at about "
                    + times.second(stall.longestStallAt().toEpochMilli() * 1_000_000))
            .orElse("")
        + (incident.ongoing()
            ? " (ongoing for " + LatencyText.span(Duration.between(time.from(), time.to())) + ")"
            : recorded.ended() ? "" : " (its end is not in the history)");
  }

  private void optional(Priority priority, String label, String text) {
    layout.optional(priority, layout.limited(text, 5, row(label)));
  }

  private void suspects(String label, List<Suspect> suspects) {
    if (!suspects.isEmpty()) {
      optional(
          Priority.CONTEXT,
          label,
          suspects.stream()
              .limit(layout.verbose() ? Long.MAX_VALUE : POSSIBLE)
              .map(each -> IncidentSummary.suspect(layout.name(each.member()), each))
              .collect(Collectors.joining("; ")));
    }
  }

  private void evidence(List<Event> evidence) {
    for (int i = 0; i < evidence.size() && (i < EVIDENCE || layout.verbose()); i++) {
      Event event = evidence.get(i);
      // Only the first event is shown in full, because it is the main evidence. For the other
      // events, omit long error messages and key lists.
      boolean brief = i > 0 && !layout.verbose() && event.text().length() > BRIEF_EVENT;
      String what = brief ? EventText.of(event) : event.text();
      String text =
          IncidentSummary.recorded(incident, event)
              .orElse(
                  layout.name(event.member())
                      + " "
                      + what.replace(event.peer(), layout.name(event.peer())));
      String location = " (" + layout.shortened(event.origin().text(), LOCATION_COLUMNS) + ")";
      BiConsumer<Page, String> writer =
          (page, each) -> row("evidence").accept(page, each + location);
      if (i == 0) {
        layout.required(Priority.FIRST_EVIDENCE, text, 8, 3, writer);
      } else {
        layout.optional(Priority.MORE_EVIDENCE, layout.limited(text, 5, writer));
      }
    }
  }

  void addFooter() {
    List<String> sentences = new ImpactText(explanation, incident).sentences();
    List<Consumer<Page>> impact = new ArrayList<>();
    for (int count = sentences.size(); count > 0; count--) {
      String text = String.join(" ", sentences.subList(0, count));
      impact.add(layout.limited(text, 6, footer("Impact", List.of())));
    }
    impact.add(layout.limited(sentences.getFirst(), 2, footer("Impact", List.of())));
    layout.add(Priority.IMPACT, impact);
    incident
        .culprit()
        .ifPresentOrElse(
            culprit -> layout.next(Step.concat(restoreQuorum(), afterKernelLog(culprit))),
            this::missing);
    String trace =
        Optional.ofNullable(incident.recorded()).stream()
            .flatMap(each -> each.records().stream())
            .flatMap(id -> Stream.ofNullable(explanation.traces().get(id)))
            .findFirst()
            .orElse(null);
    if (trace != null && layout.verbose()) {
      Step replay =
          Step.run("See what the sidecar saw", "sudo etcd-probe watch --replay").reported(trace);
      layout.optional(Priority.DETAIL, page -> page.footer("Replay", List.of(replay)));
    }
  }

  /** A line about one of etcd's own devices replaces the steps that search for the device. */
  private List<Step> afterKernelLog(Culprit culprit) {
    KernelLog log = explanation.kernel();
    if (log == null || !log.member().equals(culprit.member())) {
      return advice(culprit);
    }
    KernelMessage reason = log.reason(culprit.cause()).orElse(null);
    if (reason == null || culprit.cause() != Cause.DISK_ERROR) {
      return log.resolve(advice(culprit), reason);
    }
    // A file system stays stopped after its device has returned.
    Stream<KernelMessage> stopped =
        log.messages().stream().filter(each -> each.kind() == KernelMessage.Kind.STOPPED).limit(1);
    return Step.concat(
        Stream.concat(Stream.of(reason), stopped)
            .distinct()
            .map(each -> Step.of("The kernel logged that " + each.meaning() + ". " + each.fix()))
            .toList(),
        List.of(Step.run("If etcd is still down, get the commands", "sudo etcd-probe check")));
  }

  /** Returns the steps for each fault. The one that was seen last comes first, as it may go on. */
  private List<Step> advice(Culprit culprit) {
    Stream<Culprit> others =
        incident.successiveFaults().stream()
            .filter(each -> !each.member().equals(culprit.member()))
            .filter(each -> each.cause() != culprit.cause());
    return Stream.concat(Stream.of(culprit), others)
        .sorted(Comparator.comparingLong(IncidentText::lastSeenNanos).reversed())
        .flatMap(each ->
            each.equals(culprit)
                ? IncidentSummary.advice(incident, renamed(each)).stream()
                : IncidentSummary.general(incident, renamed(each)).stream())
        .toList();
  }

  private static long lastSeenNanos(Culprit fault) {
    return fault.evidence().stream().mapToLong(Event::toNanos).max().orElse(0);
  }

  /** If the quorum is still lost, returns advice to start the members that are down. */
  private List<Step> restoreQuorum() {
    Harm outage = incident.noQuorum().orElse(null);
    if (outage == null || outage.ended()) {
      return List.of();
    }
    List<String> down =
        incident.suspects().stream()
            .filter(each -> each.confidence() != null)
            .filter(each -> each.cause() == Cause.MEMBER_DOWN || each.cause() == Cause.STOPPED)
            .map(Suspect::member)
            .toList();
    return down.containsAll(outage.members())
        ? List.of(
            QuorumSteps.start(
                MissingText.safeNames(outage.members()).stream().map(layout::name).toList(),
                layout.installation()))
        : List.of();
  }

  /**
   * Returns the members whose logs are needed most. The incident has a list of missing input. This
   * method takes entries from the start of that list for as long as they name a member's log.
   */
  private List<String> missingLogs() {
    return incident.missing().stream()
        .takeWhile(missing -> missing.kind() == Kind.LOG)
        .flatMap(missing -> missing.members().stream())
        .toList();
  }

  private void missing() {
    List<String> logs = missingLogs();
    Optional<MissingInput> first =
        logs.isEmpty()
            ? incident.missing().stream().findFirst()
            : Optional.of(new MissingInput(Kind.LOG, logs));
    String text =
        first
            .map(MissingText::of)
            .map(MissingText::full)
            .orElse("the logs and metrics of all members");
    boolean wholeLogs = first.filter(missing -> WHOLE_LOGS.contains(missing.kind())).isPresent();
    layout.required(
        Priority.NEXT_STEP,
        "Get " + text + ".",
        7,
        5,
        footer("Next", wholeLogs ? WHERE_LOGS_ARE : List.of()));
  }

  private static BiConsumer<Page, String> footer(String label, List<Step> after) {
    return (page, text) -> page.footer(label, Step.concat(List.of(Step.of(text)), after));
  }
}
