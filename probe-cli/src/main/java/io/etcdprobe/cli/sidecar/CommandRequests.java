package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.node.NodeReport;
import io.etcdprobe.cli.node.NodeReport.State;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.judge.RebuiltSteps;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.watch.engine.ClusterProbe;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Responds to the commands on this node (decision 0078). In trouble, the latest report is at most a
 * second old, and is sent at once. Otherwise the main loop first polls the members.
 */
final class CommandRequests {
  /** How long a request waits for the main loop. That leaves its client time to read the latest. */
  private static final Duration WAIT = Duration.ofMillis(650);

  /**
   * One evaluation, which is converted only for a request.
   *
   * @param current whether a poll would add nothing
   */
  private record Evaluated(Supplier<NodeReport> report, boolean current) {}

  private final AtomicReference<@Nullable CompletableFuture<Evaluated>> waiting =
      new AtomicReference<>();
  private final EvaluationTimer timer;
  private volatile @Nullable Evaluated latest;

  // Only the main loop uses these.
  private final Deque<WatchReadings> readings = new ArrayDeque<>();
  private @Nullable CompletableFuture<Evaluated> response;
  private boolean polled;
  private boolean prepared;

  /** Since when the members have been polled at the full rate; null while all is quiet. */
  private @Nullable Long busySinceNanos;

  CommandRequests(EvaluationTimer timer) {
    this.timer = timer;
  }

  /** Returns a {@link NodeReport} as JSON, or nothing before the first one. */
  byte[] request() {
    Evaluated known = latest;
    if (known == null) {
      return new byte[0];
    }
    if (!known.current) {
      CompletableFuture<Evaluated> next = new CompletableFuture<>();
      waiting.set(next);
      timer.wake();
      known = next.completeOnTimeout(known, WAIT.toMillis(), TimeUnit.MILLISECONDS).join();
    }
    return known.report.get().json();
  }

  /** Polls the members if a command waits. Call this before each evaluation. */
  void poll(ClusterProbe cluster) throws InterruptedException {
    response = waiting.getAndSet(null);
    polled = response != null && cluster.watch().pollNow();
  }

  /**
   * Takes the result of an evaluation, and responds to a command that waits.
   *
   * @param unsaved the end of the history, which has this report
   */
  void respond(ClusterProbe cluster, WatchReport report, History unsaved) {
    WatchReadings last = Objects.requireNonNull(cluster.watch().readings());
    long now = last.window().nowNanos();
    readings.addLast(last);
    readings.removeIf(each -> now - each.window().nowNanos() > RebuiltSteps.READINGS_NANOS);
    // No rule makes the note on a missing view, so it needs no readings.
    if (report.findings().stream().allMatch(each -> each.cause() == Cause.VIEW_MISSING)) {
      readings.clear();
    }
    if (cluster.watch().quiet()) {
      busySinceNanos = null;
    } else if (busySinceNanos == null) {
      busySinceNanos = now;
    }
    boolean closely =
        busySinceNanos != null && now - busySinceNanos >= ClusterProbe.USUAL.toNanos();
    List<Finding> trouble = NodeReport.trouble(report);
    // Only defrag needs a poll in spite of trouble, which then is about the database's size.
    boolean mayBeSteady = trouble.stream().allMatch(each -> each.cause() == Cause.QUOTA);
    boolean steady = polled && cluster.steady();
    State state =
        blind(cluster, report)
            ? State.BLIND
            : trouble.isEmpty()
                ? withoutTrouble(cluster, report, steady, closely)
                : inTrouble(cluster, report);
    String endpoint = cluster.endpoint().toString();
    String member = cluster.watch().localMember();
    boolean seesFlags = cluster.watch().seesFlags();
    Map<String, MetricsReading> pages = cluster.pastMetrics();
    List<WatchReadings> behind = List.copyOf(readings);
    Evaluated evaluated =
        new Evaluated(
            () ->
                new NodeReport(
                    NodeReport.ORIGIN,
                    endpoint,
                    member,
                    report,
                    state,
                    steady,
                    seesFlags,
                    NodeReport.totalsOf(report, pages),
                    unsaved,
                    behind),
            !mayBeSteady);
    latest = evaluated;
    if (response != null) {
      response.complete(evaluated);
    } else if (!prepared && state != State.STARTING) {
      // The first conversion to JSON takes longer than a command waits.
      prepared = evaluated.report.get().json().length > 0;
    }
  }

  /** Returns whether the sidecar fails to read members that a command may well reach. */
  private static boolean blind(ClusterProbe cluster, WatchReport report) {
    List<Cause> own =
        report.findings().stream()
            .filter(each -> each.member().equals(cluster.watch().localMember()))
            .map(Finding::cause)
            .toList();
    return !cluster.credentialProblems().isEmpty()
        || own.contains(Cause.NOT_REACHABLE)
        || (report.respondingCount() == 0 && !own.contains(Cause.MEMBER_DOWN));
  }

  /** A command would wait for the cause or for a worse problem, but only for the usual time. */
  private static State inTrouble(ClusterProbe cluster, WatchReport report) {
    boolean lasted =
        NodeReport.trouble(report).stream()
            .filter(each -> each.cause() != Cause.QUOTA)
            .anyMatch(each -> each.since().plus(ClusterProbe.USUAL).isBefore(report.time()));
    return lasted || !cluster.undecided() ? State.SETTLED : State.UNSETTLED;
  }

  /**
   * Judges a report that has no problem, or only one with the setup.
   *
   * @param closely whether the sidecar has polled at the full rate for as long as a command would
   */
  private State withoutTrouble(
      ClusterProbe cluster, WatchReport report, boolean steady, boolean closely) {
    if (cluster.watch().age().compareTo(ClusterProbe.USUAL) < 0) {
      return State.STARTING;
    }
    List<Doubt.Kind> doubts = report.doubts().stream().map(Doubt::kind).toList();
    if (!cluster.seesAll()
        || doubts.contains(Doubt.Kind.PROBE_STARVED)
        || doubts.contains(Doubt.Kind.PROXY)) {
      return State.BLIND;
    }
    if (!doubts.isEmpty()) {
      return !closely || doubts.stream().anyMatch(Doubt.Kind::temporary)
          ? State.UNSETTLED
          : Set.of(Doubt.Kind.TESTS_SLOW).containsAll(doubts) ? State.SETTLED : State.BLIND;
    }
    if (steady || (polled && closely && allRespond(cluster))) {
      return State.SETTLED;
    }
    return polled && busySinceNanos == null ? State.UNSTEADY : State.UNSETTLED;
  }

  private static boolean allRespond(ClusterProbe cluster) {
    ClusterWindow window = Objects.requireNonNull(cluster.watch().readings()).window();
    return window.members().stream()
        .flatMap(each -> Stream.of(each.raft(), each.canary().linearizable(), each.canary().puts()))
        .allMatch(results -> !results.isEmpty() && results.getLast().ok());
  }
}
