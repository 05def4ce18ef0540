package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Blame;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Incident.Phase;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.watch.HistoryText;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Formats short summaries of incidents and of a whole explanation. */
public final class IncidentSummary {

  private IncidentSummary() {}

  /** Returns a one-line summary of all incidents, such as {@code m1 caused it: disk stalls}. */
  public static String of(Explanation explanation) {
    Optional<String> counted = explanation.counted().map(CounterText::of);
    if (counted.isPresent()) {
      return counted.get();
    }
    int incidents = explanation.incidents().size();
    return switch (explanation.status()) {
      case UNKNOWN -> explanation.unknown();
      case QUIET -> quiet(explanation);
      case OPEN ->
          undecided(Collections.min(explanation.incidents(), Incident.ORDER))
                  .orElse(Quantity.count(incidents, "incident", "incidents") + ", cause unknown")
              + next(explanation.incidents());
      case EXPLAINED -> explained(explanation);
    };
  }

  /** Returns the verdict on an incident that may have been harmless, or else nothing. */
  static Optional<String> undecided(Incident incident) {
    if (incident.quorumInDoubt()) {
      return Optional.of("The quorum may have been lost");
    }
    return incident.crashOrRestart()
        ? Optional.of(absence(incident) + ", but " + HistoryText.CRASH_OR_RESTART)
        : Optional.empty();
  }

  /** A history counts only with the time that was watched. */
  private static String quiet(Explanation explanation) {
    if (explanation.history().watched().isEmpty()) {
      return "no incident in the input, whose entries span "
          + LatencyText.of(explanation.time().nanos());
    }
    return "no incident in "
        + LatencyText.span(Duration.ofNanos((long) explanation.history().nanos()))
        + " of history"
        + (explanation.members().isEmpty() ? "" : ", or in the other sources");
  }

  /**
   * Suggests which additional logs or metrics would help explain the worst incident. Returns an
   * empty string if there is no suggestion.
   */
  private static String next(List<Incident> incidents) {
    return incidents.stream().min(Incident.ORDER).stream()
        .flatMap(worst -> worst.missing().stream())
        .findFirst()
        .map(missing -> "; add " + MissingText.of(missing).what())
        .orElse("");
  }

  private static String explained(Explanation explanation) {
    List<Incident> incidents = explanation.incidents();
    Blame first = explanation.blames().getFirst();
    if (incidents.stream().min(Incident.ORDER).flatMap(Incident::culprit).isEmpty()) {
      return "no cause found for the worst of %d incidents; %s caused %s: %s"
          .formatted(
              incidents.size(),
              first.member(),
              first.incidents() == 1 ? "another one" : first.incidents() + " others",
              first.why());
    }
    Harm outage = incidents.getFirst().noQuorum().orElse(null);
    if (incidents.size() == 1 && outage != null && outage.members().size() > 1) {
      return withoutQuorum(outage) + "; " + first.member() + ": " + first.why();
    }
    String caused =
        incidents.size() == 1
            ? "it"
            : first.incidents()
                + " of "
                + Quantity.count(incidents.size(), "incident", "incidents");
    return first.member() + " caused " + caused + ": " + first.why();
  }

  /** Returns a phrase such as {@code no quorum without m1 and m2}. */
  public static String withoutQuorum(Harm outage) {
    return "no quorum without " + WordList.of(outage.members());
  }

  /**
   * Returns the incident's effect on the leadership, such as {@code 2 elections}, or empty if it
   * had none.
   */
  public static Optional<String> effect(Incident incident) {
    if (incident.noQuorum().isPresent()) {
      return Optional.of("no quorum");
    }
    if (incident.elections() > 0) {
      return Optional.of(Quantity.count(incident.elections(), "election", "elections"));
    }
    return incident.kind() == Incident.Kind.LEADERSHIP
        ? Optional.of("leadership lost or at risk")
        : Optional.empty();
  }

  /** Formats a member's name and the suspected cause, such as {@code m1: disk stalls}. */
  public static String suspect(String name, Suspect suspect) {
    Confidence confidence = suspect.confidence();
    return (suspect.member().equals(Finding.CLUSTER) ? "" : name + ": ")
        + suspect.cause().text()
        + (confidence == null ? "" : " " + confidence(confidence));
  }

  /** Formats a culprit, such as {@code m1: disk stalls or CPU starved (low confidence)}. */
  public static String culprit(Incident incident, Culprit culprit) {
    return culprit.member() + ": " + incident.why(culprit) + " " + confidence(culprit.confidence());
  }

  /**
   * Returns the faults that added up to an outage, such as {@code m1: cut off from its peers, then
   * m2: disk stalls}. It is empty unless one followed another.
   *
   * @param name returns the name to show for a member
   */
  public static Optional<String> successiveFaults(Incident incident, UnaryOperator<String> name) {
    List<Culprit> faults = incident.successiveFaults();
    if (faults.stream().map(Culprit::cause).distinct().count() < 2) {
      return Optional.empty();
    }
    // While it goes on, every output begins with the same member.
    boolean lastFirst = incident.ongoing() && faults.getLast().member().equals(incident.member());
    return Optional.of(
        (lastFirst ? faults.reversed() : faults)
            .stream()
                .map(each -> name.apply(each.member()) + ": " + incident.why(each))
                .collect(Collectors.joining(lastFirst ? ", after " : ", then ")));
  }

  /** Describes harm without a cause, such as {@code m1: failed requests, cause unknown}. */
  public static String unexplained(Harm harm, String member) {
    return (member.equals(Finding.CLUSTER)
            ? harm.text()
            : member + ": " + harm.text().toLowerCase(Locale.ROOT))
        + ", cause unknown";
  }

