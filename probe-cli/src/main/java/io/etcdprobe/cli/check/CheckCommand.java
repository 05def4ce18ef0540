package io.etcdprobe.cli.check;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Deadline;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.OutputAudience;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.ResultOutput;
import io.etcdprobe.cli.common.TimeArgument;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.node.NodeSidecar;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.cli.watch.ClusterArguments;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.monitor.CheckResult;
import io.etcdprobe.export.report.CheckChapter;
import io.etcdprobe.fsync.ProbeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code etcd-probe check}, which gives one verdict for a cluster or for a machine that
 * does not run etcd yet.
 */
@Command(
    name = "check",
    description = {
      "Check a local or remote cluster for current and past problems.",
      "Stores nothing in etcd. Without etcd, checks the machine as a future member."
    },
    exitCodeList = {"0:OK", "1:WARNING", "2:CRITICAL", "3:UNKNOWN: no result, or a usage error"})
@CommandHelp(
    page = "docs/reference/check.md",
    task = CommandHelp.Task.DIAGNOSE,
    examples = {
      "sudo etcd-probe check # finds etcd and its certificates",
      "sudo etcd-probe check --output case.tar.gz # also saves evidence for a ticket",
      "etcd-probe check --endpoints 10.0.0.1:2379 # checks a remote cluster"
    },
    options = {
      "--endpoints",
      "--cacert",
      "--cert",
      "--key",
      "--since",
      "--output",
      "--format",
      "--verbose"
    })
public final class CheckCommand extends ProbeCommand {

  private static final Duration LONGEST_PERIOD = Duration.ofDays(366);

  private static final Set<String> WITH_SIDECAR =
      Stream.concat(
              Stream.of(
                  "--sidecar",
                  "--trace",
                  "--local",
                  "--since",
                  "--format",
                  "--output",
                  "--redact",
                  "--no-color",
                  "--verbose"),
              AccessOptions.CREDENTIALS.stream())
          .collect(Collectors.toUnmodifiableSet());

  /** The options that do not change how the cluster is measured. */
  private static final Set<String> WITH_NODE_SIDECAR =
      Set.of(
          "--endpoints",
          "--local",
          "--since",
          "--history",
          "--no-keys",
          "--trace",
          "--format",
          "--output",
          "--no-color",
          "--verbose");

