package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.event.ErrorSign;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.scoring.IncidentEvents.Surroundings;
import io.etcdprobe.core.watch.fact.SavedSnapshot;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Extracts facts from the events of one incident, without scoring them. */
final class IncidentEvidence extends ProcessEvidence {

  /** This many late heartbeats count as evidence, even if each was only slightly late. */
  static final int MANY_HEARTBEATS = 10;

  /** A member that wakes up from a pause campaigns less often than this. */
  static final int REPEATED_CAMPAIGNS = 3;

  private static final long UNAWARE_NANOS = 1_000_000_000L;

  /** A pause is at least this long when a peer notices it: 5s, minus one keepalive interval. */
  private static final long SILENT_NANOS = 3_000_000_000L;

  /**
   * Events on two members count as simultaneous if they are at most this far apart. This time is an
   * upper limit on both the network delay and the clock skew between members.
   */
  private static final long TOGETHER_NANOS = 250_000_000L;

  IncidentEvidence(List<Event> allEvents, Surroundings surroundings) {
    super(allEvents, surroundings);
  }

  /**
   * Returns evidence that the old leader's process was paused. The evidence is that the old leader
   * noticed late that it had been replaced.
   *
   * <p>A running leader that loses its quorum steps down within one election timeout (Raft's
   * CheckQuorum). A leader with a hung disk learns of the new leader immediately, because only the
   * write loop waits for the disk. So if a leader learns of the new leader only when an fdatasync
   * ends, its whole process was paused too.
   *
   * @return the first event in which the old leader noticed the change. The list is empty if it
   *     noticed in time, or if there is no such event
   */
  List<Event> noticedReplacementLate(String member) {
    boolean clocksDiffer =
        !of(member, EventType.CLOCK_DIFFERENCE).isEmpty()
            || !about(member, EventType.CLOCK_DIFFERENCE).isEmpty();
    if (!led(member) || !logs(member) || ended(member) || clocksDiffer) {
      return List.of();
    }
    long elected =
        firstEnd(
            where(
                logged(events(EventType.BECAME_LEADER)), event -> !event.member().equals(member)));
    return logged(all(member)).stream()
        .filter(event -> event.type().ofLeadership() || event.is(EventType.LEADER_FOUND))
        .filter(event -> !event.peer().equals(member))
        .min(Comparator.comparingLong(Event::fromNanos))
        .filter(first -> first.is(EventType.LEADER_LOST, EventType.LEADER_FOUND))
        .filter(first -> first.fromNanos() - surelyLate(member, first) > elected)
        .stream()
        .toList();
  }

  /**
   * Returns how many nanoseconds an old leader may take to notice that it was replaced. Anything
   * longer counts as late. The limit is shorter if a slow fdatasync ended at the moment when the
   * leader noticed.
   */
  private long surelyLate(String member, Event noticed) {
    boolean together =
        of(member, EventType.SLOW_FDATASYNC).stream()
            .anyMatch(sync -> around(noticed, TOGETHER_NANOS, sync));
    return together ? TOGETHER_NANOS : timing().election().toNanos();
  }

  /**
   * Returns the member's late heartbeats that may have caused the incident.
   *
   * <p>Heartbeats after the incident are ignored. Late heartbeats in the metrics of a new leader
   * are ignored, because metrics do not show whether they came before or after the election. A few
   * slightly late heartbeats are also ignored, because they cannot trigger an election.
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
                // Add two heartbeat intervals, because etcd subtracts them from the delay that it
                // logs.
                : nanos > 0
                    && nanos + 2 * timing().heartbeatNanos() < timing().leadershipAtRiskNanos());
    return little ? List.of() : late;
  }

  /**
   * Returns the member's slow fdatasync calls. Calls that were in progress while the whole process
   * was paused are excluded. Such a call looks slow only because the process cannot see it finish
   * until the pause ends.
   */
  List<Event> slowSyncs(String member) {
    List<Event> goesOn = noticedReplacementLate(member);
    return where(
        of(member, EventType.SLOW_FDATASYNC),
        sync -> goesOn.stream().noneMatch(event -> around(event, WAKING_NANOS, sync)));
  }

