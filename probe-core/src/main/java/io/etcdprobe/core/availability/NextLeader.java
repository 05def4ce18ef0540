package io.etcdprobe.core.availability;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.timing.StallRanking;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The member that should take over the leadership. Every move, and every step that advises one,
 * gets its target from {@link #choose} (decision 0087).
 *
 * @param reason the stalls for which other members were passed over; empty if none was
 */
public record NextLeader(MemberAvailability member, String reason) {

  private static final Comparator<MemberAvailability> BEST_FIRST =
      Comparator.comparing((MemberAvailability voter) -> !voter.serves())
          .thenComparing(voter -> voter.impairment() != null)
          .thenComparingInt(voter -> voter.links() == null ? 0 : -voter.links().atMost());

  /**
   * Returns the best candidate, or nothing if the cluster's state rules them all out. Prefers a
   * voter that is proven to serve, then one without a slowdown, then the one that reaches the most
   * peers, and then the better record.
   *
   * @param candidates the members that meet the caller's own conditions. Of equally good ones, the
   *     first is chosen
   */
  public static Optional<NextLeader> choose(
      ClusterAvailability cluster, List<MemberAvailability> candidates, StallRanking ranking) {
    List<MemberAvailability> fit =
        candidates.stream().filter(each -> isFit(each, cluster)).sorted(BEST_FIRST).toList();
    List<MemberAvailability> tied =
        fit.stream().filter(each -> BEST_FIRST.compare(each, fit.getFirst()) == 0).toList();
    return ranking.best(tied, MemberAvailability::name).stream()
        .findFirst()
        .map(best -> new NextLeader(best, ranking.reason(tied, MemberAvailability::name)));
  }

  private static boolean isFit(MemberAvailability member, ClusterAvailability cluster) {
    // A slow leader makes all followers late, so lag counts only if another follower has none.
    boolean lateLikeAll =
        member.lags()
            && cluster.voters().stream().noneMatch(each -> each.votes() && !each.leader());
    long agreeing = cluster.voters().stream().filter(each -> !differs(member, each)).count();
    return !member.leader()
        && !member.learner()
        && member.id() != null
        && (!member.out() || lateLikeAll)
        && !member.severelySlow()
        && Majority.reached(agreeing, cluster.voters().size())
        && !cutsOff(member, cluster);
  }

  private static boolean differs(MemberAvailability one, MemberAvailability other) {
    return other.id() != null && one.differsFrom().contains(other.id());
  }

  /** Returns whether a voter that follows the present leader could not follow this member. */
  private static boolean cutsOff(MemberAvailability member, ClusterAvailability cluster) {
    List<MemberAvailability> others =
        cluster.voters().stream()
            .filter(each -> !each.equals(member) && (each.serves() || each.lags()))
            .toList();
    return (member.links() != null && member.links().atMost() < others.size())
        || others.stream()
            .anyMatch(other -> member.cannotReach(other) || other.cannotReach(member));
  }
}
