package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Searches lists of results, which are in order of time. */
public final class Lookback {

  public static final long SECOND = 1_000_000_000L;

  /**
   * The longest time between two readings of a member that is polled regularly: the longest polling
   * interval (8s) plus the default timeout (2s).
   */
  public static final long POLL_NANOS = 10 * SECOND;

  private Lookback() {}

  /** The last answer, however old. */
  public static <T> @Nullable T last(List<ReadResult<T>> outcomes) {
    for (int i = outcomes.size() - 1; i >= 0; i--) {
      if (outcomes.get(i).ok()) {
        return outcomes.get(i).answer();
      }
    }
    return null;
  }

  /** The answer of the last outcome; null if that failed or is old. */
  public static <T> @Nullable T fresh(List<ReadResult<T>> outcomes, long now) {
    if (outcomes.isEmpty()) {
      return null;
    }
    ReadResult<T> last = outcomes.getLast();
    return now - last.endNanos() <= Thresholds.FRESH_NANOS ? last.answer() : null;
  }

  /** Outcomes that ended within the last {@code nanos}. */
  public static <T> List<ReadResult<T>> within(List<ReadResult<T>> outcomes, long now, long nanos) {
    List<ReadResult<T>> recent = new ArrayList<>();
    for (ReadResult<T> outcome : outcomes) {
      if (now - outcome.endNanos() <= nanos) {
        recent.add(outcome);
      }
    }
    return recent;
  }

  /** Answers that came within the last {@code nanos}. */
  public static <T> List<T> answers(List<ReadResult<T>> outcomes, long now, long nanos) {
    List<T> answers = new ArrayList<>();
    for (ReadResult<T> outcome : within(outcomes, now, nanos)) {
      T answer = outcome.answer();
      if (answer != null) {
        answers.add(answer);
      }
    }
    return answers;
  }

  /**
   * How long a source has failed without a break, from the start of the first failure. 0 if it
   * answers, also with a refusal.
   */
  public static <T> long failing(List<ReadResult<T>> outcomes, long now) {
    long since = now;
    for (int i = outcomes.size() - 1; i >= 0 && fails(outcomes.get(i)); i--) {
      since = outcomes.get(i).startNanos();
    }
    return now - since;
  }

  /**
   * How long requests have been accepted but not answered, without a break. 0 if the latest one was
   * answered. Also 0 if it was refused or broken off, as its waiting time is then unknown.
   */
  public static <T> long unanswered(List<ReadResult<T>> outcomes, long now) {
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
   * Whether a process was down, as its port refused connections, and has not answered since, or not
   * for {@code nanos}: it reads its log and waits for the others.
   */
  public static <T> boolean startedWithin(List<ReadResult<T>> outcomes, long now, long nanos) {
    ReadResult<T> refused = null;
    ReadResult<T> answered = null;
    for (ReadResult<T> outcome : outcomes) {
      ReadError error = outcome.error();
      if (error != null && error.kind() == ReadError.Kind.REFUSED) {
        refused = outcome;
        answered = null;
      } else if (answered == null && outcome.ok()) {
        answered = outcome;
      }
    }
    return refused != null && (answered == null || now - answered.endNanos() <= nanos);
  }

  /** The number of latest failures in a row of a source. */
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

  /** Whether the last result is a recent refusal. */
  public static <T> boolean refuses(List<ReadResult<T>> outcomes, long now) {
    ReadError error = outcomes.isEmpty() ? null : outcomes.getLast().error();
    return error != null
        && error.refusal()
        && now - outcomes.getLast().endNanos() <= Thresholds.FRESH_NANOS;
  }

  /**
   * Whether the latest request that needs the quorum was answered, and lately. A missing permission
   * is an answer too: etcd checks it only after the quorum has confirmed the request (v3_server.go,
   * Range; apply_auth.go, Put).
   */
  public static boolean decided(List<ReadResult<Long>> outcomes, long now) {
    ReadError error = outcomes.isEmpty() ? null : outcomes.getLast().error();
    return error == null
        ? fresh(outcomes, now) != null
        : error.kind() == ReadError.Kind.FORBIDDEN && refuses(outcomes, now);
  }

  /** The median duration of the outcomes, nanoseconds; 0 if there are none. */
  public static <T> long median(List<ReadResult<T>> outcomes) {
    long[] times = outcomes.stream().mapToLong(ReadResult::nanos).sorted().toArray();
    return times.length == 0 ? 0 : times[times.length / 2];
  }

  /**
   * How much a histogram grew from one reading to the next.
   *
   * @param fromNanos when the first reading was requested
   * @param toNanos when the second reading was answered
   */
  public record Step(long fromNanos, long toNanos, Buckets events) {}

  /**
   * The events that a histogram counted within the last {@code nanos}, without a step across a
   * restart; null if unknown.
   */
  public static @Nullable Buckets growth(MemberWindow member, String family, long now, long nanos) {
    return sum(steps(member, family, now, nanos));
  }

  /**
   * The slowest event of a step, as exactly as it can be known. The faster events of the step are
   * taken to be like those of the surrounding steps that had no event nearly as slow.
   *
   * @return in the histogram's unit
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

  /** The events of all steps together; null if there are no steps. */
  public static @Nullable Buckets sum(List<Step> steps) {
    Buckets sum = null;
    for (Step step : steps) {
      sum = sum == null ? step.events : sum.plus(step.events);
    }
    return sum;
  }

  /**
   * The events from each reading to the next, even if there were none. A step across a restart of
   * the process is left out.
   */
  public static List<Step> steps(MemberWindow member, String family, long now, long nanos) {
    return steps(member, family, now, nanos, (before, after) -> true);
  }

  /**
   * The {@link #steps} with an event that may have taken the limit or longer. Nothing is created
   * for the other steps, which are most: every second, minutes of readings are searched.
   *
   * @param limit in the histogram's unit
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
   * Extends a window to the start of a long gap between two readings that ends within it. Otherwise
   * a stall of a member that was rarely polled until then would be in no window.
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
   * @param wanted whether to keep the events between two histograms
   */
  private static List<Step> steps(
      MemberWindow member,
      String family,
      long now,
      long nanos,
      BiPredicate<Buckets, Buckets> wanted) {
    List<Step> steps = new ArrayList<>();
    ReadResult<MetricsReading> before = null;
    for (ReadResult<MetricsReading> after : member.metrics()) {
      MetricsReading reading = after.answer();
      if (reading == null || now - after.endNanos() > nanos) {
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
    // A new process's first reading includes its start, which reads the whole log.
    return then == null || now == null || !wanted.test(then, now) || !after.sameProcess(before)
        ? null
        : now.since(then);
  }

  /** How much a counter grew within the last {@code nanos}; 0 if unknown. */
  public static double growthOf(MemberWindow member, String family, long now, long nanos) {
    List<MetricsReading> readings = answers(member.metrics(), now, nanos);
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
