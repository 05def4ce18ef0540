package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.event.ErrorSign;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.Events;
import io.etcdprobe.core.incident.event.KnownError;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Scores the causes that log lines state explicitly. The cause is already known, so this class only
 * decides which member is at fault.
 */
record StatedCauses(IncidentEvidence incident, EvidenceSink taker) {

  /** Receives evidence for a possible cause of the incident. */
  interface EvidenceSink {

    /**
     * Adds evidence and its weight to an explanation.
     *
     * @param weight the weight, on the scale of {@link CauseScorer}
     */
    void add(String member, Cause cause, double weight, List<Event> evidence);
  }

  private static final double DECISIVE = 6;
  private static final double STRONG = 4;
  private static final double LIKELY = 3;
  private static final double MEDIUM = 2;
  private static final double UNSURE = 1.5;

  /** A rejoining member sends its term to the leader within this time. */
  private static final long BACK_NANOS = 5_000_000_000L;

  /**
   * A member that is waiting for the leader logs the wait within this time, because etcd retries
   * every 500ms (readIndexRetryTime in server/v3_server.go).
   */
  private static final long WAIT_NANOS = 1_000_000_000L;

  /** The interval at which etcd probes the clocks of its peers (rafthttp/probing_status.go). */
  private static final long PROBE_NANOS = 5_000_000_000L;

  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[.*");

  private static final Pattern LOOPBACK = Pattern.compile("(127\\.|localhost).*|\\[?::1(].*)?");

  /** Adds the evidence for all causes that the incident's log lines state. */
  static void weigh(IncidentEvidence incident, EvidenceSink taker) {
    StatedCauses causes = new StatedCauses(incident, taker);
    for (String member : incident.members()) {
      causes.removed(member);
      causes.higherTerm(member);
      causes.storage(member);
      taker.add(
          member, Cause.JOIN_FAILED, DECISIVE, incident.of(member, EventType.NO_FIRST_QUORUM));
      taker.add(member, Cause.ADDRESS_MISMATCH, DECISIVE, incident.of(member, EventType.MOVED));
      taker.add(member, Cause.DATA_LOST, DECISIVE, incident.of(member, EventType.DATA_LOST));
      taker.add(
          member, Cause.SNAPSHOT_FAILED, STRONG, incident.about(member, EventType.SNAPSHOT_FAILED));
      taker.add(member, Cause.NAME_LOOKUP, STRONG, incident.of(member, EventType.NAME_UNRESOLVED));
      taker.add(
          member, Cause.OPEN_FILES, STRONG, incident.of(member, EventType.DESCRIPTORS_EXHAUSTED));
      taker.add(
          member, Cause.DATABASE_LOCKED, STRONG, incident.of(member, EventType.DATABASE_LOCKED));
      // This is weak evidence, because the log does not show which container was killed.
      taker.add(
          member, Cause.OUT_OF_MEMORY, UNSURE, incident.of(member, EventType.CONTAINER_KILLED));
    }
    causes.damaged();
    causes.certificates();
    causes.changes();
    causes.pairs(incident.events(EventType.OTHER_CLUSTER), Cause.OTHER_CLUSTER, DECISIVE);
    if (incident.kind() == Kind.SLOW) {
      // Clock skew does not cause a leader change.
      causes.pairs(causes.clocks(), Cause.CLOCK, LIKELY);
    }
  }

  /** Returns why a member's process exited, based on its own log and the kernel log. */
  static Cause end(IncidentEvidence incident, String member) {
    if (!incident.of(member, EventType.OUT_OF_MEMORY).isEmpty()) {
      return Cause.OUT_OF_MEMORY;
    }
    if (!own(incident.of(member, EventType.REMOVED)).isEmpty()) {
      return Cause.MEMBER_REMOVED;
    }
    if (incident.neverStarted(member)) {
      return Cause.NOT_STARTED;
    }
    List<Event> died = Events.withoutEarlierErrors(incident.of(member, EventType.DIED));
    if (!died.isEmpty()) {
      Cause cause = stated(died).orElse(Cause.CRASHED);
      // etcd reports an invalid configuration when a host name does not resolve.
      return cause == Cause.CONFIGURATION
              && !incident.of(member, EventType.NAME_UNRESOLVED).isEmpty()
          ? Cause.NAME_LOOKUP
          : cause;
    }
    if (!incident.of(member, EventType.DATA_LOST).isEmpty()) {
      return Cause.DATA_LOST;
    }
    if (!incident.of(member, EventType.FAILED_START).isEmpty()) {
      return waitsFor(incident, member).orElse(Cause.RESTART_LOOP);
    }
    if (!incident.of(member, EventType.STOPPED).isEmpty()) {
      return Cause.STOPPED;
    }
    // A problem that blocks the new process does not explain why the previous process exited.
    return incident.gone(member).isEmpty() && incident.closedBy(member).isEmpty()
        ? waitsFor(incident, member)
            .orElse(incident.joining(member) ? Cause.NOT_SERVING : Cause.MEMBER_DOWN)
        : Cause.MEMBER_DOWN;
  }

  /** Returns why a started process is stuck, if its log says so. */
  private static Optional<Cause> waitsFor(IncidentEvidence incident, String member) {
    if (!incident.of(member, EventType.DATABASE_LOCKED).isEmpty()) {
      return Optional.of(Cause.DATABASE_LOCKED);
    }
    return incident.of(member, EventType.NAME_UNRESOLVED).isEmpty()
        ? Optional.empty()
        : Optional.of(Cause.NAME_LOOKUP);
  }

  /** Finds the first recognized error in these events, and returns the cause of that error. */
  private static Optional<Cause> stated(List<Event> events) {
    return events.stream()
        .flatMap(event -> event.error().stream())
        .findFirst()
        .map(KnownError::cause);
  }

  /**
   * Scores the kernel's storage errors. These errors may be about a disk that etcd does not use. So
   * if the member had a slow fdatasync, they count only as extra evidence for a disk stall.
   * Otherwise, they count as a cause of their own.
   */
  private void storage(String member) {
    boolean stalled = !incident.slowSyncs(member).isEmpty();
    taker.add(
        member,
        stalled ? Cause.DISK_STALL : Cause.DISK_ERROR,
        stalled ? UNSURE : LIKELY,
        incident.inTime(incident.of(member, EventType.STORAGE_ERROR)));
  }

  private static List<Event> own(List<Event> events) {
    return IncidentEvents.where(events, event -> event.peer().isEmpty());
  }

  private void removed(String member) {
    taker.add(member, Cause.MEMBER_REMOVED, DECISIVE, own(incident.of(member, EventType.REMOVED)));
    taker.add(member, Cause.MEMBER_REMOVED, STRONG, incident.about(member, EventType.REMOVED));
  }

  /**
   * Scores the evidence that a member forced a healthy leader to step down. When only one member
   * loses contact with the leader, it campaigns repeatedly. When it reconnects, the leader sees its
   * higher term and steps down.
   *
   * <p>An unresponsive leader causes similar log lines. It also sees a higher term, but only after
   * the other members have elected its successor. The other members may also ignore the first vote
   * request, but they then lose the unresponsive leader soon afterward.
   */
  private void higherTerm(String member) {
    if (incident.led(member)) {
      return;
    }
    List<Event> ignored =
        IncidentEvents.where(
            incident.about(member, EventType.VOTE_IGNORED),
            event -> incident.leaderKnown() && !incident.led(event.member()));
    List<Event> steppedDown =
        IncidentEvents.where(
            incident.about(member, EventType.HIGHER_TERM),
            event ->
                !electedBefore(member, event)
                    && !sentHeartbeatsLateBefore(event)
                    && (!ignored.isEmpty() || aloneCameBack(member, event)));
    if (!steppedDown.isEmpty()) {
      taker.add(member, Cause.HIGHER_TERM, STRONG, steppedDown);
      taker.add(member, Cause.HIGHER_TERM, MEDIUM, ignored);
    } else if (incident.events(EventType.LEADER_LOST, EventType.LEADER_FOUND).stream()
        .allMatch(event -> event.member().equals(member))) {
      taker.add(
          member,
          Cause.NETWORK_PARTITION,
          LIKELY,
          IncidentEvents.where(ignored, event -> logGoesOn(event) && !missedLeader(event)));
    }
  }

  /**
   * Returns whether a member was also waiting for the leader when it ignored a vote request. If so,
   * the leader was unresponsive, but for less than an election timeout. The candidate that
   * requested the vote was only the first member to react.
   */
  private boolean missedLeader(Event ignored) {
    return incident.of(ignored.member(), EventType.SLOW_READ_INDEX).stream()
        .anyMatch(
            wait -> wait.within(ignored.fromNanos() - WAIT_NANOS, ignored.toNanos() + WAIT_NANOS));
  }

  /**
   * Returns whether a member's log continues long enough after the member ignored a vote request.
   * Only then can the log show whether the member was waiting for the leader.
   */
  private boolean logGoesOn(Event ignored) {
    return incident.covered(
        ignored.member(), log -> log.logsAfter(ignored.fromNanos() + WAIT_NANOS));
  }

  /**
   * Returns whether this member was the only peer that had just reconnected when the leader stepped
   * down.
   */
  private boolean aloneCameBack(String member, Event steppedDown) {
    List<Event> back =
        IncidentEvents.where(
            incident.of(steppedDown.member(), EventType.PEER_ACTIVE),
            event -> event.within(steppedDown.fromNanos() - BACK_NANOS, steppedDown.toNanos()));
    return !back.isEmpty() && back.stream().allMatch(event -> event.peer().equals(member));
  }

  /** A leader whose heartbeats were late has caused the campaign itself. */
  private boolean sentHeartbeatsLateBefore(Event steppedDown) {
    return incident.late(steppedDown.member()).stream()
        .anyMatch(late -> late.within(steppedDown.fromNanos() - WAIT_NANOS, steppedDown.toNanos()));
  }

  private boolean electedBefore(String member, Event steppedDown) {
    return IncidentEvents.first(incident.of(member, EventType.BECAME_LEADER))
            <= steppedDown.toNanos()
        || IncidentEvents.first(incident.about(member, EventType.LEADER_FOUND))
            <= steppedDown.toNanos();
  }

  /**
   * Scores damaged data. If members have different data, the cluster is blamed, because the logs do
   * not show which member is right.
   */
  private void damaged() {
    List<Event> all = incident.events(EventType.DATA_DAMAGED);
    // Every member logs the alarm, whichever of them differs.
    boolean alarm =
        all.stream().anyMatch(each -> each.says(ErrorSign.ALARM)) && IncidentEvents.several(all);
    for (Event event : all) {
      taker.add(
          event.peer().isEmpty() && !alarm ? event.member() : Finding.CLUSTER,
          alarm ? Cause.DATA_DIVERGED : Cause.DATA_DAMAGED,
          DECISIVE,
          List.of(event));
    }
  }

  /**
   * Blames a rejected certificate on the member that presented it, not on the member that rejected
   * it. A "remote error" means that the other side rejected this member's certificate.
   */
  private void certificates() {
    incident.events(EventType.CERTIFICATE_REFUSED).stream()
        .collect(Collectors.groupingBy(StatedCauses::holder))
        .forEach((holder, events) -> {
          Cause cause = stated(events).orElse(Cause.CERTIFICATE);
          taker.add(cause == Cause.CLOCK ? Finding.CLUSTER : holder, cause, STRONG, events);
        });
  }

  /**
   * Scores rejected membership changes. They do not slow the cluster. But if only some members
   * accept a change, the members end up with different member lists.
   */
  private void changes() {
    if (incident.kind() == Kind.SLOW) {
      taker.add(
          Finding.CLUSTER,
          Cause.CHANGE_REFUSED,
          DECISIVE,
          IncidentEvents.where(
              incident.events(EventType.CHANGE_REFUSED),
              event -> event.says(ErrorSign.CHANGE_INVALID)));
    }
  }

  /**
   * Returns the failed lookups that kept members apart, by the member at fault. That is the member
   * that asked, unless its DNS server works and lacks only one peer's name.
   */
  static Map<String, List<Event>> failedLookups(IncidentEvidence incident) {
    List<Event> failed =
        IncidentEvents.where(
            incident.events(EventType.UNREACHABLE),
            each ->
                each.lookupFailed() && !isAfterCut(incident, each) && !nameLeft(incident, each));
    Map<String, Set<String>> unresolved =
        failed.stream()
            .collect(
                Collectors.groupingBy(
                    Event::member, Collectors.mapping(Event::peer, Collectors.toSet())));
    return failed.stream()
        .collect(
            Collectors.groupingBy(
                each ->
                    each.says(ErrorSign.NO_SUCH_HOST)
                            && unresolved.getOrDefault(each.member(), Set.of()).size() == 1
                        ? each.peer()
                        : each.member(),
                TreeMap::new,
                Collectors.toList()));
  }

  /** DNS breaks no open connection, but a cut also takes the DNS server away. */
  private static boolean isAfterCut(IncidentEvidence incident, Event lookup) {
    return !incident.ended(lookup.member())
        && !incident.ended(lookup.peer())
        && incident.of(lookup.member(), EventType.STREAM_LOST).stream()
            .anyMatch(
                lost -> lost.peer().equals(lookup.peer()) && lost.toNanos() <= lookup.toNanos());
  }

  /** A pod has its name only while it runs. */
  private static boolean nameLeft(IncidentEvidence incident, Event lookup) {
    return lookup.says(ErrorSign.NO_SUCH_HOST)
        && incident.ended(lookup.peer())
        && incident.of(lookup.peer(), EventType.NOT_PUBLISHED).isEmpty();
  }

  /**
   * Returns the TLS handshakes that failed because a certificate had expired. The list is empty if
   * the expired certificates all belong to one member.
   */
  static List<Event> expiredOnSeveral(IncidentEvidence incident) {
    List<Event> expired =
        IncidentEvents.where(
            incident.events(EventType.CERTIFICATE_REFUSED),
            event ->
                event.says(ErrorSign.OUTSIDE_VALIDITY) && !event.says(ErrorSign.NOT_YET_VALID));
    // Count addresses and names separately, because the same member appears under its address in
    // some lines and under its name in others.
    boolean several =
        expired.stream()
            .map(StatedCauses::holder)
            .distinct()
            .collect(Collectors.partitioningBy(holder -> ADDRESS.matcher(holder).matches()))
            .values()
            .stream()
            .anyMatch(holders -> holders.size() > 1);
    return several ? expired : List.of();
  }

  private static String holder(Event refused) {
    boolean itsOwn =
        refused.says(ErrorSign.REJECTED_BY_PEER)
            || refused.says(ErrorSign.OWN_CERTIFICATE_UNREADABLE)
            || refused.peer().isEmpty()
            || LOOPBACK.matcher(refused.peer()).matches();
    return itsOwn ? refused.member() : refused.peer();
  }

  /**
   * Returns the clock skew events. An event is left out if it occurred only once and near a
   * reconnect. The reason is that etcd wrongly reports clock skew once when a blocked connection
   * delays a response.
   */
  private List<Event> clocks() {
    List<Event> all = incident.events(EventType.CLOCK_DIFFERENCE);
    return IncidentEvents.where(
        all,
        event ->
            IncidentEvidence.count(IncidentEvents.where(all, each -> samePair(each, event))) > 1
                || incident.events(EventType.PEER_ACTIVE).stream()
                    .noneMatch(back ->
                        samePair(back, event)
                            && IncidentEvidence.around(event, PROBE_NANOS, back)));
  }

  private static boolean samePair(Event one, Event other) {
    return one.member().equals(other.member()) && one.peer().equals(other.peer());
  }

  /**
   * Scores a mismatch between two members, such as different cluster IDs or clocks. One log line
   * does not show which of the two is wrong. A member is blamed if it is the only one that differs
   * from several others or finds no leader. Otherwise, the cluster is blamed.
   */
  private void pairs(List<Event> all, Cause cause, double weight) {
    Set<String> ends = new LinkedHashSet<>();
    all.forEach(event -> ends.addAll(List.of(event.member(), event.peer())));
    // A text log does not name the sender of a request.
    ends.remove("");
    List<String> odd =
        ends.stream().filter(end -> others(all, end) > 1 || leaderless(all, end)).toList();
    if (odd.size() == 1) {
      taker.add(odd.getFirst(), cause, weight, all);
    } else {
      taker.add(Finding.CLUSTER, cause, weight, all);
    }
  }

  private boolean leaderless(List<Event> all, String member) {
    return all.stream()
            .allMatch(event -> event.is(EventType.OTHER_CLUSTER) && event.member().equals(member))
        && !incident.of(member, EventType.CAMPAIGN).isEmpty()
        && incident.of(member, EventType.LEADER_FOUND, EventType.BECAME_LEADER).isEmpty();
  }

  private static long others(List<Event> all, String end) {
    Predicate<Event> names = event -> event.member().equals(end) || event.peer().equals(end);
    return all.stream()
        .filter(names)
        .map(event -> event.member().equals(end) ? event.peer() : event.member())
        .distinct()
        .count();
  }
}
