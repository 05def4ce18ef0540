package io.etcdprobe.fsync.probe;

import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.pattern.wal.RecordFile;
import io.etcdprobe.fsync.posix.PosixException;
import org.jspecify.annotations.Nullable;

/**
 * The probe's file on a volume, with its operations. {@link ProbeFiles} is the one on a real disk;
 * tests use a scripted one that stalls, hangs and fails. The probe's thread calls it, and any call
 * may block while the disk hangs. Only {@link #remove} may be called by another thread at the same
 * time.
 */
interface ProbedVolume {

  /** Returns the file to write to, or null while there is none. */
  @Nullable RecordFile file();

  /**
   * Makes the file.
   *
   * @return the file
   * @throws ProbeException if the directory cannot be used
   * @throws ProbeUnavailableException if there is too little room
   * @throws PosixException if the disk refused the file
   */
  RecordFile open() throws ProbeException, ProbeUnavailableException, PosixException;

  /**
   * Changes to a new file. Does nothing while there is none.
   *
   * @throws PosixException if the disk refused the file
   */
  void turn() throws PosixException;

  /**
   * Checks that the file is still ours and in its place, and that there is enough space.
   *
   * @throws ProbeUnavailableException if not
   * @throws PosixException if the disk returned an error
   */
  void inspect() throws ProbeUnavailableException, PosixException;

  /** Returns the bytes handed to the kernel so far, in all files. */
  long writtenBytes();

  /** Closes the file and removes the probe's files, but no others. */
  void release();

  /** Removes the probe's files, even while its thread hangs in a call. Any thread may call it. */
  void remove();
}
