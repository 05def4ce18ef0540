package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.scoring.StatedCauses.EvidenceSink;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Scores what requests waited for, by comparing the members' logs.
 *
 * <p>A slow disk or CPU also holds up the member's own work, so it logs slow applies, late
 * heartbeats or waits for its database's lock. A slow link leaves only waits for Raft. These appear
 * on one member if it is a follower, and on all members if it is the leader.
 */
record WaitCauses(IncidentEvidence incident, EvidenceSink taker) {

  private static final double LIKELY = 3.5;
  private static final double MEDIUM = 2;
  private static final double UNSURE = 1.5;
  private static final double WEAK = 1;

  private static final EventType[] DELAYS = {
    EventType.RAFT_WAIT, EventType.SLOW_READ_INDEX, EventType.SLOW_REQUEST
  };

  /** Fewer waits can come from one busy moment. */
  private static final int SEVERAL = 3;

  /**
   * Waits that end within this time of each other show requests that move slowly, and not a stall.
   */
  private static final long MOVING_NANOS = 3_000_000_000L;

  /** A member that runs and is connected hears of an election within this time. */
  private static final long PROMPT_NANOS = 50_000_000L;

  /** The causes of a delay, by resource. The first of each list stands for the others. */
  private static final List<List<Cause>> RESOURCES =
      List.of(
          List.of(Cause.DISK_STALL, Cause.DISK_SLOW, Cause.SHARED_STALL),
          List.of(Cause.CPU_STARVED),
          List.of(Cause.NETWORK_SLOW, Cause.NETWORK_LOSS, Cause.NETWORK_PARTITION));

  static void weigh(IncidentEvidence incident, EvidenceSink taker) {
    WaitCauses causes = new WaitCauses(incident, taker);
    List<String> running =
        incident.members().stream()
            .filter(each -> incident.logs(each) && !incident.ended(each))
            .toList();
    List<String> waiting = running.stream().filter(causes::waited).toList();
    boolean shared =
        waiting.contains(incident.leader())
            || (waiting.size() > 1 && waiting.size() >= running.size() - 1);
    if (causes.leaderHadBadLinks()) {
      taker.add(
          incident.leader(),
          Cause.NETWORK_LOSS,
          LIKELY + WEAK,
          waiting.stream().flatMap(each -> causes.waits(each).stream()).toList());
    } else if (shared) {
      causes.common(running, waiting);
    } else if (incident.leaderKnown() ? running.contains(incident.leader()) : running.size() > 2) {
      waiting.forEach(causes::alone);
    }
    for (String member : running) {
      causes.ranMeanwhile(member);
      List<Event> locks = incident.of(member, EventType.LOCK_WAIT);
      if (incident.kind() == Kind.SLOW
          && locks.size() >= SEVERAL
          && !incident.slowDiskWouldShow(member)
          && incident.of(member, EventType.DEFRAGMENTATION).isEmpty()) {
        taker.add(member, Cause.DISK_STALL, UNSURE, locks);
      }
    }
    if (incident.kind() == Kind.LEADERSHIP) {
      causes.blockedLeader();
      causes.muteLeader();
      causes.blockedPeers(running);
      causes.pair(running);
    }
  }

  /** Adds the resources that nothing speaks for, because logs alone rule none of them out. */
  static List<Suspect> withAlternatives(List<Suspect> suspects, IncidentEvidence incident) {
    List<Event> waits =
        IncidentEvents.logged(incident.events(EventType.RAFT_WAIT, EventType.SLOW_READ_INDEX));
    Suspect first = suspects.isEmpty() ? null : suspects.getFirst();
    String member = first == null ? Finding.CLUSTER : first.member();
    if (waits.isEmpty()
        || incident.measured(member)
        || (first != null
            && first.confidence() != null
            && (first.confidence() == Confidence.HIGH || !first.cause().delays()))) {
      return suspects;
    }
    List<Event> evidence = Event.joined(waits);
    return Stream.concat(
            suspects.stream(),
            RESOURCES.stream()
                .filter(
                    causes -> !(incident.onlyVoter(member) && causes.contains(Cause.NETWORK_SLOW)))
                .filter(
                    causes -> suspects.stream().noneMatch(each -> causes.contains(each.cause())))
                .map(causes -> new Suspect(member, causes.getFirst(), null, evidence)))
        .toList();
  }

