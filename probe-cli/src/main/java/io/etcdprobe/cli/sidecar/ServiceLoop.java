package io.etcdprobe.cli.sidecar;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The main loop of a sidecar. An unexpected exception in a step is logged, and the loop continues.
 * Any thread may request a stop or a reload. The loop then stops waiting for its next step.
 */
final class ServiceLoop {
  /** One iteration of the main loop. */
  interface Step {
    /**
     * Runs one iteration. {@code reload} is true if a reload was requested since the previous
     * iteration.
     */
    void take(boolean reload) throws InterruptedException;
  }

  final EvaluationTimer timer = new EvaluationTimer(System::nanoTime);
  private final AtomicBoolean reload = new AtomicBoolean();
  private volatile boolean stopping;

  /**
   * Repeats the step until a stop is requested.
   *
   * @param intervalNanos supplies the time between steps. It is called after each step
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
