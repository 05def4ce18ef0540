package io.etcdprobe.watch.live.fleet;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.live.loop.Watch;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One cluster of a fleet: its watch, its next evaluation and its latest state. */
final class ClusterWatch {

  private static final long SECOND = 1_000_000_000L;

  /** All answers of a round have arrived this long after its start, except hanging ones. */
  private static final long ANSWERED_NANOS = 3 * SECOND / 2;

  /** Latest first evaluation after its start, even if some answers are missing. */
  private static final long LATEST_NANOS = 5 * SECOND;

  /** Time until invalid credential files are read again. */
  private static final long RETRY_NANOS = 30 * SECOND;

  private final ClusterPlan plan;
  private final long roundNanos;
  private final Sidecars sidecars;
  private volatile @Nullable Watch open;
  private long startedAt;

  /** Guarded by this. */
  private long due;

  private volatile ClusterState state;

  /** Starts the watch of a plan. */
  @FunctionalInterface
  interface Opening {
    Watch open(ClusterPlan plan) throws AccessException;
  }

  /**
   * @param roundNanos time between two rounds of requests
   * @param startNanos when to begin, a nanoTime tick
   * @param sidecars of its members
   */
  ClusterWatch(ClusterPlan plan, long roundNanos, long startNanos, Sidecars sidecars) {
    this.plan = plan;
    this.sidecars = sidecars;
    this.roundNanos = roundNanos;
    this.due = startNanos;
    this.state = new ClusterState(plan.name(), plan.labels(), null, "");
  }

  ClusterPlan plan() {
    return plan;
  }

  ClusterState state() {
    return state;
  }

  /** The fdatasyncs of its members in the last day; null while it is not watched. */
  @Nullable Heatmap heatmap(Instant now) {
    Watch running = open;
    return running == null
        ? null
        : running.heatmap().snapshot(now, plan.name(), running.timing().timing());
  }

  /** Returns its recent latencies and statuses, or null while it is not watched. */
  @Nullable ClusterHistory history() {
    Watch running = open;
    return running == null ? null : running.history();
  }

  /** The time of its start or next evaluation, a nanoTime tick. */
  synchronized long due() {
    return due;
  }

  private synchronized void due(long at) {
    due = at;
  }

  /** Sets the latest time of its next evaluation. */
  synchronized void dueBy(long at) {
    due = at - due < 0 ? at : due;
  }

  /**
   * Starts or evaluates it.
   *
   * @param now a nanoTime tick
   * @param waking runs when it should be evaluated sooner
   */
  void step(long now, Opening opening, Runnable waking) {
    Watch running = open;
    if (running == null) {
      start(now, opening, waking);
      return;
    }
    if (!running.ready() && now - startedAt < LATEST_NANOS) {
      due(now + SECOND / 4);
      return;
    }
    // First, so that later answers can make it earlier.
    due(afterRound(now));
    WatchReport report = sidecars.complete(running.judge(), waking);
    running.heatmap().mark(report.findings(), report.time());
    state = new ClusterState(plan.name(), plan.labels(), report, sidecars.trouble(report));
    if (!running.ease()) {
      dueBy(now + SECOND / 2);
    }
  }

  /** Checks between two evaluations whether its leader answers. */
  void lookAtPulse() {
    Watch running = open;
    if (running != null && running.quiet()) {
      running.lookAtPulse();
    }
  }

  private void start(long now, Opening opening, Runnable waking) {
    try {
      Watch started = opening.open(plan);
      started.whenUnusual(waking);
      open = started;
      startedAt = now;
      due(now + ANSWERED_NANOS);
    } catch (AccessException | IllegalArgumentException refused) {
      failed(String.valueOf(refused.getMessage()), now);
    }
  }

  /** Records a failure; it is tried again later. */
  void failed(String trouble, long now) {
    state = new ClusterState(plan.name(), plan.labels(), null, trouble);
    due(now + RETRY_NANOS);
  }

  /** When the answers of the next round have arrived. Rounds count from the watch's start. */
  private long afterRound(long now) {
    long into = Math.floorMod(now - startedAt - ANSWERED_NANOS, roundNanos);
    return now - into + roundNanos;
  }

  /** Ends its watch. */
  void close() {
    sidecars.close();
    Watch running = open;
    open = null;
    if (running != null) {
      running.close();
    }
  }
}
