package io.etcdprobe.core.common.limit;

import io.etcdprobe.core.common.json.Keyed;

/**
 * The result of a check, from best to worst. The worst of several counts: a certain problem before
 * an inconclusive one, and that before a pass.
 */
public enum Status implements Keyed {
  /** Within the soft limit, with the wanted confidence. */
  PASS,

  /** The samples do not decide. */
  INCONCLUSIVE,

  /** Beyond the soft limit. */
  WARN,

  /** Beyond the hard limit. */
  FAIL;

  /** Returns the worse of the two, which is the later in this enum. */
  public Status worse(Status other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
