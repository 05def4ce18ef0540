package io.etcdprobe.core.canstop;

import io.etcdprobe.core.canstop.MemberAvailability.Links;
import java.time.Instant;
import java.util.List;

/**
 * Checks that the remaining voters can elect a leader among themselves: one of them must reach
 * enough others for a quorum (Raft, section 5.2). That they serve now only proves their links to
 * the current leader.
 */
final class ElectionCheck {

  private final ClusterAvailability cluster;
  private final List<MemberAvailability> remaining;

  private ElectionCheck(ClusterAvailability cluster, List<MemberAvailability> remaining) {
    this.cluster = cluster;
    this.remaining = remaining;
  }

  /**
   * Returns why the leader may not be stopped; empty if it may.
   *
   * @param remaining the voters that stay and keep up
   * @param quorum the number of votes that a new leader needs
   * @param notBefore readings that were requested earlier prove nothing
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
            ? StopReason.unknown(
                "it is the leader, and the links between " + names + " could not be verified",
                "Move the leadership to another member, then run this command again.")
            : StopReason.no(
                names + " cannot reach each other, so they could not elect a new leader",
                "Check the firewalls and routes between their peer URLs"
                    + cluster.etcdctl("member list")));
  }

  /** Returns how many remaining voters a voter certainly reaches. */
  private long proven(MemberAvailability voter, Instant notBefore) {
    Links links = voter.links();
    if (links == null || links.since().isBefore(notBefore)) {
      return 0;
    }
    // Assume that it hears from every other running member that is of no use in the election.
    long useless =
        cluster.members().stream()
            .filter(other -> !remaining.contains(other) && runs(other) && !down(voter, other))
            .count();
    return Math.clamp(links.atLeast() - useless, 0, possible(voter));
  }

  /** Returns how many remaining voters a voter may reach. */
  private long possible(MemberAvailability voter) {
    long others =
        remaining.stream()
            .filter(other -> !other.equals(voter) && !down(voter, other) && !down(other, voter))
            .count();
    Links links = voter.links();
    // One of the peers that it hears from is the leader.
    return links == null ? others : Math.clamp(links.atMost() - 1, 0, (int) others);
  }

  private static boolean runs(MemberAvailability member) {
    ServingState state = member.service().state();
    return state != ServingState.DOWN && state != ServingState.NEVER_STARTED;
  }

  private static boolean down(MemberAvailability from, MemberAvailability to) {
    Links links = from.links();
    return links != null && to.id() != null && links.down().contains(to.id());
  }
}