  /**
   * Returns whether the leader kept waiting for Raft before anyone campaigned, although no member's
   * own work was slow. It needs only the fastest majority, so one follower's network cannot cause
   * that.
   */
  boolean leaderHadBadLinks() {
    List<Event> earlier =
        IncidentEvents.where(
            incident.of(incident.leader(), EventType.RAFT_WAIT),
            each -> each.toNanos() < incident.began());
    return incident.kind() == Kind.LEADERSHIP
        && earlier.size() > 1
        && incident.voters() > 2
        && incident.members().size() == incident.voters()
        && moving(incident.leader())
        && incident.members().stream()
            .allMatch(each ->
                incident.logs(each) && !incident.ended(each) && waited(each) && !heldUp(each));
  }

  /** Scores waits that the leader shares, or that all followers have. */
  private void common(List<String> running, List<String> waiting) {
    String leader = incident.leaderKnown() ? incident.leader() : Finding.CLUSTER;
    List<Event> waits = waiting.stream().flatMap(each -> waits(each).stream()).toList();
    if (incident.onlyVoter(leader)) {
      taker.add(leader, Cause.DISK_STALL, MEDIUM, waits);
      taker.add(leader, Cause.CPU_STARVED, WEAK, waits);
    } else if (waiting.stream().anyMatch(this::moving)
        && running.stream().noneMatch(this::heldUp)) {
      // The leader waits for the fastest majority, so any member that is not seen may be the
      // reason.
      boolean all = running.size() == incident.voters() && waiting.size() > 1;
      boolean whileItLed =
          incident.kind() == Kind.SLOW
              || IncidentEvents.firstEnd(incident.of(leader, EventType.RAFT_WAIT))
                  < incident.began();
      if (all && whileItLed) {
        // Logs don't show fast requests. So if one follower had most of the delay, either its link
        // was slow while the others had busy moments, or the others have few clients.
        double greatest = waiting.stream().mapToDouble(this::delay).max().orElseThrow();
        List<String> most = waiting.stream().filter(each -> 2 * delay(each) >= greatest).toList();
        if (most.size() > 1 || most.contains(leader)) {
          link(leader, lossOrDelay(), waits);
        } else {
          most.forEach(each -> taker.add(each, lossOrDelay(), MEDIUM, waits(each)));
          taker.add(leader, lossOrDelay(), UNSURE, waits);
        }
      } else if (running.size() == incident.voters()
          && waiting.equals(List.of(leader))
          && incident.leaderReplaced()) {
        // The election freed the others, and the old leader is now a follower that waits alone.
        link(leader, Cause.NETWORK_SLOW, waits);
      } else if (incident.kind() == Kind.SLOW) {
        taker.add(Finding.CLUSTER, Cause.NETWORK_SLOW, WEAK, waits);
      }
    }
  }

  /** Scores the waits of a follower whose leader has none. */
  private void alone(String member) {
    if (heldUp(incident.leader())
        || incident.events().stream()
            .anyMatch(each -> each.type().ofLeadership() && !each.member().equals(member))) {
      return;
    }
    List<Event> waits = waits(member);
    // The election timer stands still while a member waits for its disk.
    boolean campaigned = !incident.of(member, EventType.CAMPAIGN).isEmpty();
    if (!heldUp(member) && (moving(member) || campaigned)) {
      link(member, lossOrDelay(), waits);
    } else if (incident.kind() == Kind.SLOW) {
      double own = heldUp(member) ? WEAK : 0;
      taker.add(member, Cause.DISK_STALL, MEDIUM + own, waits);
      taker.add(member, Cause.CPU_STARVED, UNSURE + own, waits);
      taker.add(member, Cause.NETWORK_SLOW, WEAK - own, waits);
    }
  }

