package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.json.Keyed;

/** Whether a member may be stopped, from good to bad. */
public enum StopVerdict implements Keyed {
  /** Yes. A reason with this verdict is a note. */
  YES,
  /** It cannot be known. */
  UNKNOWN,
  /** No. */
  NO
}
