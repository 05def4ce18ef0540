package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.explain.Incident.Kind;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.scoring.IncidentEvents.Surroundings;
import io.etcdprobe.core.watch.fact.SavedSnapshot;
import java.util.Comparator;
import java.util.List;

/** Facts read from the events of one incident, without an opinion. */
final class IncidentEvidence extends ProcessEvidence {

  /** So many late heartbeats are a type, however little late each one was. */
  static final int MANY_HEARTBEATS = 10;

  private static final long UNAWARE_NANOS = 1_000_000_000L;

  /** A single read may wait for a moment in which everybody was busy. */
  private static final int SEVERAL_READS = 3;

  /** Members reach each other within this time, and their clocks differ by less. */
  private static final long TOGETHER_NANOS = 250_000_000L;

  IncidentEvidence(List<Event> course, Surroundings surroundings) {
    super(course, surroundings);
  }

  /**
   * How a leader that was replaced went on leading, as its process stood still. A leader that runs
   * and reaches too few of the others steps down within an election timeout (raft's CheckQuorum).
   * One whose disk hangs learns of its successor at once, as only the loop that writes waits for
   * the disk. So one that learns of it later, and just when an fdatasync ends, stood still as well.
   *
   * @return what it noticed first; empty if it noticed in time, or if nothing shows it
   */
  List<Event> ledOn(String member) {
    boolean clocksDiffer =
        !of(member, EventType.CLOCK_DIFFERENCE).isEmpty()
            || !about(member, EventType.CLOCK_DIFFERENCE).isEmpty();
    if (!led(member) || !logs(member) || ended(member) || clocksDiffer) {
      return List.of();
    }
    long elected =
        firstEnd(
            where(
                logged(course(EventType.BECAME_LEADER)), event -> !event.member().equals(member)));
    return logged(all(member)).stream()
        .filter(event -> event.type().ofLeadership() || event.is(EventType.LEADER_FOUND))
        .filter(event -> !event.peer().equals(member))
        .min(Comparator.comparingLong(Event::fromNanos))
        .filter(first -> first.is(EventType.LEADER_LOST, EventType.LEADER_FOUND))
        .filter(first -> first.fromNanos() - surelyLate(member, first) > elected)
        .stream()
        .toList();
  }

  /** From when on it is late that a member notices something. */
  private long surelyLate(String member, Event noticed) {
    boolean together =
        of(member, EventType.SLOW_FDATASYNC).stream()
            .anyMatch(sync -> around(noticed, TOGETHER_NANOS, sync));
    return together ? TOGETHER_NANOS : timing().election().toNanos();
  }

  /**
   * Heartbeats that were late before the incident was over. Later ones are no cause of it. Metrics
   * do not show whether a new leader was late before it led or after. A few that were only a little
   * late are nothing, and cost no leadership.
   */
  List<Event> late(String member) {
    boolean elected = !of(member, EventType.BECAME_LEADER).isEmpty();
    boolean led = kind() == Kind.SLOW || led(member) || (!leaderKnown() && !elected);
    List<Event> all = inTime(of(member, EventType.LATE_HEARTBEAT));
    List<Event> late = led ? all : logged(all);
    double nanos = 1e9 * worst(late);
    boolean little =
        count(late) < MANY_HEARTBEATS
            && (kind() == Kind.SLOW
                ? 2 * nanos < timing().heartbeatNanos()
                // etcd writes by how much they were later than two heartbeat intervals.
                : nanos > 0
                    && nanos + 2 * timing().heartbeatNanos() < timing().leadershipAtRiskNanos());
    return little ? List.of() : late;
  }

  /**
   * The member's slow fdatasyncs, without one that was under way while the whole process stood
   * still: the process notices its end only when it goes on.
   */
  List<Event> slowSyncs(String member) {
    List<Event> goesOn = ledOn(member);
    return where(
        of(member, EventType.SLOW_FDATASYNC),
        sync -> goesOn.stream().noneMatch(event -> around(event, WAKING_NANOS, sync)));
  }

