package io.etcdprobe.core.explain;

import io.etcdprobe.core.common.json.Keyed;

/** The strength of the evidence for a cause, from weak to strong. It is not a probability. */
public enum Confidence implements Keyed {
  /** The cause is only the best of several candidates, or it is based on one indirect symptom. */
  LOW,
  /**
   * A peer's log states the cause or several different symptoms point to it, and no other cause
   * fits nearly as well.
   */
  MEDIUM,
  /** The member's own log or metrics state the cause, and no other cause fits nearly as well. */
  HIGH
}