  /** Returns what to do about an incident's culprit. For a recorded stall, check says the same. */
  public static List<Step> advice(Incident incident, Culprit culprit) {
    List<Step> steps = steps(incident, culprit);
    boolean testsDisk =
        steps.stream().anyMatch(each -> each.command().containsAll(List.of("etcd-probe", "disk")));
    // A history does not show whether a write hangs at this moment.
    return testsDisk && incident.ongoing() && culprit.cause() == Cause.DISK_STALL
        ? Remedies.hangingDisk(culprit.member(), false)
        : steps;
  }

  private static List<Step> steps(Incident incident, Culprit culprit) {
    RecordedFinding main = incident.main().orElse(null);
    if (main == null || !main.disrupted()) {
      return general(incident, culprit);
    }
    Finding finding = main.finding();
    if (incident.phase() == Phase.ONGOING && (finding.isolated() || main.hostSilent())) {
      return Remedies.usual(finding);
    }
    // Both ends measure a link, but only the member's own node finds a reason or a process.
    boolean firstHand =
        finding.cause().ofLink() || finding.reason() != null || finding.culprit() != null;
    List<Step> next = HistoryText.next(finding, firstHand);
    return next.isEmpty() ? general(incident, culprit) : next;
  }

  /** Returns the advice for the cause, without the steps that only help while it lasts. */
  public static List<Step> general(Incident incident, Culprit culprit) {
    String member = culprit.member();
    boolean over = !incident.ongoing() && incident.phase() != Phase.UNKNOWN;
    Optional<ProcessExit> loop =
        incident.main().flatMap(RecordedFinding::exit).filter(ProcessExit::loops);
    if (!over && loop.isPresent() && incident.member().equals(member)) {
      return loop.get().loopSteps(member);
    }
    if (culprit.cause() == Cause.MEMBER_DOWN
        && (over || incident.noQuorum().filter(Harm::ended).isPresent())) {
      return List.of(Step.readLog("See why it was down", WordList.of(culprits(incident, culprit))));
    }
    return over && culprit.cause().stalls()
        ? culprit.advice().stream()
            .map(step -> step.action() == Step.Action.CHECK ? HistoryText.WATCH.on(member) : step)
            .distinct()
            .toList()
        : culprit.advice();
  }

  /** Describes an event that stands for a recorded finding, with the process behind it. */
  public static Optional<String> recorded(Incident incident, Event event) {
    return finding(incident, event).map(each -> each.member() + ": " + CulpritText.detail(each));
  }

  /** Returns the recorded finding that an event stands for. */
  public static Optional<Finding> finding(Incident incident, Event event) {
    if (!event.is(EventType.WARNED_OF)) {
      return Optional.empty();
    }
    return incident.findings().stream()
        .filter(each -> event.time().equals(TimeRange.of(each.from(), each.to())))
        .map(RecordedFinding::finding)
        .filter(each -> each.member().equals(event.member()))
        .filter(each -> each.cause().key().equals(event.peer()))
        .findFirst();
  }

  /** Returns the culprit's name, or those of all members that were simply down in an outage. */
  public static List<String> culprits(Incident incident, Culprit culprit) {
    List<String> missing = incident.noQuorum().map(Harm::members).orElse(List.of());
    return missing.contains(culprit.member())
            && (culprit.cause() == Cause.MEMBER_DOWN || culprit.cause() == Cause.STOPPED)
            && incident.suspects().stream()
                .filter(each -> each.confidence() != null && missing.contains(each.member()))
                .allMatch(
                    each -> each.cause() == Cause.MEMBER_DOWN || each.cause() == Cause.STOPPED)
        ? missing.stream().filter(member -> mayHaveExited(incident, member)).toList()
        : List.of(culprit.member());
  }

  /** A member that was only unreachable may have been cut off. */
  private static boolean mayHaveExited(Incident incident, String member) {
    return incident.suspects().stream()
        .anyMatch(each -> each.member().equals(member) && each.cause().endsProcess());
  }

  /** Describes an incident in which a member was only down for a while. */
  public static String absence(Incident incident) {
    Restart restart = Objects.requireNonNull(incident.recorded()).restart();
    return restart == null
        ? incident.suspects().getFirst().member() + ": member down"
        : restart.member() + " " + restart.text();
  }

  /** Formats a confidence level, such as {@code (high confidence)}. */
  public static String confidence(Confidence confidence) {
    return "(" + confidence.key() + " confidence)";
  }

  /** Explains in a few words why the confidence in this culprit is high, medium or low. */
  static String basis(Culprit culprit) {
    return switch (culprit.confidence()) {
      case HIGH ->
          culprit.reason() == null
              ? "the sources state the cause"
              : "the sidecar measured the reason";
      case MEDIUM -> "the cause is inferred";
      case LOW -> "the best guess; other causes are possible";
    };
  }

  /** Returns a {@linkplain Event#sample sample} of the events, sorted by their displayed time. */
  public static List<Event> events(List<Event> events, int maxEvents) {
    return Event.sample(events, maxEvents).stream()
        .sorted(Comparator.comparingLong(TimeText::shown))
        .toList();
  }

  /** Returns a phrase such as {@code " while m2 was unavailable"}, or nothing for no members. */
  public static String whileOut(List<String> members) {
    return members.isEmpty()
        ? ""
        : " while "
            + WordList.of(members)
            + (members.size() == 1 ? " was" : " were")
            + " unavailable";
  }
}
