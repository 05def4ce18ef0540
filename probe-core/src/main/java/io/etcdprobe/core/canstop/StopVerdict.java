package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.json.Keyed;

/** Whether a member may be stopped, ordered from best to worst. */
public enum StopVerdict implements Keyed {
  /** The member may be stopped. A reason with this verdict is only a note. */
  YES,
  /** The stop cannot be proven safe or unsafe. */
  UNKNOWN,
  /** The member must not be stopped. */
  NO
}
