package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.MaybeUnknown;

/**
 * A part of the cluster that is not watched. The report on the cluster does not cover it.
 *
 * @param name the member's etcd name, or its address if it has none
 * @param id lower-case hexadecimal
 * @param learner whether it does not vote
 * @param kind why it is not watched
 * @param reason the same in one sentence
 */
public record UnwatchedMember(
    String name, @MaybeUnknown String id, boolean learner, Kind kind, String reason) {

  /** Why something is not watched. */
  public enum Kind implements Keyed {
    /** It was added to the cluster and has never been started. */
    NEVER_STARTED,
    /** It has no address at which the probe can ask. */
    NO_ADDRESS,
    /** Its address leads to another member. */
    MISLEADING_ADDRESS,
    /** The user wants only the given endpoints watched. */
    NOT_GIVEN,
    /** An endpoint that answers for several members: a proxy or a load balancer. */
    PROXY,
    /** An endpoint of a member of another cluster. */
    OTHER_CLUSTER,
    /** A given endpoint whose member left the cluster. */
    LEFT
  }

  /** Whether it is a member of the cluster, and not another server. */
  public boolean isMember() {
    return switch (kind) {
      case NEVER_STARTED, NO_ADDRESS, MISLEADING_ADDRESS, NOT_GIVEN -> true;
      case PROXY, OTHER_CLUSTER, LEFT -> false;
    };
  }
}
