package io.etcdprobe.watch.live.polling;

import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures pauses of this process by wake-up delays: of all polling threads, and optionally of a
 * thread that sleeps 25 ms at a time.
 */
public final class SchedulingDelay implements AutoCloseable {

  private static final long SLEEP_NANOS = 25_000_000;

  private final Deque<ProbeDelay> delays = new ArrayDeque<>();
  private final SleepClock clock;
  private @Nullable Thread thread;

  /** The next wake-up of this thread, a nanoTime tick. */
  private long wakes;

  private volatile boolean closed;

  SchedulingDelay(SleepClock clock) {
    this.clock = clock;
  }

  /** Starts the separate thread. Call it once. */
  public synchronized void start() {
    wakes = clock.nanoTime() + SLEEP_NANOS;
    thread = clock.start(Thread.ofPlatform().daemon().name("own-delay"), this::run);
  }

  private void run() {
    try {
      while (!closed) {
        long due = next();
        clock.sleep(SLEEP_NANOS);
        woke(due, clock.nanoTime());
      }
    } catch (InterruptedException ended) {
      // Closing.
    }
  }

  private synchronized long next() {
    wakes = clock.nanoTime() + SLEEP_NANOS;
    return wakes;
  }

  /**
   * A thread has slept until now.
   *
   * @param due when it should have woken, a nanoTime tick like {@code now}
   */
  void woke(long due, long now) {
    if (now - due >= ProbeDelay.SHORTEST_NANOS) {
      note(now, now - due);
    }
  }

  private synchronized void note(long now, long late) {
    forget(now);
    // After a pause a thousand threads wake late. The longest delay counts for all.
    while (!delays.isEmpty() && delays.getLast().startNanos() - (now - late) >= 0) {
      delays.removeLast();
    }
    delays.addLast(new ProbeDelay(now, late));
  }

  private void forget(long now) {
    while (!delays.isEmpty() && now - delays.getFirst().endNanos() > ProbeDelay.KEPT_NANOS) {
      delays.removeFirst();
    }
  }

  /** Returns the recent delays, oldest first. */
  public synchronized List<ProbeDelay> recent(long now) {
    forget(now);
    return List.copyOf(delays);
  }

  /**
   * The longest pause within a period, nanoseconds. Includes one that has not ended yet, if the
   * separate thread runs.
   *
   * @param from a nanoTime tick within the last minute, like {@code to}
   */
  public synchronized long within(long from, long to) {
    long longest = thread == null ? 0 : Math.min(to - wakes, to - from);
    for (ProbeDelay delay : delays) {
      long begin = Math.min(delay.nanos(), delay.endNanos() - from);
      long end = Math.max(0, delay.endNanos() - to);
      longest = Math.max(longest, begin - end);
    }
    return Math.max(0, longest);
  }

  /** Whether an answer took longer than this, even without the pauses of this process. */
  public boolean late(ReadResult<?> answer, long nanos) {
    long later = answer.nanos() - nanos;
    return later >= 0 && later >= within(answer.startNanos(), answer.endNanos());
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
