package io.etcdprobe.core.risk;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Finds pauses and bad links in the round trips that the members measure to each other. They are
 * all that etcd's metrics show of a follower's stall, unless it waited for its disk.
 *
 * <p>A late response can be the fault of either end. It counts for a member if, over the whole
 * period, that member's links were late far more often than the links between the others.
 *
 * <p>A paused member sends no probes, so only those to it are late. If its own are late too, its
 * links lose packets. A probe is alone on its connection, and waits for timeouts that double.
 * Raft's busy streams recover sooner, so the average counts then, and not the late probe.
 */
final class LateResponses {

  private static final int LEAST = 2;

  private static final BinaryOperator<Stalls> WORSE =
      BinaryOperator.maxBy(Comparator.comparingDouble(Stalls::seconds));

  /**
   * The late responses between two members, in either direction.
   *
   * @param late the worse direction in each slot, by the end of the slot
   */
  private record Link(List<MemberMetrics> ends, Map<Instant, Stalls> late) {}

  private final List<Link> links = new ArrayList<>();
  private final List<MemberMetrics> members;

  LateResponses(List<MemberMetrics> members) {
    this.members = members;
    for (int i = 0; i < members.size(); i++) {
      MemberMetrics one = members.get(i);
      for (MemberMetrics other : members.subList(0, i)) {
        if (one.measures(other) || other.measures(one)) {
          Map<Instant, Stalls> late = new HashMap<>(one.lateResponsesOf(other));
          other.lateResponsesOf(one).forEach((end, some) -> late.merge(end, some, WORSE));
          links.add(new Link(List.of(one, other), late));
        }
      }
    }
  }

  /**
   * Estimates how often a member made one of its links late. A link is late as often as its two
   * ends together, so the links between the others show what to subtract.
   */
  private double ownCount(MemberMetrics member) {
    Map<Boolean, Double> means =
        links.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.ends.contains(member),
                    Collectors.averagingLong(
                        each -> each.late.values().stream().mapToLong(Stalls::count).sum())));
    return means.size() < 2
        ? 0
        : means.getOrDefault(true, 0.0) - means.getOrDefault(false, 0.0) / 2;
  }

  /** Counts the late responses to a member's own probes, or to those of its peers. */
  private long count(MemberMetrics member, boolean own) {
    return members.stream()
        .map(peer -> own ? member.lateResponsesOf(peer) : peer.lateResponsesOf(member))
        .flatMap(late -> late.values().stream())
        .mapToLong(Stalls::count)
        .sum();
  }

  /** Returns a member's slots, with a stall for each of its late responses. */
  List<Slot> addTo(MemberMetrics member) {
    double own = ownCount(member);
    Map<Instant, Stalls> late = new HashMap<>();
    links.stream()
        .filter(each -> own >= LEAST && each.ends.contains(member))
        .filter(each ->
            each.ends.stream().allMatch(end -> end.equals(member) || own >= 2 * ownCount(end)))
        .forEach(each -> each.late.forEach((end, some) -> late.merge(end, some, WORSE)));
    if (3 * count(member, true) >= count(member, false)) {
      late.replaceAll((_, some) -> RoundTrips.ofLink(some));
    }
    return member.slots().stream()
        .map(slot -> {
          Stalls some = late.get(slot.to());
          return some == null ? slot : slot.with(some);
        })
        .toList();
  }
}
