package io.etcdprobe.core.incident;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Boots;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The claims and the harm that remain when transfers and harmless restarts are set aside (decision
 * 0092).
 *
 * @param clean the restarts after a clean shutdown
 * @param unclear the other restarts, which may have been crashes
 */
record PlannedWork(
    Timeline timeline,
    List<Claim> claims,
    List<Harm> harms,
    List<Restart> clean,
    List<Disruption> unclear) {

  static PlannedWork setAside(Observations seen) {
    Transfers transfers = Transfers.in(seen.claims());
    Timeline timeline = Timeline.of(transfers.withoutGaps(seen), seen.voters());
    List<Claim> claims = new ArrayList<>();
    seen.claims().forEach(each -> transfers.removeFrom(each).ifPresent(claims::add));
    List<Harm> harms = new ArrayList<>(timeline.harms());
    List<Restart> clean = new ArrayList<>();
    List<Disruption> unclear = new ArrayList<>();
    for (Restart restart : timeline.restarts()) {
      if (claims.stream().noneMatch(each -> contradicts(each, restart))) {
        List<Claim> own =
            claims.stream().filter(each -> isPartOf(each, restart) && !each.lasts()).toList();
        claims.removeAll(own);
        harms.removeIf(each -> isPartOf(each, restart));
        if (restart.clean()) {
          clean.add(restart);
        } else {
          unclear.add(Disruption.of(restart, Sign.of(own, List.of())));
        }
      }
    }
    // A round of a loop can be too short for a finding, and a host without power has none.
    Stream.concat(timeline.loops().stream(), lostPower(seen, timeline))
        .filter(absence -> claims.stream().noneMatch(each -> shows(each, absence)))
        .map(Observations::claim)
        .toList()
        .forEach(claims::add);
    return new PlannedWork(timeline, claims, harms, clean, unclear);
  }

  /** Returns the absences in a lost quorum that only a later boot shows. */
  private static Stream<Restart> lostPower(Observations seen, Timeline timeline) {
    return Boots.downTimes(seen.periods())
        .flatMap(down ->
            timeline.harms().stream()
                .filter(
                    each -> each.is(Harm.Kind.NO_QUORUM) && each.overlaps(down.from(), down.to()))
                .map(each ->
                    new Restart(
                        down.member(), each.from(), each.to(), Restart.Kind.REBOOT, false, false)));
  }

  private static boolean shows(Claim claim, Restart restart) {
    return claim.time().gapNanos(TimeRange.of(restart.from(), restart.to())) == 0
        && claim.culprit().filter(each -> each.member().equals(restart.member())).isPresent();
  }

  /**
   * Returns whether a log or its own node shows that something was wrong with a member when it
   * restarted, or whether the finding of its absence is still open.
   */
  private static boolean contradicts(Claim claim, Restart restart) {
    RecordedFinding found = claim.finding();
    if (found != null) {
      return found.absent() && (claim.lasts() || found.failed()) && isPartOf(claim, restart);
    }
    return claim.polled() == null
        && !onlyMisses(claim, restart.member())
        && claim.time().gapNanos(TimeRange.of(restart.from(), restart.to()))
            <= Timeline.GAP.toNanos()
        && claim.culprit().filter(each -> each.member().equals(restart.member())).isPresent();
  }

  /**
   * Returns whether logs show only that they lost their connections to a member, and not how. etcd
   * 3.4 logs only the first error of a peer, which need not show that the peer has exited.
   */
  private static boolean onlyMisses(Claim claim, String member) {
    return claim.culprit().filter(each -> each.cause().endsProcess()).isEmpty()
        && claim.events().stream()
            .filter(Event::trouble)
            .allMatch(each ->
                each.is(EventType.STREAM_LOST, EventType.PEER_INACTIVE, EventType.UNREACHABLE)
                    && each.peer().equals(member));
  }

  /** Returns whether a claim is about a restarting member, or about its handover. */
  private static boolean isPartOf(Claim claim, Restart restart) {
    return isDuring(claim.time().from(), claim.time().to(), restart)
        && (claim.polled() == null ? onlyMisses(claim, restart.member()) : sawIt(claim, restart));
  }

  private static boolean sawIt(Claim claim, Restart restart) {
    Event event = claim.events().getFirst();
    RecordedFinding found = claim.finding();
    // A disk or a CPU that holds the new process up is a problem of its own.
    boolean own = found != null && found.explains() && found.finding().cause().stalls();
    if (found != null && found.finding().member().equals(Finding.CLUSTER)) {
      return found.finding().cause().ofOutage() && restart.inElection(found.from(), found.to());
    }
    return !own
        && (event.is(EventType.BECAME_LEADER)
            ? event.peer().equals(restart.member())
                && event.time().from().isBefore(restart.to().plus(Timeline.GAP))
            : event.member().equals(restart.member()));
  }

  private static boolean isPartOf(Harm harm, Restart restart) {
    return harm.members().equals(List.of(restart.member()))
        && isDuring(harm.from(), harm.to(), restart);
  }

  private static boolean isDuring(Instant from, Instant to, Restart restart) {
    return !from.isBefore(restart.from().minus(Timeline.GAP))
        && !from.isAfter(restart.to().plus(Timeline.GAP.multipliedBy(2)))
        && !to.isAfter(restart.to().plus(Blame.RECOVERY));
  }
}