  /**
   * Returns the events in which a client saved a snapshot. They are returned only if all the given
   * disk delays started soon after the snapshot.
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
   * Returns the disk delays that are long enough to explain the incident. A delay must be at least
   * half as long as the worst heartbeat delay, because the heartbeat loop waits for at most two
   * fdatasync calls in a row. To explain a lost leadership, the delays must also add up to about an
   * election timeout.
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
   * Returns the member's disk delays that could have caused a leader change. Normally, these are
   * only the delays while the member was the leader. A follower's delays count only if the leader
   * is unknown, or if the leader needed that follower for its quorum.
   */
  List<Event> whileItLed(String member, List<Event> delays) {
    if (kind() != Kind.LEADERSHIP || !leaderKnown() || led(member) || neededByLeader(member)) {
      return delays;
    }
    long elected = firstEnd(of(member, EventType.BECAME_LEADER));
    return where(delays, delay -> delay.begunNanos() >= elected);
  }

  /** Returns whether the member's metrics would show a slow fdatasync. */
  boolean slowDiskWouldShow(String member) {
    return measured(member) && !diskUnmeasured(member);
  }

  /**
   * Returns whether the member's log would show an fdatasync that explains these late heartbeats.
   * This makes the disk less likely but does not rule it out, because etcd logs only calls over 1s,
   * and does not time its other disk operations.
   */
  boolean noSlowSyncLogged(String member, List<Event> late) {
    return late.stream()
        .filter(event -> event.atLeastSeconds() >= 1)
        .anyMatch(event -> covered(member, coverage -> coverage.logs(event.begunNanos())));
  }

  /**
   * Returns whether the member's metrics lack the fdatasync histogram. Such metrics cannot show a
   * slow disk.
   */
  private boolean diskUnmeasured(String member) {
    return covered(member, coverage -> coverage.metrics() != null && !coverage.metrics().disk());
  }

  /**
   * Returns whether enough members were running for a quorum. If so, a member that found no quorum
   * was partitioned.
   */
  boolean quorumRan() {
    long ended = coverage().stream().filter(covered -> ended(covered.member())).count();
    return !quorumLost() && !Majority.lost(ended, coverage().size());
  }

  /**
   * Returns whether the member's round trips to several peers were slow. This points to CPU
   * starvation, which delays everything. A slow disk would delay only the write loop.
   */
  boolean alsoRoundTrips(String member) {
    return of(member, EventType.SLOW_ROUND_TRIP).stream().map(Event::peer).distinct().count() > 1;
  }

  /**
   * Returns the events in which other members lost the leader because it stopped responding. The
   * leader must not have transferred its leadership.
   *
   * <p>The list is empty if another member still heard from the leader. It is also empty if the
   * leader has neither a log nor disk metrics, because the cause could then be a slow disk.
   */
  List<Event> silent(String member) {
    if (diskUnmeasured(member) && !logs(member)) {
      return List.of();
    }
    boolean heard =
        !events(EventType.HANDED_OVER).isEmpty()
            || events(EventType.VOTE_IGNORED).stream()
                .anyMatch(event -> !event.member().equals(member));
    if (!led(member) || heard || !(logs(member) || measured(member))) {
      return List.of();
    }
    return where(
        events(EventType.LEADER_LOST, EventType.BECAME_LEADER),
        event ->
            !event.member().equals(member)
                && (event.is(EventType.BECAME_LEADER) || event.peer().equals(member)));
  }

