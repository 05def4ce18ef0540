package io.etcdprobe.fsync.host.look;

import io.etcdprobe.core.look.Seen;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reads on another thread, because a call into a file system can block forever. */
public final class TimeLimit {

  private TimeLimit() {}

  /** Returns what the reader saw, {@link Seen#TIMED_OUT} if it hangs, or null if it failed. */
  public static @Nullable Seen read(Duration limit, Callable<@Nullable Seen> reader)
      throws InterruptedException {
    return read(limit, reader, Seen.TIMED_OUT);
  }

  /** Returns what the reader saw, the given value if it hangs, or null if it failed. */
  public static <T> @Nullable T read(
      Duration limit, Callable<@Nullable T> reader, @Nullable T timedOut)
      throws InterruptedException {
    FutureTask<@Nullable T> task = new FutureTask<>(reader);
    Thread.ofPlatform().daemon().name("look").start(task);
    try {
      return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException hangs) {
      task.cancel(true);
      return timedOut;
    } catch (ExecutionException unreadable) {
      return null;
    }
  }
}
