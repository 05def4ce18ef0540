package io.etcdprobe.core.timeline;

import static java.util.function.Predicate.not;

import io.etcdprobe.core.common.quorum.QuorumState;
import io.etcdprobe.core.timeline.Harm.Kind;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * What the periods of all sources show together (decision 0080). It counts the voters over time to
 * find what clients lost. It knows nothing about causes, which {@code Assessment} adds.
 *
 * @param harms what clients lost, oldest first
 * @param doubts the times in which the quorum may have been lost, oldest first
 * @param restarts the restarts that did no harm beyond their own member, oldest first
 * @param loops the restarts of members that restart again and again
 */
public record Timeline(
    List<Harm> harms, List<Outage> doubts, List<Restart> restarts, List<Restart> loops) {

  /** A time without a commit or a leader is an outage from here on, as in the live rules. */
  public static final Duration OUTAGE = Duration.ofMillis(2900);

  /** The precision of a process's start time, and the time that a shutdown takes. */
  private static final Duration MOMENT = Duration.ofSeconds(2);

  /**
   * The sources may name fewer members than the cluster has. And if it has only one or two, each
   * restart stops it, so its operator expects that.
   */
  private static final int LEAST_VOTERS = 3;

  /** A missing member is noticed within this time. */
  private static final Duration NOTICE = Duration.ofSeconds(30);

  /** Signs of the same harm that are this close are one episode, because polls have gaps. */
  public static final Duration GAP = Duration.ofSeconds(5);

  /**
   * Merges periods.
   *
   * @param voters the size of the cluster, for the times in which no period says who votes. If the
   *     periods name more members, they all count
   */
  public static Timeline of(Collection<MemberPeriod> periods, int voters) {
    List<MemberPeriod> all =
        Boots.addDownTimes(Commits.refute(periods).toList())
            .sorted(Comparator.comparing(MemberPeriod::from))
            .toList();
    QuorumSweep sweep = new QuorumSweep(all, Math.max(LEAST_VOTERS, voters));
    // Logs that end with the shutdown of the cluster say nothing about the time after it.
    Instant end = all.stream().map(MemberPeriod::to).max(Instant::compareTo).orElse(Instant.MIN);
    List<Outage> outages =
        sweep.outages().stream().filter(each -> end.isAfter(each.from().plus(MOMENT))).toList();
    List<Outage> doubts = new ArrayList<>(outages.stream().filter(not(Outage::proven)).toList());

    List<Harm> waits = new ArrayList<>(commitStalls(all));
    List<Harm> gaps = leaderGaps(all, sweep);
    waits.addAll(gaps);
    List<Harm> harms = new ArrayList<>();
    for (Outage outage : outages.stream().filter(Outage::proven).toList()) {
      List<Harm> during =
          waits.stream().filter(each -> outage.overlaps(each.from(), each.to())).toList();
      Harm lost = noQuorum(outage, during, all, sweep);
      // If m2 seems to be back for a moment, but writes keep waiting, it is still one outage.
      boolean continues = !harms.isEmpty() && !harms.getLast().to().isBefore(lost.from());
      harms.add(continues ? joined(harms.removeLast(), lost) : lost);
      waits.removeAll(during);
      during.stream()
          .filter(each -> each.from().plus(GAP).isBefore(lost.from()))
          .forEach(each -> waits.add(before(each, lost.from())));
    }
    for (Harm wait : waits) {
      boolean isLong = wait.length().compareTo(OUTAGE) >= 0;
      // One member may have lost the leader long before the others.
      Instant late = wait.to().minus(Collections.min(List.of(wait.length().dividedBy(2), OUTAGE)));
      if (wait.is(Kind.WRITES_STALLED)) {
        harms.add(isLong ? wait : wait.as(Kind.SLOW_REQUESTS));
      } else if (isLong && sweep.canElect(late) == QuorumState.LOST) {
        Instant from = stoppedAll(wait, late, sweep);
        harms.add(new Harm(Kind.NO_LEADER, wait.members(), from, wait.to(), wait.ended()));
        if (from.isAfter(wait.from())) {
          harms.add(before(wait, from));
        }
      } else {
        harms.add(wait);
        if (isLong && sweep.canElect(late) == QuorumState.UNKNOWN) {
          List<String> silent = sweep.silent(late);
          doubts.add(new Outage(wait.from(), wait.to(), false, silent, silent));
        }
      }
    }
    harms.addAll(ofMembers(all));
    harms.sort(Comparator.comparing(Harm::from));
    doubts.sort(Comparator.comparing(Outage::from));
    Absences absences = new Absences(all, harms, sweep, Math.max(LEAST_VOTERS, voters));
    return new Timeline(harms, doubts, absences.restarts(), absences.loops());
  }

  /** Returns whether periods that name all voters prove that there was no quorum at a time. */
  public static boolean quorumLost(List<MemberPeriod> periods, Instant time) {
    return new QuorumSweep(periods, 0)
        .outages().stream().anyMatch(each -> each.proven() && each.overlaps(time, time));
  }

  /** Returns the harm on single members, such as slow requests through m1. */
  private static List<Harm> ofMembers(List<MemberPeriod> all) {
    List<Harm> harms = new ArrayList<>();
    for (MemberPeriod period : MemberPeriod.joined(all, GAP)) {
      Kind kind =
          switch (period.state()) {
            case SLOW -> Kind.SLOW_REQUESTS;
            case FAILING -> Kind.FAILED_REQUESTS;
            case REFUSING -> Kind.WRITES_REFUSED;
            case NOT_SERVING, HUNG, DOWN -> Kind.MEMBER_OUT;
            case VOTER, LED, RUNNING, STALLED, LEADERLESS, ELECTED, UNREACHABLE, STOPPED -> null;
            case UPGRADED, BOOTED, SPARED, REPLACED, LEFT, JOINED -> null;
          };
      if (kind != null) {
        harms.add(harm(kind, List.of(period.member()), period));
      }
    }
    return harms;
  }

  private static List<Harm> commitStalls(List<MemberPeriod> all) {
    return runs(all.stream().filter(each -> each.is(State.STALLED))).stream()
        .map(run -> harm(Kind.WRITES_STALLED, List.of(), whole(run)))
        .toList();
  }

  /**
   * Returns the times without a leader. One begins when any member loses its leader while no other
   * keeps it, and ends when any member has a new one.
   */
  private static List<Harm> leaderGaps(List<MemberPeriod> all, QuorumSweep sweep) {
    List<MemberPeriod> leaderless =
        all.stream().filter(each -> each.is(State.LEADERLESS) && !sweep.led(each.from())).toList();
    List<Harm> gaps = new ArrayList<>();
    for (List<MemberPeriod> run : runs(MemberPeriod.joined(leaderless, Duration.ZERO).stream())) {
      // The others can lose their leader several times while one member is cut off.
      for (List<MemberPeriod> rest = run; !rest.isEmpty(); ) {
        MemberPeriod first = rest.getFirst();
        MemberPeriod last =
            rest.stream()
                .filter(MemberPeriod::ended)
                .min(Comparator.comparing(MemberPeriod::to))
                .orElse(whole(rest));
        gaps.add(
            harm(Kind.LEADER_LOST, List.of(first.member()), first.until(last.to(), last.ended())));
        rest = rest.stream().dropWhile(each -> !each.from().isAfter(last.to())).toList();
      }
    }
    return gaps;
  }

  /** Groups periods that overlap. They must be sorted by their start. */
  private static List<List<MemberPeriod>> runs(Stream<MemberPeriod> periods) {
    List<List<MemberPeriod>> runs = new ArrayList<>();
    Instant end = Instant.MIN;
    for (MemberPeriod period : periods.toList()) {
      if (period.from().isAfter(end)) {
        runs.add(new ArrayList<>());
      }
      runs.getLast().add(period);
      end = period.to().isAfter(end) ? period.to() : end;
    }
    return runs;
  }

  private static MemberPeriod whole(List<MemberPeriod> run) {
    MemberPeriod last = Collections.max(run, Comparator.comparing(MemberPeriod::to));
    return run.getFirst().until(last.to(), last.ended());
  }

  /**
   * Returns the harm of a lost quorum. It lasts for as long as the remaining members waited.
   *
   * @param waits the commit stalls and the times without a leader that overlap it
   */
  private static Harm noQuorum(
      Outage outage, List<Harm> waits, List<MemberPeriod> all, QuorumSweep sweep) {
    Optional<Harm> last = waits.stream().max(Comparator.comparing(Harm::to));
    Instant to = last.map(Harm::to).filter(outage.to()::isBefore).orElse(outage.to());
    // An earlier election may have succeeded between two polls.
    Instant from =
        waits.stream()
            .filter(each -> each.to().isAfter(outage.from().plus(MOMENT)))
            .map(each -> stoppedAll(each, outage.from(), sweep))
            .reduce(outage.from(), BinaryOperator.minBy(Instant::compareTo));
    boolean ended =
        last.map(Harm::ended)
            .orElseGet(() ->
                all.stream()
                    .noneMatch(
                        each -> each.is(State.DOWN) && !each.ended() && each.to().equals(to)));
    // An outage of under 2s gets no length, because the sources' times differ by that much.
    return new Harm(
        Kind.NO_QUORUM, outage.missing(), from.plus(MOMENT).isBefore(to) ? from : to, to, ended);
  }

  /**
   * Returns since when a wait was a part of the outage at a time. A member that is cut off has no
   * leader while the others still commit writes, so its wait counts only from their failure.
   */
  private static Instant stoppedAll(Harm wait, Instant outage, QuorumSweep sweep) {
    if (wait.is(Kind.WRITES_STALLED)) {
      return wait.from().plus(NOTICE).isAfter(outage) ? wait.from() : outage;
    }
    Instant since = sweep.unableToElectSince(outage);
    return wait.from().plus(GAP).isAfter(since) ? wait.from() : since;
  }

  private static Harm joined(Harm first, Harm next) {
    return first.to().isBefore(next.to())
        ? new Harm(first.kind(), first.members(), first.from(), next.to(), next.ended())
        : first;
  }

  private static Harm before(Harm wait, Instant end) {
    return new Harm(wait.kind(), wait.members(), wait.from(), end);
  }

  private static Harm harm(Kind kind, List<String> members, MemberPeriod time) {
    return new Harm(kind, members, time.from(), time.to(), time.ended(), time.gapNanos());
  }
}
