package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.ReadResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest results of one source, oldest first, up to a maximum number. Old results are dropped,
 * except the last ones. Any thread may use it.
 */
final class History<T> {

  private static final int AT_LEAST = 16;

  private final int atLeast;
  private final int kept;
  private final long keptNanos;
  private final Deque<ReadResult<T>> outcomes = new ArrayDeque<>();

  private @Nullable T lastAnswer;

  /** When the request in progress was sent, monotonic; null if there is none. */
  private @Nullable Long sentNanos;

  /** The last result of {@link #all}; null if an outcome came since. */
  private @Nullable List<ReadResult<T>> copy;

  /**
   * @param kept how many at most
   * @param keptNanos age from which an outcome is dropped
   */
  History(int kept, long keptNanos) {
    this(kept, keptNanos, AT_LEAST);
  }

  /**
   * @param atLeast how many stay, however old
   */
  History(int kept, long keptNanos, int atLeast) {
    this.atLeast = atLeast;
    this.kept = kept;
    this.keptNanos = keptNanos;
  }

  /** Notes that a request was sent. It is in progress until its result is added. */
  synchronized void sent(long nowNanos) {
    sentNanos = nowNanos;
  }

  /** Returns for how long the request in progress has waited, in nanoseconds; 0 without one. */
  synchronized long waitingNanos(long nowNanos) {
    return sentNanos == null ? 0 : Math.max(0, nowNanos - sentNanos);
  }

  synchronized void add(ReadResult<T> outcome) {
    sentNanos = null;
    copy = null;
    while (outcomes.size() >= kept
        || (outcomes.size() >= atLeast
            && outcome.endNanos() - outcomes.getFirst().endNanos() > keptNanos)) {
      outcomes.removeFirst();
    }
    outcomes.addLast(outcome);
    if (outcome.ok()) {
      lastAnswer = outcome.answer();
    }
  }

  /** Drops all outcomes, but still knows the {@link #last} answer. */
  synchronized void clear() {
    copy = null;
    outcomes.clear();
  }

  /** All outcomes. Returns the same list until another outcome comes. */
  synchronized List<ReadResult<T>> all() {
    List<ReadResult<T>> all = copy;
    if (all == null) {
      all = List.copyOf(outcomes);
      copy = all;
    }
    return all;
  }

  /** The last answer, however old; null if there was never one. */
  synchronized @Nullable T last() {
    return lastAnswer;
  }

  /**
   * The shortest time that a kept answer took, nanoseconds; {@link Long#MAX_VALUE} if there is
   * none.
   */
  synchronized long quickest() {
    long quickest = Long.MAX_VALUE;
    for (ReadResult<T> outcome : outcomes) {
      if (outcome.ok()) {
        quickest = Math.min(quickest, outcome.nanos());
      }
    }
    return quickest;
  }

  synchronized @Nullable ReadResult<T> latest() {
    return outcomes.peekLast();
  }

  /** Whether the latest outcome is an answer. */
  boolean answers() {
    ReadResult<T> latest = latest();
    return latest != null && latest.ok();
  }

  /** Whether the latest outcome is a failure. */
  boolean fails() {
    ReadResult<T> latest = latest();
    return latest != null && !latest.ok();
  }
}
