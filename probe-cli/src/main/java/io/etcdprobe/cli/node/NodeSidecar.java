package io.etcdprobe.cli.node;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.watch.history.SidecarSocket;
import java.io.IOException;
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

  private final CompletableFuture<Optional<SteadyReport>> response;

  private NodeSidecar(CompletableFuture<Optional<SteadyReport>> response) {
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
    return new NodeSidecar(SidecarSocket.ask(directory).thenApply(json -> parse(json, asked)));
  }

  /** Returns the report if it is from this build and network, and newer than the request. */
  static Optional<SteadyReport> parse(byte[] json, Instant asked) {
    if (json.length == 0) {
      return Optional.empty();
    }
    try {
      String origin = SteadyReport.origin(Version.text());
      return Optional.ofNullable(Json.mapper().readValue(json, SteadyReport.class))
          .filter(report -> report.origin().equals(origin))
          .filter(report -> report.watch().time().isAfter(asked));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Waits for the report. It is empty unless it answers all that was asked about the target. */
  public Optional<SteadyReport> about(Target target, Environment environment)
      throws UsageException {
    // Each of several endpoints must be tried, because one may be wrong.
    return target instanceof Target.Running member && member.settings().endpoints().size() == 1
        ? response
            .join()
            .filter(
                report -> report.covers(member.local(), environment.machine(), environment.now()))
        : Optional.empty();
  }
}
