package io.etcdprobe.watch.live.fleet;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.engine.ClusterProbe;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one cluster of a {@link Fleet}. Holds the {@link ClusterProbe} that polls the cluster, the
 * time at which the results are evaluated next, and the cluster's latest state.
 */
final class ClusterWatch {

  private static final long SECOND = 1_000_000_000L;

  /**
   * The time allowed for the responses of one polling round. A request that has no response after
   * this time is hanging.
   */
  private static final long RESPONSE_WAIT_NANOS = 3 * SECOND / 2;

  /**
   * The delay before monitoring of a cluster is retried after a failure. Invalid credential files
   * are an example of such a failure.
   */
  private static final long RETRY_NANOS = 30 * SECOND;

  private final ClusterPlan plan;
  private final long roundNanos;
  private final Sidecars sidecars;
  private volatile @Nullable ClusterProbe open;
  private long startedAt;
  private volatile boolean conclusive;

  /** The time at which the watch starts or is evaluated next. Guarded by {@code this}. */
  private long due;

  private volatile ClusterState state;

  /**
   * Prepares a {@link ClusterProbe} that monitors the cluster described by a {@link ClusterPlan}.
   */
  @FunctionalInterface
  interface WatchFactory {
    ClusterProbe.Builder open(ClusterPlan plan) throws AccessException;
  }

  /**
   * Creates the object that tracks one cluster. Monitoring does not start yet.
   *
   * @param roundNanos the time between two polling rounds
   * @param startNanos the time at which monitoring starts, as a nanoTime value
   * @param sidecars the sidecars of the cluster's members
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

  boolean conclusive() {
    return conclusive;
  }

  ClusterState state() {
    return state;
  }

  /**
   * Returns a heatmap of the members' fdatasyncs in the last day, or null if the cluster is not
   * being watched.
   */
  @Nullable Heatmap heatmap(Instant now) {
    ClusterProbe running = open;
    return running == null
        ? null
        : running.watch().heatmap().snapshot(now, plan.name(), running.watch().timing().timing());
  }

  /** Returns the cluster's recent latencies and statuses, or null if it is not being watched. */
  @Nullable ClusterHistory history() {
    ClusterProbe running = open;
    return running == null ? null : running.watch().history();
  }

  /** Returns the time at which the watch starts or is evaluated next, as a nanoTime value. */
  synchronized long due() {
    return due;
  }

  private synchronized void due(long at) {
    due = at;
  }

  /** Moves the next evaluation to the given time, unless it is already due earlier. */
  synchronized void dueBy(long at) {
    due = at - due < 0 ? at : due;
  }

  /**
   * Starts the watch if it is not running yet, and otherwise evaluates the cluster.
   *
   * @param now the current time, as a nanoTime value
   * @param wakeUp a callback that runs when the cluster should be evaluated early
   */
  void step(long now, WatchFactory factory, Runnable wakeUp) {
    ClusterProbe running = open;
    if (running == null) {
      start(now, factory, wakeUp);
      return;
    }

    // Schedule the next evaluation before running the current one. Then a response that arrives
    // during the current evaluation can still move the next one to an earlier time.
    due(afterRound(now));
    WatchReport report = sidecars.complete(running.evaluate(), wakeUp);
    if (running.starting()) {
      dueBy(now + SECOND / 2);
      return;
    }
    running.watch().heatmap().mark(report.findings(), report.time());
    state = new ClusterState(plan.name(), plan.labels(), report, sidecars.trouble(report));
    conclusive = running.conclusive();
    if (!running.watch().ease()) {
      dueBy(now + SECOND / 2);
    }
  }

  /** Checks between two evaluations whether the cluster's leader still responds. */
  void checkLiveness() {
    ClusterProbe running = open;
    if (running != null && running.watch().quiet()) {
      running.watch().checkLiveness();
    }
  }

  private void start(long now, WatchFactory factory, Runnable wakeUp) {
    try {
      open = factory.open(plan).whenUnusual(wakeUp).start();
      startedAt = now;
      due(now + RESPONSE_WAIT_NANOS);
    } catch (AccessException | IllegalArgumentException refused) {
      failed(String.valueOf(refused.getMessage()), now);
    }
  }

  /** Records a failure and schedules a retry. */
  void failed(String trouble, long now) {
    state = new ClusterState(plan.name(), plan.labels(), null, trouble);
    conclusive = true;
    due(now + RETRY_NANOS);
  }

  /**
   * Returns the time at which the responses of the next polling round are expected to be complete.
   * Rounds begin at fixed intervals, counted from the start of the watch.
   */
  private long afterRound(long now) {
    long into = Math.floorMod(now - startedAt - RESPONSE_WAIT_NANOS, roundNanos);
    return now - into + roundNanos;
  }

  /** Stops watching the cluster and its sidecars. */
  void close() {
    sidecars.close();
    ClusterProbe running = open;
    open = null;
    if (running != null) {
      running.close();
    }
  }
}
