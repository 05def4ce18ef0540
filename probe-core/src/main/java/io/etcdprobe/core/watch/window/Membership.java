package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.member.MemberInfo;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The known members of a cluster.
 *
 * @param voters the number of voting members, including those that have never started. If the
 *     member list is unavailable, this is the number of known voters, which may be 0
 * @param learners the number of non-voting members
 * @param known whether the data comes from the cluster's member list; if not, there may be more
 *     members
 * @param unwatched the members in the member list that the probe does not watch. Members that have
 *     never started are not included
 * @param neverStarted the members that were added but have never started
 * @param moved the members that were seen in this cluster, and then in another one
 * @param separate the names of the endpoints that have been in another cluster from the start
 * @param listed the member list; empty if it is unknown
 * @param node what this node's flags, files and peer ports show
 */
public record Membership(
    int voters,
    int learners,
    boolean known,
    List<MemberInfo> unwatched,
    List<NeverStarted> neverStarted,
    List<Moved> moved,
    List<String> separate,
    List<MemberInfo> listed,
    NodeReading node) {

  /**
   * A member that was added but has never started. The member list shows it without a name.
   *
   * @param member the entry in the member list
   * @param seenNanos how long the probe has seen the member without a name. This is the time
   *     between the first and the latest member list that showed it this way
   */
  public record NeverStarted(MemberInfo member, long seenNanos) {}

  /**
   * A member that came back in another cluster.
   *
   * @param name the member's name before it moved
   * @param from the ID of its previous cluster
   * @param to the ID of its new cluster. It equals {@code from} if the member that founded the
   *     cluster has founded it again, because etcd derives the ID from the initial members
   * @param split whether the previous cluster still serves requests
   */
  public record Moved(String name, String from, String to, boolean split) {}

  /** Creates a membership without a member list, in which all endpoints are in one cluster. */
  public Membership(
      int voters,
      int learners,
      boolean known,
      List<MemberInfo> unwatched,
      List<NeverStarted> neverStarted) {
    this(
        voters,
        learners,
        known,
        unwatched,
        neverStarted,
        List.of(),
        List.of(),
        List.of(),
        NodeReading.NONE);
  }

  public Membership {
    // Older recordings (traces) do not have this field.
    node = Objects.requireNonNullElse(node, NodeReading.NONE);
    separate = List.copyOf(separate);
    listed = List.copyOf(listed);
    moved = List.copyOf(moved);
    unwatched = List.copyOf(unwatched);
    neverStarted = List.copyOf(neverStarted);
  }

  /** Returns a membership with this many listed voters, all of which have started. */
  public static Membership of(int voters) {
    return new Membership(voters, 0, true, List.of(), List.of());
  }

  /** Returns the number of voters that form a quorum, or 1 if no voter is known. */
  public int quorum() {
    return Majority.of(voters);
  }

  /** Returns the entry with this ID in the member list. */
  public Optional<MemberInfo> member(String id) {
    return listed.stream().filter(member -> member.id().equals(id)).findFirst();
  }

  /** Returns a copy with the given components. */
  public Membership with(
      List<Moved> away, List<String> apart, List<MemberInfo> list, NodeReading local) {
    return new Membership(
        voters, learners, known, unwatched, neverStarted, away, apart, list, local);
  }
}
