package io.etcdprobe.core.timeline;

import static java.util.function.Predicate.not;

import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells the restarts that did no harm from the other times in which a member was away. */
final class Absences {

  /** The kubelet stops a member that has failed its liveness probe for about this long. */
  private static final Duration LIVENESS = Duration.ofSeconds(60);

  /** A shutdown begins up to this long before a source notices it. */
  private static final Duration UNNOTICED = Duration.ofSeconds(3);

  /** A sidecar reads the member list within this time after a member has exited. */
  private static final Duration LISTED = Duration.ofSeconds(5);

  /** Shorter waits are normal when a leader hands over. */
  private static final Duration NOTICEABLE = Duration.ofSeconds(1);

  /** The periods that can make a restart harmful. */
  private final List<MemberPeriod> periods;

  private final QuorumSweep sweep;
  private final int voters;
  private final List<Harm> outages;
  private final List<Harm> leaderGaps;

  /** The periods of each time in which a member was away, oldest first. */
  private final List<List<MemberPeriod>> absences = new ArrayList<>();

  /** Takes periods that are sorted by their start, and the harm that they show. */
  Absences(List<MemberPeriod> periods, List<Harm> harms, QuorumSweep sweep, int voters) {
    this.sweep = sweep;
    this.voters = voters;
    this.periods =
        periods.stream()
            .filter(each ->
                each.is(State.SLOW, State.FAILING, State.HUNG, State.STALLED, State.ELECTED))
            .toList();
    outages = harms.stream().filter(each -> each.kind().outage()).toList();
    leaderGaps = harms.stream().filter(each -> each.is(Harm.Kind.LEADER_LOST)).toList();
    Map<String, List<MemberPeriod>> latest = new HashMap<>();
    Map<String, Instant> ends = new HashMap<>();
    for (MemberPeriod period : periods) {
      List<MemberPeriod> open = latest.get(period.member());
      boolean away =
          period.is(
              State.DOWN, State.STOPPED, State.BOOTED, State.REPLACED, State.LEFT, State.JOINED);
      Instant end = ends.getOrDefault(period.member(), Instant.MIN);
      boolean removed = open != null && kind(open) == Restart.Kind.REMOVAL;
      boolean continues =
          !end.plus(removed ? Restart.LONGEST : Timeline.GAP).isBefore(period.from());
      // A host that reboots refuses connections only before and after it is silent.
      if (open != null
          && continues
          && (away || period.is(State.NOT_SERVING, State.UPGRADED, State.SPARED))) {
        open.add(period);
      } else if (away) {
        absences.add(new ArrayList<>(List.of(period)));
        latest.put(period.member(), absences.getLast());
      } else {
        continue;
      }
      ends.put(period.member(), period.to().isAfter(end) ? period.to() : end);
    }
  }

  /** Returns the restarts that did no harm, oldest first. */
  List<Restart> restarts() {
    List<Restart> all = absences.stream().map(this::time).toList();
    return withoutOutage().stream()
        .filter(not(Set.copyOf(loops())::contains))
        .filter(each -> alone(each, all) && !ailing(each) && !hurtOthers(each))
        .toList();
  }

  /** Returns the restarts that would be harmless if their member did not have so many. */
  List<Restart> loops() {
    List<Restart> all = withoutOutage();
    return Stream.concat(
            series(all, Restart.BACKOFF, Restart.LOOP),
            series(all, Duration.ofHours(1), Restart.LOOP + 1))
        .distinct()
        .toList();
  }

  private List<Restart> withoutOutage() {
    return absences.stream()
        .filter(each -> cameBack(each, time(each)))
        .map(this::time)
        .filter(each -> !overlapsAny(each, outages.stream()))
        .toList();
  }

  /** A member's own log has the best times, because its peers notice both ends late. */
  private Restart time(List<MemberPeriod> absence) {
    List<MemberPeriod> clean = absence.stream().filter(Absences::isLoggedStop).toList();
    List<MemberPeriod> own =
        clean.stream().filter(each -> each.seenBy().equals(each.member())).toList();
    List<MemberPeriod> best = !own.isEmpty() ? own : !clean.isEmpty() ? clean : absence;
    // etcd closes its client ports up to 7s apart, and only then the connections to its peers.
    Instant from = (announced(absence) && own.isEmpty() ? absence : best).getFirst().from();
    Instant to = last(best).to();
    // A sidecar that stopped with its member has seen only the beginning.
    boolean witnessed =
        has(absence, State.SPARED, State.LEFT)
            || absence.stream()
                .filter(each -> each.is(State.DOWN) || isLoggedStop(each))
                .filter(each -> each.polled() || !each.seenBy().equals(each.member()))
                .anyMatch(each -> each.ended() && each.to().plus(Timeline.GAP).isAfter(to));
    return new Restart(
        best.getFirst().member(),
        from,
        to,
        kind(absence),
        !clean.isEmpty() || announced(absence),
        witnessed || sweep.majorityRan(from, to));
  }

  /** Returns the most specific work that the sources show. */
  private static Restart.Kind kind(List<MemberPeriod> absence) {
    if (has(absence, State.LEFT)) {
      return has(absence, State.JOINED) ? Restart.Kind.REJOIN : Restart.Kind.REMOVAL;
    }
    if (has(absence, State.JOINED)) {
      return Restart.Kind.JOIN;
    }
    if (has(absence, State.UPGRADED)) {
      return Restart.Kind.UPGRADE;
    }
    if (has(absence, State.BOOTED)) {
      return Restart.Kind.REBOOT;
    }
    return has(absence, State.REPLACED) ? Restart.Kind.NEW_POD : Restart.Kind.RESTART;
  }

