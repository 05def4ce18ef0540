package io.etcdprobe.core.timeline;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The true history of a cluster whose members are stopped, killed and started. It derives what each
 * member's log, counters and sidecar would show. Times are seconds, and a step comes every 10s.
 */
final class TrueCluster {

  /**
   * Starts a member if it is down, and otherwise stops it.
   *
   * @param rough whether it is killed, or whether its first connections are replaced at once
   */
  record Step(int member, boolean rough) {}

  /** A time without a quorum. */
  record Loss(long from, long to) {}

  /** The time from one step to the next. */
  private record Stretch(long from, List<String> up, boolean quorum) {}

  private static final long SECOND = 1_000_000_000L;
  private static final long EPOCH = 1_800_000_000L;
  private static final int STEP_SECONDS = 10;

  private final class Member {
    final String name;
    final List<Event> log = new ArrayList<>();
    final Map<String, Long> disconnects = new HashMap<>();
    boolean up = true;
    long started = now;
    long failedRequests;

    Member(String name) {
      this.name = name;
    }

    void log(EventType type, String peer) {
      long at = now * SECOND;
      long from = type == EventType.STARTED && !log.isEmpty() ? log.getLast().toNanos() : at;
      Event.Origin line = Event.Origin.line(name, log.size() + 1L);
      log.add(Event.of(type, name, peer, from, at, 1, Double.NaN, Double.NaN, line));
    }

    List<Member> peers(boolean running) {
      return members.stream().filter(each -> !each.equals(this) && each.up == running).toList();
    }
  }

  final List<Loss> losses = new ArrayList<>();
  private final List<Stretch> stretches = new ArrayList<>();
  private final List<Member> members;
  private long now = EPOCH;
  private long lostAt;

  /** Takes the steps, and then starts the members that are still down. */
  TrueCluster(int size, List<Step> steps) {
    members = IntStream.range(0, size).mapToObj(i -> new Member("m" + i)).toList();
    members.forEach(
        each -> each.peers(true).forEach(peer -> each.log(EventType.PEER_ACTIVE, peer.name)));
    steps.forEach(this::take);
    for (int i = 0; i < size; i++) {
      if (!members.get(i).up) {
        take(new Step(i, false));
      }
    }
    noteStretch();
    now += STEP_SECONDS;
  }

  int size() {
    return members.size();
  }

  private boolean quorum() {
    return members.stream().filter(each -> each.up).count()
        > members.stream().filter(each -> !each.up).count();
  }

  private void noteStretch() {
    stretches.add(
        new Stretch(
            now,
            members.stream().filter(each -> each.up).map(each -> each.name).toList(),
            quorum()));
  }

  private void take(Step step) {
    noteStretch();
    now += STEP_SECONDS / 2;
    members.stream()
        .filter(each -> each.up)
        .forEach(each -> each.peers(false).forEach(peer -> each.log(EventType.REFUSED, peer.name)));
    now += STEP_SECONDS / 2;
    boolean had = quorum();
    Member member = members.get(step.member % size());
    if (member.up) {
      stop(member, step.rough);
    } else {
      start(member, step.rough);
    }
    if (member.up && quorum()) {
      member.log(EventType.LEADER_FOUND, "");
    }
    if (had && !quorum()) {
      lostAt = now;
      member.peers(true).forEach(peer -> peer.log(EventType.LEADER_LOST, ""));
    } else if (!had && quorum()) {
      losses.add(new Loss(lostAt, now));
      member.peers(true).forEach(peer -> peer.log(EventType.LEADER_FOUND, ""));
      member.peers(true).stream()
          .filter(peer -> peer.started < lostAt)
          .forEach(peer -> peer.failedRequests++);
    }
  }

  private void stop(Member member, boolean kills) {
    member.up = false;
    if (!kills) {
      member.log(EventType.STOPPED, "");
      member.peers(true).forEach(peer -> member.log(EventType.PEER_INACTIVE, peer.name));
    }
    for (Member peer : member.peers(true)) {
      peer.log(EventType.CONNECTION_CLOSED, member.name);
      peer.log(EventType.PEER_INACTIVE, member.name);
      peer.disconnects.merge(member.name, 1L, Long::sum);
    }
  }

  private void start(Member member, boolean reconnects) {
    member.up = true;
    member.started = now;
    member.failedRequests = 0;
    member.disconnects.clear();
    member.log(EventType.STARTED, "");
    for (Member peer : member.peers(true)) {
      member.log(EventType.PEER_ACTIVE, peer.name);
      peer.log(EventType.PEER_ACTIVE, member.name);
      // The result of the last probe is logged late.
      peer.log(EventType.REFUSED, member.name);
      if (reconnects) {
        peer.log(EventType.PEER_INACTIVE, member.name);
        peer.log(EventType.PEER_ACTIVE, member.name);
        peer.disconnects.merge(member.name, 1L, Long::sum);
      }
    }
  }

  List<Event> log(int member) {
    return members.get(member).log;
  }

  /**
   * Returns what a member's sidecar records.
   *
   * @param rejected whether a firewall rejects its connections to all other members
   */
  List<MemberPeriod> polls(int index, boolean rejected) {
    String own = members.get(index).name;
    List<MemberPeriod> periods = new ArrayList<>();
    for (Stretch stretch : stretches) {
      for (Member member : members) {
        boolean reached =
            stretch.up.contains(member.name) && (!rejected || member.name.equals(own));
        State state = !reached ? State.DOWN : stretch.quorum ? State.LED : State.STALLED;
        // The first and the last write of a stretch are a moment away from its ends.
        long margin = state == State.LED ? 1 : 0;
        periods.add(
            new MemberPeriod(
                    member.name,
                    state,
                    Instant.ofEpochSecond(stretch.from + margin),
                    Instant.ofEpochSecond(stretch.from + STEP_SECONDS - margin),
                    MemberPeriod.POLLED)
                .polledBy(own));
      }
    }
    return MemberPeriod.joined(periods, Timeline.GAP);
  }

  MemberCoverage coverage(int member) {
    return MemberCoverage.ofLog(members.get(member).name, null, EPOCH * SECOND, now * SECOND);
  }

  /** Returns a member's counters at the end, if its clock is ahead by some seconds. */
  ProcessTotals counters(int index, long aheadSeconds) {
    Member member = members.get(index);
    return new ProcessTotals(
        member.name,
        member.name,
        Instant.ofEpochSecond(member.started + aheadSeconds),
        Instant.ofEpochSecond(now + aheadSeconds),
        null,
        null,
        null,
        null,
        null,
        member.failedRequests,
        null,
        null,
        null,
        null,
        Map.copyOf(member.disconnects),
        List.of());
  }
}
