package io.etcdprobe.fsync.disk;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a file system call on a separate thread, because a disk or file server may hang on the very
 * first call. If the caller stops waiting, the call keeps running until the process exits.
 *
 * @param <T> the result type
 */
final class GuardedCall<T> {

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private final FutureTask<T> task;
  private final long startNanos = System.nanoTime();

  /** Starts the call, which must not return null. */
  GuardedCall(Callable<T> call) {
    task = new FutureTask<>(call);
    Thread.ofPlatform().daemon().name("disk-open").start(task);
  }

  /** Returns the start of the call as a nanoTime value. */
  long startNanos() {
    return startNanos;
  }

  /**
   * Waits for the result of the call. Returns null if the call does not finish in time.
   *
   * @param timeout the maximum time to wait, counted from the start of the call
   * @param stopped tells whether the user asked to stop the run
   * @param grace the maximum time to keep waiting after the user asked to stop
   * @throws ExecutionException if the call throws an exception
   */
  @Nullable T await(Duration timeout, BooleanSupplier stopped, Duration grace)
      throws ExecutionException, InterruptedException {
    long deadline = startNanos + timeout.toNanos();
    boolean ends = false;
    while (deadline - System.nanoTime() > 0) {
      try {
        return task.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException underWay) {
        long sooner = System.nanoTime() + grace.toNanos();
        if (!ends && stopped.getAsBoolean()) {
          ends = true;
          deadline = sooner - deadline < 0 ? sooner : deadline;
        }
      }
    }
    return null;
  }
}
