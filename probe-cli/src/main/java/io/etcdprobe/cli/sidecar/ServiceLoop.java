package io.etcdprobe.cli.sidecar;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The main loop of a sidecar, for one cluster or a fleet. An unexpected exception in a step is
 * logged and does not end the loop. Any thread may request a stop or a reload, and both interrupt
 * the wait for the next step.
 */
final class ServiceLoop {
  /** One iteration of the main loop. */
  interface Step {
    /**
     * Runs one iteration. {@code reload} is true if a reload was requested since the previous one.
     */
    void take(boolean reload);
  }

  final EvaluationTimer timer = new EvaluationTimer(System::nanoTime);
  private final AtomicBoolean reload = new AtomicBoolean();
  private volatile boolean stopping;

  /**
   * Runs steps until a stop is requested.
   *
   * @param intervalNanos supplies the interval to the next step, and is read after each step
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
