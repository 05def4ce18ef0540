package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.explain.Incident.Kind;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.KnownError;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Weighs what lines state in plain words: nothing is inferred but whose trouble it is. */
record StatedCauses(IncidentEvidence incident, Taker taker) {

  /** Takes a piece of evidence for one explanation. */
  interface Taker {

    /**
     * Adds to an explanation.
     *
     * @param weight as in {@link CauseScorer}
     */
    void add(String member, Cause cause, double weight, List<Event> evidence);
  }

  private static final double DECISIVE = 6;
  private static final double STRONG = 4;
  private static final double LIKELY = 3;
  private static final double MEDIUM = 2;
  private static final double UNSURE = 1.5;

  /** Whoever is back sends its term to the leader within this time. */
  private static final long BACK_NANOS = 5_000_000_000L;

  /** A wait for the leader is logged each half second (server/v3_server.go, readIndexRetryTime). */
  private static final long WAIT_NANOS = 1_000_000_000L;

  /** As it begins, in all versions (etcdserver/server.go). */
  private static final String NOT_ACCEPTED = "Validation on configuration change failed";

  /** etcd asks its peers for their time every few seconds (rafthttp/probing_status.go). */
  private static final long PROBE_NANOS = 5_000_000_000L;

  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[.*");

  private static final Pattern LOOPBACK = Pattern.compile("(127\\.|localhost).*|\\[?::1(].*)?");

  /** Adds what the lines of an incident state. */
  static void weigh(IncidentEvidence incident, Taker taker) {
    StatedCauses causes = new StatedCauses(incident, taker);
    for (String member : incident.members()) {
      causes.removed(member);
      causes.higherTerm(member);
      causes.storage(member);
      taker.add(member, Cause.DATA_LOST, DECISIVE, incident.of(member, EventType.DATA_LOST));
      taker.add(
          member, Cause.SNAPSHOT_FAILED, STRONG, incident.about(member, EventType.SNAPSHOT_FAILED));
      taker.add(member, Cause.NAME_LOOKUP, STRONG, incident.of(member, EventType.NAME_UNRESOLVED));
      taker.add(
          member, Cause.OPEN_FILES, STRONG, incident.of(member, EventType.DESCRIPTORS_EXHAUSTED));
      taker.add(
          member, Cause.DATABASE_LOCKED, STRONG, incident.of(member, EventType.DATABASE_LOCKED));
      // Whose container it was, the lines do not show.
      taker.add(
          member, Cause.OUT_OF_MEMORY, UNSURE, incident.of(member, EventType.CONTAINER_KILLED));
    }
    causes.damaged();
    causes.certificates();
    causes.distrusted();
    causes.changes();
    causes.pairs(incident.course(EventType.OTHER_CLUSTER), Cause.OTHER_CLUSTER, DECISIVE);
    if (incident.kind() == Kind.SLOW) {
      // Clocks that differ cost no leadership.
      causes.pairs(causes.clocks(), Cause.CLOCK, LIKELY);
    }
  }

  /** Why the process of a member ended, by its own lines and the kernel's. */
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
    List<Event> died = incident.of(member, EventType.DIED);
    if (!died.isEmpty()) {
      Cause cause = stated(died).orElse(Cause.CRASHED);
      // Without the address behind a name, etcd finds its settings wrong.
      return cause == Cause.CONFIGURATION
              && !incident.of(member, EventType.NAME_UNRESOLVED).isEmpty()
          ? Cause.NAME_LOOKUP
          : cause;
    }
    if (!incident.of(member, EventType.DATA_LOST).isEmpty()) {
      return Cause.DATA_LOST;
    }
    if (!incident.of(member, EventType.STOPPED).isEmpty()) {
      return Cause.STOPPED;
    }
    // What a new process waits for did not end the one before it.
    return incident.gone(member).isEmpty() && incident.closedBy(member).isEmpty()
        ? waitsFor(incident, member)
        : Cause.MEMBER_DOWN;
  }

