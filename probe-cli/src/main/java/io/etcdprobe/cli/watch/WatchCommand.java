package io.etcdprobe.cli.watch;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.OutputOptions;
import io.etcdprobe.cli.settings.ProtectSettings;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.cli.settings.SettingOptions;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.live.loop.ProtectOptions;
import io.etcdprobe.watch.live.loop.WatchOptions;
import io.etcdprobe.watch.trace.TraceWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code etcd-probe watch}, which shows which member endangers the control plane and
 * why.
 */
@Command(
    name = "watch",
    description = {
      "Watch a cluster live, and see which member has a problem and why.",
      "Its test writes store nothing in etcd."
    },
    footer = {
      "The exit status is that of the last result. With --format json, each result is one line."
    },
    exitCodeList = {"0:OK", "1:WARNING", "2:CRITICAL", "3:UNKNOWN: no verdict, or a usage error"})
@CommandHelp(
    page = "docs/reference/watch.md",
    task = CommandHelp.Task.DIAGNOSE,
    examples = {
      "sudo etcd-probe watch # the etcd on this node",
      "etcd-probe watch --endpoints 10.0.0.1:2379 # a remote cluster",
      "sudo etcd-probe watch --duration 1h > watch.log # one line for each change"
    },
    options = {"--endpoints", "--cacert", "--cert", "--key", "--duration", "--protect", "--format"})
public final class WatchCommand extends ProbeCommand {

  /** The options that are allowed with {@code --replay}. */
  private static final Set<String> REPLAY_OPTIONS =
      Set.of("--replay", "--why", "--format", "--no-color", "--verbose");

  @Mixin private final ClusterArguments cluster = new ClusterArguments();

  @Mixin private final SettingOptions files = SettingOptions.of(OutputOptions.TRACE);

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "1s",
      description = "time between requests (default: 1s)")
  private Duration interval;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = "time to measure (default: until you quit)")
  private @Nullable Duration length;

  @Mixin
  private final SettingOptions protection =
      SettingOptions.of(ProtectSettings.PROTECT, ProtectSettings.STATE_DIR);

  @Mixin private final FormatOption format = FormatOption.textOrJson();

  @Mixin private final Display display = new Display();

  @Option(
      names = "--replay",
      paramLabel = "FILE",
      description = "replay a file from --trace instead of watching")
  private @Nullable Path replay;

  @Option(
      names = "--why",
      description = "also print the facts, the rules that fired, and which problems explain others")
  private boolean why;

  @Spec private CommandSpec command;

  private final CountDownLatch stop = new CountDownLatch(1);

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();

    if (why && !format.isText()) {
      throw new UsageException("--why prints text. Remove --format json.");
    }
    if (replay != null) {
      return replay(replay);
    }

    return watch();
  }

  private int replay(Path trace)
      throws InterruptedException, IOException, ProbeException, UsageException {
    for (OptionSpec given : command.commandLine().getParseResult().matchedOptions()) {
      if (!REPLAY_OPTIONS.contains(given.longestName())) {
        throw new UsageException(given.longestName() + " does not apply to a replay. Remove it.");
      }
    }
    StopSignals.handle(stop::countDown, () -> {});
    AtomicBoolean warned = new AtomicBoolean();
    try (WatchOutput output = new WatchOutput(format.get(), display.style(), why)) {

      WatchReport last =
          new TraceReplay(trace.toString(), () -> Files.newInputStream(trace))
              .run(
                  TraceReplay.AT_ONCE,
                  step -> {
                    if (!warned.getAndSet(true)) {
                      environment().err().println(RecordingOptions.REPLAY_WARNING);
                    }
                    output.show(step.report(), step.evaluation());
                  },
                  stop);
      return ExitStatus.of(last.status());
    }
  }

  private int watch() throws Exception {
    if (interval.compareTo(Duration.ofMillis(100)) < 0) {
      throw new UsageException("--interval must be at least 100ms, to limit the load on etcd.");
    }
    if (interval.compareTo(WatchOptions.LONGEST_INTERVAL) > 0) {
      throw new UsageException("--interval must be at most 8s, because older results are stale.");
    }
    ProtectOptions protect = ProtectSettings.of(protection, cluster.writes());
    Target target = cluster.access().target();
    if (protect.mode() != Protection.Mode.OFF) {
      target.requireNodeMember();
    }
    StopSignals.handle(stop::countDown, () -> {});
    ProtectSettings.prepare(protect);
    try (TraceWriter trace = trace();
        ClusterProbe probe =
            cluster.start(
                target,
                LocalEndpoint.first(target.settings().endpoints()),
                interval,
                builder ->
                    builder
                        .trace(trace)
                        .askSidecars()
                        .askSystemd()
                        .protect(
                            protect, false, what -> System.err.println("etcd-probe: " + what)));
        WatchOutput output = new WatchOutput(format.get(), display.style(), why)) {

      cluster.access().announce(target);
      output.openScreen("", stop::countDown);

      return ExitStatus.of(follow(probe, output).status());
    }
  }

  /** Shows a report every second, until the duration has elapsed or a signal arrives. */
  private WatchReport follow(ClusterProbe probe, WatchOutput output)
      throws InterruptedException, IOException, ProbeException {
    long start = System.nanoTime();
    output.showMeasuring();
    // Even the shortest run waits for the first responses.
    BooleanSupplier over =
        () ->
            stop.getCount() == 0
                || (length != null
                    && System.nanoTime() - start >= length.toNanos()
                    && !probe.starting());
    while (true) {
      WatchReport report = probe.next(over);
      if (over.getAsBoolean()) {
        output.showLast(report, probe.watch().evaluation());
        return report;
      }
      if (probe.conclusive()) {
        output.show(report, probe.watch().evaluation());
      } else if (!probe.starting()) {
        output.showEarly(report, probe.watch().evaluation());
      }
    }
  }

  private @Nullable TraceWriter trace() throws UsageException {
    Path file = files.get(OutputOptions.TRACE);
    try {
      return file == null
          ? null
          : TraceWriter.open(file, what -> System.err.println("etcd-probe: --trace: " + what));
    } catch (IOException refused) {
      throw new UsageException("--trace: " + refused.getMessage());
    }
  }
}
