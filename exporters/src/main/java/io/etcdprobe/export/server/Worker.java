package io.etcdprobe.export.server;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * One daemon thread for work that needs processor time, with a short queue; work is refused when
 * the queue is full. The thread ends after a minute without work.
 */
final class Worker implements AutoCloseable {

  private static final Duration IDLE = Duration.ofMinutes(1);

  private final ThreadPoolExecutor executor;

  Worker(String name, int places) {
    executor =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE.toMillis(),
            TimeUnit.MILLISECONDS,
            new ArrayBlockingQueue<>(places),
            Thread.ofPlatform().daemon().name(name).factory());
    executor.allowCoreThreadTimeOut(true);
  }

  /**
   * @throws java.util.concurrent.RejectedExecutionException if the queue is full
   */
  <T> FutureTask<T> submit(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    executor.execute(task);
    return task;
  }

  /**
   * Takes work out of the queue whose result nobody needs any more. Work that has begun goes on.
   */
  void withdraw(FutureTask<?> work) {
    executor.remove(work);
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