  /** Why a process that began does not go on; {@link Cause#MEMBER_DOWN} if nothing shows it. */
  private static Cause waitsFor(IncidentEvidence incident, String member) {
    if (!incident.of(member, EventType.DATABASE_LOCKED).isEmpty()) {
      return Cause.DATABASE_LOCKED;
    }
    if (!incident.of(member, EventType.NAME_UNRESOLVED).isEmpty()) {
      return Cause.NAME_LOOKUP;
    }
    return incident.joining(member) ? Cause.NOT_SERVING : Cause.MEMBER_DOWN;
  }

  /** Returns the cause of the first known error among these events. */
  private static Optional<Cause> stated(List<Event> events) {
    return events.stream()
        .flatMap(event -> event.error().stream())
        .findFirst()
        .map(KnownError::cause);
  }

  /**
   * Weighs the kernel's storage errors. They may be about another disk than etcd's, so a slow
   * fdatasync remains the cause, and they support it.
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
   * A member that alone lost touch with a leader stands for election again and again. When it is
   * back, the leader learns of its higher term and steps down. A leader that fell silent learns of
   * its successor's term in the same way; but then others have elected that one before. And the
   * others do not vote at once for whoever misses a silent leader first: they miss it soon after.
   */
  private void higherTerm(String member) {
    if (incident.led(member)) {
      return;
    }
    List<Event> ignored =
        IncidentEvents.where(
            incident.about(member, EventType.VOTE_IGNORED),
            event -> incident.leaderKnown() && !incident.led(event.member()));
    List<Event> deposed =
        IncidentEvents.where(
            incident.about(member, EventType.HIGHER_TERM),
            event ->
                !electedBefore(member, event)
                    && (!ignored.isEmpty() || aloneCameBack(member, event)));
    if (!deposed.isEmpty()) {
      taker.add(member, Cause.HIGHER_TERM, STRONG, deposed);
      taker.add(member, Cause.HIGHER_TERM, MEDIUM, ignored);
    } else if (incident.course(EventType.LEADER_LOST, EventType.LEADER_FOUND).stream()
        .allMatch(event -> event.member().equals(member))) {
      taker.add(
          member,
          Cause.NETWORK_PARTITION,
          LIKELY,
          IncidentEvents.where(ignored, event -> logGoesOn(event) && !missedLeader(event)));
    }
  }

  /**
   * Whether the member that ignored a vote waited for the leader at that time, too. Then the leader
   * was silent for less than an election timeout, and the candidate was only the first to act.
   */
  private boolean missedLeader(Event ignored) {
    return incident.of(ignored.member(), EventType.SLOW_READ_INDEX).stream()
        .anyMatch(
            wait -> wait.within(ignored.fromNanos() - WAIT_NANOS, ignored.toNanos() + WAIT_NANOS));
  }

  /** Returns whether a log is long enough to show that its member did not miss the leader. */
  private boolean logGoesOn(Event ignored) {
    return incident.covered(
        ignored.member(), log -> log.logsAfter(ignored.fromNanos() + WAIT_NANOS));
  }

  /** Whether a leader had found only this one of its peers active again when it stepped down. */
  private boolean aloneCameBack(String member, Event deposed) {
    List<Event> back =
        IncidentEvents.where(
            incident.of(deposed.member(), EventType.PEER_ACTIVE),
            event -> event.within(deposed.fromNanos() - BACK_NANOS, deposed.toNanos()));
    return !back.isEmpty() && back.stream().allMatch(event -> event.peer().equals(member));
  }

  private boolean electedBefore(String member, Event deposed) {
    return IncidentEvents.first(incident.of(member, EventType.BECAME_LEADER)) <= deposed.toNanos()
        || IncidentEvents.first(incident.about(member, EventType.LEADER_FOUND))
            <= deposed.toNanos();
  }

