package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.stall.StallOrigin;

/**
 * Determines the origin of a stall: the disk, this process or the host. {@link PauseWatch}
 * implements this with real pauses of the process and its machine, and tests use a fake. Not
 * thread-safe.
 */
public interface StallOrigins {

  /**
   * Announces when the next measurement starts, and that the previous one has finished. From that
   * time until the next call, a measurement is assumed to be in progress.
   *
   * @param tick the start time on the monotonic clock, in nanoseconds
   */
  void expect(long tick);

  /** Announces that nothing is measured until {@link #expect} is called again. */
  void expectNothing();

  /** Records the state of the CPUs before a measurement. */
  void mark();

  /**
   * Returns the origin of a stall. May wait briefly for the latest observations.
   *
   * @param startNanos the start of the stall, a nanoTime value shortly after the last {@link #mark}
   * @param endNanos the end of the stall, a nanoTime value that has just passed
   */
  StallOrigin originOf(long startNanos, long endNanos);
}
