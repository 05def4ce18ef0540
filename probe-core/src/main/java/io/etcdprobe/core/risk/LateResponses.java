package io.etcdprobe.core.risk;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds pauses and bad links in the round trips that the members measure to each other. They are
 * all that etcd's metrics show of a follower's stall, unless it waited for its disk.
 *
 * <p>A late response can be the fault of either end. It counts for a member if, over the whole
 * period, that member's links were late far more often than the links between the others.
 */
final class LateResponses {

  private static final int LEAST_SLOTS = 2;

  /**
   * The late responses between two members, in either direction.
   *
   * @param nanos the longest in each slot, by the end of the slot
   */
  private record Link(List<MemberMetrics> ends, Map<Instant, Long> nanos) {}

  private final List<Link> links = new ArrayList<>();

  LateResponses(List<MemberMetrics> members) {
    for (int i = 0; i < members.size(); i++) {
      MemberMetrics one = members.get(i);
      for (MemberMetrics other : members.subList(0, i)) {
        if (one.measures(other) || other.measures(one)) {
          Map<Instant, Long> late = new HashMap<>(one.lateResponsesOf(other));
          other.lateResponsesOf(one).forEach((end, nanos) -> late.merge(end, nanos, Math::max));
          links.add(new Link(List.of(one, other), late));
        }
      }
    }
  }

  /**
   * Estimates in how many slots a member made one of its links late. A link is late as often as its
   * two ends together, so the links between the others show what to subtract.
   */
  private double ownSlots(MemberMetrics member) {
    Map<Boolean, Double> means =
        links.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.ends.contains(member),
                    Collectors.averagingInt(each -> each.nanos.size())));
    return means.size() < 2
        ? 0
        : means.getOrDefault(true, 0.0) - means.getOrDefault(false, 0.0) / 2;
  }

  /** Returns a member's slots, with one more stall in each in which it responded late. */
  List<Slot> addTo(MemberMetrics member) {
    double own = ownSlots(member);
    Map<Instant, Long> late = new HashMap<>();
    links.stream()
        .filter(each -> own >= LEAST_SLOTS && each.ends.contains(member))
        .filter(each ->
            each.ends.stream().allMatch(end -> end.equals(member) || own >= 2 * ownSlots(end)))
        .forEach(each -> each.nanos.forEach((end, nanos) -> late.merge(end, nanos, Math::max)));
    return member.slots().stream()
        .map(slot -> {
          Long nanos = late.get(slot.to());
          return nanos == null ? slot : slot.with(new Stalls(Stalls.Kind.UNKNOWN, nanos, 1));
        })
        .toList();
  }
}
