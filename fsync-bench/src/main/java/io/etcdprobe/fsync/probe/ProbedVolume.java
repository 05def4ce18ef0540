package io.etcdprobe.fsync.probe;

import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.pattern.wal.RecordFile;
import io.etcdprobe.fsync.posix.PosixException;
import org.jspecify.annotations.Nullable;

/**
 * Manages the probe's file on a volume. {@link ProbeFiles} uses a real disk, and tests use a fake
 * that stalls, hangs and fails. The probe's thread makes the calls, and any of them may block while
 * the disk hangs. Only {@link #remove} may be called concurrently by another thread.
 */
interface ProbedVolume {

  /** Returns the file to write to, or null while there is none. */
  @Nullable RecordFile file();

  /**
   * Creates the file.
   *
   * @return the new file
   * @throws ProbeException if the directory cannot be used
   * @throws ProbeUnavailableException if there is not enough free space
   * @throws PosixException if the disk returned an error
   */
  RecordFile open() throws ProbeException, ProbeUnavailableException, PosixException;

  /**
   * Replaces the current file with a new one. Does nothing if there is no current file.
   *
   * @throws PosixException if the disk returned an error
   */
  void turn() throws PosixException;

  /**
   * Checks that the file has not been removed, moved or replaced, and that there is enough free
   * space.
   *
   * @throws ProbeUnavailableException if a check fails
   * @throws PosixException if the disk returned an error
   */
  void inspect() throws ProbeUnavailableException, PosixException;

  /** Returns the bytes passed to the kernel so far, across all files. */
  long writtenBytes();

  /** Closes the file and removes the probe's files, but no others. */
  void release();

  /**
   * Removes the probe's files, even while the probe's thread is blocked in a call. May be called
   * from any thread.
   */
  void remove();
}
