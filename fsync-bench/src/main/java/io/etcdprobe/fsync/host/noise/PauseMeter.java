package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.window.ProbeDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Detects pauses of this process. A thread sleeps a few milliseconds at a time and reports how late
 * it wakes up (jHiccup's method). A pause that fits within one sleep is missed. The loop does not
 * allocate.
 */
public final class PauseMeter implements AutoCloseable {

  /** Receives the planned and the actual time of each wake-up, on the meter's thread. */
  @FunctionalInterface
  public interface Listener {
    void woke(long dueNanos, long nowNanos);
  }

  private final NanoClock clock;
  private final LongConsumer park;
  private final LongUnaryOperator period;
  private final Listener listener;
  private volatile @Nullable Thread thread;
  private volatile long due;
  private volatile long awakeAt;

  PauseMeter(LongUnaryOperator period, Listener listener) {
    this(System::nanoTime, LockSupport::parkNanos, period, listener);
  }

  /**
   * Creates a meter on any clock, without starting it.
   *
   * @param park sleeps on that clock, in the manner of {@link LockSupport#parkNanos(long)}
   * @param period returns the length of the next sleep in nanoseconds, given the current time
   */
  public PauseMeter(
      NanoClock clock, LongConsumer park, LongUnaryOperator period, Listener listener) {
    this.clock = clock;
    this.park = park;
    this.period = period;
    this.listener = listener;
    awakeAt = clock.nanoTime();
  }

  /** Starts the meter's thread through {@code starter}. Call this method only once. */
  public void start(BiFunction<Thread.Builder, Runnable, Thread> starter) {
    planSleep();
    thread = starter.apply(Thread.ofPlatform().daemon().name("hiccups"), this::run);
  }

  private void planSleep() {
    long now = clock.nanoTime();
    due = now + period.applyAsLong(now);
  }

  private void run() {
    planSleep();
    while (!Thread.currentThread().isInterrupted()) {
      park.accept(due - clock.nanoTime());
      long now = clock.nanoTime();
      if (now - due >= 0) {
        listener.woke(due, now);
        awakeAt = now;
        planSleep();
      }
    }
  }

  /** Returns the time of the last wake-up that the listener has received. */
  long awakeAt() {
    return awakeAt;
  }

  /** Returns the length of a pause that the listener has not received yet, or 0. */
  public long overdueNanos(long now) {
    Thread running = thread;
    return running == null || running.isInterrupted() ? 0 : Math.max(0, now - due);
  }

  /**
   * Returns the recorded delays, followed by the one that the listener has not received yet. After
   * a pause, other threads can run long before the meter's thread does.
   */
  public List<ProbeDelay> withOverdue(Collection<ProbeDelay> recorded, long now) {
    List<ProbeDelay> delays = new ArrayList<>(recorded);
    long overdue = overdueNanos(now);
    if (overdue >= ProbeDelay.SHORTEST_NANOS) {
      delays.add(new ProbeDelay(now, overdue));
    }
    return delays;
  }

  @Override
  public void close() {
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }

  /** Stops the meter and waits for the listener's last call. */
  void closeAndWait() {
    close();
    Thread running = thread;
    try {
      if (running != null) {
        running.join(Duration.ofSeconds(5));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
