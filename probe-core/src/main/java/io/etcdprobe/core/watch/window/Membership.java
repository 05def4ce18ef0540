package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.member.MemberInfo;
import java.util.List;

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
 */
public record Membership(
    int voters,
    int learners,
    boolean known,
    List<MemberInfo> unwatched,
    List<NeverStarted> neverStarted,
    List<Moved> moved) {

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

  /** Creates a membership in which no member has moved to another cluster. */
  public Membership(
      int voters,
      int learners,
      boolean known,
      List<MemberInfo> unwatched,
      List<NeverStarted> neverStarted) {
    this(voters, learners, known, unwatched, neverStarted, List.of());
  }

  public Membership {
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
    return voters / 2 + 1;
  }

  /** Returns a copy with the given moved members. */
  public Membership with(List<Moved> members) {
    return new Membership(voters, learners, known, unwatched, neverStarted, members);
  }
}
