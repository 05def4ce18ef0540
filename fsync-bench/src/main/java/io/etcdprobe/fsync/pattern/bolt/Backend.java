package io.etcdprobe.fsync.pattern.bolt;

import io.etcdprobe.fsync.posix.PosixException;

/** A database that makes etcd's proposals durable in commits. Use from one thread at a time. */
public interface Backend extends AutoCloseable {

  /**
   * Makes proposals durable.
   *
   * @param proposals how many since the last commit, 1 or more
   */
  void commit(long proposals) throws PosixException;

  /** Bytes written so far. */
  long writtenBytes();

  @Override
  void close();
}
