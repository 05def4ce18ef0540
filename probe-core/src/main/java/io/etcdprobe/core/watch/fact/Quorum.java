package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;

/**
 * The number of working voters, and how many of them the cluster can lose. A member counts as a
 * voter as soon as it is added, even if it was never started.
 *
 * @param voters the number of voting members. If the cluster size is unknown, only watched members
 *     are counted
 * @param needed the quorum size
 * @param serving the number of working voters. A voter works if it writes committed entries and
 *     responds, either to the probe or to its peers
 * @param known whether the cluster size is known
 */
public record Quorum(int voters, int needed, int serving, boolean known) {

  /** Counts the working voters, based on the recent data about the cluster. */
  static Quorum of(List<MemberFacts> members, ClusterWindow cluster) {
    long watched = members.stream().filter(member -> serves(member, members, cluster)).count();
    long unwatched =
        cluster.membership().unwatched().stream().filter(member -> serves(member, cluster)).count();
    return new Quorum(
        cluster.voters(),
        cluster.quorum(),
        (int) (watched + unwatched),
        cluster.membership().known());
  }

  /** Returns whether a watched member is a working voter, and so counts in {@link #serving}. */
  static boolean serves(MemberFacts facts, List<MemberFacts> all, ClusterWindow cluster) {
    MemberWindow member = facts.member();
    boolean answers =
        Lookback.fresh(member.raft(), cluster.nowNanos()) != null
            || Lookback.accessDenied(member.raft(), cluster.nowNanos())
            // Until its first request ends, a member counts as it did before it was watched.
            || (member.raft().isEmpty() && reached(member.id(), cluster))
            || (facts.unreachable() != null
                && PeerReachability.quorumWorksWithout(member, cluster)
                && PeerReachability.of(member, cluster) == PeerReachability.REACHED);
    return !member.learner()
        && answers
        && !facts.cutOff()
        && writes(member.id(), cluster)
        && WalHang.longest(facts, all, cluster) < Thresholds.WRITES_WITHIN_NANOS;
  }

  private static boolean serves(MemberInfo member, ClusterWindow cluster) {
    return !member.learner() && reached(member.id(), cluster) && writes(member.id(), cluster);
  }

  private static boolean reached(String id, ClusterWindow cluster) {
    return PeerReachability.of(id, cluster) == PeerReachability.REACHED;
  }

  private static boolean writes(String id, ClusterWindow cluster) {
    return LaggingMembers.sender(id, cluster).isEmpty() && !LaggingMembers.isStuck(id, cluster);
  }

  /**
   * Returns how many working voters can fail before writes stop. A value below 0 means that writes
   * have already stopped. In a cluster of one or two members, the value is never above 0.
   */
  public int margin() {
    return serving - needed;
  }

  /** Describes the quorum, for example {@code 2 of 3 members are available (quorum is 2)}. */
  public String text() {
    String verb = serving == 1 ? "is" : "are";
    return known
        ? "%s of %s members %s available (quorum is %s)".formatted(serving, voters, verb, needed)
        : "%s of %s watched voters %s available (cluster size unknown)"
            .formatted(serving, voters, verb);
  }
}