  @Mixin private final ClusterArguments cluster = new ClusterArguments();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = {
        "longest time to measure (default: 10s, or 20s to confirm a problem)",
        "Without etcd, the default is 100s. With this option, check measures by itself instead of"
            + " asking this node's sidecar."
      })
  private @Nullable Duration duration;

  @Option(
      names = {"--since", "--from"},
      paramLabel = "TIME",
      description = {
        "warn about incidents since then, such as 3h or 06:30",
        "By default, check reads the last day. It warns about incidents in the last hour, and about"
            + " those that recur. With 0s, it checks only the present. A time without a zone is"
            + " local time, as in the output."
      })
  private @Nullable String since;

  @Option(
      names = "--no-keys",
      description = {
        "do not count the stored keys",
        "A finding about the database's space then names no prefix."
      })
  private boolean noKeys;

  @Mixin private final HistoryOption history = new HistoryOption();

  @Mixin
  private final ResultOutput<CheckReport> output =
      new ResultOutput<>(DocumentType.CHECK, CheckChapter::new);

  @Option(
      names = "--redact",
      description = {
        "replace host names and addresses in --output FILE.tar.gz",
        "That file has the report, flags, metrics, log and history, and never keys or passwords."
      })
  private boolean redact;

  @Mixin private final FormatOption format = FormatOption.all();

  @Option(
      names = "--sidecar",
      paramLabel = "URL",
      description = {
        "print a sidecar's latest result and history instead",
        "For example http://127.0.0.1:9579. The certificates and the user then apply to the"
            + " sidecar."
      })
  private @Nullable String sidecar;

  @Option(
      names = "--local",
      description = "report only this node's member, or the one at the first endpoint")
  private boolean local;

  @SuppressWarnings("UnusedVariable") // Main reads these options.
  @Mixin
  private final RecordingOptions recording = new RecordingOptions();

  @Mixin private final Display display = new Display();

  @Spec private CommandSpec command;

  private final CountDownLatch stop = new CountDownLatch(1);

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();
    Check check = new Check(environment(), cluster, history, request(), stop);
    try (Deadline deadline =
            Deadline.start(format.get(), stop::countDown, () -> knownSoFar(check));
        ResultOutput<CheckReport> file = output.open()) {
      NodeSidecar nodeSidecar =
          measuresAsUsual()
              ? NodeSidecar.ask(history, environment())
              : NodeSidecar.none(environment());
      Target target = cluster.access().target(sidecar);
      BundleOutput bundle =
          new BundleOutput(environment(), file, redact, target, cluster.access(), history);
      CheckReport report;
      try {
        report = check.run(target, nodeSidecar);
      } catch (ProbeException unreachable) {
        bundle.saveWithoutResult(unreachable);
        throw unreachable;
      }
      deadline.answer(ExitStatus.of(report.status()));
      format.get().print(report, display.style(), environment().zone(), environment().out());
      if (file.isBundle()) {
        bundle.save(report);
      } else {
        file.write(report);
      }
      FormatOption.requirePrinted(environment().out());
      return ExitStatus.of(report.status());
    }
  }

  private boolean measuresAsUsual() {
    return !output.isBundle()
        && command.commandLine().getParseResult().matchedOptions().stream()
            .allMatch(given -> WITH_NODE_SIDECAR.contains(given.longestName()));
  }

  private Check.Request request() throws UsageException {
    OutputAudience audience = new OutputAudience(format.get());
    boolean monitors = audience.monitors();
    validate(audience);
    boolean npd = format.get() == Format.npd;
    return new Check.Request(
        duration == null && npd ? OutputAudience.NPD_MAX_DURATION : duration,
        monitors ? null : period(),
        local || npd, // A condition of node-problem-detector describes one node.
        monitors,
        output.isBundle(),
        // A monitoring system would read the keys each time, and a file must not name them.
        !noKeys && !monitors && !output.isBundle() && !environment().inputs().recorded());
  }

  /**
   * Returns how far to look back from the time at which the check ends, or null for {@code --since
   * 0s}.
   */
  private @Nullable Function<Instant, LookbackPeriod> period() throws UsageException {
    if (since == null) {
      return _ -> LookbackPeriod.DEFAULT;
    }
    String option = TimeArgument.startOption(command);
    Instant start = environment().now();
    Duration length =
        Duration.between(TimeArgument.of(option, since, environment().zone(), start), start);
    if (length.isNegative() || length.compareTo(LONGEST_PERIOD) > 0) {
      throw new UsageException(
          "%s: '%s' is not in the last year. Use a value such as 3h (ago)."
              .formatted(option, since));
    }
    return length.isZero() ? null : end -> LookbackPeriod.chosen(length, start, end);
  }

  private void validate(OutputAudience audience) throws UsageException {
    for (OptionSpec given : command.commandLine().getParseResult().matchedOptions()) {
      String name = given.longestName();
      if (sidecar != null
          && !WITH_SIDECAR.contains(name)
          && !(output.isBundle() && name.equals("--history"))) {
        throw new UsageException(
            name
                + " does not work with --sidecar, because the sidecar has its own settings. Remove"
                + " it.");
      }
      if (audience.monitors() && name.matches("--since|--history")) {
        throw new UsageException(
            "--format %s reports only the present. Remove %s."
                .formatted(
                    format.get(),
                    name.equals("--since") ? TimeArgument.startOption(command) : name));
      }
    }
    if (duration != null && duration.isZero()) {
      throw new UsageException("--duration must be more than 0, for example 10s.");
    }
    if (duration != null) {
      audience.checkTime(duration, "Use --duration 3s, or better --sidecar.");
    }
    if (redact && !output.isBundle()) {
      throw new UsageException("--redact applies only to a bundle. Add --output case.tar.gz.");
    }
  }

  private CheckResult knownSoFar(Check check) {
    WatchReport latest = check.latest();
    return latest != null
        ? CheckResult.of(latest)
        : Deadline.nothing(
            sidecar != null ? "the sidecar is hung or the machine is busy" : "the machine is busy");
  }
}
