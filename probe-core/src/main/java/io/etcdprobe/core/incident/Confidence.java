package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;

/** The strength of the evidence for a cause, from weak to strong. It is not a probability. */
public enum Confidence implements Keyed, Ranked<Confidence> {
  /**
   * Several causes fit, and this cause only fits best. Or the only evidence is one indirect
   * symptom.
   */
  LOW(0),
  /**
   * A peer's log states the cause, or several different symptoms point to the cause. In both cases,
   * no other cause fits nearly as well.
   */
  MEDIUM(1),
  /** The member's own log or metrics state the cause, and no other cause fits nearly as well. */
  HIGH(2);

  private final int rank;

  Confidence(int rank) {
    this.rank = rank;
  }

  @Override
  public int rank() {
    return rank;
  }
}