  /** Blames a member's link, unless lost connections or unanswered campaigns say more about it. */
  private void link(String member, Cause cause, List<Event> waits) {
    if (incident.lostBy(member).stream()
            .noneMatch(each -> each.is(EventType.STREAM_LOST, EventType.PEER_INACTIVE))
        && IncidentEvents.count(incident.of(member, EventType.CAMPAIGN)) < SEVERAL) {
      taker.add(member, cause, LIKELY, waits);
    }
  }

  /** A steady delay causes no election, because the heartbeats keep their spacing. */
  private Cause lossOrDelay() {
    return incident.kind() == Kind.SLOW ? Cause.NETWORK_SLOW : Cause.NETWORK_LOSS;
  }

  /**
   * Scores a leader that fell silent, but heard of its successor at once. So it ran and was
   * connected, and only the loop that writes the WAL stood still. etcd logs an fsync when it ends,
   * and never logs a blocked write.
   */
  private void blockedLeader() {
    String leader = incident.leader();
    List<Event> heard =
        IncidentEvents.where(
            IncidentEvents.logged(incident.of(leader, EventType.LEADER_FOUND)),
            found ->
                !found.peer().equals(leader)
                    && incident.of(found.peer(), EventType.BECAME_LEADER).stream()
                        .anyMatch(won -> IncidentEvents.around(won, PROMPT_NANOS, found)));
    boolean stillWaited =
        !heard.isEmpty()
            && incident.of(leader, EventType.SLOW_READ_INDEX).stream()
                .anyMatch(wait -> wait.toNanos() > IncidentEvents.first(heard));
    // A blocked loop does not stop the keepalives of the peer connections.
    boolean disconnected =
        incident.of(leader, EventType.PEER_INACTIVE).stream()
            .anyMatch(lost ->
                heard.stream()
                    .anyMatch(found ->
                        found.peer().equals(lost.peer()) && lost.toNanos() < found.fromNanos()));
    if (stillWaited
        && !disconnected
        && !moving(leader)
        && !incident.ended(leader)
        && incident
            .of(leader, EventType.QUORUM_INACTIVE, EventType.CAMPAIGN, EventType.SLOW_FDATASYNC)
            .isEmpty()) {
      taker.add(
          leader,
          Cause.DISK_STALL,
          LIKELY,
          Stream.concat(waits(leader).stream(), heard.stream()).toList());
    }
  }

  /**
   * Scores a leader that kept logging while its heartbeats stood still, so that it was not paused.
   */
  private void ranMeanwhile(String member) {
    List<Event> lines =
        IncidentEvents.logged(
            incident.of(member, EventType.SLOW_READ_INDEX, EventType.VOTE_IGNORED));
    List<Event> late =
        IncidentEvents.where(
            IncidentEvents.logged(incident.late(member)),
            each ->
                each.atLeastSeconds() >= Event.NOTICEABLE_SECONDS
                    && lines.stream()
                        .anyMatch(line ->
                            line.fromNanos() > each.begunNanos()
                                && line.fromNanos() < each.fromNanos() - 5 * PROMPT_NANOS));
    if (incident.slowSyncs(member).isEmpty()) {
      taker.add(member, Cause.DISK_STALL, MEDIUM, late);
    }
  }

  /** Scores the members that ignored a campaign. One that kept logging was not paused. */
  private void blockedPeers(List<String> running) {
    List<Event> campaigns = incident.events(EventType.CAMPAIGN);
    campaigns.stream()
        .map(Event::member)
        .distinct()
        .flatMap(member -> incident.blockedPeers(member).stream())
        .distinct()
        .filter(running::contains)
        .forEach(peer -> {
          List<Event> own =
              incident.inTime(
                  incident.of(peer, EventType.SLOW_FDATASYNC, EventType.SLOW_READ_INDEX));
          taker.add(peer, Cause.DISK_STALL, LIKELY, own);
          boolean ran =
              !own.isEmpty() || incident.all(peer).stream().anyMatch(each -> each.type().stated());
          taker.add(peer, Cause.CPU_STARVED, ran ? 0 : UNSURE, campaigns);
        });
  }

