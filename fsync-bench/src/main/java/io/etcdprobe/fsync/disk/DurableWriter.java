package io.etcdprobe.fsync.disk;

import io.etcdprobe.fsync.posix.PosixException;

/**
 * Makes writes durable. Only the measurement loop calls it. The loop calls {@link #append} for each
 * proposal of a batch. It then calls {@link #cut} if {@link #full} is true, or else {@link #write}
 * and {@link #sync}. Finally it calls {@link #committed}.
 *
 * <p>Only a segment cut may allocate memory.
 */
interface DurableWriter extends AutoCloseable {

  /** Adds the next proposal to the batch. */
  void append() throws PosixException;

  /** Returns whether this batch fills the current segment. */
  default boolean full() {
    return false;
  }

  /** Writes the batch; does nothing if {@link #writesApart} is false. */
  void write() throws PosixException;

  /** Makes the batch durable. The verdict is based on this call. */
  void sync() throws PosixException;

  /** Writes the batch and switches to the next segment. */
  default void cut() throws PosixException, InterruptedException {}

  /**
   * Skips ahead so that the current segment ends after the given number of bytes. Does nothing if
   * the pattern has no segments or fewer bytes are left. Called between two batches.
   */
  default void endSegmentAfter(long bytes) throws PosixException {}

  /** Called once the batch is durable. */
  default void committed() throws PosixException {}

  /** Returns whether {@link #write} and {@link #sync} are separate system calls. */
  boolean writesApart();

  /** Returns whether the pattern's only file is full, so that nothing more can be written. */
  default boolean finished() {
    return false;
  }

  /** Returns the number of bytes written so far. */
  long writtenBytes();

  @Override
  void close();
}
