package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Ranked;

/** How well a {@link Sign} shows its cause, from the weakest to the strongest. */
enum Basis implements Ranked<Basis> {
  /** It names no cause. */
  NONE(0),
  /** A log fits this cause, and others too. */
  GUESSED(1),
  /** Requests showed the state of the member, but not the reason. */
  SEEN(2),
  /** It follows from a log, or from something that did not happen. */
  INDIRECT(3),
  /** A rule found it from another node, and no second node did. */
  ONE_SIDED(4),
  /** A rule found it. */
  INFERRED(5),
  /** The member's own node measured the reason. */
  MEASURED(6),
  /** etcd or its supervisor said why the process ended. */
  STATED(7);

  private final int rank;

  Basis(int rank) {
    this.rank = rank;
  }

  @Override
  public int rank() {
    return rank;
  }
}
