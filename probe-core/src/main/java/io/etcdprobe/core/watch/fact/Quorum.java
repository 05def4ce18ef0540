package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;

/**
 * The number of voting members that serve, and how many of them the cluster can lose. A listed
 * member is a voter from its addition on, even if never started.
 *
 * @param voters voting members; the watched ones if the size is unknown
 * @param needed voting members needed to decide
 * @param serving voting members that answer the probe or their peers and write committed entries
 * @param known whether the cluster's size is known
 */
public record Quorum(int voters, int needed, int serving, boolean known) {

  /** Counts the voters in a window. */
  static Quorum of(List<MemberFacts> members, ClusterWindow cluster) {
    long watched = members.stream().filter(member -> serves(member, cluster)).count();
    long unwatched =
        cluster.membership().unwatched().stream().filter(member -> serves(member, cluster)).count();
    return new Quorum(
        cluster.voters(),
        cluster.quorum(),
        (int) (watched + unwatched),
        cluster.membership().known());
  }

  /** Returns whether a watched member counts in {@link #serving}. */
  static boolean serves(MemberFacts facts, ClusterWindow cluster) {
    MemberWindow member = facts.member();
    boolean answers =
        Lookback.fresh(member.raft(), cluster.nowNanos()) != null
            || Lookback.refuses(member.raft(), cluster.nowNanos())
            || (facts.unreachable() != null
                && PeerReachability.quorumWorksWithout(member, cluster)
                && PeerReachability.of(member, cluster) == PeerReachability.REACHED);
    return !member.learner() && answers && !facts.cutOff() && writes(member.id(), cluster);
  }

  private static boolean serves(MemberInfo member, ClusterWindow cluster) {
    return !member.learner()
        && PeerReachability.of(member, cluster) == PeerReachability.REACHED
        && writes(member.id(), cluster);
  }

  private static boolean writes(String id, ClusterWindow cluster) {
    return LaggingMembers.sender(id, cluster).isEmpty() && !LaggingMembers.standsStill(id, cluster);
  }

  /**
   * The number of serving voters that can fail before writes stop. 0: none; below 0: writes have
   * stopped. In a cluster of one or two it is never above 0.
   */
  public int margin() {
    return serving - needed;
  }

  /** {@code 2 of 3 members are available, 2 are needed}. */
  public String text() {
    return known
        ? "%s of %s members are available (quorum is %s)".formatted(serving, voters, needed)
        : "%s of %s watched voters are available (cluster size unknown)".formatted(serving, voters);
  }
}
