package io.etcdprobe.core.common.stall;

import io.etcdprobe.core.common.json.Keyed;

/** The origin of a stall, determined from simultaneous pauses. */
public enum StallOrigin implements Keyed {
  /** Only the disk stalled: other threads ran on time. */
  DISK,

  /**
   * The host did not run this process either (CPU steal, a starved or paused machine): etcd would
   * have stalled too.
   */
  HOST,

  /**
   * This process paused itself (a garbage collection, or no processor time left to its control
   * group). This is no fault of the disk and is left out of the verdict.
   */
  PROBE
}
