package io.etcdprobe.cli.check;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.watch.history.SidecarSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A request to this node's sidecar, which may confirm that the cluster is healthy (decision 0078).
 */
final class NodeSidecar {

  /** Asks nobody. */
  static final NodeSidecar NONE =
      new NodeSidecar(CompletableFuture.completedFuture(Optional.empty()));

  private final CompletableFuture<Optional<HealthyReport>> response;

  private NodeSidecar(CompletableFuture<Optional<HealthyReport>> response) {
    this.response = response;
  }

  /** Starts the request, unless the command is recorded, because a trace must have the readings. */
  static NodeSidecar ask(HistoryOption history, Environment environment) throws UsageException {
    Path directory = environment.inputs().recorded() ? null : history.directory();
    if (directory == null) {
      return NONE;
    }
    Instant asked = environment.now();
    return new NodeSidecar(SidecarSocket.ask(directory).thenApply(json -> parse(json, asked)));
  }

  /** Returns the report if it is OK, from this build and network, and newer than the request. */
  static Optional<HealthyReport> parse(byte[] json, Instant asked) {
    if (json.length == 0) {
      return Optional.empty();
    }
    try {
      String origin = HealthyReport.origin(Version.text());
      return Optional.ofNullable(Json.mapper().readValue(json, HealthyReport.class))
          .filter(report -> report.origin().equals(origin))
          .filter(report ->
              report.watch().status() == Status.OK && report.watch().time().isAfter(asked));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Waits for the report. It is empty unless it answers all that was asked about the target. */
  Optional<HealthyReport> about(Target target, Environment environment) throws UsageException {
    // Each of several endpoints must be tried, because one may be wrong.
    return target instanceof Target.Running member && member.settings().endpoints().size() == 1
        ? response
            .join()
            .filter(
                report -> report.covers(member.local(), environment.machine(), environment.now()))
        : Optional.empty();
  }
}
