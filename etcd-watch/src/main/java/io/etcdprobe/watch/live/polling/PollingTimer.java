package io.etcdprobe.watch.live.polling;

import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the requests to one source: the first at once, the second after a random part of the
 * interval, then at the interval. So sources that start together are not polled together.
 *
 * <p>A source that took longer than its interval is due at once. Missed requests are not made up
 * for. After a pause of the whole process, every source is overdue at the same moment, so each gets
 * a new random time.
 */
final class PollingTimer {

  /** Rules compare several recent results, so a source that was idle delivers them in a hurry. */
  private static final int CATCH_UP_REQUESTS = 2;

  private static final long CATCH_UP_NANOS = 1_000_000_000L;

  private final SourceInterval interval;
  private final LongUnaryOperator random;
  private final @Nullable PollingRounds rounds;
  private long due;
  private boolean postponed;
  private int catchUp;

  /**
   * @param now of the monotonic clock, nanoseconds
   * @param rounds of polling while nothing is unusual; null for none
   * @param random gives a number from 0 up to but not including its argument
   */
  PollingTimer(
      long now, SourceInterval interval, @Nullable PollingRounds rounds, LongUnaryOperator random) {
    this.interval = interval;
    this.rounds = rounds;
    this.random = random;
    this.due = now - random.applyAsLong(interval.nanos());
  }

  /** Nanoseconds until the source is due; 0 or less if it is due. */
  long left(long now) {
    return due - now;
  }

  /**
   * The caller has slept until now. If that is an interval too late, a new random time is picked.
   */
  void woke(long now) {
    if (now - due >= interval.nanos()) {
      due = now + random.applyAsLong(interval.nanos());
    }
  }

  /**
   * The quiet period has ended. If the source is due later than in an interval, a random time
   * within it is picked. One that is polled in rounds has waited longer, and is due in a quarter of
   * it. One that was {@linkplain #idle idle} is due at once, because its last result is old.
   */
  void hurry(long now) {
    if (postponed) {
      postponed = false;
      catchUp = CATCH_UP_REQUESTS;
      dueBy(now);
    }
    if (due - now > interval.nanos()) {
      due = now + random.applyAsLong(interval.nanos() / (rounds == null ? 1 : 4));
    }
  }

  /** Stretches the quiet interval that has just begun to the idle interval. */
  void idle() {
    postponed = interval.idles();
    due += interval.idleNanos() - interval.quietNanos();
  }

  /** The source is due at this time at the latest. */
  void dueBy(long at) {
    due = at - due < 0 ? at : due;
  }

  /**
   * The source has answered or failed.
   *
   * @param quiet whether nothing is unusual
   */
  void ended(long now, boolean quiet) {
    postponed = false;
    if (quiet && rounds != null) {
      due = rounds.next(now, interval.rounds()) + random.applyAsLong(PollingRounds.SPREAD_NANOS);
      return;
    }
    due += quiet ? interval.quietNanos() : interval.nanos();
    if (due - now < 0) {
      due = now;
    }
    if (catchUp > 0) {
      catchUp--;
      dueBy(now + CATCH_UP_NANOS);
    }
  }
}
