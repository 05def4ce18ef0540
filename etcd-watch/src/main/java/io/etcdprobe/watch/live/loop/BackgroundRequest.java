package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** A rare request that runs in a background thread, one at a time. Use it from one thread. */
final class BackgroundRequest<T> {

  private final SleepClock clock;
  private @Nullable Thread thread;
  private volatile boolean running;
  private volatile @Nullable ReadResult<T> latest;
  private long startedAt;

  BackgroundRequest(SleepClock clock) {
    this.clock = clock;
  }

  /**
   * Starts the request unless it is running or its latest result is recent enough.
   *
   * @param answerNanos how long a response is recent enough
   * @param failureNanos the same for a failure
   */
  void refresh(long answerNanos, long failureNanos, Callable<ReadResult<T>> request) {
    if (running || !olderThan(answerNanos, failureNanos)) {
      return;
    }
    running = true;
    startedAt = clock.nanoTime();
    thread =
        clock.start(
            Thread.ofVirtual().name("inspection"),
            () -> {
              try {
                latest = MemberSampler.guarded(clock, request);
              } catch (InterruptedException closed) {
                // The watch has ended.
              } finally {
                running = false;
              }
            });
  }

  private boolean olderThan(long answerNanos, long failureNanos) {
    ReadResult<T> last = latest;
    return last == null || clock.nanoTime() - startedAt >= (last.ok() ? answerNanos : failureNanos);
  }

  boolean running() {
    return running;
  }

  /** Returns the latest result; null before the first one. */
  @Nullable ReadResult<T> latest() {
    return latest;
  }

  /** Returns the latest response; null before the first one, and after a failure. */
  @Nullable T answer() {
    ReadResult<T> last = latest;
    return last == null ? null : last.answer();
  }

  void cancel() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
