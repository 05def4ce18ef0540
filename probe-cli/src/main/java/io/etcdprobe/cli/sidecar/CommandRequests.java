package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.node.NodeReport;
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

  private final AtomicReference<@Nullable CompletableFuture<NodeReport>> waiting =
      new AtomicReference<>();
  private final EvaluationTimer timer;
  private boolean prepared;
  private volatile @Nullable NodeReport latest;

  CommandRequests(EvaluationTimer timer) {
    this.timer = timer;
  }

  /**
   * Returns a {@link NodeReport} as JSON, or nothing before the first one. If the main loop is
   * busy, it is the latest one.
   */
  byte[] request() {
    NodeReport known = latest;
    if (known == null) {
      return new byte[0];
    }
    CompletableFuture<NodeReport> response = new CompletableFuture<>();
    waiting.set(response);
    timer.wake();
    return response
        .completeOnTimeout(known, SidecarSocket.LIMIT.toMillis(), TimeUnit.MILLISECONDS)
        .join()
        .json();
  }

  /** Runs an evaluation. If a command waits, this polls the members first, and then responds. */
  WatchReport around(ClusterProbe cluster, Supplier<WatchReport> evaluation)
      throws InterruptedException {
    CompletableFuture<NodeReport> response = waiting.getAndSet(null);
    boolean fresh = response != null && cluster.steady() && cluster.watch().pollNow();
    WatchReport report = evaluation.get();
    NodeReport usual = NodeReport.of(cluster, report, false);
    if (response != null) {
      response.complete(fresh && cluster.steady() ? NodeReport.of(cluster, report, true) : usual);
    } else if (!prepared && cluster.steady()) {
      // The first conversion to JSON takes longer than a command waits.
      prepared = NodeReport.of(cluster, report, true).json().length > 0;
    }
    latest = usual;
    return report;
  }
}
