package io.etcdprobe.cli.defrag;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets a signal end the wait for a blocking call. */
final class Interruptible {

  private static final long POLL_MILLIS = 50;

  private Interruptible() {}

  /** Returns the call's result, or null if {@code stop} is counted down first. The call goes on. */
  static <T> @Nullable T get(Supplier<T> call, CountDownLatch stop) throws InterruptedException {
    CompletableFuture<T> result =
        CompletableFuture.supplyAsync(call, Thread.ofPlatform().daemon().name("defrag")::start);
    while (!result.isDone()) {
      if (stop.await(POLL_MILLIS, TimeUnit.MILLISECONDS) && !result.isDone()) {
        return null;
      }
    }
    return result.join();
  }
}
