package io.etcdprobe.watch.timer;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A clock that the test advances. Threads that sleep on it run one at a time, in the order in which
 * they are due. This makes tests deterministic and lets hours pass in milliseconds.
 *
 * <p>A new or interrupted thread also waits for its turn. The jitter comes from a fixed seed. Use
 * {@code -Dclock.seed=N} to try another one.
 */
public final class ScriptedClock implements SleepClock {

  /**
   * The timeout for tests that use this clock. Its only purpose is to stop a hanging test. It is
   * long because one second of work can take a minute on a busy machine.
   */
  public static final long TEST_SECONDS = 300;

  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

  /** The test fails if a thread runs for this many real seconds without sleeping. */
  private static final long PATIENCE_SECONDS = 30;

  /** Guards all state. Only the test thread waits on it. The others park, to be woken alone. */
  private final Object lock = new Object();

  private final SplittableRandom random = new SplittableRandom(Long.getLong("clock.seed", 0));

  private final Map<Thread, Sleeper> sleepers = new LinkedHashMap<>();
  private final long origin;
  private volatile Duration wallClockError = Duration.ZERO;
  private volatile long passed;
  private int awake;
  private long wakeUps;

  /**
   * The time up to which sleeping threads are woken. It is -1 while the test is not advancing the
   * clock.
   */
  private long end = -1;

  private static final class Sleeper {
    private long due;
    private boolean interrupted;
    private volatile boolean woken;

    private Sleeper(long due) {
      this.due = due;
    }
  }

  /** Creates a clock that starts 20s before its nanosecond value overflows, as a real clock may. */
  public ScriptedClock() {
    this.origin = Long.MAX_VALUE - 20_000_000_000L;
  }

  @Override
  public long nanoTime() {
    return origin + passed;
  }

  /** Returns the wall-clock time of the simulated local machine, which may jump. */
  @Override
  public Instant instant() {
    return correctTime().plus(wallClockError);
  }

  /** Returns the correct wall-clock time, as seen by machines whose clocks never jump. */
  public Instant correctTime() {
    return BEGIN.plusNanos(nanoTime() - origin);
  }

  /**
   * Sets the error of the wall clock. The time jumps, as it does when NTP corrects a clock that was
   * wrong at boot.
   */
  public void setWallClockError(Duration error) {
    wallClockError = error;
  }

  @Override
  public long jitter(long nanos) {
    synchronized (lock) {
      return random.nextLong(nanos);
    }
  }

  @Override
  public Thread start(Thread.Builder builder, Runnable task) {
    synchronized (lock) {
      Sleeper sleeper = new Sleeper(passed);
      Thread thread =
          builder.start(() -> {
            if (awaitTurn(sleeper)) {
              Thread.currentThread().interrupt();
            }
            try {
              task.run();
            } finally {
              sleepsOrEnds();
            }
          });
      sleepers.put(thread, sleeper);
      return thread;
    }
  }

  private void sleepsOrEnds() {
    synchronized (lock) {
      awake--;
      // Wake the next thread directly instead of through the test thread. This saves a thread
      // switch, and on a busy machine each switch must wait for a CPU.
      if (awake == 0 && !wakeNext()) {
        lock.notifyAll();
      }
    }
  }

  @Override
  public void nap(long nanos, BooleanSupplier shouldSleep) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (nanos <= 0) {
      return;
    }
    Thread thread = Thread.currentThread();
    Sleeper sleeper = register(thread, nanos);
    // Do not hold the lock while calling shouldSleep. That call may wait for another thread, and
    // the other thread needs the lock to read this clock.
    boolean sleeps = false;
    try {
      sleeps = shouldSleep.getAsBoolean();
    } finally {
      if (!sleeps) {
        synchronized (lock) {
          sleepers.remove(thread);
        }
      }
    }
    if (sleeps) {
      sleepsOrEnds();
      if (awaitTurn(sleeper)) {
        throw new InterruptedException();
      }
    }
  }

  /** Registers a thread as a sleeper, so that it can be woken even before it starts to sleep. */
  private Sleeper register(Thread thread, long nanos) {
    synchronized (lock) {
      Sleeper sleeper = new Sleeper(passed + nanos);
      sleepers.put(thread, sleeper);
      return sleeper;
    }
  }

  /** Parks until the clock wakes this thread. Returns and clears the thread's interrupt status. */
  private boolean awaitTurn(Sleeper sleeper) {
    while (!sleeper.woken) {
      LockSupport.park(this);
      if (Thread.currentThread().isInterrupted()) {
        // With the lock, next() sees the interrupt either in the thread or in the sleeper.
        synchronized (lock) {
          sleeper.interrupted = Thread.interrupted();
        }
      }
    }
    return Thread.interrupted() || sleeper.interrupted;
  }

  @Override
  public void wake(Thread thread) {
    synchronized (lock) {
      Sleeper sleeper = sleepers.get(thread);
      if (sleeper != null) {
        sleeper.due = Math.min(sleeper.due, passed);
      }
    }
  }

  /** Advances the clock and runs the threads that become due. */
  public void run(long nanos) {
    synchronized (lock) {
      end = passed + nanos;
      do {
        awaitAllAsleep();
      } while (wakeNext());
      passed = end;
      end = -1;
    }
  }

  /** Wakes the thread that is due first. Returns false if no thread is due by {@link #end}. */
  private boolean wakeNext() {
    Map.Entry<Thread, Sleeper> next = next();
    if (next == null || next.getValue().due > end) {
      return false;
    }
    Sleeper sleeper = next.getValue();
    sleepers.remove(next.getKey());
    passed = Math.max(passed, sleeper.due);
    sleeper.woken = true;
    awake++;
    wakeUps++;
    LockSupport.unpark(next.getKey());
    return true;
  }

  /** Advances the clock until the condition is true. Fails the test after {@code atMostNanos}. */
  public void runUntil(String what, long atMostNanos, BooleanSupplier condition) {
    for (long step = 10_000_000, left = atMostNanos; !condition.getAsBoolean(); left -= step) {
      if (left <= 0) {
        throw new AssertionError("timed out after " + atMostNanos / 1e9 + " s: " + what);
      }
      run(step);
    }
  }

  /** Advances the clock without running any thread, as if the whole process were paused. */
  public void pauseProcess(long nanos) {
    run(0);
    synchronized (lock) {
      passed += nanos;
    }
  }

  private Map.@Nullable Entry<Thread, Sleeper> next() {
    Map.Entry<Thread, Sleeper> next = null;
    for (Map.Entry<Thread, Sleeper> entry : sleepers.entrySet()) {
      Sleeper sleeper = entry.getValue();
      if (sleeper.interrupted || entry.getKey().isInterrupted()) {
        sleeper.due = Math.min(sleeper.due, passed);
      }
      if (next == null || sleeper.due < next.getValue().due) {
        next = entry;
      }
    }
    return next;
  }

  private void awaitAllAsleep() {
    try {
      while (awake > 0) {
        long before = wakeUps;
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        TimeUnit.SECONDS.timedWait(lock, PATIENCE_SECONDS);
        if (awake > 0 && System.nanoTime() - deadline >= 0 && wakeUps == before) {
          throw new AssertionError(awake + " threads are still running instead of sleeping");
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", interrupted);
    }
  }
}
