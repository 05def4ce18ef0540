package io.etcdprobe.core.disk.ioping;

import io.etcdprobe.core.common.json.Keyed;

/** The type of an I/O request. */
public enum Operation implements Keyed {
  /** Reads from the target. */
  READ,

  /** Writes to the target and makes the data durable, unless the user chose cached I/O. */
  WRITE
}
