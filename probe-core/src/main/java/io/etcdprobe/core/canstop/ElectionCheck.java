package io.etcdprobe.core.canstop;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.MemberAvailability.Links;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.text.Step;
import java.time.Instant;
import java.util.List;

/**
 * Checks that the remaining voters can elect a new leader. One of them must reach enough others to
 * form a quorum (Raft, section 5.2). A voter that is serving now has a working link to the current
 * leader. But that does not prove that it can reach the other voters.
 */
final class ElectionCheck {
  /** The reason if nothing shows whether the remaining voters reach each other. */
  static final StopReason UNVERIFIED =
      StopReason.unknown(
          "it is the leader, and the links between the other members could not be verified",
          Step.of("Move the leadership to another member first, for example with --move-leader."));

  private final ClusterAvailability cluster;
  private final List<MemberAvailability> remaining;

  private ElectionCheck(ClusterAvailability cluster, List<MemberAvailability> remaining) {
    this.cluster = cluster;
    this.remaining = remaining;
  }

  /**
   * Returns the reasons why the leader must not be stopped, or an empty list if there are none.
   *
   * @param remaining the voters that stay up and are fast enough to commit writes
   * @param quorum the number of votes that a new leader needs
   * @param notBefore the earliest time of acceptable data. The check ignores data that was
   *     requested from the members before this time
   */
  static List<StopReason> check(
      ClusterAvailability cluster,
      List<MemberAvailability> remaining,
      int quorum,
      Instant notBefore) {
    ElectionCheck check = new ElectionCheck(cluster, remaining);
    if (remaining.stream().anyMatch(voter -> 1 + check.proven(voter, notBefore) >= quorum)) {
      return List.of();
    }
    String names = MemberAvailability.names(remaining);
    return List.of(
        remaining.stream().anyMatch(voter -> 1 + check.possible(voter) >= quorum)
            ? UNVERIFIED
            : StopReason.no(
                names + " cannot reach each other, so they could not elect a new leader",
                cluster.etcdctl(
                    "Check the firewalls and routes between their peer URLs", "member list")));
  }

  /**
   * Returns how many other voters {@code voter} is proven to reach. Only voters that stay up are
   * counted.
   */
  private long proven(MemberAvailability voter, Instant notBefore) {
    Links links = voter.links();
    if (links == null || links.since().isBefore(notBefore)) {
      return 0;
    }
    // We know how many peers the voter is connected to, but not which ones. Some running members
    // cannot help in the election, such as a learner or the leader that is being stopped. Assume
    // the worst case: all of those are among the connected peers.
    long useless =
        cluster.members().stream()
            .filter(other -> !remaining.contains(other) && runs(other) && !voter.cannotReach(other))
            .count();
    return Math.clamp(links.atLeast() - useless, 0, possible(voter));
  }

  /**
   * Returns how many other voters {@code voter} can reach in the best case. Only voters that stay
   * up are counted.
   */
  private long possible(MemberAvailability voter) {
    long others =
        remaining.stream()
            .filter(other ->
                !other.equals(voter) && !voter.cannotReach(other) && !other.cannotReach(voter))
            .count();
    Links links = voter.links();
    // Subtract the leader, which is one of the voter's connected peers.
    return links == null ? others : Math.clamp(links.atMost() - 1, 0, (int) others);
  }

  private static boolean runs(MemberAvailability member) {
    ServingState state = member.service().state();
    return state != ServingState.DOWN && state != ServingState.NEVER_STARTED;
  }
}
