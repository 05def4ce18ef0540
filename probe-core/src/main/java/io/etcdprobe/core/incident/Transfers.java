package io.etcdprobe.core.incident;

import static java.util.function.Predicate.not;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import java.util.List;
import java.util.Optional;

/**
 * Removes the leader transfers that a sidecar has seen from what the logs show. A follower's log
 * can show a transfer like any election.
 *
 * @param moves the transfers, each from its member to its peer
 */
record Transfers(List<Event> moves) {

  static Transfers in(List<Claim> claims) {
    return new Transfers(
        claims.stream().filter(Claim::isTransfer).map(each -> each.events().getFirst()).toList());
  }

  /** Returns the periods without the moments in which a log had no leader because of a transfer. */
  List<MemberPeriod> withoutGaps(Observations seen) {
    List<Event> lines =
        seen.claims().stream()
            .flatMap(each -> each.events().stream())
            .filter(this::caused)
            .toList();
    return seen.periods().stream()
        .filter(period ->
            !period.is(State.LEADERLESS)
                || period.to().isAfter(period.from().plusSeconds(1))
                || lines.stream()
                    .noneMatch(line ->
                        line.member().equals(period.seenBy())
                            && line.time().from().equals(period.from())))
        .toList();
  }

  /** Returns what remains of a claim, or nothing if it shows only transfers. */
  Optional<Claim> removeFrom(Claim claim) {
    long near = moves.stream().filter(each -> near(each, claim.time())).count();
    if (claim.polled() != null || near == 0) {
      return Optional.of(claim);
    }
    List<Event> rest = others(claim.events());
    Event lost =
        rest.stream().filter(each -> each.is(EventType.LEADER_LOST)).findFirst().orElse(null);
    if (lost == null) {
      boolean moved = claim.elections() > 0 && claim.elections() <= near;
      return moved && claim.culprit().isEmpty() ? claim.withoutElections() : Optional.of(claim);
    }
    if (rest.size() == claim.events().size()) {
      return Optional.of(claim);
    }
    String leader = claim.lostLeader() == null || lost.peer().isEmpty() ? null : lost.peer();
    Event first = rest.stream().filter(each -> each.type().ofLeadership()).findFirst().orElse(lost);
    return Optional.of(
        new Claim(
            new TimeRange(
                Math.clamp(first.fromNanos(), claim.time().fromNanos(), claim.time().toNanos()),
                claim.time().toNanos()),
            claim.kind(),
            claim.elections(),
            claim.suspects().stream()
                .map(each ->
                    new Suspect(
                        each.member(), each.cause(), each.confidence(), others(each.evidence())))
                .toList(),
            leader != null && claim.culprit().isEmpty()
                ? List.of(MissingInput.of(MissingInput.Kind.LOG, leader))
                : claim.missing(),
            leader,
            rest,
            claim.leftOut(),
            claim.clients(),
            claim.reported(),
            null));
  }

  private List<Event> others(List<Event> events) {
    return events.stream().filter(not(this::caused)).toList();
  }

  /** The previous leader may go by its address, so any leader but the new one counts. */
  private boolean caused(Event line) {
    return line.is(EventType.LEADER_LOST)
        && line.count() == 1
        && moves.stream()
            .anyMatch(move -> near(move, line.time()) && !line.peer().equals(move.peer()));
  }

  private static boolean near(Event move, TimeRange time) {
    return move.time().gapNanos(time) <= Timeline.GAP.toNanos();
  }
}