  private static boolean has(List<MemberPeriod> absence, State... states) {
    return absence.stream().anyMatch(each -> each.is(states));
  }

  private static boolean isLoggedStop(MemberPeriod period) {
    return period.is(State.STOPPED) && !period.polled();
  }

  /**
   * Returns whether an absence began with planned work. Work that follows a crash, such as a reboot
   * or a removal, does not excuse it.
   */
  private static boolean announced(List<MemberPeriod> absence) {
    Instant begun = absence.getFirst().from();
    return absence.getFirst().is(State.JOINED, State.REPLACED)
        || absence.stream()
            .filter(each -> each.is(State.STOPPED, State.LEFT) && !isLoggedStop(each))
            .anyMatch(
                each -> !each.from().isAfter(begun.plus(each.is(State.LEFT) ? LISTED : UNNOTICED)));
  }

  private static MemberPeriod last(List<MemberPeriod> absence) {
    return Collections.max(absence, Comparator.comparing(MemberPeriod::to));
  }

  /** A log would show a clean shutdown, so an absence that it shows without one was a crash. */
  private boolean cameBack(List<MemberPeriod> absence, Restart time) {
    if (time.clean() && has(absence, State.LEFT, State.JOINED)) {
      return !time.from().plus(Restart.LONGEST).isBefore(time.to());
    }
    boolean back =
        absence.stream().anyMatch(Absences::isLoggedStop)
            ? absence.stream().anyMatch(each -> isLoggedStop(each) && each.ended())
            : last(absence).ended()
                && (time.clean() || absence.stream().allMatch(MemberPeriod::polled));
    return back
        && !sweep.removed(time.member(), time.from(), time.to().plus(UNNOTICED))
        && !time.from().plus(Restart.LONGEST).isBefore(time.to());
  }

  /** Returns the restarts in the series of one member that have short gaps and a least size. */
  private Stream<Restart> series(List<Restart> all, Duration gap, int least) {
    List<List<Restart>> series = new ArrayList<>();
    Map<String, List<Restart>> latest = new HashMap<>();
    for (Restart next : all) {
      List<Restart> open = latest.get(next.member());
      if (open == null || open.getLast().to().plus(gap).isBefore(next.from())) {
        open = new ArrayList<>();
        series.add(open);
        latest.put(next.member(), open);
      }
      open.add(next);
    }
    return series.stream()
        .filter(each -> each.size() >= least)
        .filter(each ->
            !IntStream.range(1, each.size())
                .allMatch(i -> wentRound(each.get(i - 1), each.get(i), all)))
        .flatMap(List::stream);
  }

  /** Returns whether all members shut down cleanly in turn, as in a rolling restart. */
  private boolean wentRound(Restart earlier, Restart again, List<Restart> all) {
    List<Restart> round =
        all.stream()
            .filter(each -> each.from().isAfter(earlier.to()) && !each.from().isAfter(again.from()))
            .toList();
    return earlier.clean()
        && round.stream().allMatch(Restart::clean)
        && round.stream().map(Restart::member).distinct().count() >= Math.max(voters, round.size());
  }

  private static boolean alone(Restart restart, List<Restart> all) {
    return all.stream()
        .filter(other -> !other.member().equals(restart.member()))
        .noneMatch(
            other -> other.from().isBefore(restart.to()) && restart.from().isBefore(other.to()));
  }

  /** Returns whether the member had trouble just before, which may be why it was stopped. */
  private boolean ailing(Restart restart) {
    return periods.stream()
        .filter(each -> each.member().equals(restart.member()))
        .filter(
            each -> each.overlaps(restart.from().minus(LIVENESS), restart.from().minus(UNNOTICED)))
        .anyMatch(each -> each.is(State.FAILING, State.HUNG) || isLongWait(each));
  }

  /** A sidecar joins many slightly slow requests into one period, so only a log's length counts. */
  private static boolean isLongWait(MemberPeriod period) {
    return period.is(State.SLOW) && period.lasts(NOTICEABLE) && !period.polled();
  }

  private boolean hurtOthers(Restart restart) {
    Instant from = restart.from().minus(UNNOTICED);
    List<MemberPeriod> during =
        periods.stream()
            .filter(each -> each.overlaps(from, restart.to()))
            .filter(each -> !inElection(restart, each.from(), each.to()))
            .toList();
    return overlapsAny(
            restart,
            leaderGaps.stream()
                .filter(each -> !each.members().contains(restart.member()))
                .filter(each -> !inElection(restart, each.from(), each.to())))
        || during.stream()
            .filter(each -> !each.member().equals(restart.member()))
            .anyMatch(each ->
                (each.is(State.STALLED) && each.lasts(NOTICEABLE))
                    || (each.is(State.FAILING) && !lostInHandover(each, during)));
  }

  private boolean inElection(Restart restart, Instant from, Instant to) {
    return restart.inElection(from, to)
        && periods.stream()
            .anyMatch(each -> each.is(State.ELECTED) && restart.inElection(each.from(), each.to()));
  }

  /** A leader that hands over drops the writes that are under way, and they time out. */
  private static boolean lostInHandover(MemberPeriod failing, List<MemberPeriod> during) {
    return !failing.lasts(Timeline.GAP)
        && during.stream()
            .anyMatch(each ->
                each.is(State.ELECTED)
                    && each.overlaps(failing.from(), failing.from().plus(UNNOTICED)));
  }

  private static boolean overlapsAny(Restart restart, Stream<Harm> harms) {
    return harms.anyMatch(each -> each.overlaps(restart.from().minus(UNNOTICED), restart.to()));
  }
}