  /** The leader of two members steps down whenever its follower stalls, however briefly. */
  private void pair(List<String> running) {
    List<Event> steppedDown = incident.of(incident.leader(), EventType.QUORUM_INACTIVE);
    for (String member : running) {
      if (incident.voters() == 2 && !incident.led(member)) {
        // A follower that ran would have logged its own waits by then.
        boolean ran = IncidentEvents.first(waits(member)) < IncidentEvents.first(steppedDown);
        taker.add(member, ran ? Cause.DISK_STALL : Cause.CPU_STARVED, UNSURE, steppedDown);
      }
    }
  }

  private List<Event> waits(String member) {
    return IncidentEvents.logged(
        incident.of(member, EventType.RAFT_WAIT, EventType.SLOW_READ_INDEX));
  }

  /**
   * Returns whether a member has a real part in the waits. A slow leader waits half as long as its
   * followers.
   */
  private boolean waited(String member) {
    return IncidentEvents.count(waits(member)) >= SEVERAL
        && 4 * IncidentEvents.worst(incident.of(member, DELAYS)) >= longest();
  }

  /** Adds up the slowest wait of each second, so that concurrent requests count once. */
  private double delay(String member) {
    return waits(member).stream()
        .collect(Collectors.groupingBy(each -> each.time().to().getEpochSecond()))
        .values()
        .stream()
        .mapToDouble(IncidentEvents::worst)
        .sum();
  }

  private double longest() {
    return IncidentEvents.worst(incident.events(DELAYS));
  }

  /** Returns whether a member's requests kept completing, although slowly. */
  private boolean moving(String member) {
    List<Event> all = incident.of(member, EventType.RAFT_WAIT);
    // Short waits are noise only if the others have them too. Loss causes waits of every length.
    double background =
        incident.members().stream()
            .filter(each -> incident.logs(each) && !incident.ended(each))
            .mapToDouble(each -> IncidentEvents.worst(incident.of(each, EventType.RAFT_WAIT)))
            .reduce(IncidentEvents.worst(all) / 8, Math::min);
    List<Event> done = IncidentEvents.where(all, each -> each.atLeastSeconds() >= background);
    long close =
        IntStream.range(1, done.size())
            .mapToLong(i -> done.get(i).toNanos() - done.get(i - 1).toNanos())
            .filter(gap -> gap > PROMPT_NANOS && gap < MOVING_NANOS)
            .count();
    return (close >= SEVERAL - 1 && close * SEVERAL >= done.size())
        || (done.size() > SEVERAL && IncidentEvents.worst(done) < Event.NOTICEABLE_SECONDS);
  }

  /** Returns whether a member's own work was slow, and not just once among many waits. */
  private boolean heldUp(String member) {
    List<Event> own =
        incident.of(
            member,
            EventType.SLOW_FDATASYNC,
            EventType.SLOW_COMMIT,
            EventType.SLOW_APPLY,
            EventType.LATE_HEARTBEAT,
            EventType.LOCK_WAIT);
    return own.size() * 10 > incident.of(member, EventType.RAFT_WAIT).size()
        || IncidentEvents.worst(own) >= Event.NOTICEABLE_SECONDS;
  }

  /**
   * Scores a leader that was replaced, and logged nothing at all. A blocked disk or a cut link
   * leaves lines.
   */
  private void muteLeader() {
    String leader = incident.leader();
    List<Event> lost = incident.about(leader, EventType.LEADER_LOST);
    if (incident.logs(leader)
        && !incident.ended(leader)
        && !incident.covered(leader, log -> log.logsAfter(incident.began()))
        && IncidentEvents.several(lost)
        && incident.silent(leader).isEmpty()) {
      taker.add(leader, Cause.CPU_STARVED, MEDIUM, lost);
      taker.add(leader, Cause.MEMBER_DOWN, UNSURE, lost);
    }
  }
}
