package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Provides queries over lists of results that are ordered by time, oldest first. */
public final class Lookback {

  public static final long SECOND = 1_000_000_000L;

  /**
   * The longest expected time between two responses from a regularly polled member. It is the
   * longest polling interval (8s) plus the default timeout (2s).
   */
  public static final long POLL_NANOS = 10 * SECOND;

  private Lookback() {}

  /** Returns the last successful response regardless of its age, or null if there is none. */
  public static <T> @Nullable T last(List<ReadResult<T>> outcomes) {
    for (int i = outcomes.size() - 1; i >= 0; i--) {
      if (outcomes.get(i).ok()) {
        return outcomes.get(i).answer();
      }
    }
    return null;
  }

  /** Returns the response to the last request, or null if that request failed or is too old. */
  public static <T> @Nullable T fresh(List<ReadResult<T>> outcomes, long now) {
    if (outcomes.isEmpty()) {
      return null;
    }
    ReadResult<T> last = outcomes.getLast();
    return now - last.endNanos() <= Thresholds.FRESH_NANOS ? last.answer() : null;
  }

  /** Returns the results of the requests that ended within the last {@code nanos}. */
  public static <T> List<ReadResult<T>> within(List<ReadResult<T>> outcomes, long now, long nanos) {
    int first = outcomes.size();
    while (first > 0 && now - outcomes.get(first - 1).endNanos() <= nanos) {
      first--;
    }
    return outcomes.subList(first, outcomes.size());
  }

  /** Returns the successful responses that arrived within the last {@code nanos}. */
  public static <T> List<T> responses(List<ReadResult<T>> outcomes, long now, long nanos) {
    List<T> responses = new ArrayList<>();
    for (ReadResult<T> outcome : within(outcomes, now, nanos)) {
      T answer = outcome.answer();
      if (answer != null) {
        responses.add(answer);
      }
    }
    return responses;
  }

  /**
   * Returns how long requests have been failing without interruption, in nanoseconds. The time
   * starts when the first of the failed requests was sent. Returns 0 if the last request succeeded.
   * Authentication and authorization errors do not count as failures.
   */
  public static <T> long failing(List<ReadResult<T>> outcomes, long now) {
    long since = now;
    for (int i = outcomes.size() - 1; i >= 0 && fails(outcomes.get(i)); i--) {
      since = outcomes.get(i).startNanos();
    }
    return now - since;
  }

  /**
   * Returns how long requests have been timing out without interruption, in nanoseconds. Returns 0
   * if the last request succeeded. Also returns 0 if the last request was refused or aborted,
   * because it is unknown how long it would have waited.
   */
  public static <T> long timingOutNanos(List<ReadResult<T>> outcomes, long now) {
    long since = now;
    for (int i = outcomes.size() - 1; i >= 0; i--) {
      ReadError error = outcomes.get(i).error();
      if (error == null || error.kind() != ReadError.Kind.TIMEOUT) {
        break;
      }
      since = outcomes.get(i).startNanos();
    }
    return now - since;
  }

  /**
   * Returns whether an etcd process is starting. A starting process reads its log and waits for its
   * peers. The starting period begins when a connection cannot be made. It ends {@code nanos} after
   * the first successful response.
   */
  public static <T> boolean startedWithin(List<ReadResult<T>> outcomes, long now, long nanos) {
    ReadResult<T> refused = null;
    ReadResult<T> answered = null;
    for (ReadResult<T> outcome : outcomes) {
      ReadError error = outcome.error();
      if (error != null && error.unconnected()) {
        refused = outcome;
        answered = null;
      } else if (answered == null && outcome.ok()) {
        answered = outcome;
      }
    }
    return refused != null && (answered == null || now - answered.endNanos() <= nanos);
  }

