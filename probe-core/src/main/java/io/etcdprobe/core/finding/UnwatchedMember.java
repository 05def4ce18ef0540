package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.MaybeUnknown;

/**
 * A member or endpoint that is not watched, so the cluster report does not cover it.
 *
 * @param name the member's etcd name, or its address if it has none
 * @param id the member ID in lowercase hexadecimal
 * @param learner whether the member is a non-voting learner
 * @param kind why it is not watched
 * @param reason a one-sentence explanation of why it is not watched
 */
public record UnwatchedMember(
    String name, @MaybeUnknown String id, boolean learner, Kind kind, String reason) {

  /** The reason why a member or endpoint is not watched. */
  public enum Kind implements Keyed {
    /** The member was added to the cluster but never started. */
    NEVER_STARTED,
    /** The member has no address that etcd-probe can send requests to. */
    NO_ADDRESS,
    /** The member's address leads to a different member. */
    MISLEADING_ADDRESS,
    /** The user chose to watch only the specified endpoints. */
    NOT_GIVEN,
    /** The endpoint is a proxy or load balancer that responds for several members. */
    PROXY,
    /** The endpoint belongs to a member of another cluster. */
    OTHER_CLUSTER,
    /** The user specified this endpoint, but its member has left the cluster. */
    LEFT
  }

  /** Returns whether this is a member of the cluster rather than some other server. */
  public boolean isMember() {
    return switch (kind) {
      case NEVER_STARTED, NO_ADDRESS, MISLEADING_ADDRESS, NOT_GIVEN -> true;
      case PROXY, OTHER_CLUSTER, LEFT -> false;
    };
  }
}
