package io.etcdprobe.core.disk.ioping;

import io.etcdprobe.core.common.json.Keyed;

/** What a request does. */
public enum Operation implements Keyed {
  /** Reads from the target. */
  READ,

  /** Writes to the target, and makes the data durable unless the user asked for the cache. */
  WRITE
}