  /**
   * Returns the events in which other members lost contact with this member, while this member
   * logged no loss of contact. Several members or the leader must report the loss. The leader's
   * report is enough, because the leader is the only member in contact with every follower.
   *
   * <p>A partitioned member notices the loss as soon as the others do, and steps down or campaigns.
   * A paused member notices nothing until it resumes, and closes no connection. For a member that
   * never resumes, see {@link #gone}.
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
                .anyMatch(event ->
                    event.is(EventType.PEER_INACTIVE)
                        && led(event.member())
                        && !keptQuorumDespite(event));
    // With heavy packet loss, only one side may lose a connection, but the member keeps logging.
    boolean ran =
        logged(of(member, EventType.SLOW_READ_INDEX, EventType.SLOW_REQUEST)).stream()
                .anyMatch(own -> own.within(first - SILENT_NANOS, first - UNAWARE_NANOS))
            || count(of(member, EventType.CAMPAIGN)) >= REPEATED_CAMPAIGNS
            || lostBy.stream()
                .anyMatch(each ->
                    each.is(EventType.CONNECTION_CLOSED)
                        && each.within(first, first + TOGETHER_NANOS));
    return lost && logs(member) && !ended(member) && !noticed && !ran ? lostBy : List.of();
  }

  /**
   * Returns whether a leader lost so many peers at once that it would have stepped down earlier if
   * they had been paused. Their responses were still arriving, so only its connections were stuck.
   */
  private boolean keptQuorumDespite(Event lost) {
    long peers =
        of(lost.member(), EventType.PEER_INACTIVE).stream()
            .filter(each -> around(lost, UNAWARE_NANOS, each))
            .map(Event::peer)
            .distinct()
            .count();
    return Majority.lost(peers, voters())
        && first(of(lost.member(), EventType.QUORUM_INACTIVE)) > lost.toNanos();
  }

  /**
   * Returns the TLS handshakes with this member that timed out. They count only if several peers
   * reported such timeouts and no other error. The timeouts show that the member's kernel accepted
   * the connections, so its network worked. But its process did not respond.
   */
  List<Event> acceptedOnly(String member) {
    List<Event> failed =
        where(about(member, EventType.UNREACHABLE), event -> !event.quote().isEmpty());
    return several(failed)
            && failed.stream().allMatch(event -> event.says(ErrorSign.HANDSHAKE_TIMEOUT))
        ? failed
        : List.of();
  }

  /** Returns whether a member logged the waits or lost connections that follow a pause. */
  boolean loggedBacklog(String member) {
    return !logged(
            of(
                member,
                EventType.SLOW_REQUEST,
                EventType.SLOW_READ_INDEX,
                EventType.STREAM_LOST,
                EventType.PEER_INACTIVE,
                EventType.LATE_HEARTBEAT))
        .isEmpty();
  }

  /** Returns the errors of peers which show that the member's whole host did not respond. */
  List<Event> hostSilent(String member) {
    return where(
        about(member, EventType.UNREACHABLE, EventType.STREAM_LOST, EventType.PEER_INACTIVE),
        event -> event.says(ErrorSign.HOST_SILENT));
  }

  /**
   * Removes the events that happened while the member was paused. A pause looks like a network
   * fault, because a paused member is unreachable and reports lost peers when it resumes.
   *
   * <p>The pauses are detected from late heartbeats. A network fault does not make heartbeats late,
   * because etcd measures their delay when it sends them, not when they arrive.
   */
  List<Event> whileItRan(String member, List<Event> events) {
    List<Event> pauses =
        where(
            logged(of(member, EventType.LATE_HEARTBEAT)),
            late -> late.atLeastSeconds() * 1e9 >= timing().leadershipAtRiskNanos());
    return where(
        events,
        event ->
            pauses.stream()
                .noneMatch(
                    still -> event.within(still.begunNanos(), still.toNanos() + WAKING_NANOS)));
  }

  /**
   * Returns the requests from peers that the member received late because its process was paused.
   * Requests that the sender's network link delayed are excluded.
   */
  List<Event> readLate(String member) {
    return where(of(member, EventType.LATE_MESSAGE), event -> !held(event.peer()));
  }

