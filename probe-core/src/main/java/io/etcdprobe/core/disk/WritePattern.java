package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Keyed;

/** The pattern of writes that a run sends to the disk. */
public enum WritePattern implements Keyed {
  /**
   * Imitates etcd, with rate-limited appends to preallocated WAL segments, fdatasync, segment cuts
   * and concurrent bbolt commits.
   */
  ETCD,

  /**
   * Imitates the well-known fio test, with sequential writes to one small file, each followed by
   * fdatasync.
   */
  FIO,

  /**
   * Writes sequentially to a file opened with O_DSYNC, so each write returns when its data is
   * durable.
   */
  DSYNC,

  /**
   * Works like {@link #DSYNC}, but bypasses the page cache by writing whole blocks with O_DIRECT
   * and O_DSYNC.
   */
  DIRECT
}
