package io.etcdprobe.core.common.limit;

import io.etcdprobe.core.common.json.Keyed;

/**
 * The status of a measurement, a member or a cluster, from best to worst. A known problem ranks
 * worse than an unknown result.
 */
public enum Status implements Keyed {
  /** Enough was measured, and nothing needs action. */
  OK,

  /** The measurements are missing or inconclusive. */
  UNKNOWN,

  /** A problem should be investigated. */
  WARNING,

  /** A problem needs action now. */
  CRITICAL;

  /** Returns the worse of the two statuses. A constant that is declared later is worse. */
  public Status worse(Status other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
