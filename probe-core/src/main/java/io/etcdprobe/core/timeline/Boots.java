package io.etcdprobe.core.timeline;

import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Decides afterward why a host was silent. A host without power looks like one behind a broken
 * link. But if its silence ends with a boot, its member was down since its last sign of life.
 *
 * <p>A host that was only cut off leaves such signs, because its sidecar and its log go on.
 */
public final class Boots {
  private Boots() {}

  /** Returns the periods, and the times in which silent members turned out to be down. */
  public static Stream<MemberPeriod> addDownTimes(List<MemberPeriod> periods) {
    List<MemberPeriod> boots = periods.stream().filter(each -> each.is(State.BOOTED)).toList();
    return Stream.concat(
        periods.stream().map(each -> untilBack(each, boots, periods)), downTimes(periods));
  }

  /** Returns the times in which silent members turned out to be down. */
  public static Stream<MemberPeriod> downTimes(List<MemberPeriod> periods) {
    return periods.stream()
        .filter(each -> each.is(State.BOOTED))
        .flatMap(boot -> downBefore(boot, periods).stream());
  }

  /** A peer's log misses a member that has booted until its stale connections have closed. */
  private static MemberPeriod untilBack(
      MemberPeriod period, List<MemberPeriod> boots, List<MemberPeriod> all) {
    if (period.polled() || !period.is(State.DOWN)) {
      return period;
    }
    return boots.stream()
        .filter(boot -> boot.member().equals(period.member()))
        .filter(boot -> boot.overlaps(period.from(), period.to()))
        .flatMap(boot ->
            all.stream()
                .filter(each -> each.polled() && each.is(State.LED))
                .filter(each -> each.member().equals(boot.member()))
                .map(MemberPeriod::from)
                .filter(commit -> commit.isAfter(boot.from()) && commit.isBefore(period.to())))
        .min(Instant::compareTo)
        .map(commit -> period.until(commit, true))
        .orElse(period);
  }

  private static Optional<MemberPeriod> downBefore(MemberPeriod boot, List<MemberPeriod> all) {
    MemberPeriod silence = silenceBefore(boot, all).orElse(null);
    if (silence == null) {
      return Optional.empty();
    }
    // Signs of life that begin after this time are from the new boot.
    Instant up = Collections.min(List.of(silence.to(), boot.from())).minus(Timeline.GAP);
    Instant from =
        all.stream()
            .filter(each -> each.from().isBefore(up) && showsLife(each, boot.member()))
            .map(MemberPeriod::to)
            .reduce(silence.from(), BinaryOperator.maxBy(Instant::compareTo));
    // The down time is needed only to prove a lost quorum, so add it only if a member had no
    // leader.
    boolean missed =
        from.isBefore(up)
            && all.stream()
                .filter(each -> each.is(State.LEADERLESS))
                .anyMatch(each -> each.overlaps(from.plus(Timeline.GAP), boot.from()));
    return missed ? Optional.of(silence.as(State.DOWN, from, boot.from())) : Optional.empty();
  }

  /** Returns the silence that leads to a boot. In between, the host may refuse connections. */
  private static Optional<MemberPeriod> silenceBefore(MemberPeriod boot, List<MemberPeriod> all) {
    List<MemberPeriod> away = new ArrayList<>(all);
    away.removeIf(each ->
        !each.polled()
            || !each.member().equals(boot.member())
            || !each.is(State.NOT_SERVING, State.DOWN)
            || !each.from().isBefore(boot.from()));
    MemberPeriod silence = null;
    Instant since = boot.from();
    for (MemberPeriod each : MemberPeriod.joined(away, Timeline.GAP).reversed()) {
      if (!each.to().plus(Timeline.GAP).isBefore(since)) {
        since = each.from();
        silence = each.is(State.NOT_SERVING) ? each : silence;
      }
    }
    return Optional.ofNullable(silence);
  }

  /** After a boot, a sidecar adds periods about its own member's past, which show no life. */
  private static boolean showsLife(MemberPeriod period, String member) {
    return period.member().equals(member)
        ? period.is(State.RUNNING, State.LED, State.LEADERLESS, State.ELECTED)
        : period.seenBy().equals(member) && !period.is(State.VOTER);
  }
}
