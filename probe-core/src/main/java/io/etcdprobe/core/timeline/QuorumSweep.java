package io.etcdprobe.core.timeline;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.quorum.QuorumState;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts the voters at each moment.
 *
 * <p>The starts and ends of the periods divide the time into slots, in which nothing changes. In a
 * slot, the quorum is lost if no running member reaches a majority. It is unknown if that depends
 * on members that may be down. A member may be down for the whole time between two signs of life,
 * if it was missing at some moment between them.
 *
 * <p>If sources contradict each other about a member, the one that shows it as missing wins. But a
 * member that kept its leader proves a quorum, whatever the others seem to show. If they show that
 * same member as down, the quorum is unknown.
 */
final class QuorumSweep {

  private static final Set<State> COUNTED =
      EnumSet.of(
          State.VOTER,
          State.LED,
          State.RUNNING,
          State.LEADERLESS,
          State.NOT_SERVING,
          State.UNREACHABLE,
          State.HUNG,
          State.DOWN);

  /**
   * Without a leader for this long, a member is not just in an election or late to notice an exit.
   */
  private static final Duration CUT_OFF = Duration.ofSeconds(10);

  /** A member's states. Each set has one bit per slot. */
  private static final class Member {
    final String name;
    final BitSet running = new BitSet();
    final BitSet down = new BitSet();
    final BitSet hung = new BitSet();
    final BitSet led = new BitSet();
    final BitSet voter = new BitSet();
    final BitSet leaderless = new BitSet();
    final BitSet notServing = new BitSet();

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

  /** The slots for which a member list is known. */
  private final BitSet listed = new BitSet();

  /** The members that count while no member list is known. */
  private final List<Member> presumed;

  private final int leastVoters;

  QuorumSweep(List<MemberPeriod> all, int leastVoters) {
    this.leastVoters = leastVoters;
    List<MemberPeriod> periods =
        all.stream().filter(each -> COUNTED.contains(each.state())).toList();
    starts =
        periods.stream()
            .flatMap(period -> Stream.of(period.from(), period.to().plusNanos(1)))
            .distinct()
            .sorted()
            .toList();
    periods.forEach(this::add);
    members.values().forEach(Member::findSuspectSlots);
    members.values().forEach(member -> listed.or(member.voter));
    // A member that only a list names may since have been replaced.
    presumed =
        members.values().stream()
            .filter(member -> member.voter.isEmpty() || !member.running.isEmpty())
            .toList();
  }

  private void add(MemberPeriod period) {
    if (!period.polled()) {
      members.computeIfAbsent(period.seenBy(), Member::new);
    }
    Member member = members.computeIfAbsent(period.member(), Member::new);
    BitSet slots =
        switch (period.state()) {
          case VOTER -> member.voter;
          case LED -> member.led;
          case RUNNING -> member.running;
          case LEADERLESS -> member.leaderless;
          case NOT_SERVING -> member.notServing;
          case UNREACHABLE ->
              member.unreachableFrom.computeIfAbsent(period.seenBy(), _ -> new BitSet());
          default -> member.down;
        };
    int from = slot(period.from());
    int to = slot(period.to().plusNanos(1));
    slots.set(from, to);
    if (period.is(State.HUNG)) {
      member.hung.set(from, to);
    }
    if (period.is(State.DOWN, State.HUNG, State.UNREACHABLE)) {
      member.missing.set(from, to);
    }
  }

  /** Returns the slot of a time that is not before the first period. */
  private int slot(Instant time) {
    int found = Collections.binarySearch(starts, time);
    return found >= 0 ? found : -found - 2;
  }

  private List<Member> voters(int slot) {
    return listed.get(slot)
        ? members.values().stream().filter(member -> member.voter.get(slot)).toList()
        : presumed;
  }

  private int size(int slot) {
    return Math.max(listed.get(slot) ? 0 : leastVoters, voters(slot).size());
  }

  /** Returns whether a member kept its leader at a time. */
  boolean led(Instant time) {
    return members.values().stream().anyMatch(member -> member.led.get(slot(time)));
  }

  /**
   * Returns whether enough voters were left to follow a leader at a time, apart from those that had
   * none. It is unknown if that depends on members that did not respond.
   */
  QuorumState canElect(Instant time) {
    int slot = slot(time);
    long out =
        voters(slot).stream()
            .filter(member -> member.down.get(slot) || member.leaderless.get(slot))
            .count();
    return Majority.state(size(slot) - out - silent(time).size(), out, size(slot));
  }

  /** Returns since when too few voters were left to follow a leader, or else the given time. */
  Instant unableToElectSince(Instant time) {
    Instant since = time;
    for (int slot = slot(time.minusNanos(1));
        slot >= 0 && canElect(starts.get(slot)) == QuorumState.LOST;
        slot--) {
      since = starts.get(slot);
    }
    return since;
  }

  /** Returns whether the member list had a voter at one time, and lacked it at a later one. */
  boolean removed(String name, Instant before, Instant after) {
    Member member = members.get(name);
    return member != null
        && slot(before) >= 0
        && member.voter.get(slot(before))
        && listed.get(slot(after))
        && !member.voter.get(slot(after));
  }

