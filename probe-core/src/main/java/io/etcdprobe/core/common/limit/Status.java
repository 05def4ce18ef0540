package io.etcdprobe.core.common.limit;

import io.etcdprobe.core.common.json.Keyed;

/**
 * The status of a measurement, a member or a cluster, from best to worst. A known problem ranks
 * worse than an unknown result.
 */
public enum Status implements Keyed, Ranked<Status> {
  /** Enough was measured, and nothing needs action. */
  OK(0),

  /** The measurements are missing or inconclusive. */
  UNKNOWN(1),

  /** A problem should be investigated. */
  WARNING(2),

  /** A problem needs action now. */
  CRITICAL(3);

  private final int rank;

  Status(int rank) {
    this.rank = rank;
  }

  @Override
  public int rank() {
    return rank;
  }

  /** Returns the worse of the two statuses. */
  public Status worse(Status other) {
    return atLeast(other) ? this : other;
  }
}
