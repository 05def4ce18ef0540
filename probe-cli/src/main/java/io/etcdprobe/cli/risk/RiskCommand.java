package io.etcdprobe.cli.risk;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.ResultOutput;
import io.etcdprobe.cli.common.TimeArgument;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.PrometheusOptions;
import io.etcdprobe.cli.settings.TimingOptions;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.risk.Measurements;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.report.RiskChapter;
import io.etcdprobe.export.text.risk.RiskText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.logs.metrics.PrometheusMeasurements;
import io.etcdprobe.logs.metrics.PrometheusServer;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.parse.SourceException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code etcd-probe risk}, which ranks the members by what is likely to happen next. */
@Command(
    name = "risk",
    description = {
      "Rank the members by how likely they are to cause the next outage.",
      "",
      "Reads the sidecar's history, or etcd's metrics from Prometheus. With neither, it reads the"
          + " members' counters. It also says whether a fix has helped, and whether to change the"
          + " election timeout."
    },
    footer = {"With --prometheus, the connection options apply to Prometheus."},
    exitCodeList = {
      "0:OK: no member is at risk",
      "1:WARNING: a member keeps stalling, or its disk is slow",
      "3:UNKNOWN: there is too little data, or a usage error"
    })
@CommandHelp(
    page = "docs/reference/risk.md",
    task = CommandHelp.Task.DIAGNOSE,
    examples = {
      "sudo etcd-probe risk # the cluster of this node",
      "etcd-probe risk --prometheus http://prometheus:9090 --since 7d",
      "sudo etcd-probe risk --changed-at 3h # did the fix 3h ago help?"
    },
    options = {
      "--prometheus",
      "--since",
      "--changed-at",
      "--election-timeout",
      "--output",
      "--format"
    })
public final class RiskCommand extends ProbeCommand {

  private static final List<String> NOT_FOR_PROMETHEUS =
      List.of(
          "--endpoints",
          "--metrics-endpoints",
          "--config",
          "--history",
          "--password",
          "--server-name");

  private static final List<String> ONLY_FOR_PROMETHEUS =
      List.of("--select", "--token-file", "--header");

  @Option(
      names = {"--since", "--from"},
      paramLabel = "TIME",
      defaultValue = "7d",
      description = "start, such as 3d (ago) or 2026-12-01 (default: ${DEFAULT-VALUE})")
  private String from = "7d";

  @Option(
      names = "--changed-at",
      paramLabel = "TIME",
      description = "compare before and after a time, such as 3h or 06:30 (UTC)")
  private @Nullable String changed;

  @Mixin private final PrometheusOptions prometheus = new PrometheusOptions();
  @Mixin private final AccessOptions access = new AccessOptions();
  @Mixin private final HistoryOption history = new HistoryOption();
  @Mixin private final TimingOptions timing = new TimingOptions();
  @Mixin private final FormatOption format = FormatOption.textOrJson();

  @Mixin
  private final ResultOutput<RiskReport> output =
      new ResultOutput<>(DocumentType.RISK, RiskChapter::new);

  @Mixin private final Display display = new Display();

  @Spec private CommandSpec command;

  @Override
  public Integer call() throws Exception {
    Instant now = environment().now();
    String option = TimeArgument.startOption(command);
    Instant start = past(option, from, now);
    Instant changedAt = changed == null ? null : past("--changed-at", changed, now);
    if (changedAt != null && !changedAt.isAfter(start)) {
      throw new UsageException(
          "--changed-at: that is before the period begins. Pass a later time, or an earlier "
              + option
              + ".");
    }
    refuseOptionsOfOtherSource();
    if (prometheus.given()) {
      PrometheusOptions.checkRange(option, start, now);
    }
    try (ResultOutput<RiskReport> file = output.open()) {
      RiskReport report =
          prometheus.given()
              ? fromPrometheus(start, now, changedAt)
              : new ClusterRanking(
                      environment(), access, history, timing.orNull(), start, changedAt)
                  .read();
      file.write(report);
      format.print(
          out -> out.print(new RiskText(report).text(display.style())),
          out -> DocumentType.RISK.write(report, out));
      return ExitStatus.of(report.status());
    } catch (SourceException | AccessException refused) {
      throw new ProbeException(String.valueOf(refused.getMessage()), refused);
    }
  }

  private static Instant past(String option, String text, Instant now) throws UsageException {
    Instant time = TimeArgument.of(option, text, ZoneOffset.UTC, now);
    if (!time.isBefore(now)) {
      throw new UsageException(
          option + ": " + time + " is not in the past. Times without a zone are in UTC.");
    }
    return time;
  }

  /** Among other things, this keeps etcd's credentials from being sent to Prometheus. */
  private void refuseOptionsOfOtherSource() throws UsageException {
    for (String name : prometheus.given() ? NOT_FOR_PROMETHEUS : ONLY_FOR_PROMETHEUS) {
      if (command.commandLine().getParseResult().hasMatchedOption(name)) {
        throw new UsageException(
            name + (prometheus.given() ? " cannot be used with" : " needs") + " --prometheus.");
      }
    }
  }

  private RiskReport fromPrometheus(Instant start, Instant now, @Nullable Instant changedAt)
      throws UsageException, SourceException, AccessException {
    ElectionTiming given = timing.orNull();
    PrometheusServer server = access.server(prometheus);
    Measurements measured =
        PrometheusMeasurements.read(
            server,
            prometheus.selector(),
            start,
            now,
            given == null ? MemberTiming.ASSUMED : MemberTiming.given(given));
    RiskReport report = RiskPolicy.rank(measured, changedAt, Tool.version(Version.number()));
    return report.withNext(Installation.UNKNOWN.fit(report.next()));
  }
}