  /**
   * The snapshot that a client saved, if all of these delays of the disk began after it, and soon.
   */
  List<Event> savedBefore(String member, List<Event> delays) {
    List<Event> saved = of(member, EventType.SNAPSHOT_SAVED);
    long from = first(saved);
    long to = saved.stream().mapToLong(Event::toNanos).max().orElse(0);
    return delays.stream()
            .allMatch(delay ->
                delay.begunNanos() >= from
                    && delay.begunNanos() <= to + SavedSnapshot.FLUSHED_NANOS)
        ? saved
        : List.of();
  }

  /**
   * Those of the disk's delays that can have done it. The loop that sends heartbeats waits for one
   * fdatasync, or for two in a row; a leadership is lost only to delays that come to an election
   * timeout.
   */
  List<Event> longEnough(List<Event> delays, List<Event> late) {
    double each = worst(late) / 2;
    double together = kind() == Kind.LEADERSHIP ? timing().leadershipAtRiskNanos() / 1e9 : 0;
    return where(
        inTime(delays),
        event ->
            !(event.atMostSeconds() < each) && !(event.count() * event.atMostSeconds() < together));
  }

  /**
   * Those of the disk's delays that can have cost a leadership: the leader's. Other members' disks
   * matter only if the leader is unknown, or if it needed them for its quorum.
   */
  List<Event> whileItLed(String member, List<Event> delays) {
    if (kind() != Kind.LEADERSHIP || !leaderKnown() || led(member) || neededByLeader(member)) {
      return delays;
    }
    long elected = firstEnd(of(member, EventType.BECAME_LEADER));
    return where(delays, delay -> delay.begunNanos() >= elected);
  }

  /**
   * Whether a slow fdatasync that held up these heartbeats would be known. etcd logs each one over
   * 1 s, and metrics count all.
   */
  boolean diskWouldTell(String member, List<Event> late) {
    return (logs(member) && worst(late) >= 1) || (measured(member) && !diskUnmeasured(member));
  }

  /** Whether its metrics lack the histogram of fdatasyncs: then nothing shows a slow disk. */
  private boolean diskUnmeasured(String member) {
    return covered(member, coverage -> coverage.metrics() != null && !coverage.metrics().disk());
  }

  /** Whether enough members ran for a quorum: one that found none then was cut off. */
  boolean quorumRan() {
    long ended = coverage().stream().filter(covered -> ended(covered.member())).count();
    return !quorumLost() && ended * 2 < coverage().size();
  }

  /**
   * Whether its own round trips to several peers were slow as well as its disk. A slow disk holds
   * up the loop that writes, and nothing else; a process without processor time is late in all it
   * does.
   */
  boolean alsoRoundTrips(String member) {
    return of(member, EventType.SLOW_ROUND_TRIP).stream().map(Event::peer).distinct().count() > 1;
  }

  /**
   * How others lost a leader that did not hand over: it fell silent. The reason is only in its own
   * sources, and only if they would show a slow disk. If another member always reached it, it did
   * not fall silent.
   */
  List<Event> silent(String member) {
    if (diskUnmeasured(member) && !logs(member)) {
      return List.of();
    }
    boolean heard =
        !course(EventType.HANDED_OVER).isEmpty()
            || course(EventType.VOTE_IGNORED).stream()
                .anyMatch(event -> !event.member().equals(member));
    if (!led(member) || heard || !(logs(member) || measured(member))) {
      return List.of();
    }
    return where(
        course(EventType.LEADER_LOST, EventType.BECAME_LEADER),
        event ->
            !event.member().equals(member)
                && (event.is(EventType.BECAME_LEADER) || event.peer().equals(member)));
  }

