package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.scoring.StatedCauses.EvidenceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Scores the evidence that a member's network link was down, slow or lossy. */
record PathCauses(IncidentEvidence incident, EvidenceSink taker) {

  /** The event types that show a member losing a peer. */
  private static final EventType[] LOST = {
    EventType.STREAM_LOST, EventType.PEER_INACTIVE, EventType.UNREACHABLE
  };

  private static final double STRONG = 4;
  private static final double MEDIUM = 2;
  private static final double WEAK = 1;

  /** A member that starts or wakes up asks for votes less often than this. */
  private static final int REPEATED_VOTES = 5;

  /** Adds the network evidence of an incident for every member. */
  static void weigh(IncidentEvidence incident, EvidenceSink taker) {
    PathCauses causes = new PathCauses(incident, taker);
    // Followers of a leader with a bad network campaign and lose connections through no fault of
    // theirs.
    if (new WaitCauses(incident, taker).leaderHadBadLinks()) {
      causes.path(incident.leader());
    } else {
      incident.members().forEach(causes::path);
    }
  }

  private void path(String member) {
    if (!incident.ended(member) && incident.unaware(member).isEmpty()) {
      if (!incident.led(member) || incident.blockedPeers(member).isEmpty()) {
        cut(member);
      }
      missedByLeader(member);
      repeatedDrops(member);
      refusedVotes(member);
    }
    taker.add(member, Cause.NETWORK_SLOW, WEAK, incident.about(member, EventType.QUEUE_FULL));
    List<Event> slow =
        IncidentEvents.where(
            incident.events(EventType.SLOW_ROUND_TRIP),
            event -> event.member().equals(member) || event.peer().equals(member));
    Set<String> pairs =
        slow.stream()
            .map(event -> event.member().equals(member) ? event.peer() : event.member())
            .collect(Collectors.toSet());
    // A few slow round trips can be just a result of an earlier outage. Repeated slow round trips
    // indicate a slow link.
    boolean lasting = slow.stream().mapToLong(Event::fromNanos).distinct().count() > 4;
    taker.add(member, Cause.NETWORK_SLOW, (lasting ? MEDIUM : WEAK / 2) * pairs.size(), slow);
  }

  /** Scores the evidence that a running member was partitioned from the others. */
  private void cut(String member) {
    List<Event> lostBy =
        IncidentEvents.where(
            incident.whileItRan(member, incident.about(member, LOST)),
            event -> !incident.ended(event.member()) && !incident.onlyOnWaking(event));
    List<Event> loses =
        IncidentEvents.where(
            incident.whileItRan(member, incident.of(member, LOST)),
            event ->
                !event.peer().isEmpty()
                    && !incident.ended(event.peer())
                    && !incident.onlyOnWaking(event)
                    // Skip peers that were already absent before the incident. The member's own
                    // network still worked when it lost them.
                    && !incident.absentFollowers().contains(event.peer())
                    // A peer that closes or refuses a connection is reachable.
                    && incident
                        .about(
                            event.peer(),
                            EventType.REMOVED,
                            EventType.CONNECTION_CLOSED,
                            EventType.REFUSED)
                        .isEmpty());
    Set<String> by = lostBy.stream().map(Event::member).collect(Collectors.toSet());
    Set<String> lost = loses.stream().map(Event::peer).collect(Collectors.toSet());
    List<Event> evidence = new ArrayList<>(lostBy);
    // A member that loses its peers one at a time, or keeps some of them, has a working network.
    boolean atOnce = IncidentEvidence.atOnce(loses);
    boolean counts = atOnce && (!by.isEmpty() || !incident.keptPeers(lost));
    evidence.addAll(counts ? loses : List.of());
    boolean hadQuorum = !incident.of(member, EventType.QUORUM_INACTIVE).isEmpty();
    boolean alone = !(hadQuorum && counts && lost.size() > 1) && othersMayBeDown(member, lost);
    int sides = by.size() + (alone ? 1 : counts ? lost.size() : 0);
    boolean together = sides > 2 && incident.othersAreTogether(member);
    // If a member loses several running peers at once, the fault is in that member's own network.
    boolean ownPath =
        counts && by.isEmpty() && lost.size() > 1 && incident.onlySource(member) && !alone;
    // Without a sign of life, a member that nobody reaches may as well be off or frozen.
    boolean unseen =
        !incident.logs(member)
            && !incident.measured(member)
            && incident.about(member, EventType.VOTE_IGNORED, EventType.LATE_MESSAGE).isEmpty()
            && (by.size() > 1 || !incident.hostSilent(member).isEmpty());
    taker.add(
        member,
        unseen ? Cause.MEMBER_DOWN : Cause.NETWORK_PARTITION,
        WEAK * sides + (together ? MEDIUM : ownPath ? WEAK : 0),
        unseen
            ? Stream.concat(incident.hostSilent(member).stream(), evidence.stream()).toList()
            : evidence);
    taker.add(member, Cause.NETWORK_PARTITION, WEAK, incident.silent(member));
    taker.add(member, Cause.NETWORK_PARTITION, MEDIUM, incident.readLate(member));
    List<Event> held = incident.about(member, EventType.LATE_MESSAGE);
    taker.add(member, Cause.NETWORK_PARTITION, incident.held(member) ? STRONG : 0, held);
    if (incident.cutOffInOutage(member)) {
      taker.add(member, Cause.NETWORK_PARTITION, STRONG, incident.of(member, EventType.CAMPAIGN));
    }
    // Skip this evidence if the quorum needs every remaining member. In that case, one slow peer is
    // enough to leave this member without a leader, which looks like a network fault.
    if (incident.quorumRan()
        && !alone
        && !incident.inBareQuorum(member)
        && incident.blockedPeers(member).isEmpty()) {
      leaderless(member, by.isEmpty() && lost.isEmpty(), incident.keptPeers(lost));
    }
  }

