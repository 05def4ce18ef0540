package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.fsync.posix.Posix;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * Records the wake-up delays of a {@link PauseMeter} in a histogram, without allocating.
 *
 * <p>A delay can come from a garbage collection, a JVM safepoint, a busy CPU, or a hypervisor that
 * ran another guest. The meter does not distinguish these causes. A stalled disk does not delay the
 * meter. A delay does not prove that the thread that measures the disk was delayed too, because
 * that thread may run on another CPU.
 *
 * <p>The delay excludes the sleep. It includes the inaccuracy of the kernel's timer, which is about
 * 10µs to 100µs.
 */
public final class PauseHistogram implements AutoCloseable {

  /**
   * Length of one sleep during a disk test. A pause that starts and ends within one sleep is
   * missed, but shorter sleeps would disturb a small machine. This is precise enough, because the
   * stalls that matter are 20 times as long (100ms).
   */
  private static final long SLEEP_NANOS = 5_000_000;

  private final LatencyRecorder recorder = new LatencyRecorder();
  private final PauseMeter meter;
  private volatile boolean reset;

  PauseHistogram(PauseLog hiccups) {
    this(SLEEP_NANOS, hiccups::woke);
  }

  private PauseHistogram(long sleepNanos, PauseMeter.Listener also) {
    meter =
        new PauseMeter(
            now -> sleepNanos,
            (due, now) -> {
              note(now - due);
              also.woke(due, now);
            });
  }

  /** Starts recording with the kernel's default timer accuracy. */
  public static PauseHistogram started(Duration sleep) {
    PauseHistogram started = new PauseHistogram(sleep.toNanos(), (due, now) -> {});
    started.meter.start(Thread.Builder::start);
    return started;
  }

  void start() {
    meter.start((thread, loop) ->
        thread.start(() -> {
          Posix.minimizeTimerSlack();
          loop.run();
        }));
  }

  /**
   * Discards the recorded wake-up delays. This takes effect when the meter's thread next wakes up.
   * The start and end times of pauses are kept, because a pause may overlap the first measured
   * operation.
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

  /** Returns the delays in nanoseconds. Only one thread may call this method. */
  public Histogram soFar() {
    recorder.takeInterval();
    return recorder.total();
  }

  /** Stops the meter and returns the distribution of delays. */
  LatencyProfile finish() {
    close();
    if (reset) {
      recorder.reset();
    }
    return LatencyProfile.of(soFar(), recorder.clamped());
  }

  @Override
  public void close() {
    meter.closeAndWait();
  }
}
