package io.etcdprobe.examples.lab.fault;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Selects the member for a fault or an expected finding. {@link #LEADER}, {@link #FOLLOWER} and
 * {@link #ANY} are resolved once per scenario run, when the first fault is due. After that, they
 * refer to the same member even if its role changes.
 */
public enum Target {
  /** The member that is the leader when the first fault is due. */
  @JsonProperty("leader")
  LEADER,
  /** A member that is a follower when the first fault is due. */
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
  /** The fourth member, which a fault adds to the cluster and starts. */
  @JsonProperty("m4")
  M4,
  /** The whole cluster, for findings that name no member. */
  @JsonProperty("cluster")
  CLUSTER,
  /** Every member. In an expected finding, this value matches any member or the whole cluster. */
  @JsonProperty("all")
  ALL
}
