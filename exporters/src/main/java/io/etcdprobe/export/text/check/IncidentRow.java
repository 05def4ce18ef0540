package io.etcdprobe.export.text.check;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.export.text.explain.CounterText;
import io.etcdprobe.export.text.explain.IncidentSummary;
import io.etcdprobe.export.text.watch.HistoryText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Describes an incident in the result of {@code check}.
 *
 * @param now when the check ended
 */
record IncidentRow(Incident incident, Instant now) {

  private static final Step TIMELINE =
      Step.run("See the evidence and the timeline", "sudo etcd-probe explain -v")
          .as(Step.Action.SHOW_TIMELINE);

  static final Step CONFIRM =
      Step.of("To confirm a fix, wait a minute and run check again with --since 1m.");

  private static final Duration SIMILAR = Duration.ofSeconds(10);

  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * Returns the harm, its time and its cause, such as {@code Leader lost 2m ago. m1: disk stalls}.
   */
  String title() {
    if (quorumInDoubt()) {
      return "The quorum may have been lost " + ago();
    }
    if (mayBePlanned()) {
      boolean reset =
          Optional.ofNullable(incident.recorded())
              .map(Incident.Measured::restart)
              .filter(restart -> restart.kind() == Restart.Kind.REBOOT)
              .isPresent();
      return incident.member()
          + (reset ? " rebooted without a shutdown " : " crashed or was restarted ")
          + ago();
    }
    Harm harm = incident.harm();
    if (harm == null || impliedByCause(harm)) {
      return cause().orElseGet(this::evidence) + ", " + ago();
    }
    // An incident can go on long after its election.
    String ago = harm.kind() == Harm.Kind.LEADER_LOST ? ago(harm.to()) : ago();
    return lostContact(harm).orElseGet(() -> incident.harmText(name -> name))
        + IncidentSummary.whileOut(incident.alreadyOut())
        + (harm.kind().outage() ? ", until " + HistoryText.time(harm.to(), now) : " " + ago)
        + cause().map(cause -> ". " + cause).orElse(", cause unknown");
  }

  /**
   * Returns the time, the length and the harm.
   *
   * @param leads whether the headline has the cause, so that the evidence follows instead
   */
  String row(boolean leads) {
    Instant from = time().from();
    Harm harm = incident.harm();
    Duration length = Duration.between(from, time().to());
    String time =
        HistoryText.time(from, now)
            + (length.toSeconds() == 0 ? "" : " for " + LatencyText.span(length));
    Optional<String> cause = cause().filter(_ -> !leads);
    if (harm == null || (!leads && impliedByCause(harm))) {
      return time + ": " + cause.orElseGet(this::evidence);
    }
    return time
        + ": "
        + cause
            .map(each -> each + "; " + harm(harm, length) + earlierLoad())
            .orElseGet(() -> harm(harm, length) + ". " + evidence());
  }

  /** Names a process that only the history knows, because its sidecar saw the load begin. */
  private String earlierLoad() {
    boolean named =
        incident.main().filter(each -> !each.finding().contributors().isEmpty()).isPresent();
    return named
            && incident.ongoing()
            && incident.open().stream().allMatch(each -> each.contributors().isEmpty())
        ? ". " + evidence()
        : "";
  }

  private boolean impliedByCause(Harm harm) {
    Cause cause = incident.cause();
    // A member with a slow disk, CPU or link usually still serves its clients.
    return harm.is(Harm.Kind.MEMBER_OUT) && cause != null && !cause.affectsAllMembers();
  }

  /** Without an election, only the member that logged it is known to have lost the leader. */
  private Optional<String> lostContact(Harm harm) {
    return incident.events().stream()
        .filter(_ -> harm.kind() == Harm.Kind.LEADER_LOST && incident.elections() == 0)
        .filter(event -> event.is(EventType.LEADER_LOST))
        .map(event -> event.member() + " lost contact with the leader")
        .findFirst();
  }