  /**
   * Returns how many of the latest requests failed in a row. Authentication and authorization
   * errors do not count as failures.
   */
  public static <T> int failures(List<ReadResult<T>> outcomes) {
    int failures = 0;
    for (int i = outcomes.size() - 1; i >= 0 && fails(outcomes.get(i)); i--) {
      failures++;
    }
    return failures;
  }

  private static <T> boolean fails(ReadResult<T> outcome) {
    ReadError error = outcome.error();
    return error != null && !error.refusal();
  }

  /** Returns whether the last request is recent and failed authentication or authorization. */
  public static <T> boolean accessDenied(List<ReadResult<T>> outcomes, long now) {
    ReadError error = outcomes.isEmpty() ? null : outcomes.getLast().error();
    return error != null
        && error.refusal()
        && now - outcomes.getLast().endNanos() <= Thresholds.FRESH_NANOS;
  }

  /**
   * Returns whether a quorum confirmed the read. A permission error counts as confirmed, because
   * etcd checks permissions only after the quorum has confirmed the read.
   */
  public static boolean reachedQuorum(ReadResult<Long> read) {
    ReadError error = read.error();
    return error == null || error.kind() == ReadError.Kind.FORBIDDEN;
  }

  /**
   * Returns whether the latest write or linearizable read is recent and was confirmed by a quorum.
   * A permission error counts as confirmed, because etcd checks permissions only after the quorum
   * has confirmed the request (v3_server.go, Range; apply_auth.go, Put).
   */
  public static boolean reachedQuorum(List<ReadResult<Long>> outcomes, long now) {
    ReadError error = outcomes.isEmpty() ? null : outcomes.getLast().error();
    return error == null
        ? fresh(outcomes, now) != null
        : error.kind() == ReadError.Kind.FORBIDDEN && accessDenied(outcomes, now);
  }

  /** Returns the duration of the fastest successful request, in nanoseconds. */
  public static <T> OptionalLong fastest(List<ReadResult<T>> outcomes) {
    long fastest = Long.MAX_VALUE;
    for (ReadResult<T> outcome : outcomes) {
      fastest = outcome.ok() ? Math.min(fastest, outcome.nanos()) : fastest;
    }
    return fastest == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(fastest);
  }

  /** Returns the median duration of the requests in nanoseconds, or 0 if there are none. */
  public static <T> long median(List<ReadResult<T>> outcomes) {
    long[] times = new long[outcomes.size()];
    Arrays.setAll(times, i -> outcomes.get(i).nanos());
    Arrays.sort(times);
    return times.length == 0 ? 0 : times[times.length / 2];
  }

  /**
   * One polling interval, with the events that a histogram recorded in it.
   *
   * @param fromNanos when the metrics at the start of the interval were requested
   * @param toNanos when the metrics at the end of the interval arrived
   */
  public record Step(long fromNanos, long toNanos, Buckets events) {}

  /**
   * Returns the events that a histogram recorded within the last {@code nanos}, or null if unknown.
   * A polling interval in which etcd restarted is excluded.
   */
  public static @Nullable Buckets growth(MemberWindow member, String family, long now, long nanos) {
    return sum(steps(member, family, now, nanos));
  }

  /**
   * Estimates how long the slowest event in one polling interval took. For this, the method needs
   * to know how long a normal event takes. It uses the average from the last minute, counting only
   * the intervals in which all events were much faster than the slowest event.
   *
   * @return the duration in the histogram's unit
   */
  public static double slowest(MemberWindow member, String family, long now, Step step) {
    double from = step.events().slowestOver();
    if (from == 0) {
      return step.events().slowestAbout();
    }
    double sum = 0;
    long count = 0;
    for (Step other : steps(member, family, now, Thresholds.LONG_WINDOW_NANOS)) {
      if (other.events().slowestOver() < from / Thresholds.OUTLIER_FACTOR) {
        sum += other.events().sum();
        count += other.events().count();
      }
    }
    return step.events().slowestAbout(count < Thresholds.ENOUGH_SAMPLES ? Double.NaN : sum / count);
  }

