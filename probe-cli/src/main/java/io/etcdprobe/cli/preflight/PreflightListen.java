package io.etcdprobe.cli.preflight;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.preflight.PreflightListener;
import io.etcdprobe.preflight.wire.PreflightException;
import io.etcdprobe.preflight.wire.Token;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code etcd-probe preflight listen}, which runs on a node that will become an etcd
 * member. It responds to network tests from other nodes. On request, it also tests the network to
 * other nodes.
 */
@Command(
    name = "listen",
    description = {
      "Listen on etcd's ports (TCP and UDP) for preflight run.",
      "Responds only to clients with the token, and exits when idle."
    },
    exitCodeList = {
      "0:OK: it was idle for --idle-timeout, or a signal stopped it",
      "3:UNKNOWN: a port cannot be opened, or a usage error"
    })
@CommandHelp(
    page = "docs/reference/preflight.md",
    examples = {
      "head -c 24 /dev/urandom | base64 > token # copy this file to all nodes",
      "etcd-probe preflight listen --token-file token"
    },
    options = {"--token-file", "--listen", "--idle-timeout"})
final class PreflightListen extends ProbeCommand {

  private static final int PEER_PORT = 2380;
  private static final int CLIENT_PORT = 2379;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      converter = ListenAddressParser.class,
      description = "address, repeatable (default: :2380 and :2379)")
  private List<InetSocketAddress> addresses =
      List.of(new InetSocketAddress(PEER_PORT), new InetSocketAddress(CLIENT_PORT));

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      required = true,
      description = "file with the secret that all nodes share")
  private Path tokenFile;

  @Option(
      names = "--idle-timeout",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "15m",
      description = "exit after this long without a test (default: ${DEFAULT-VALUE})")
  private Duration lasting;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description = "etcd's future data directory, to check its file system (default: detected)")
  private @Nullable Path dataDirectory;

  private final PrintStream err = System.err;

  @Override
  public Integer call() throws Exception {
    try (PreflightListener listener =
        PreflightListener.open(
            new PreflightListener.Options(addresses, Token.read(tokenFile), Version.number()),
            this::log,
            System::nanoTime,
            Clock.systemUTC())) {
      StopSignals.handle(listener::close, () -> {});
      log(
          "listening on "
              + WordList.of(listener.ports().stream().map(String::valueOf).toList())
              + " (TCP and UDP), and exiting "
              + LatencyText.of(lasting.toNanos())
              + " after the last connection");
      printFileSystem();
      listener.await(lasting);
      if (listener.rejectedConnections() + listener.strayDatagrams() > 0) {
        log(
            "ignored %s without the token and %s outside a test"
                .formatted(
                    Plural.of(listener.rejectedConnections(), "connection"),
                    Plural.of(listener.strayDatagrams(), "UDP packet")));
      }
      return ExitStatus.OK;
    } catch (PreflightException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
  }

  /** Prints warnings about the file system that will hold etcd's data. */
  private void printFileSystem() {
    Path future =
        dataDirectory == null
            ? environment().machine().finder().futureDataDirectory()
            : dataDirectory;
    Path directory = future.toAbsolutePath();
    while (!Files.isDirectory(directory) && directory.getParent() != null) {
      directory = directory.getParent();
    }
    try {
      TargetInspector inspector = new TargetInspector();
      TargetFacts target = inspector.inspect(directory.toRealPath());
      if (target.fileSystem().equals("overlay")) {
        log(
            "disk of "
                + future
                + ": not checked, because it is an overlay (a container's own layer). Mount the "
                + "host's directory to check it");
        return;
      }
      for (TargetWarning warning : inspector.warnings(target)) {
        log("disk of " + future + ": " + StepText.line(warning.text(), warning.advice()));
      }
    } catch (IOException unknown) {
      log("disk of " + future + ": cannot be checked: " + unknown.getMessage());
    }
  }

  private void log(String line) {
    err.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " etcd-probe: " + OneLine.of(line));
  }
}
