package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.node.SteadyReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.history.SidecarSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes the requests of commands on this node from the sidecar's socket to its main loop. */
final class CommandRequests {

  private static final byte[] NOTHING = {};

  private final AtomicReference<@Nullable CompletableFuture<byte[]>> waiting =
      new AtomicReference<>();
  private final EvaluationTimer timer;
  private boolean prepared;

  CommandRequests(EvaluationTimer timer) {
    this.timer = timer;
  }

  /** Waits for the main loop, and returns a {@link SteadyReport} as JSON, or nothing. */
  byte[] request() {
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    waiting.set(response);
    timer.wake();
    return response
        .completeOnTimeout(NOTHING, SidecarSocket.LIMIT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /** Runs an evaluation. If a command waits, this polls the members first, and then responds. */
  WatchReport around(ClusterProbe cluster, Supplier<WatchReport> evaluation)
      throws InterruptedException {
    CompletableFuture<byte[]> response = waiting.getAndSet(null);
    boolean fresh = response != null && cluster.steady() && cluster.watch().pollNow();
    WatchReport report = evaluation.get();
    if (response != null) {
      response.complete(fresh && cluster.steady() ? SteadyReport.json(cluster, report) : NOTHING);
    } else if (!prepared && cluster.steady()) {
      // The first conversion to JSON takes longer than a command waits.
      prepared = SteadyReport.json(cluster, report).length > 0;
    }
    return report;
  }
}
