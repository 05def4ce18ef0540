package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.ReadResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest results for one kind of request, oldest first. Results are dropped when there
 * are too many or they are too old, but a minimum number is always kept. This class is thread-safe.
 */
final class RecentResults<T> {

  private static final int AT_LEAST = 16;
  private final int kept;
  private final long keptNanos;
  private final Deque<ReadResult<T>> outcomes = new ArrayDeque<>();

  private @Nullable T lastResponse;

  /** The monotonic time at which the pending request was sent, or null if there is none. */
  private @Nullable Long sentNanos;

  /** The cached result of {@link #all}, or null if the history has changed since. */
  private @Nullable List<ReadResult<T>> copy;

  /**
   * Creates an empty history.
   *
   * @param kept the maximum number of results
   * @param keptNanos the age at which a result is dropped
   */
  RecentResults(int kept, long keptNanos) {
    this.kept = kept;
    this.keptNanos = keptNanos;
  }

  /** Records that a request was sent. The request is pending until its result is added. */
  synchronized void sent(long nowNanos) {
    sentNanos = nowNanos;
  }

  /**
   * Returns how long the pending request has been waiting in nanoseconds, or 0 if there is none.
   */
  synchronized long waitingNanos(long nowNanos) {
    return sentNanos == null ? 0 : Math.max(0, nowNanos - sentNanos);
  }

  synchronized void add(ReadResult<T> outcome) {
    sentNanos = null;
    copy = null;
    while (outcomes.size() >= kept
        || (outcomes.size() >= AT_LEAST
            && outcome.endNanos() - outcomes.getFirst().endNanos() > keptNanos)) {
      outcomes.removeFirst();
    }
    outcomes.addLast(outcome);
    if (outcome.ok()) {
      lastResponse = outcome.answer();
    }
  }

  /** Replaces a timeout with the response that arrived later. The order of the requests stays. */
  synchronized void replace(ReadResult<T> timeout, ReadResult<T> response) {
    copy = all().stream().map(each -> each.equals(timeout) ? response : each).toList();
    outcomes.clear();
    outcomes.addAll(copy);
  }

  /** Takes over the {@link #last} response of an earlier history, unless there is a newer one. */
  void continueFrom(RecentResults<T> earlier) {
    T response = earlier.last();
    synchronized (this) {
      lastResponse = lastResponse == null ? response : lastResponse;
    }
  }

  /** Drops all results. The {@link #last} successful response remains available. */
  synchronized void clear() {
    copy = null;
    outcomes.clear();
  }

  /**
   * Returns all results, oldest first. The same list instance is returned until the history
   * changes.
   */
  synchronized List<ReadResult<T>> all() {
    List<ReadResult<T>> all = copy;
    if (all == null) {
      all = List.copyOf(outcomes);
      copy = all;
    }
    return all;
  }

  /**
   * Returns the last successful response regardless of its age, or null if there has never been
   * one.
   */
  synchronized @Nullable T last() {
    return lastResponse;
  }

  /**
   * Returns the lowest latency among the successful results in nanoseconds, or {@link
   * Long#MAX_VALUE} if there are none.
   */
  synchronized long minLatency() {
    long minLatency = Long.MAX_VALUE;
    for (ReadResult<T> outcome : outcomes) {
      if (outcome.ok()) {
        minLatency = Math.min(minLatency, outcome.nanos());
      }
    }
    return minLatency;
  }

  synchronized @Nullable ReadResult<T> latest() {
    return outcomes.peekLast();
  }

  /** Returns whether the latest request succeeded. */
  boolean answers() {
    ReadResult<T> latest = latest();
    return latest != null && latest.ok();
  }

  /** Returns whether the latest request failed. */
  boolean fails() {
    ReadResult<T> latest = latest();
    return latest != null && !latest.ok();
  }

  /** Drops all but the newest results. */
  synchronized void keepLast(int count) {
    while (outcomes.size() > count) {
      outcomes.removeFirst();
      copy = null;
    }
  }
}