  /** If members differ, the lines do not show whose data are right. */
  private void damaged() {
    for (Event event : incident.course(EventType.DATA_DAMAGED)) {
      taker.add(
          event.peer().isEmpty() ? event.member() : Finding.CLUSTER,
          Cause.DATA_DAMAGED,
          DECISIVE,
          List.of(event));
    }
  }

  /** Whoever refuses a certificate is not to blame; a remote error is the other's refusal. */
  private void certificates() {
    incident.course(EventType.CERTIFICATE_REFUSED).stream()
        .collect(Collectors.groupingBy(StatedCauses::holder))
        .forEach((holder, events) -> {
          Cause cause = stated(events).orElse(Cause.CERTIFICATE);
          taker.add(cause == Cause.CLOCK ? Finding.CLUSTER : holder, cause, STRONG, events);
        });
  }

  /** Clients without a common TLS slow nobody down: they count if there is nothing else. */
  private void distrusted() {
    if (incident.course().stream().allMatch(event -> event.is(EventType.DISTRUSTED))) {
      for (String member : incident.members()) {
        taker.add(
            member,
            Cause.CERTIFICATE,
            STRONG,
            IncidentEvents.where(
                incident.of(member, EventType.DISTRUSTED), event -> !withoutTls(event)));
        taker.add(
            member,
            Cause.ONE_SIDED_TLS,
            STRONG,
            IncidentEvents.where(
                incident.about(member, EventType.DISTRUSTED), StatedCauses::withoutTls));
      }
    }
  }

  private static boolean withoutTls(Event event) {
    return stated(List.of(event)).filter(Cause.ONE_SIDED_TLS::equals).isPresent();
  }

  /**
   * A refused change slows nobody down either. One that only some members accept leaves them with
   * different ideas of who belongs to the cluster.
   */
  private void changes() {
    if (incident.kind() == Kind.SLOW) {
      taker.add(
          Finding.CLUSTER,
          Cause.CHANGE_REFUSED,
          DECISIVE,
          IncidentEvents.where(
              incident.course(EventType.CHANGE_REFUSED),
              event -> event.quote().startsWith(NOT_ACCEPTED)));
    }
    if (incident.course().stream().noneMatch(Event::trouble)) {
      taker.add(
          Finding.CLUSTER, Cause.CHANGE_REFUSED, STRONG, incident.course(EventType.CHANGE_REFUSED));
    }
  }

  /** Returns the failed handshakes with expired certificates, if these are of several holders. */
  static List<Event> expiredOnSeveral(IncidentEvidence incident) {
    List<Event> expired =
        IncidentEvents.where(
            incident.course(EventType.CERTIFICATE_REFUSED),
            event -> event.quote().contains("expired") && !event.quote().contains(" is before "));
    // One member appears under its address in some lines, and under its name in others.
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
        refused.quote().contains("remote error")
            || refused.peer().isEmpty()
            || LOOPBACK.matcher(refused.peer()).matches();
    return itsOwn ? refused.member() : refused.peer();
  }

  /**
   * Clocks that differ. What a peer answered before the connection stood still, and arrives when it
   * is back, looks the same once.
   */
  private List<Event> clocks() {
    List<Event> all = incident.course(EventType.CLOCK_DIFFERENCE);
    return IncidentEvents.where(
        all,
        event ->
            IncidentEvidence.count(IncidentEvents.where(all, each -> samePair(each, event))) > 1
                || incident.course(EventType.PEER_ACTIVE).stream()
                    .noneMatch(back ->
                        samePair(back, event)
                            && IncidentEvidence.around(event, PROBE_NANOS, back)));
  }

  private static boolean samePair(Event one, Event other) {
    return one.member().equals(other.member()) && one.peer().equals(other.peer());
  }

  /**
   * Two members differ, and one line does not show which of them is wrong. Who differs from several
   * others is; and who finds no leader among them.
   */
  private void pairs(List<Event> all, Cause cause, double weight) {
    Set<String> ends = new LinkedHashSet<>();
    all.forEach(event -> ends.addAll(List.of(event.member(), event.peer())));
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
