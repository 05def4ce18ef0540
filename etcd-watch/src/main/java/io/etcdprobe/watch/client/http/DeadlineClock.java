package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.watch.timer.Timer;
import java.util.concurrent.Future;

/** The clock on which a request times out. Tests pass one that they advance themselves. */
interface DeadlineClock extends NanoClock {

  DeadlineClock SYSTEM =
      new DeadlineClock() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public Future<?> after(long nanos, Runnable task) {
          return Timer.after(nanos, task);
        }
      };

  /** Runs a task after a delay in nanoseconds, unless the returned handle is canceled first. */
  Future<?> after(long nanos, Runnable task);
}
