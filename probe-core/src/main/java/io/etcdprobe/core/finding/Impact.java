package io.etcdprobe.core.finding;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.json.Keyed;

/**
 * The effect of a problem on etcd's clients.
 *
 * @param effect what was observed
 * @param delayNanos how long requests have waited, or how long recent writes took, in nanoseconds.
 *     It is 0 if the effect has no measured delay
 * @param apiServer the Kubernetes API server on the member's node
 * @param kubernetes whether the cluster serves Kubernetes
 * @param requestTimeoutNanos how long etcd lets a write wait before it fails, in nanoseconds
 * @param patroni whether the cluster serves Patroni
 */
public record Impact(
    Effect effect,
    long delayNanos,
    LocalApiServer apiServer,
    boolean kubernetes,
    long requestTimeoutNanos,
    @JsonSetter(nulls = Nulls.SET) boolean patroni) {

  /** Creates the impact on a cluster without Patroni. */
  public Impact(
      Effect effect,
      long delayNanos,
      LocalApiServer apiServer,
      boolean kubernetes,
      long requestTimeoutNanos) {
    this(effect, delayNanos, apiServer, kubernetes, requestTimeoutNanos, false);
  }

  /** What was observed. */
  public enum Effect implements Keyed {
    /** Nothing beyond what the cause implies. */
    IMPLIED,
    /** No write commits in the whole cluster. */
    NO_COMMITS,
    /** Requests through the member are waiting. */
    REQUESTS_WAIT,
    /** The member lost the leadership. */
    LEADERSHIP_LOST,
    /** Requests through the member get no response. */
    NO_RESPONSE,
    /** Requests through the member wait during each stall. */
    STALLS,
    /** Writes through the member are delayed. */
    MEMBER_DELAYS,
    /** Writes through the member are delayed, and all others depend on it as the leader. */
    LEADER_DELAYS,
    /** Writes are delayed, as measured through all members. */
    CLUSTER_DELAYS,
    /** The only known member is unavailable. */
    CLUSTER_UNKNOWN,
    /** No member serves requests. */
    NONE_SERVING,
    /** The member is unavailable, and it is unknown how many others are left. */
    QUORUM_UNKNOWN,
    /** Too few members are available. */
    QUORUM_LOST,
    /** One more failure loses the quorum. */
    NO_SPARE_MEMBER,
    /** The cluster survives another failure. */
    SPARE_MEMBER,
    /** The member responds again, and its finding is about to end. */
    MEMBER_BACK;

    /** Returns whether this says how many members are left, which holds only for the moment. */
    public boolean countsMembers() {
      return this == QUORUM_LOST
          || this == NO_SPARE_MEMBER
          || this == SPARE_MEMBER
          || this == MEMBER_BACK;
    }
  }

  /** Returns a copy that does not say how many members are left. */
  public Impact withoutCount() {
    return effect.countsMembers()
        ? new Impact(Effect.QUORUM_UNKNOWN, 0, apiServer, kubernetes, requestTimeoutNanos, patroni)
        : this;
  }

  /** The state of the API server on a member's node. */
  public enum LocalApiServer implements Keyed {
    /** None is known. */
    NONE,
    /** Its lease has expired. */
    EXPIRED,
    /** It renews its lease. */
    ALIVE,
    /** The member is unavailable, and the cluster has no other API server. */
    ONLY_ONE
  }
}