  /**
   * Returns one histogram with the events of all the given polling intervals, or null if the list
   * is empty.
   */
  public static @Nullable Buckets sum(List<Step> steps) {
    Buckets sum = null;
    for (Step step : steps) {
      sum = sum == null ? step.events : sum.plus(step.events);
    }
    return sum;
  }

  /**
   * Returns what a histogram recorded in the last {@code nanos}, with one {@link Step} per polling
   * interval. Intervals without events are included. An interval in which etcd restarted is
   * excluded.
   */
  public static List<Step> steps(MemberWindow member, String family, long now, long nanos) {
    return steps(member, family, now, nanos, (before, after) -> true);
  }

  /**
   * Returns the polling intervals ({@link #steps}) in which an event may have taken as long as
   * {@code limit}. The method allocates no memory for the many other intervals. This matters
   * because it searches minutes of metrics every second.
   *
   * @param limit the threshold, in the histogram's unit
   */
  public static List<Step> slowSteps(
      MemberWindow member, String family, long now, long nanos, double limit) {
    return steps(
        member,
        family,
        now,
        sinceGap(member.metrics(), now, nanos),
        (before, after) -> after.slowSince(before, limit));
  }

  /**
   * Returns how far back to look, in nanoseconds. This is normally {@code nanos}. But that period
   * may begin in the middle of a long gap between two polls. It is then extended back to the start
   * of the gap. Otherwise a stall that happened during the gap would never be found.
   */
  private static long sinceGap(List<ReadResult<MetricsReading>> pages, long now, long nanos) {
    for (int i = pages.size() - 1; i > 0 && now - pages.get(i).endNanos() <= nanos; i--) {
      long before = pages.get(i - 1).endNanos();
      if (now - before > nanos && pages.get(i).startNanos() - before > POLL_NANOS) {
        return now - before;
      }
    }
    return nanos;
  }

  /**
   * Returns what a histogram recorded in the last {@code nanos}, with one {@link Step} per polling
   * interval.
   *
   * @param wanted decides whether to keep an interval. Its arguments are the histogram at the start
   *     and at the end of the interval
   */
  private static List<Step> steps(
      MemberWindow member,
      String family,
      long now,
      long nanos,
      BiPredicate<Buckets, Buckets> wanted) {
    List<Step> steps = new ArrayList<>();
    ReadResult<MetricsReading> before = null;
    for (ReadResult<MetricsReading> after : within(member.metrics(), now, nanos)) {
      MetricsReading reading = after.answer();
      if (reading == null) {
        continue;
      }
      Buckets events = before == null ? null : step(before.answer(), reading, family, wanted);
      if (before != null && events != null) {
        steps.add(new Step(before.startNanos(), after.endNanos(), events));
      }
      before = after;
    }
    return steps;
  }

  private static @Nullable Buckets step(
      @Nullable MetricsReading before,
      MetricsReading after,
      String family,
      BiPredicate<Buckets, Buckets> wanted) {
    if (before == null) {
      return null;
    }
    Buckets then = before.histogram(family);
    Buckets now = after.histogram(family);
    // Skip an interval in which etcd restarted. A new process reads its whole log at startup, and
    // its histogram includes that work.
    return then == null || now == null || !wanted.test(then, now) || !after.sameProcess(before)
        ? null
        : now.since(then);
  }

  /** Returns the increase of a counter within the last {@code nanos}, or 0 if unknown. */
  public static double growthOf(MemberWindow member, String family, long now, long nanos) {
    List<MetricsReading> readings = responses(member.metrics(), now, nanos);
    double sum = 0;
    for (int i = 1; i < readings.size(); i++) {
      double step = readings.get(i).growth(family, readings.get(i - 1));
      if (readings.get(i).sameProcess(readings.get(i - 1)) && step > 0) {
        sum += step;
      }
    }
    return sum;
  }
}
