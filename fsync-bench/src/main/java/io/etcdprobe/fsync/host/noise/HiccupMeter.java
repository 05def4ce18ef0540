package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.fsync.posix.Posix;

/**
 * Measures the wake-up delay of a thread that only sleeps, five milliseconds at a time (jHiccup's
 * method).
 *
 * <p>Any thread of this process would have been as late at that moment: because of a garbage
 * collection, a safepoint, a busy processor, or a hypervisor that ran another guest. The meter does
 * not distinguish these causes. The measuring thread, on another processor, may not have been late.
 * A stalled disk does not delay this thread. The requested sleep is subtracted, but the kernel's
 * own inaccuracy (about 10 µs to 100 µs) is not. Allocates nothing per turn.
 */
final class HiccupMeter implements AutoCloseable {

  /**
   * Length of a sleep. Pauses within one sleep are not measured, but each wake-up disturbs a small
   * machine. Relevant stalls are twenty times as long.
   */
  private static final long SLEEP_NANOS = 5_000_000;

  private final LatencyRecorder recorder = new LatencyRecorder();
  private final Sleeper sleeper;
  private volatile boolean reset;

  HiccupMeter(PauseLog hiccups) {
    sleeper = new Sleeper(now -> SLEEP_NANOS, hiccups, Posix::sharpenTimers, this::note);
  }

  void start() {
    sleeper.start();
  }

  /**
   * Discards the delays so far, at the next wake-up. The times of pauses are kept, as one may
   * overlap the first operation.
   */
  void reset() {
    reset = true;
  }

  private void note(long late) {
    if (reset) {
      reset = false;
      recorder.reset();
    }
    recorder.record(Math.max(1, late));
  }

  /** Ends the meter and returns the distribution of delays. */
  LatencyProfile finish() {
    close();
    if (reset) {
      recorder.reset();
    }
    recorder.takeInterval();
    return LatencyProfile.of(recorder.total(), recorder.clamped());
  }

  @Override
  public void close() {
    sleeper.close();
  }
}