  /**
   * How others lost a member that logged nothing of it then: several of them, or the leader, which
   * alone is in touch with each follower. A member cut off misses the others as soon as they miss
   * it, steps down or campaigns; a paused one notices nothing until it goes on. One that never goes
   * on is {@link #gone}.
   */
  List<Event> unaware(String member) {
    List<Event> lostBy = lostBy(member);
    long first = first(lostBy);
    boolean noticed =
        logged(
                of(
                    member,
                    EventType.STREAM_LOST,
                    EventType.PEER_INACTIVE,
                    EventType.UNREACHABLE,
                    EventType.QUORUM_INACTIVE,
                    EventType.CAMPAIGN))
            .stream()
            .mapToLong(Event::fromNanos)
            .anyMatch(own -> own > first - AT_ONCE_NANOS && own < first + UNAWARE_NANOS);
    boolean lost =
        several(lostBy)
            || lostBy.stream()
                .anyMatch(event -> event.is(EventType.PEER_INACTIVE) && led(event.member()));
    return lost && logs(member) && !ended(member) && !noticed ? lostBy : List.of();
  }

  /**
   * Returns the TLS handshakes with a member that timed out, if several peers had them and no other
   * error. The member's kernel accepted the connections, so its network worked, but its process did
   * not respond.
   */
  List<Event> acceptedOnly(String member) {
    List<Event> failed =
        where(about(member, EventType.UNREACHABLE), event -> !event.quote().isEmpty());
    return several(failed)
            && failed.stream().allMatch(event -> event.quote().equals("TLS handshake timeout"))
        ? failed
        : List.of();
  }

  /**
   * Reads of a follower that waited for the leader, though the leader was not late at that time, as
   * its own log has it. Then the follower was slow itself, or its path to the leader.
   */
  List<Event> waitedAlone(String member) {
    boolean leaderWell =
        leaderKnown()
            && !led(member)
            && logs(leader())
            && of(
                    leader(),
                    EventType.LATE_HEARTBEAT,
                    EventType.SLOW_FDATASYNC,
                    EventType.SLOW_READ_INDEX)
                .isEmpty();
    List<Event> waited = leaderWell ? of(member, EventType.SLOW_READ_INDEX) : List.of();
    return count(waited) >= SEVERAL_READS ? waited : List.of();
  }

  /**
   * The events without those of a time in which the member stood still. Its late heartbeats show
   * that time. Nobody reaches it then, and it misses the others when it goes on. A broken path does
   * not make heartbeats late: etcd counts them when it hands them over, not when they arrive.
   */
  List<Event> whileItRan(String member, List<Event> events) {
    List<Event> standstills =
        where(
            logged(of(member, EventType.LATE_HEARTBEAT)),
            late -> late.atLeastSeconds() * 1e9 >= timing().leadershipAtRiskNanos());
    return where(
        events,
        event ->
            standstills.stream()
                .noneMatch(
                    still -> event.within(still.begunNanos(), still.toNanos() + WAKING_NANOS)));
  }

  /**
   * Requests that the member read late, as it stood still. If others read requests of the same
   * sender late, too, it was the sender's path that held them.
   */
  List<Event> readLate(String member) {
    return where(of(member, EventType.LATE_MESSAGE), event -> !held(event.peer()));
  }

  /**
   * Whether the path of a sender held its requests: several members read them late, or a leader
   * that did not stand still, or else its heartbeats would have been late.
   */
  boolean held(String sender) {
    List<Event> late = about(sender, EventType.LATE_MESSAGE);
    return several(late)
        || late.stream()
            .map(Event::member)
            .anyMatch(reader ->
                led(reader)
                    && of(
                            reader,
                            EventType.LATE_HEARTBEAT,
                            EventType.LEADER_LOST,
                            EventType.LEADER_FOUND)
                        .isEmpty());
  }

  /** Whether no two members but this one lost each other. */
  boolean othersAreTogether(String member) {
    return course(EventType.STREAM_LOST, EventType.PEER_INACTIVE).stream()
        .allMatch(event -> event.member().equals(member) || event.peer().equals(member));
  }

  /** Returns whether the leader stepped down and had no quorum without this member. */
  boolean neededByLeader(String member) {
    return inBareQuorum(member) && !of(leader(), EventType.QUORUM_INACTIVE).isEmpty();
  }
}