  /**
   * Scores a follower that the leader cannot reach. If the leader keeps its quorum, the leader's
   * own network works. Without the follower's log or metrics, it is unknown whether the follower is
   * down or partitioned.
   */
  private void missedByLeader(String member) {
    if (incident.kind() != Kind.SLOW || incident.logs(member) || incident.measured(member)) {
      return;
    }
    List<Event> dropped = incident.about(member, EventType.HEARTBEAT_DROPPED);
    List<Event> ofLeader = IncidentEvents.logged(incident.of(incident.leader(), LOST));
    boolean onlyIt =
        ofLeader.stream().allMatch(event -> event.peer().equals(member))
            && IncidentEvents.count(
                    IncidentEvents.where(ofLeader, event -> event.is(EventType.UNREACHABLE)))
                > 1;
    List<Event> missed = dropped.isEmpty() && onlyIt ? ofLeader : dropped;
    taker.add(member, Cause.MEMBER_DOWN, MEDIUM, missed);
    // Lost connections were already scored as evidence of a partition, so they get less weight
    // here.
    taker.add(member, Cause.NETWORK_PARTITION, ofLeader.isEmpty() ? MEDIUM : WEAK, missed);
  }

  /**
   * Scores repeated connection drops to different peers. Such drops suggest a fault in the member's
   * own network link.
   */
  private void repeatedDrops(String member) {
    if (incident.kind() == Kind.SLOW
        && incident.onlySource(member)
        && incident.events().stream().allMatch(event -> event.is(LOST) || !event.trouble())
        && incident.of(member, LOST).stream().map(Event::peer).distinct().count() == 1) {
      taker.add(
          member,
          Cause.NETWORK_LOSS,
          MEDIUM + WEAK,
          incident.history().repeatedDrops(member, incident.time()));
    }
  }

  /**
   * Returns whether this member may have no leader simply because its peers are down. This is the
   * case if no other member has events, and this member was never connected to a peer.
   *
   * @param lost the peers that the member could not reach
   */
  private boolean othersMayBeDown(String member, Set<String> lost) {
    boolean neverHadLeader = incident.coverage().size() == 1 && !incident.leaderKnown();
    return (!lost.isEmpty() || neverHadLeader)
        && incident.onlySource(member)
        && incident.of(member, EventType.STREAM_LOST, EventType.PEER_INACTIVE).isEmpty()
        && !incident.of(member, EventType.CAMPAIGN, EventType.NOT_PUBLISHED).isEmpty();
  }

  /**
   * Scores the network evidence from a member that has no leader. A leader steps down when it
   * reaches too few members. Any other member campaigns when it cannot reach the leader, and then
   * gets no response. If all connections stayed up, the link is lossy or slow rather than down.
   *
   * @param connected whether all connections stayed up
   * @param keptPeers whether the member lost only some of its peers. If so, those peers may be at
   *     fault
   */
  private void leaderless(String member, boolean connected, boolean keptPeers) {
    List<Event> campaigns = incident.of(member, EventType.CAMPAIGN);
    boolean won = !incident.of(member, EventType.BECAME_LEADER).isEmpty();
    boolean alsoOthers =
        incident.members().stream()
            .filter(other -> !other.equals(member))
            .mapToLong(other -> IncidentEvidence.count(incident.of(other, EventType.CAMPAIGN)))
            .anyMatch(theirs -> 2 * theirs > IncidentEvidence.count(campaigns));
    boolean unheard =
        IncidentEvidence.count(campaigns) >= IncidentEvidence.REPEATED_CAMPAIGNS
            && !won
            && !alsoOthers;
    taker.add(member, Cause.NETWORK_PARTITION, unheard ? STRONG : 0, campaigns);
    List<Event> inactive =
        incident.led(member) ? incident.of(member, EventType.QUORUM_INACTIVE) : List.of();
    // If the leader stepped down only once, the evidence is weaker. Leaders on busy machines also
    // step down occasionally.
    boolean lossy = connected && !unheard && incident.allLog();
    taker.add(
        member,
        lossy ? Cause.NETWORK_LOSS : Cause.NETWORK_PARTITION,
        keptPeers ? WEAK : lossy && IncidentEvidence.count(inactive) < 2 ? MEDIUM : STRONG,
        inactive);
    List<Event> leaderless = incident.of(member, EventType.NO_LEADER);
    // Blame this member's network only if there are logs or metrics of another member. Otherwise,
    // the other members may simply be down, which also leaves this member without a leader.
    boolean onlyIt =
        leaderless.size() == incident.events(EventType.NO_LEADER).size()
            && incident.members().stream()
                .anyMatch(other ->
                    !other.equals(member) && (incident.measured(other) || incident.logs(other)));
    taker.add(member, Cause.NETWORK_PARTITION, onlyIt ? STRONG : 0, leaderless);
  }

  /**
   * Scores a member without a log that keeps asking for votes while its peer hears the leader. A
   * member that is paused or waits for its disk does not ask, because its election timer stops too.
   */
  private void refusedVotes(String member) {
    // A peer that is blocked itself refuses every vote, because its timer stands still.
    List<Event> refused =
        IncidentEvents.where(
            incident.about(member, EventType.VOTE_IGNORED),
            each ->
                !incident.led(member)
                    || incident.of(each.member(), EventType.SLOW_READ_INDEX).isEmpty());
    if (!incident.logs(member) && IncidentEvidence.count(refused) >= REPEATED_VOTES) {
      taker.add(member, Cause.NETWORK_PARTITION, STRONG, refused);
    }
  }
}
