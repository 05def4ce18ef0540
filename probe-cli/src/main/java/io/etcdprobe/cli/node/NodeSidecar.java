package io.etcdprobe.cli.node;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.watch.history.SidecarSocket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A request to this node's sidecar, which may confirm that the cluster is steady (decision 0078).
 */
public final class NodeSidecar {

  /** Asks nobody. */
  public static final NodeSidecar NONE =
      new NodeSidecar(CompletableFuture.completedFuture(Optional.empty()));

  private final CompletableFuture<Optional<NodeReport>> response;

  private NodeSidecar(CompletableFuture<Optional<NodeReport>> response) {
    this.response = response;
  }

  /** Starts the request, unless the command is recorded, because a trace must have the readings. */
  public static NodeSidecar ask(HistoryOption history, Environment environment)
      throws UsageException {
    Path directory = environment.inputs().recorded() ? null : history.directory();
    if (directory == null) {
      return NONE;
    }
    Instant asked = environment.now();
    return new NodeSidecar(
        SidecarSocket.ask(directory, SidecarSocket.LIMIT)
            .thenApply(json -> parse(json, asked))
            .exceptionally(_ -> Optional.empty()));
  }

  /**
   * Returns the report if it is steady, from this build and network, and newer than the request.
   */
  static Optional<NodeReport> parse(byte[] json, Instant asked) {
    return NodeReport.parse(json)
        .filter(report -> report.steady() && report.origin().equals(NodeReport.ORIGIN))
        .filter(report -> report.watch().time().isAfter(asked));
  }

  /** Returns whether a request was sent. */
  public boolean asked() {
    return !equals(NONE);
  }

  /** Waits for the report. It is empty unless it answers all that was asked about the target. */
  public Optional<NodeReport> about(Target target, Environment environment) throws UsageException {
    // Each of several endpoints must be tried, because one may be wrong.
    return target instanceof Target.Running member && member.settings().endpoints().size() == 1
        ? response
            .join()
            .filter(
                report -> report.covers(member.local(), environment.machine(), environment.now()))
        : Optional.empty();
  }
}
