package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.stall.StallOrigin;

/**
 * Determines the origin of a stall: the disk, this process or the host. {@link PauseWatch} does so
 * from pauses of the process and its machine; tests use a scripted one. Use from one thread.
 */
public interface StallOrigins {

  /**
   * Announces that a measurement begins at a tick. The measurement before it is over. Until the
   * next call, a measurement is assumed to be under way from that tick on.
   *
   * @param tick of the monotonic clock, nanoseconds
   */
  void expect(long tick);

  /** Announces that nothing is measured until {@link #expect} is called again. */
  void expectNothing();

  /** Records the state of the processors before a measurement. */
  void mark();

  /**
   * Returns the origin of a stall. May wait briefly for the latest observations.
   *
   * @param startNanos a tick shortly after the last {@link #mark}
   * @param endNanos a tick that has just passed
   */
  StallOrigin originOf(long startNanos, long endNanos);
}
