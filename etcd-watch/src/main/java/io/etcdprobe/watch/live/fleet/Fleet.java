package io.etcdprobe.watch.live.fleet;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.http.SidecarHttp;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.Transport;
import io.etcdprobe.watch.live.loop.WatchOptions;
import io.etcdprobe.watch.live.polling.SharedLimits;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Monitors many clusters. Each cluster is polled at a regular interval, and its health is evaluated
 * after each round of requests. The rounds of different clusters start at different times. If a
 * cluster's responses look unusual, that cluster is polled every second. Only a limited number of
 * clusters can be polled this fast at the same time.
 *
 * <p>One thread starts and evaluates all clusters in turn. A faulty cluster delays only its own
 * requests.
 */
public final class Fleet implements AutoCloseable {

  /**
   * The maximum number of clusters that are in fast polling at the same time. Fast polling means
   * once per second.
   */
  private static final int FULL_RATE = 16;

  /**
   * The limit on concurrent requests. The limit applies separately to two groups: members that
   * respond, and members that do not respond.
   */
  private static final int REQUESTS = 256;

  /**
   * The maximum delay between the starts of two clusters' watches. The starts are spread over the
   * polling interval. With only a few clusters, this limit lets all watches start sooner.
   */
  private static final long LONGEST_GAP_NANOS = 100_000_000L;

  /**
   * The delay between an unusual response and the evaluation that it triggers. The delay gives the
   * cluster's other responses time to arrive.
   */
  private static final long SOON_NANOS = 250_000_000L;

  /** The interval at which each cluster is checked for a linearizable read that hangs. */
  private static final long LIVENESS_CHECK_NANOS = 100_000_000L;

  private static final long IDLE_NANOS = 1_000_000_000L;

  /**
   * The timeout for a sidecar request. It is shorter than the interval between requests. So if a
   * sidecar does not respond, the error is known before the next request starts.
   */
  private static final Duration SIDECAR_TIMEOUT = Duration.ofSeconds(8);

  private final SleepClock clock;
  private final long roundNanos;
  private final AutoCloseable shared;
  private final ClusterWatch.WatchFactory factory;
  private final Sidecars.Source sidecars;
  private final Consumer<ClusterState> onEvaluation;

  /** The clusters by name, in the order of their plans. Guarded by this. */
  private final Map<String, ClusterWatch> clusters = new LinkedHashMap<>();

  /** The removed clusters that still have to be closed. Guarded by this. */
  private final List<ClusterWatch> removed = new ArrayList<>();

  private @Nullable Thread thread;

  /** The time of the last check for hanging leaders. Only the fleet thread uses it. */
  private long livenessCheckedAt;

  private volatile boolean closed;

  private Fleet(
      SleepClock clock,
      Duration round,
      AutoCloseable shared,
      ClusterWatch.WatchFactory factory,
      Sidecars.Source sidecars,
      Consumer<ClusterState> onEvaluation) {
    this.clock = clock;
    this.roundNanos = round.toNanos();
    this.shared = shared;
    this.factory = factory;
    this.sidecars = sidecars;
    this.onEvaluation = onEvaluation;
  }

  /**
   * Starts a fleet that has no clusters yet. A fleet monitors many clusters from one process.
   *
   * @param round how often each cluster is polled while nothing is unusual
   * @param onEvaluation a callback that receives a cluster's state after each evaluation. It runs
   *     on a thread of the fleet and must not block.
   */
  public static Fleet start(Duration round, Consumer<ClusterState> onEvaluation) {
    Transport transport = Transport.ofMany();
    SharedLimits sharedLimits = SharedLimits.of(SleepClock.SYSTEM, FULL_RATE, REQUESTS);
    return start(
        SleepClock.SYSTEM,
        round,
        () -> {
          sharedLimits.close();
          transport.close();
        },
        plan -> {
          MemberSources sources =
              new MemberSources(
                  Credentials.of(plan.access()),
                  plan.timeout(),
                  plan.metricsEndpoints(),
                  transport);
          return ClusterProbe.of(options(plan, round), sources).inFleet(sharedLimits);
        },
        Fleet::latest,
        onEvaluation);
  }

  private static WatchReport latest(ClusterPlan plan, URI sidecar)
      throws SourceException, AccessException, InterruptedException {
    Credentials credentials = Credentials.of(plan.access().certificates());
    Duration timeout =
        plan.timeout().compareTo(SIDECAR_TIMEOUT) < 0 ? plan.timeout() : SIDECAR_TIMEOUT;
    return SidecarHttp.lastVerdict(credentials, sidecar, timeout, SidecarHttp.MAX_REPORT_AGE, false)
        .watch();
  }

  /**
   * Starts a fleet with the given clock and watch factory.
   *
   * @param shared the resources that the watches of all clusters share. The fleet closes these
   *     resources when it is closed.
   * @param sidecars the client that fetches reports from the members' sidecars
   */
  static Fleet start(
      SleepClock clock,
      Duration round,
      AutoCloseable shared,
      ClusterWatch.WatchFactory factory,
      Sidecars.Source sidecars,
      Consumer<ClusterState> onEvaluation) {
    Fleet fleet = new Fleet(clock, round, shared, factory, sidecars, onEvaluation);
    fleet.thread = clock.start(Thread.ofPlatform().daemon().name("fleet"), fleet::run);
    return fleet;
  }

  static WatchOptions options(ClusterPlan plan, Duration round) {
    return WatchOptions.inRounds(
        plan.endpoints(), round, plan.canary(), plan.discover(), plan.timing());
  }

