package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Keyed;

/** How the disk is written. */
public enum WritePattern implements Keyed {
  /**
   * As etcd does: paced appends to preallocated WAL segments, fdatasync, segment cuts, and bbolt
   * commits at the same time.
   */
  ETCD,

  /**
   * As the well-known fio recipe does: sequential writes of one small file, each followed by
   * fdatasync.
   */
  FIO,

  /** Sequential writes of a file opened O_DSYNC: the write returns when the data is durable. */
  DSYNC,

  /** As {@link #DSYNC}, but around the page cache: O_DIRECT and O_DSYNC, whole blocks. */
  DIRECT
}
