package io.etcdprobe.core.explain;

import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.timeline.Boots;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides afterward whether a member was cut off, or its peers were down (decision 0094). If the
 * peers were down from its start, the finding was only the survivor's view of their outage.
 */
final class Survivors {
  private Survivors() {}

  /** Returns the claims, with those views replaced by claims about the members that were down. */
  static List<Claim> decide(List<Claim> claims, Timeline timeline, List<MemberPeriod> periods) {
    List<Claim> decided = new ArrayList<>(claims);
    for (Harm outage : timeline.harms()) {
      if (outage.is(Harm.Kind.NO_QUORUM)
          && beganWithExits(outage, periods)
          && decided.removeIf(each -> isViewOf(outage, each))) {
        for (String member : outage.members()) {
          if (decided.stream().noneMatch(each -> blames(each, member, outage))) {
            decided.add(
                Observations.claim(
                    new Restart(
                        member, outage.from(), outage.to(), Restart.Kind.REBOOT, false, false)));
          }
        }
      }
    }
    return decided;
  }

  /**
   * Returns whether each missing member was down when an outage began. If m3 was only unreachable
   * then, and was restarted later, a link was really broken.
   */
  private static boolean beganWithExits(Harm outage, List<MemberPeriod> periods) {
    Instant noticed = outage.from().plus(Timeline.GAP);
    return Boots.addDownTimes(periods)
        .filter(each -> each.is(MemberPeriod.State.DOWN) && each.overlaps(outage.from(), noticed))
        .map(MemberPeriod::member)
        .toList()
        .containsAll(outage.members());
  }

  /** An open finding stays, because it must belong to an incident. */
  private static boolean isViewOf(Harm outage, Claim claim) {
    RecordedFinding found = claim.finding();
    if (found == null || claim.lasts()) {
      return false;
    }
    Finding finding = found.finding();
    return finding.cause() == Cause.NETWORK_PARTITION
        && !Measure.CARRIER_LOSSES.isIn(finding.evidence())
        && !outage.members().contains(finding.member())
        && outage.overlaps(found.from(), found.to())
        && !found.from().isBefore(outage.from().minusNanos(Grouping.NEAR_NANOS))
        && !found.to().isAfter(outage.to().plus(MergedClaims.LINGER));
  }

  private static boolean blames(Claim claim, String member, Harm outage) {
    return claim.time().gapNanos(TimeRange.of(outage.from(), outage.to())) <= Grouping.NEAR_NANOS
        && claim.culprit().filter(each -> each.member().equals(member)).isPresent();
  }
}