  /**
   * Replaces the set of monitored clusters. If a cluster's {@link ClusterPlan} is unchanged,
   * monitoring continues without interruption. If the plan has changed, monitoring restarts. If a
   * cluster is not in the new set, monitoring stops.
   */
  public void follow(Collection<ClusterPlan> plans) {
    synchronized (this) {
      Set<String> names = plans.stream().map(ClusterPlan::name).collect(Collectors.toSet());
      List.copyOf(clusters.keySet()).stream()
          .filter(name -> !names.contains(name))
          .forEach(this::leave);
      List<ClusterPlan> fresh = plans.stream().filter(plan -> !follows(plan)).toList();
      long gap = Math.min(LONGEST_GAP_NANOS, roundNanos / Math.max(1, fresh.size()));
      long start = clock.nanoTime();
      for (ClusterPlan plan : fresh) {
        leave(plan.name());
        clusters.put(plan.name(), watch(plan, start));
        start += gap;
      }
    }
    wake();
  }

  private ClusterWatch watch(ClusterPlan plan, long startNanos) {
    return new ClusterWatch(plan, roundNanos, startNanos, new Sidecars(plan, clock, sidecars));
  }

  private boolean follows(ClusterPlan plan) {
    ClusterWatch running = clusters.get(plan.name());
    return running != null && running.plan().equals(plan);
  }

  private void leave(String name) {
    ClusterWatch running = clusters.remove(name);
    if (running != null) {
      removed.add(running);
    }
  }

  /** Returns the current state of all clusters. */
  public synchronized FleetReport report() {
    return FleetReport.of(
        clock.instant(), clusters.values().stream().map(ClusterWatch::state).toList());
  }

  /** Returns whether all clusters have been watched long enough for a verdict. */
  public synchronized boolean conclusive() {
    return clusters.values().stream().allMatch(ClusterWatch::conclusive);
  }

  /** Returns the current state of a cluster, or null if no cluster has this name. */
  public synchronized @Nullable ClusterState cluster(String name) {
    ClusterWatch running = clusters.get(name);
    return running == null ? null : running.state();
  }

  /**
   * Returns a heatmap of a cluster's fdatasyncs in the last day, or null if the cluster is unknown
   * or not watched yet.
   */
  public synchronized @Nullable Heatmap heatmap(String name) {
    ClusterWatch running = clusters.get(name);
    return running == null ? null : running.heatmap(clock.instant());
  }

  /** Returns a cluster's recent latencies and statuses, or null if it is not watched. */
  public synchronized @Nullable ClusterHistory history(String name) {
    ClusterWatch running = clusters.get(name);
    return running == null ? null : running.history();
  }

  private void wake() {
    Thread sleeper = thread;
    if (sleeper != null) {
      clock.wake(sleeper);
    }
  }

  private void run() {
    try {
      while (!closed) {
        try {
          turn();
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError defect) {
          // Keep the thread alive, because the reports would stop updating without it.
          clock.sleep(IDLE_NANOS);
        }
      }
    } catch (InterruptedException ended) {
      // The fleet is closing.
    }
  }

  /**
   * Handles the next cluster if it is due, by starting to monitor it or by evaluating it. If no
   * cluster is due, waits briefly.
   */
  private void turn() throws InterruptedException {
    closeRemoved();
    checkForHangingLeaders();
    ClusterWatch next = next();
    long wait = next == null ? IDLE_NANOS : next.due() - clock.nanoTime();
    if (wait > 0) {
      clock.nap(Math.min(wait, LIVENESS_CHECK_NANOS), () -> next() == next);
    } else if (next != null) {
      step(next);
    }
  }

  /** Checks every cluster for a hanging leader, without waiting for its next polling round. */
  private void checkForHangingLeaders() {
    long now = clock.nanoTime();
    if (now - livenessCheckedAt >= LIVENESS_CHECK_NANOS) {
      livenessCheckedAt = now;
      List<ClusterWatch> all;
      synchronized (this) {
        all = List.copyOf(clusters.values());
      }
      for (ClusterWatch cluster : all) {
        guarded(cluster, cluster::checkLiveness);
      }
    }
  }

  private void step(ClusterWatch cluster) {
    guarded(
        cluster,
        () ->
            cluster.step(
                clock.nanoTime(),
                factory,
                () -> {
                  cluster.dueBy(clock.nanoTime() + SOON_NANOS);
                  wake();
                }));
  }

  /**
   * Runs a task for one cluster and publishes the new state. An unexpected exception affects only
   * this cluster.
   */
  private void guarded(ClusterWatch cluster, Runnable work) {
    ClusterState before = cluster.state();
    try {
      work.run();
    } catch (RuntimeException | OutOfMemoryError | StackOverflowError defect) {
      cluster.failed("internal error (please report this bug): " + defect, clock.nanoTime());
    }
    if (!cluster.state().equals(before)) {
      onEvaluation.accept(cluster.state());
    }
  }

  /**
   * Returns the cluster that must be started or evaluated next, or null if there are no clusters.
   */
  private synchronized @Nullable ClusterWatch next() {
    ClusterWatch first = null;
    for (ClusterWatch cluster : clusters.values()) {
      if (first == null || cluster.due() - first.due() < 0) {
        first = cluster;
      }
    }
    return first;
  }

  private void closeRemoved() {
    List<ClusterWatch> closing;
    synchronized (this) {
      closing = List.copyOf(removed);
      removed.clear();
    }
    closing.forEach(ClusterWatch::close);
  }

  @Override
  public void close() {
    closed = true;
    Thread running = thread;
    if (running != null) {
      running.interrupt();
      try {
        clock.join(running, IDLE_NANOS);
      } catch (InterruptedException hurried) {
        Thread.currentThread().interrupt();
      }
    }
    follow(List.of());
    closeRemoved();
    try {
      shared.close();
    } catch (Exception ignored) {
      // The shared resources are no longer used, so a failure to close them is harmless.
    }
  }
}
