package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;

/** The severity of a finding, from lowest to highest. */
public enum Severity implements Keyed, Ranked<Severity> {
  /** The finding is worth knowing, but needs no action today. */
  INFO(0),

  /** The member or the cluster has a problem that should be investigated. */
  WARNING(1),

  /**
   * The control plane is affected, or will be after the next stall or failure. Action is needed
   * now.
   */
  CRITICAL(2);

  private final int rank;

  Severity(int rank) {
    this.rank = rank;
  }

  @Override
  public int rank() {
    return rank;
  }

  /** Returns the status that a finding of this severity causes. */
  public Status status() {
    return switch (this) {
      case INFO -> Status.OK;
      case WARNING -> Status.WARNING;
      case CRITICAL -> Status.CRITICAL;
    };
  }
}