  /**
   * Returns whether a sender's network link delayed its requests. This is the case if several
   * members received the requests late. It is also the case if a leader received any of them
   * although it sent its heartbeats on time, because the sender then missed those too.
   */
  boolean held(String sender) {
    // The survivor of an outage waits for the missing members, and not for its link.
    if (!missing().isEmpty() && !missing().contains(sender)) {
      return false;
    }
    List<Event> late = about(sender, EventType.LATE_MESSAGE);
    List<Event> refused = late.isEmpty() ? List.of() : about(sender, EventType.VOTE_IGNORED);
    return several(late)
        || late.stream().anyMatch(this::readByNewLeader)
        || Stream.concat(late.stream(), refused.stream())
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

  /**
   * Returns whether the reader was elected before a request was sent, and led without a pause
   * since.
   */
  private boolean readByNewLeader(Event request) {
    long elected = firstEnd(of(request.member(), EventType.BECAME_LEADER));
    return elected < request.begunNanos()
        && of(request.member(), EventType.LATE_HEARTBEAT, EventType.LEADER_LOST).stream()
            .allMatch(each -> each.toNanos() <= elected);
  }

  /**
   * Returns whether a member kept campaigning, but was one of those that the rest missed for a
   * quorum.
   */
  boolean cutOffInOutage(String member) {
    return missing().contains(member)
        && missing().size() < voters()
        && !ended(member)
        && count(of(member, EventType.CAMPAIGN)) >= REPEATED_CAMPAIGNS;
  }

  /** Returns whether every lost connection involves this member. */
  boolean othersAreTogether(String member) {
    return events(EventType.STREAM_LOST, EventType.PEER_INACTIVE).stream()
        .allMatch(event -> event.member().equals(member) || event.peer().equals(member));
  }

  /**
   * Returns whether the leader stepped down for lack of a quorum, and needed this member for that
   * quorum.
   */
  boolean neededByLeader(String member) {
    return inBareQuorum(member) && !of(leader(), EventType.QUORUM_INACTIVE).isEmpty();
  }

  /**
   * Returns whether a leader reported a lost peer only at the moment when it heard of its
   * successor. A running leader that is cut off steps down first, so such a report is no evidence
   * of a network fault. The probes of a paused process time out when it resumes.
   */
  boolean onlyOnWaking(Event lost) {
    String member = lost.member();
    return led(member)
        && of(member, EventType.QUORUM_INACTIVE).isEmpty()
        && logged(of(member, EventType.LEADER_FOUND)).stream()
            .anyMatch(found -> !found.peer().equals(member) && around(found, WAKING_NANOS, lost));
  }

  /**
   * Returns the peers that left a member without a quorum because they had exited or stood still.
   * The list is empty if the other peers were enough for a quorum.
   */
  List<String> blockedPeers(String member) {
    List<String> blocked =
        coverage().stream()
            .map(MemberCoverage::member)
            .filter(peer -> !peer.equals(member) && logs(peer))
            .filter(peer ->
                ended(peer) || !inTime(slowSyncs(peer)).isEmpty() || missedElection(peer, member))
            .toList();
    return Majority.lost(blocked.size(), voters()) ? blocked : List.of();
  }

  /**
   * Returns whether a peer was without a working leader too, but did not react. A member that runs
   * campaigns or steps down within two election timeouts, even if it is cut off.
   */
  private boolean missedElection(String peer, String member) {
    boolean affected =
        led(member) || voters() == 2 || !of(peer, EventType.SLOW_READ_INDEX).isEmpty();
    long reacted =
        first(of(peer, EventType.CAMPAIGN, EventType.LEADER_LOST, EventType.LEADER_FOUND));
    long due = began() + 2 * timing().election().toNanos();
    boolean served =
        of(peer, EventType.RAFT_WAIT).stream().anyMatch(each -> each.within(began(), due));
    return affected && !served && reacted > due && ended() > due;
  }

  /** Returns whether a member leads a cluster in which no log names another member. */
  boolean onlyVoter(String member) {
    return voters() == 1 && led(member) && events(EventType.LATE_HEARTBEAT).isEmpty();
  }
}