  /** Returns whether a majority is known to have run for the whole of a time. */
  boolean majorityRan(Instant from, Instant to) {
    int first = slot(from);
    int last = slot(to);
    return first >= 0
        && Majority.reached(
            voters(first).stream()
                .filter(member -> member.running.nextClearBit(first) > last)
                .count(),
            size(first));
  }

  /** Returns the voters that did not serve at a time, although they may have run. */
  List<String> silent(Instant time) {
    int slot = slot(time);
    return voters(slot).stream()
        .filter(member -> member.notServing.get(slot))
        .filter(member -> !member.down.get(slot) && !member.leaderless.get(slot))
        .map(member -> member.name)
        .toList();
  }

  /** Returns the times in which the quorum was lost or may have been, oldest first. */
  List<Outage> outages() {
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
    if (members.values().stream().anyMatch(each -> each.led.get(slot) && !each.down.get(slot))) {
      return QuorumState.KEPT;
    }
    if (noLeaderWithout(member -> member.down.get(slot), slot) || noLeaderAfterCut(slot)) {
      return disputed(slot) ? QuorumState.UNKNOWN : QuorumState.LOST;
    }
    return noLeaderWithout(member -> member.suspect.get(slot), slot)
        ? QuorumState.UNKNOWN
        : QuorumState.KEPT;
  }

  /**
   * Returns whether missing members claim to have kept their leader. A process that hangs cannot
   * log that it lost it, so its claim counts only as part of a majority.
   */
  private boolean disputed(int slot) {
    List<Member> led = members.values().stream().filter(each -> each.led.get(slot)).toList();
    return Majority.reached(led.size(), size(slot))
        || led.stream().anyMatch(each -> !each.hung.get(slot));
  }

  /** Returns whether all lost their leader after an exit, because others had dropped out before. */
  private boolean noLeaderAfterCut(int slot) {
    return voters(slot).stream().allMatch(each -> each.down.get(slot) || each.leaderless.get(slot))
        && voters(slot).size() == size(slot)
        && !downOrCutOff(slot).isEmpty();
  }

  /**
   * Returns the voters that are down, and those that had no leader well before the last of them
   * went down. The list is empty unless they break the quorum and another voter is left.
   */
  private List<Member> downOrCutOff(int slot) {
    List<Member> voters = voters(slot);
    Instant lastExit =
        voters.stream()
            .filter(each -> each.down.get(slot))
            .map(each -> since(each.down, slot))
            .max(Instant::compareTo)
            .orElse(Instant.MIN);
    List<Member> cutOff =
        voters.stream()
            .filter(each -> !each.down.get(slot) && each.leaderless.get(slot))
            .filter(each -> since(each.leaderless, slot).plus(CUT_OFF).isBefore(lastExit))
            .filter(each -> !survived(each, slot(since(each.leaderless, slot).plus(CUT_OFF))))
            .toList();
    List<Member> out =
        voters.stream().filter(each -> each.down.get(slot) || cutOff.contains(each)).toList();
    return !cutOff.isEmpty() && out.size() < voters.size() && Majority.lost(out.size(), size(slot))
        ? out
        : List.of();
  }

  /**
   * Returns whether too many of the others may have been down in a slot for a member to have a
   * leader. A host without power refuses no connection, so it shows as down only while it boots.
   */
  private boolean survived(Member member, int slot) {
    return Majority.lost(
        voters(slot).stream()
            .filter(each -> !each.name.equals(member.name) && each.suspect.get(slot))
            .count(),
        size(slot));
  }

  /** Returns when the state that a member has in a slot began. */
  private Instant since(BitSet state, int slot) {
    return starts.get(state.previousClearBit(slot) + 1);
  }

  /** Returns whether none of the remaining voters reaches a majority. */
  private boolean noLeaderWithout(Predicate<Member> out, int slot) {
    List<Member> rest = voters(slot).stream().filter(out.negate()).toList();
    int gone = voters(slot).size() - rest.size();
    int voters = size(slot);
    if (gone + rest.size() < voters) {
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
    // A member that goes down in the middle of an outage has not caused it.
    Instant early = starts.get(slots.getFirst()).plus(Timeline.GAP);
    List<Integer> first =
        slots.stream().filter(slot -> !proven || !starts.get(slot).isAfter(early)).toList();
    List<Member> voters = voters(slots.getFirst());
    // Both ends of a cut link miss each other, but only one of them had lost its leader.
    List<Member> known = proven ? downOrCutOff(first.getLast()) : List.of();
    List<String> missing =
        voters.stream()
            .filter(member ->
                known.isEmpty()
                    ? first.stream().anyMatch((proven ? member.missing : member.suspect)::get)
                    : known.contains(member))
            .map(member -> member.name)
            .toList();
    return new Outage(
        starts.get(slots.getFirst()),
        starts.get(slots.getLast() + 1).minusNanos(1),
        proven,
        missing,
        voters.stream()
            .map(member -> member.name)
            .filter(name -> !missing.contains(name))
            .toList());
  }
}
