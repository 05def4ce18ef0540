package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.explain.LeaderOutage;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.timeline.Outage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Uses the members' logs to find the periods in which there was no leader.
 *
 * @param timeline all events
 * @param voters the number of members that the logs and metrics mention
 * @param quorum the times without a quorum
 */
record LeaderOutages(
    EventTimeline timeline, List<MemberCoverage> members, int voters, List<Outage> quorum) {

  /**
   * The time within which all members notice that their leader is gone, allowing for some clock
   * skew.
   */
  private static final long TOGETHER_NANOS = 10_000_000_000L;

  /**
   * The minimum time without a leader that can indicate a lost quorum. If a leader is elected
   * sooner, the cluster had a quorum.
   */
  private static final long QUORUM_MISSED_NANOS = 2_000_000_000L;

  /** A period in which one member had no leader. */
  private record Loss(String member, String leader, long from, long to, boolean ended) {}

  /** Returns the outages, oldest first. */
  List<LeaderOutage> find() {
    List<Loss> losses = losses();
    Map<String, List<Loss>> byMember = losses.stream().collect(Collectors.groupingBy(Loss::member));
    List<Loss> common = losses.stream().filter(loss -> !alone(loss, byMember)).toList();
    List<LeaderOutage> outages = new ArrayList<>();
    List<Loss> group = new ArrayList<>();
    long end = Long.MIN_VALUE;
    for (Loss loss : common) {
      if (!group.isEmpty() && loss.from > end) {
        outages.add(outage(group));
        group.clear();
        end = Long.MIN_VALUE;
      }
      group.add(loss);
      end = Math.max(end, loss.to);
    }
    if (!group.isEmpty()) {
      outages.add(outage(group));
    }
    return outages;
  }

  /**
   * Returns the periods in which individual members had no leader. Log lines with equal timestamps
   * keep their order from the file. This matters for logs that have only whole seconds.
   */
  private List<Loss> losses() {
    List<Event> ordered =
        timeline.all().stream()
            .filter(event -> !event.origin().metrics())
            .sorted(
                Comparator.comparingLong(Event::fromNanos)
                    .thenComparing(event -> event.origin().source())
                    .thenComparing(event -> event.origin().line()))
            .toList();
    List<Loss> losses = new ArrayList<>();
    Map<String, Event> open = new HashMap<>();
    // A member that campaigns has no leader, even if its log does not say that it lost the leader.
    Map<String, Event> campaigns = new HashMap<>();
    for (Event event : ordered) {
      switch (event.type()) {
        case LEADER_LOST, QUORUM_INACTIVE, HIGHER_TERM -> open.putIfAbsent(event.member(), event);
        case CAMPAIGN -> campaigns.putIfAbsent(event.member(), event);
        case LEADER_FOUND, BECAME_LEADER -> {
          Event lost = open.remove(event.member());
          Event campaign = campaigns.remove(event.member());
          if (lost != null) {
            losses.add(loss(lost, event.fromNanos(), true));
          } else if (campaign != null) {
            Loss waited = loss(campaign, event.fromNanos(), true);
            if (waited.to - waited.from >= QUORUM_MISSED_NANOS
                && !out(waited, waited.to).isEmpty()) {
              losses.add(waited);
            }
          }
        }
        default -> {
          // Other events are unrelated to leadership.
        }
      }
    }
    campaigns.forEach(open::putIfAbsent);
    open.forEach((member, lost) -> losses.add(loss(lost, last(member, lost), false)));
    losses.sort(Comparator.comparingLong(Loss::from));
    return losses;
  }

  private static Loss loss(Event lost, long to, boolean ended) {
    boolean itself = !lost.is(EventType.LEADER_LOST, EventType.CAMPAIGN);
    return new Loss(
        lost.member(), itself ? lost.member() : lost.peer(), lost.fromNanos(), to, ended);
  }

  private long last(String member, Event lost) {
    return timeline.all().stream()
        .filter(event -> event.member().equals(member))
        .mapToLong(Event::toNanos)
        .max()
        .orElse(lost.toNanos());
  }

  /**
   * Returns whether only this member lost the leader. That is the case if another member still had
   * a leader at that time, according to that other member's log.
   */
  private boolean alone(Loss loss, Map<String, List<Loss>> byMember) {
    return members.stream()
        .filter(other -> !other.member().equals(loss.member))
        .filter(other -> !other.member().equals(loss.leader))
        .filter(other -> other.logs(loss.from) && other.logsAfter(loss.from))
        .filter(other -> !ended(other.member(), loss))
        .anyMatch(other -> !anyNear(byMember.getOrDefault(other.member(), List.of()), loss));
  }

  /**
   * Returns whether another member also had no leader at about the time of {@code loss}. The list
   * {@code its} holds that member's periods without a leader, in time order.
   */
  private static boolean anyNear(List<Loss> its, Loss loss) {
    int next = EventTimeline.first(its.size(), i -> its.get(i).to >= loss.from - TOGETHER_NANOS);
    return next < its.size() && its.get(next).from <= loss.to + TOGETHER_NANOS;
  }

  /**
   * Returns whether a member's process exited shortly before or during the given period without a
   * leader. If so, that member had no leader either.
   */
  private boolean ended(String member, Loss loss) {
    return timeline.within(loss.from - TOGETHER_NANOS, loss.to).stream()
        .anyMatch(event ->
            switch (event.type()) {
              case STOPPED, DIED, OUT_OF_MEMORY, STARTED -> event.member().equals(member);
              case REFUSED, CONNECTION_CLOSED -> event.peer().equals(member);
              default -> false;
            });
  }

  private LeaderOutage outage(List<Loss> group) {
    Loss first = group.getFirst();
    Loss named =
        group.stream()
            .filter(loss -> !loss.leader.isEmpty() && !loss.leader.equals(loss.member))
            .findFirst()
            .orElse(first);
    boolean ended = group.stream().anyMatch(Loss::ended);
    long to =
        ended
            ? group.stream().filter(Loss::ended).mapToLong(Loss::to).min().orElse(first.to)
            : group.stream().mapToLong(Loss::to).max().orElse(first.to);
    boolean silent =
        !named.leader.isEmpty()
            && !named.leader.equals(named.member)
            && members.stream()
                .noneMatch(member ->
                    member.member().equals(named.leader)
                        && (member.logs(named.from) || member.measured(named.from, to)));
    List<String> out =
        group.stream()
            .filter(loss -> !ended || to - first.from >= QUORUM_MISSED_NANOS)
            .map(loss -> out(loss, to))
            .filter(lost -> !lost.isEmpty())
            .findFirst()
            .orElse(List.of());
    return new LeaderOutage(
        new TimeRange(first.from, to),
        ended,
        named.member,
        named.leader.isEmpty() ? null : named.leader,
        silent,
        voters,
        out);
  }

  /** Returns the other members that were missing if a loss falls into a proven outage. */
  private List<String> out(Loss loss, long to) {
    return quorum.stream()
        .filter(Outage::proven)
        .filter(each -> each.overlaps(MemberLog.instant(loss.from), MemberLog.instant(to)))
        .flatMap(each -> each.missing().stream())
        .filter(member -> !member.equals(loss.member))
        .distinct()
        .toList();
  }
}