  /** Names the harm, with the length of an outage if its incident took much longer. */
  private String harm(Harm harm, Duration length) {
    // The saved history ends some seconds before the check does.
    Instant end = incident.ongoing() && !harm.ended() ? now : harm.to();
    boolean shorter =
        harm.kind().outage()
            && incident.longestPossibleOutage().isEmpty()
            && length.minus(Duration.between(harm.from(), end)).compareTo(SIMILAR) > 0;
    return harm.kind().title().toLowerCase(Locale.ROOT)
        + (incident.longestPossibleOutage().isPresent() ? " during some or all of it" : "")
        + (shorter && harm.length().toSeconds() > 0
            ? " during " + LatencyText.span(harm.length()) + " of it"
            : "");
  }

  private Optional<String> cause() {
    return blamed()
        .map(one -> IncidentSummary.successiveFaults(incident, name -> name).orElse(one));
  }

  private Optional<String> blamed() {
    return culprit()
        .map(each -> {
          List<String> missing = incident.noQuorum().map(Harm::members).orElse(List.of());
          // What happens to a survivor during an outage is not its cause.
          List<String> same =
              incident.suspects().stream()
                  .filter(other -> other.cause() == each.cause() && other.confidence() != null)
                  .map(Suspect::member)
                  .filter(name -> !name.equals(Finding.CLUSTER))
                  .filter(name -> !missing.contains(each.member()) || missing.contains(name))
                  .distinct()
                  .sorted()
                  .toList();
          return (each.member().equals(Finding.CLUSTER) ? "Cluster" : String.join(", ", same))
              + ": "
              + (same.size() > 1 ? each.why() : incident.why(each))
              + doubt(each);
        });
  }

  /** Describes the main evidence, summed up over the incident. */
  private String evidence() {
    RecordedFinding main = incident.main().orElse(null);
    if (main != null) {
      return HistoryText.evidence(main.finding(), incident.findings());
    }
    List<Event> sums = Event.joined(incident.events());
    return incident
        .culprit()
        .flatMap(each -> each.evidence().stream().findFirst())
        .map(first -> sums.stream().filter(sum -> sameKind(sum, first)).findFirst().orElse(first))
        .or(() -> IncidentSummary.events(sums, 1).stream().findFirst())
        .map(event -> event.member() + " " + text(event))
        .orElse(
            incident.noQuorum().isPresent()
                ? "the members' start times and connection counters show it"
                : "see etcd-probe explain");
  }

  private static String text(Event event) {
    if (event.is(EventType.STARTED)) {
      return "restarted "
          + CounterText.times(event.count())
          + (event.origin().line() == null ? "" : " without logging a stop or an error");
    }
    if (event.is(EventType.SLOW_FDATASYNC)) {
      return event.text() + ", including any wait for a CPU";
    }
    return event.text();
  }

  private static boolean sameKind(Event one, Event other) {
    // Errors are not summed up, because each exit may have had another one.
    return other.quote().isEmpty()
        && one.type() == other.type()
        && one.member().equals(other.member())
        && one.peer().equals(other.peer());
  }

  String impact() {
    int elections = incident.elections();
    String held =
        elections == 0 ? "" : " The cluster held " + Plural.of(elections, "election") + ".";
    return (incident.impact() + held).strip();
  }

