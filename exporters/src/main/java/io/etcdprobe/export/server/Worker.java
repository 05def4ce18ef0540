package io.etcdprobe.export.server;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs CPU-intensive tasks on one daemon thread with a short queue. Tasks are rejected when the
 * queue is full. The thread exits after one idle minute.
 */
final class Worker implements AutoCloseable {

  private static final Duration IDLE = Duration.ofMinutes(1);

  private final ThreadPoolExecutor executor;

  Worker(String name, int queueCapacity) {
    executor =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE.toMillis(),
            TimeUnit.MILLISECONDS,
            new ArrayBlockingQueue<>(queueCapacity),
            Thread.ofPlatform().daemon().name(name).factory());
    executor.allowCoreThreadTimeOut(true);
  }

  /**
   * Queues a task.
   *
   * @throws java.util.concurrent.RejectedExecutionException if the queue is full
   */
  <T> FutureTask<T> submit(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    executor.execute(task);
    return task;
  }

  /**
   * Removes a task from the queue when its result is no longer needed. A running task is not
   * stopped.
   */
  void withdraw(FutureTask<?> work) {
    executor.remove(work);
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
