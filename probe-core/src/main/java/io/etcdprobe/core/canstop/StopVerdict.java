package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;

/** Whether a member may be stopped, ordered from best to worst. */
public enum StopVerdict implements Keyed, Ranked<StopVerdict> {
  /** The member may be stopped. A reason with this verdict is only a note. */
  YES(0),
  /** The stop cannot be proven safe or unsafe. */
  UNKNOWN(1),
  /** The member must not be stopped. */
  NO(2);

  private final int rank;

  StopVerdict(int rank) {
    this.rank = rank;
  }

  @Override
  public int rank() {
    return rank;
  }
}