  /**
   * Returns what to do.
   *
   * @param local the name of the member on this machine; empty if there is none
   * @param recorded whether the history of a member's own node was read
   * @param read whether the log of a member, or those of the whole {@code cluster}, were read
   */
  List<Step> next(String local, Predicate<String> recorded, Predicate<String> read) {
    if (quorumInDoubt()) {
      List<String> witnesses = incident.missing().getFirst().members();
      return List.of(
          Step.check(
              "See whether the other members had a leader",
              witnesses.isEmpty() ? Role.EACH_MEMBER : Where.of(witnesses.getFirst())));
    }
    if (mayBePlanned()) {
      return crashOrRestart(incident.member());
    }
    List<Step> steps = new ArrayList<>();
    RecordedFinding main = incident.main().orElse(null);
    Harm harm = incident.harm();
    if (harm != null
        && harm.kind() == Harm.Kind.NO_QUORUM
        && !harm.members().stream().allMatch(read)) {
      steps.add(Step.readLog("See why they were missing", WordList.of(harm.members())));
    } else if (main != null) {
      steps.addAll(HistoryText.next(main.finding(), recorded.test(incident.member())));
    } else if (incident.cause() == Cause.NETWORK_PARTITION && incident.member().equals(local)) {
      steps.add(Step.of("Check the cable and the switch port."));
    } else if (mayBeOwnNetwork(local)) {
      steps.add(Step.of("Either this node was cut off, or its peers hung. Their logs show which."));
      steps.add(
          Step.run(
              "If they name this node, check its firewall and its interface",
              HostCommand.INTERFACE_ERRORS));
    } else if ((incident.member().equals(Finding.CLUSTER)
            || (incident.cause() == null && incident.member().equals(local)))
        && !local.isEmpty()
        && !read.test(Finding.CLUSTER)) {
      steps.add(
          Step.check("This node's log does not show the reason. Look for it", Role.OTHER_MEMBERS));
      steps.add(Step.of("If they show none either, pass the logs of all members to explain."));
    } else if (!read.test(incident.member())) {
      Where where =
          incident.member().equals(Finding.CLUSTER)
              ? Role.OTHER_MEMBERS
              : Where.of(incident.member());
      steps.add(Step.check("This node's log does not show the reason. Look for it", where));
    } else if (culprit().filter(each -> each.hostSilent() || each.throttled()).isPresent()) {
      steps.addAll(IncidentSummary.general(incident, culprit().orElseThrow()));
    } else if (culprit().filter(each -> each.cause().affectsAllMembers()).isPresent()) {
      steps.add(HistoryText.WATCH);
    }
    // Selects the time, because explain would otherwise show the worst incident of the week.
    steps.add(
        incident.recorded() == null
            ? TIMELINE
            : TIMELINE
                .words("--from")
                .reported(MINUTE.format(time().from().minusSeconds(30)))
                .words("--to")
                .reported(MINUTE.format(time().to().plusSeconds(90))));
    steps.add(CONFIRM);
    return steps;
  }

  /** Returns the steps for a member that was down, if nothing shows why. */
  static List<Step> crashOrRestart(String member) {
    return List.of(
        Step.readLog("See whether it crashed", member),
        Step.of("After a planned restart, pass --since 0s to check only the present."));
  }

  /** The peers send the user here in this case, so this node must not send them back. */
  private boolean mayBeOwnNetwork(String local) {
    return incident
        .culprit()
        .filter(each -> each.cause() == Cause.NETWORK_PARTITION && each.member().equals(local))
        .isPresent();
  }

  boolean quorumInDoubt() {
    return incident.quorumInDoubt() && mayBePlanned();
  }

  private boolean mayBePlanned() {
    return !incident.ongoing() && incident.statusAfterward() == Status.UNKNOWN;
  }

  /** Returns the words that follow an uncertain cause, or an empty string. */
  private String doubt(Culprit culprit) {
    boolean mayBePeers = culprit.mayBePeers(incident.events());
    boolean ownView =
        !culprit.evidence().isEmpty()
            && culprit.evidence().stream().allMatch(each -> each.member().equals(culprit.member()));
    if (mayBePeers && ownView) {
      return ", or they hung";
    }
    return mayBePeers || culprit.confidence() == Confidence.LOW ? " (best guess)" : "";
  }

  private Optional<Culprit> culprit() {
    return incident.culprit();
  }

  private TimeRange time() {
    return incident.timeWithStalls();
  }

  private String ago() {
    return ago(time().to());
  }

  private String ago(Instant then) {
    return then.isAfter(now)
        ? "at " + HistoryText.time(then, now)
        : LatencyText.span(Duration.between(then, now)) + " ago";
  }
}
