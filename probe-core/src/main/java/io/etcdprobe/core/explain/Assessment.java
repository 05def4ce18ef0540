package io.etcdprobe.core.explain;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.Availability;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one conclusion from all observations, which {@code check}, {@code explain}, the status page
 * and {@code can-stop} share (decision 0080).
 *
 * @param incidents the incidents, oldest first. See {@link IncidentOrder}
 * @param notes the stalls that were too short to be incidents, oldest first
 * @param planned the restarts after a clean shutdown that did no harm, oldest first
 * @param availability how long clients were harmed
 */
public record Assessment(
    List<Incident> incidents,
    List<Incident> notes,
    List<Restart> planned,
    Availability availability) {

  /** A member that has started can be slow, and findings about it can last, for this long. */
  private static final Duration SETTLING = Duration.ofSeconds(30);

  /** etcd's average round trip stays high for this long after a fault. */
  private static final Duration AVERAGED = Duration.ofSeconds(60);

  /** Concludes from a history alone. */
  public static Assessment of(History history) {
    return of(Observations.of(history), history.time());
  }

  /**
   * Concludes from observations. Planned work is set aside first. The remaining claims are grouped
   * by member, and each episode of harm goes to the group that accounts for it best.
   *
   * @param now the present; null if the sources were saved at an unknown time
   */
  public static Assessment of(Observations seen, @Nullable Instant now) {
    Transfers transfers = Transfers.in(seen.claims());
    Timeline timeline = Timeline.of(transfers.withoutGaps(seen), seen.voters());
    List<Claim> claims = new ArrayList<>();
    seen.claims().forEach(each -> transfers.removeFrom(each).ifPresent(claims::add));
    List<Harm> harms = new ArrayList<>(timeline.harms());
    claims.removeAll(claims.stream().filter(each -> isAftermath(each, claims, timeline)).toList());
    List<Restart> planned = new ArrayList<>();
    List<Trouble> restarts = new ArrayList<>();
    for (Restart restart : timeline.restarts()) {
      if (claims.stream().noneMatch(each -> contradicts(each, restart))) {
        List<Claim> own = claims.stream().filter(each -> isPartOf(each, restart)).toList();
        claims.removeAll(own);
        harms.removeIf(each -> isPartOf(each, restart));
        if (restart.clean()) {
          planned.add(restart);
        } else {
          restarts.add(Trouble.of(restart, own));
        }
      }
    }

    timeline.loops().stream()
        .filter(round -> claims.stream().noneMatch(each -> shows(each, round)))
        .map(Observations::claim)
        .toList()
        .forEach(claims::add);
    Grouping grouping = new Grouping(claims, harms);
    grouping.add(harms);
    timeline.doubts().forEach(grouping::add);
    Instant last =
        seen.periods().stream().map(MemberPeriod::to).max(Instant::compareTo).orElse(Instant.MIN);
    Map<Boolean, List<Incident>> all =
        Stream.concat(grouping.troubles().stream(), restarts.stream())
            .map(trouble -> trouble.incident(grouping.troubles(), now, last))
            .sorted(Comparator.comparingLong(each -> each.time().fromNanos()))
            .collect(Collectors.groupingBy(each -> each.status() == Status.OK));
    return new Assessment(
        all.getOrDefault(false, List.of()),
        all.getOrDefault(true, List.of()),
        planned,
        Availability.of(timeline));
  }

  /**
   * Returns whether a finding is a short delay that harmed nobody, and began just after other harm.
   * An average such as etcd's round trip time shows a fault only then.
   */
  private static boolean isAftermath(Claim claim, List<Claim> claims, Timeline timeline) {
    RecordedFinding found = claim.finding();
    if (found == null || found.stalled() || !found.finding().cause().delays() || claim.lasts()) {
      return false;
    }
    Instant soon = found.from().plusSeconds(2);
    Instant earlier = found.from().minus(Timeline.GAP);
    boolean averaged = Measure.PEER_ROUND_TRIP_SECONDS.isIn(found.finding().evidence());
    Instant since = averaged ? found.from().minus(AVERAGED) : earlier;
    List<Harm> near =
        timeline.harms().stream().filter(each -> each.overlaps(since, found.to())).toList();
    return found.finding().severity() != Severity.CRITICAL
        && found.to().isBefore(found.from().plus(SETTLING))
        && near.stream().anyMatch(each -> each.length().compareTo(Timeline.GAP) > 0)
        && near.stream().noneMatch(each -> each.to().isAfter(soon))
        && hadTrouble(claims, timeline, since, earlier);
  }

  /** Returns whether a restart or a warning began before one time and ended after another. */
  private static boolean hadTrouble(
      List<Claim> claims, Timeline timeline, Instant since, Instant earlier) {
    return timeline.restarts().stream()
            .anyMatch(each -> each.from().isBefore(earlier) && each.to().isAfter(since))
        || claims.stream()
            .flatMap(each -> Stream.ofNullable(each.finding()))
            .filter(each -> each.finding().severity() != Severity.INFO)
            .anyMatch(each -> each.from().isBefore(earlier) && each.to().isAfter(since));
  }

  private static boolean shows(Claim claim, Restart restart) {
    return claim.time().gapNanos(TimeRange.of(restart.from(), restart.to())) == 0
        && claim.culprit().filter(each -> each.member().equals(restart.member())).isPresent();
  }

  /** Returns whether a log shows that something was wrong with a member when it restarted. */
  private static boolean contradicts(Claim claim, Restart restart) {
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
        && claim.course().stream()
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
    Event event = claim.course().getFirst();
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
        && !to.isAfter(restart.to().plus(SETTLING));
  }
}
