package io.etcdprobe.fsync.disk;

import io.etcdprobe.fsync.posix.PosixException;

/**
 * Replaces the real writer when the disk failed while the files were being created. Every write
 * throws the original error, so the run reports that error as its result.
 */
final class FailedWriter implements DurableWriter {

  private final PosixException failure;

  FailedWriter(PosixException failure) {
    this.failure = failure;
  }

  @Override
  public void append() throws PosixException {
    throw failure;
  }

  @Override
  public void write() throws PosixException {
    throw failure;
  }

  @Override
  public void sync() throws PosixException {
    throw failure;
  }

  @Override
  public boolean writesApart() {
    return true;
  }

  @Override
  public long writtenBytes() {
    return 0;
  }

  @Override
  public void close() {}
}
