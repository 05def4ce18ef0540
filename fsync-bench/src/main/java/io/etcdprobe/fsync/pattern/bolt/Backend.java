package io.etcdprobe.fsync.pattern.bolt;

import io.etcdprobe.fsync.posix.PosixException;

/** A database that makes etcd's proposals durable by committing them. Not thread-safe. */
public interface Backend extends AutoCloseable {

  /**
   * Makes proposals durable.
   *
   * @param proposals the number of proposals since the last commit, 1 or more
   */
  void commit(long proposals) throws PosixException;

  /** Returns the number of bytes written so far. */
  long writtenBytes();

  @Override
  void close();
}
