package io.etcdprobe.core.timeline;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.quorum.QuorumState;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the outages in the periods of all sources (decision 0080).
 *
 * <p>The starts and ends of the periods divide the time into slots, in which nothing changes. In a
 * slot, the quorum is lost if no running member reaches a majority. It is unknown if that depends
 * on members that may be down. A member may be down for the whole time between two signs of life,
 * if it was missing at some moment between them.
 *
 * <p>If sources contradict each other about a member, the one that shows it as missing wins. But a
 * member that kept its leader proves a quorum, whatever the others seem to show.
 */
public final class Timeline {

  /** A member's states. Each set has one bit per slot. */
  private static final class Member {
    final String name;
    final BitSet running = new BitSet();
    final BitSet down = new BitSet();

    /** The slots in which it is down or unreachable. */
    final BitSet missing = new BitSet();

    /** The slots in which it is down or may be down. */
    final BitSet suspect = new BitSet();

    final Map<String, BitSet> unreachableFrom = new HashMap<>();

    Member(String name) {
      this.name = name;
    }

    void findSuspectSlots() {
      suspect.or(missing);
      suspect.andNot(running);
      suspect.or(down);
      for (int slot = missing.nextSetBit(0); slot >= 0; ) {
        int before = running.previousSetBit(slot);
        int after = running.nextSetBit(slot);
        if (before >= 0 && after > slot) {
          suspect.set(before + 1, after);
        }
        slot = missing.nextSetBit(Math.max(slot + 1, after));
      }
    }

    boolean isUnreachableFrom(Member other, int slot) {
      BitSet slots = unreachableFrom.get(other.name);
      return slots != null && slots.get(slot);
    }
  }

  /** The start of each slot, and then the end of the last one. */
  private final List<Instant> starts;

  private final SortedMap<String, Member> members = new TreeMap<>();

  /** The slots in which a member had a leader. */
  private final BitSet led = new BitSet();

  private final int voters;

  private Timeline(Collection<MemberPeriod> periods, int leastVoters) {
    starts =
        periods.stream()
            .flatMap(period -> Stream.of(period.from(), period.to().plusNanos(1)))
            .distinct()
            .sorted()
            .toList();
    periods.forEach(this::add);
    members.values().forEach(Member::findSuspectSlots);
    voters = Math.max(leastVoters, members.size());
  }

  /**
   * Returns the outages, oldest first.
   *
   * @param voters the size of the cluster. If the periods name more members, they all count
   */
  public static List<Outage> outages(Collection<MemberPeriod> periods, int voters) {
    return new Timeline(periods, voters).outages();
  }

  private void add(MemberPeriod period) {
    int from = Collections.binarySearch(starts, period.from());
    int to = Collections.binarySearch(starts, period.to().plusNanos(1));
    members.computeIfAbsent(period.seenBy(), Member::new);
    Member member = members.computeIfAbsent(period.member(), Member::new);
    BitSet slots =
        switch (period.state()) {
          case LED -> led;
          case RUNNING -> member.running;
          case DOWN -> member.down;
          case UNREACHABLE ->
              member.unreachableFrom.computeIfAbsent(period.seenBy(), _ -> new BitSet());
        };
    slots.set(from, to);
    if (period.state() == State.DOWN || period.state() == State.UNREACHABLE) {
      member.missing.set(from, to);
    }
  }

  private List<Outage> outages() {
    List<QuorumState> states = IntStream.range(0, starts.size() - 1).mapToObj(this::state).toList();
    List<Outage> outages = new ArrayList<>();
    int first = 0;
    for (int end = 0; end <= states.size(); end++) {
      if (end == states.size() || states.get(end) == QuorumState.KEPT) {
        if (first < end) {
          outage(IntStream.range(first, end).boxed().toList(), states).ifPresent(outages::add);
        }
        first = end + 1;
      }
    }
    return outages;
  }

  /** Returns the quorum's state in a slot. It counts as kept unless a source suggests otherwise. */
  private QuorumState state(int slot) {
    if (led.get(slot)) {
      return QuorumState.KEPT;
    }
    if (noLeaderWithout(member -> member.down.get(slot), slot)) {
      return QuorumState.LOST;
    }
    return noLeaderWithout(member -> member.suspect.get(slot), slot)
        ? QuorumState.UNKNOWN
        : QuorumState.KEPT;
  }

  /** Returns whether none of the remaining voters reaches a majority. */
  private boolean noLeaderWithout(Predicate<Member> out, int slot) {
    List<Member> rest = members.values().stream().filter(out.negate()).toList();
    int gone = members.size() - rest.size();
    if (members.size() < voters) {
      // A voter that no source names may reach all others.
      return Majority.lost(gone, voters);
    }
    return rest.stream().allMatch(leader -> Majority.lost(gone + cut(leader, rest, slot), voters));
  }

  private static long cut(Member member, List<Member> peers, int slot) {
    return peers.stream()
        .filter(
            peer -> peer.isUnreachableFrom(member, slot) || member.isUnreachableFrom(peer, slot))
        .count();
  }

  /** Returns the outage in a run of slots in which the quorum is not kept. */
  private Optional<Outage> outage(List<Integer> slots, List<QuorumState> states) {
    List<Integer> lost =
        slots.stream().filter(slot -> states.get(slot) == QuorumState.LOST).toList();
    if (!lost.isEmpty()) {
      return Optional.of(outage(lost, true));
    }
    // Otherwise, a member that is cut off would always put the others' quorum in doubt.
    return members.values().stream().anyMatch(member -> slots.stream().anyMatch(member.down::get))
        ? Optional.of(outage(slots, false))
        : Optional.empty();
  }

  private Outage outage(List<Integer> slots, boolean proven) {
    List<String> missing =
        members.values().stream()
            .filter(
                member -> slots.stream().anyMatch((proven ? member.missing : member.suspect)::get))
            .map(member -> member.name)
            .toList();
    return new Outage(
        starts.get(slots.getFirst()),
        starts.get(slots.getLast() + 1).minusNanos(1),
        proven,
        missing,
        members.keySet().stream().filter(name -> !missing.contains(name)).toList());
  }
}
