package io.etcdprobe.watch.timer;

import io.etcdprobe.core.common.timing.NanoClock;
import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A monotonic clock that threads can sleep on. The watch uses one such clock for everything,
 * normally {@link #SYSTEM}. Tests use a clock on which hours pass in milliseconds. The test clock
 * must track which threads are awake, so threads are started and woken through the clock.
 */
public interface SleepClock extends NanoClock {

  /** Returns the wall-clock time that goes with this clock, for timestamps. */
  Instant instant();

  /** Returns a random delay from 0 to just below {@code nanos}, to spread requests over time. */
  long jitter(long nanos);

  /** The real clock of this machine. */
  SleepClock SYSTEM = new SystemClock();

  /** Starts a thread that will sleep on this clock. */
  Thread start(Thread.Builder thread, Runnable task);

  /**
   * Sleeps for up to the given time. The thread may wake up early, either spuriously or because
   * another thread {@linkplain #wake wakes} it.
   *
   * @param nanos the sleep time in nanoseconds. The method returns immediately if it is 0 or less.
   * @param shouldSleep whether the thread should still sleep. This condition is checked just before
   *     sleeping. Another thread can therefore make it false and then call {@code wake}, and the
   *     wake-up is never lost.
   * @throws InterruptedException if the thread is interrupted before or during the sleep
   */
  void nap(long nanos, BooleanSupplier shouldSleep) throws InterruptedException;

  /**
   * Wakes a thread that was started through this clock and is sleeping in {@code nap}. Does nothing
   * if the thread is awake.
   */
  void wake(Thread sleeper);

  /**
   * Sleeps for the full given time, without waking up early.
   *
   * @param nanos the sleep time in nanoseconds. The method returns immediately if it is 0 or less.
   * @throws InterruptedException if the thread is interrupted before or during the sleep
   */
  default void sleep(long nanos) throws InterruptedException {
    long due = nanoTime() + nanos;
    long left = nanos;
    do {
      nap(left, () -> true);
      left = due - nanoTime();
    } while (left > 0);
  }

  /**
   * Lets other threads that are waiting for this CPU run first. Only the real clock does, because
   * on a busy CPU each call costs a time slice for each of them.
   */
  default void yieldCpu() {}

  /** The real clock. It reads {@code System.nanoTime} and parks threads to make them sleep. */
  final class SystemClock implements SleepClock {

    private SystemClock() {}

    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    public Instant instant() {
      return Instant.now();
    }

    @Override
    public long jitter(long nanos) {
      return ThreadLocalRandom.current().nextLong(nanos);
    }

    @Override
    public Thread start(Thread.Builder thread, Runnable task) {
      return thread.start(task);
    }

    @Override
    public void nap(long nanos, BooleanSupplier shouldSleep) throws InterruptedException {
      Thread sleeper = Thread.currentThread();
      if (nanos > 0 && !sleeper.isInterrupted()) {
        if (sleeper.isVirtual()) {
          napByTimer(sleeper, nanos, shouldSleep);
        } else if (shouldSleep.getAsBoolean()) {
          LockSupport.parkNanos(this, nanos);
        }
      }
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }

    private static void napByTimer(Thread sleeper, long nanos, BooleanSupplier shouldSleep) {
      long due = System.nanoTime() + nanos;
      Future<?> waking = Timer.after(nanos, () -> LockSupport.unpark(sleeper));
      if (shouldSleep.getAsBoolean()) {
        LockSupport.park(waking);
      }
      if (due - System.nanoTime() > 0) {
        waking.cancel(false);
      }
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // Only a hint. Correctness does not depend on it.
    public void yieldCpu() {
      Thread.yield();
    }

    @Override
    public void wake(Thread sleeper) {
      LockSupport.unpark(sleeper);
    }
  }
}
