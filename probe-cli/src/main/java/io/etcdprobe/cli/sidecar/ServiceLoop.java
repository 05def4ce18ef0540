package io.etcdprobe.cli.sidecar;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The main loop of a sidecar, for one cluster or for many. A defect in a step is logged and does
 * not end it. Any thread may request a stop or a reload; both end the wait for the next step.
 */
final class ServiceLoop {
  /** The work between two waits. */
  interface Step {
    /** Takes the step; {@code reload} is whether a reload was requested since the last one. */
    void take(boolean reload);
  }

  final EvaluationTimer timer = new EvaluationTimer(System::nanoTime);
  private final AtomicBoolean reload = new AtomicBoolean();
  private volatile boolean stopping;

  /**
   * Takes steps until a stop is requested.
   *
   * @param intervalNanos from one step to the next, read after each
   */
  void run(Step step, LongSupplier intervalNanos, NoticeLog log) throws InterruptedException {
    while (!stopping) {
      try {
        step.take(reload.getAndSet(false));
      } catch (RuntimeException defect) {
        log.write("defect", "internal error (please report this bug): " + defect);
      }
      log.tick();
      timer.await(intervalNanos.getAsLong());
    }
    log.write("end", "shutting down");
  }

  void requestStop() {
    stopping = true;
    timer.wake();
  }

  void requestReload() {
    reload.set(true);
    timer.wake();
  }
}
