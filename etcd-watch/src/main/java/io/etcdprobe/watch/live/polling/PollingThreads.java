package io.etcdprobe.watch.live.polling;

import io.etcdprobe.watch.live.timer.SleepClock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Polls the sources of one member. Each source has its own interval and its own virtual thread, so
 * that none delays another.
 */
public final class PollingThreads implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;

  /** One request to a source. */
  @FunctionalInterface
  public interface Request {

    /** Makes the request and waits for its result. */
    void send() throws InterruptedException;
  }

  private final SleepClock clock;
  private final String member;
  private final @Nullable PollingRounds rounds;
  private final QuietPeriod quiet;
  private final SchedulingDelay ownDelay;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final Runnable waking = this::wake;
  private volatile boolean closed;

  /**
   * @param member names the threads
   * @param quiet reduces polling while it lasts
   * @param ownDelay learns how late the threads wake
   */
  public PollingThreads(
      SleepClock clock,
      String member,
      PollingPolicy policy,
      QuietPeriod quiet,
      SchedulingDelay ownDelay) {
    this.clock = clock;
    this.member = member;
    this.rounds = policy.rounds();
    this.quiet = quiet;
    this.ownDelay = ownDelay;
    quiet.add(waking);
  }

  /** Polls a source from now on. */
  public void start(String source, SourceInterval interval, Request request) {
    start(source, interval, request, () -> false);
  }

  /**
   * Polls a source from now on.
   *
   * @param soon whether the next request is due within a second at most; evaluated after each
   */
  public void start(String source, SourceInterval interval, Request request, BooleanSupplier soon) {
    threads.add(
        clock.start(
            Thread.ofVirtual().name(member + " " + source),
            () -> {
              try {
                poll(interval, request, soon);
              } catch (InterruptedException ended) {
                // Closing.
              }
            }));
  }

  private void poll(SourceInterval interval, Request request, BooleanSupplier soon)
      throws InterruptedException {
    // The first request is made within half a second, even if the interval is long.
    clock.sleep(random(Math.min(interval.nanos(), SECOND) / 2));
    PollingTimer timer =
        new PollingTimer(clock.nanoTime(), interval, rounds, PollingThreads::random);
    long sent = clock.nanoTime();
    while (!closed) {
      await(timer, sent + interval.rounds() * SECOND);
      sent = clock.nanoTime();
      request.send();
      boolean eased = quiet.ease();
      timer.ended(clock.nanoTime(), eased);
      if (eased && quiet.nothingFound()) {
        timer.idle();
      }
      if (soon.getAsBoolean()) {
        timer.dueBy(clock.nanoTime() + SECOND);
      }
    }
  }

  /**
   * @param dueIfHurrying when the source is due at the latest while all are polled every second
   */
  private void await(PollingTimer timer, long dueIfHurrying) throws InterruptedException {
    while (true) {
      long now = clock.nanoTime();
      boolean quietly = quiet.at(now);
      if (!quietly) {
        timer.hurry(now);
      }
      boolean hurrying = quiet.hurrying(now);
      if (hurrying) {
        timer.dueBy(dueIfHurrying - now < 0 ? now : dueIfHurrying);
      }
      long left = timer.left(now);
      if (left <= 0) {
        return;
      }
      clock.nap(
          left,
          () ->
              quiet.at(clock.nanoTime()) == quietly
                  && quiet.hurrying(clock.nanoTime()) == hurrying);
      long woken = clock.nanoTime();
      ownDelay.woke(now + left, woken);
      timer.woke(woken);
    }
  }

  private static long random(long nanos) {
    return ThreadLocalRandom.current().nextLong(nanos);
  }

  /** Wakes the sleeping threads, which then compute their next time again. */
  private void wake() {
    threads.forEach(clock::wake);
  }

  /** Whether it is closed. */
  public boolean closed() {
    return closed;
  }

  /** Ends polling, also of requests that are under way. */
  @Override
  public void close() {
    closed = true;
    quiet.remove(waking);
    threads.forEach(Thread::interrupt);
  }
}
