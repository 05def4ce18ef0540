package io.etcdprobe.lab.fault;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Selects the member that a fault or an expected finding applies to.
 *
 * <p>A scenario run chooses members for {@link #LEADER}, {@link #FOLLOWER} and {@link #ANY} when it
 * injects its first fault. This choice never changes. For example, {@code LEADER} still means the
 * same member after that member has lost the leadership.
 */
public enum Target {
  /** The member that is the leader at the time when the scenario injects its first fault. */
  @JsonProperty("leader")
  LEADER,
  /** A member that is a follower at the time when the scenario injects its first fault. */
  @JsonProperty("follower")
  FOLLOWER,
  /** A randomly chosen member. */
  @JsonProperty("any")
  ANY,
  @JsonProperty("m1")
  M1,
  @JsonProperty("m2")
  M2,
  @JsonProperty("m3")
  M3,
  /**
   * A fourth member. It exists only after a step of the scenario has added it to the cluster and
   * started it.
   */
  @JsonProperty("m4")
  M4,
  /** The whole cluster, for findings that name no member. */
  @JsonProperty("cluster")
  CLUSTER,
  /** Every member. In an expected finding, this value matches any member or the whole cluster. */
  @JsonProperty("all")
  ALL
}
