package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One defragmentation of a member's database, detected from two of its metrics. A gauge is 1 while
 * a defragmentation runs, and a histogram counts it when it ends. The histogram also reveals a
 * short defragmentation that starts and ends between two polls.
 *
 * @param fromNanos the earliest possible start time
 * @param toNanos the latest possible end time. If the defragmentation is still running, this is
 *     when the latest metrics arrived
 * @param seconds the duration. If the defragmentation is still running, it has run at least this
 *     long
 * @param underWay whether the latest metrics show that it is still running
 */
public record Defragmentation(long fromNanos, long toNanos, double seconds, boolean underWay) {

  /**
   * Returns the defragmentations that the member's recent metrics show, oldest first. Usually there
   * are none.
   */
  static List<Defragmentation> of(MemberWindow member) {
    MetricsReading last = Lookback.last(member.metrics());
    if (last == null || isQuiet(first(member), last)) {
      return List.of();
    }
    List<Defragmentation> found = new ArrayList<>();
    ReadResult<MetricsReading> before = null;
    ReadResult<MetricsReading> started = null;
    long from = 0;
    for (ReadResult<MetricsReading> outcome : member.metrics()) {
      MetricsReading reading = outcome.answer();
      if (reading == null) {
        continue;
      }
      Buckets ended = ended(before == null ? null : before.answer(), reading);
      if (started != null && !isInflight(reading)) {
        found.add(new Defragmentation(from, outcome.endNanos(), took(started, outcome), false));
        started = null;
      } else if (before != null && started == null && ended != null && ended.count() > 0) {
        found.add(
            new Defragmentation(before.startNanos(), outcome.endNanos(), ended.mean(), false));
      }
      if (started == null && isInflight(reading)) {
        started = outcome;
        from = before == null ? outcome.startNanos() : before.startNanos();
      }
      before = outcome;
    }
    if (started != null && before != null) {
      found.add(new Defragmentation(from, before.endNanos(), took(started, before), true));
    }
    return found;
  }

  /**
   * Returns whether both defragmentations were definitely running at the same time. It is not
   * enough that both are marked as running. The members are polled seconds apart, so one
   * defragmentation may have finished before the other started.
   */
  public boolean together(Defragmentation other) {
    return underWay
        && other.underWay
        && seenNanos() - other.toNanos <= 0
        && other.seenNanos() - toNanos <= 0;
  }

  /**
   * Returns the time when the member's metrics first showed that this defragmentation was running.
   */
  private long seenNanos() {
    return toNanos - Math.round(seconds * 1e9);
  }

  /** Returns whether any of the defragmentations overlaps the given period. */
  public static boolean overlaps(
      List<Defragmentation> defragmentations, long fromNanos, long toNanos) {
    return defragmentations.stream()
        .anyMatch(each -> fromNanos - each.toNanos <= 0 && each.fromNanos - toNanos <= 0);
  }

  /**
   * Returns whether any of the defragmentations overlaps an event. The event lasted {@code seconds}
   * and ended during the polling interval {@code step}.
   */
  public static boolean overlaps(
      List<Defragmentation> defragmentations, Lookback.Step step, double seconds) {
    return !defragmentations.isEmpty()
        && overlaps(defragmentations, step.fromNanos() - Math.round(seconds * 1e9), step.toNanos());
  }

  /**
   * Returns whether any of the defragmentations overlaps a stall of etcd-probe's own test writes to
   * the disk.
   */
  public static boolean overlaps(
      List<Defragmentation> defragmentations, Stall stall, ClusterWindow cluster) {
    if (defragmentations.isEmpty()) {
      return false;
    }
    long from = cluster.nanosAt(stall.at());
    return overlaps(defragmentations, from, from + stall.nanos());
  }

  private static @Nullable MetricsReading first(MemberWindow member) {
    for (ReadResult<MetricsReading> outcome : member.metrics()) {
      if (outcome.answer() != null) {
        return outcome.answer();
      }
    }
    return null;
  }

  /**
   * Compares two sets of metrics and returns true if no defragmentation happened in between. This
   * is the usual case.
   */
  private static boolean isQuiet(@Nullable MetricsReading first, MetricsReading last) {
    if (first == null || isInflight(first) || isInflight(last) || !last.sameProcess(first)) {
      return false;
    }
    Buckets then = first.histogram(EtcdMetric.DEFRAG);
    Buckets now = last.histogram(EtcdMetric.DEFRAG);
    return then != null && now != null && then.count() == now.count();
  }

  private static boolean isInflight(MetricsReading reading) {
    return reading.value(EtcdMetric.DEFRAG_INFLIGHT) >= 1;
  }

  private static @Nullable Buckets ended(@Nullable MetricsReading then, MetricsReading now) {
    return then == null ? null : now.histogramGrowth(EtcdMetric.DEFRAG, then);
  }

  /**
   * Returns the duration of the defragmentation in seconds, taken from etcd's histogram. If the
   * histogram does not show the duration, returns the time between {@code from} and {@code to}. The
   * real duration may then be longer.
   */
  private static double took(ReadResult<MetricsReading> from, ReadResult<MetricsReading> to) {
    MetricsReading first = from.answer();
    MetricsReading last = to.answer();
    Buckets ended = last == null ? null : ended(first, last);
    double seen = (to.startNanos() - from.startNanos()) / 1e9;
    return ended != null && ended.count() == 1 ? ended.sum() : seen;
  }
}
