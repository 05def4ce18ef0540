package io.etcdprobe.cli.explain;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.NodeLooks;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.ResultOutput;
import io.etcdprobe.cli.common.TimeArgument;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.KubernetesOptions;
import io.etcdprobe.cli.settings.PrometheusOptions;
import io.etcdprobe.cli.settings.TimingOptions;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.report.ExplainChapter;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.explain.ExplainText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.posix.Terminal;
import io.etcdprobe.logs.local.LocalLog;
import io.etcdprobe.logs.local.LogTail;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.logs.log.UnsupportedInputException;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.kubernetes.Pods;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code etcd-probe explain}, which finds the cause of a past incident in logs and
 * metrics.
 */
@Command(
    name = "explain",
    description = {
      "Find the cause of a past incident in logs and metrics.",
      "Without arguments, reads this node's log and the sidecar's history.",
      "",
      "Reads logs of etcd 3.4 to 3.7, also from journald, kubectl, Docker or syslog. Reads metrics"
          + " from Prometheus, or one saved /metrics page per member."
          + " Also reads a sidecar's history and events, and directories such as a"
          + " must-gather."
    },
    footer = {"The connection options apply to Prometheus."},
    exitCodeList = {
      "0:OK: the sources show a working cluster and no incident",
      "1:WARNING: requests were slow or failed, or a member had a problem",
      "2:CRITICAL: writes stopped, the leadership was at risk, or etcd failed",
      "3:UNKNOWN: the sources show too little, or a usage error"
    })
@CommandHelp(
    page = "docs/reference/explain.md",
    task = CommandHelp.Task.DIAGNOSE,
    examples = {
      "sudo etcd-probe explain # finds the log and the history on this node",
      "etcd-probe explain m1.log m2.log m3.log",
      "etcd-probe explain --prometheus http://prometheus:9090 --since 3h"
    },
    options = {"--since", "--to", "--prometheus", "--output", "--format", "--verbose"})
public final class ExplainCommand extends ProbeCommand implements KubernetesOptions.User {

  private static final String STANDARD_INPUT = "-";
  private static final Duration LOG_LIMIT = Duration.ofSeconds(30);

  @Parameters(
      paramLabel = "SOURCE",
      arity = "0..*",
      description = {
        "file, directory, archive, or - for standard input",
        "Archives are tar or zip. Files can be compressed as .gz, .zst or .xz."
      })
  private List<String> sources = List.of();

  @Option(
      names = {"--since", "--from"},
      paramLabel = "TIME",
      description = "start, such as 3h (ago), 06:30 or 2026-12-01T06:30")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "TIME", description = "end (default: now)")
  private @Nullable String to;

  @Option(
      names = "--timezone",
      paramLabel = "ZONE",
      defaultValue = "UTC",
      description =
          "time zone for the output, and for times without one (default: ${DEFAULT-VALUE})")
  private String zone = "UTC";

  @Mixin private final HistoryOption history = new HistoryOption();
  @Mixin private final PrometheusOptions prometheus = new PrometheusOptions();
  @Mixin private final PrometheusLogin login = new PrometheusLogin();

  @Mixin private final TimingOptions timing = new TimingOptions();

  @Mixin private final FormatOption format = FormatOption.textOrJson();

  @Mixin
  private final ResultOutput<Explanation> output =
      new ResultOutput<>(DocumentType.EXPLAIN, ExplainChapter::new);

  @Mixin private final Display display = new Display();

  @Spec private CommandSpec command;

  private @Nullable KubernetesOptions kubernetes;

  /** The kernel of this node, if its member's log was read. */
  private @Nullable NodeKernel kernel;

  @Override
  public void use(KubernetesOptions plugin) {
    kubernetes = plugin;
  }

  @Override
  public Integer call() throws Exception {
    ZoneId ofZone = zone();
    EvidenceReader.Given given = given(ofZone, environment().now());
    try (ResultOutput<Explanation> file = output.open()) {
      Explanation explanation = explain(given);
      file.write(explanation);
      format.print(
          out -> ExplainText.render(explanation, style(explanation), ofZone, out),
          out -> DocumentType.EXPLAIN.write(explanation, out));
      return ExitStatus.of(explanation.verdict());
    } catch (SourceException | AccessException | UnsupportedInputException refused) {
      throw new ProbeException(String.valueOf(refused.getMessage()), refused);
    }
  }

  private Explanation explain(EvidenceReader.Given given)
      throws UsageException,
          SourceException,
          AccessException,
          ProbeException,
          InterruptedException {
    PrintStream terminal = environment().err();
    try (ReadProgress progress = new ReadProgress(sources, terminal, System::nanoTime)) {
      EvidenceReader reader =
          Terminal.STDERR.interactive()
              ? new EvidenceReader(given, progress)
              : new EvidenceReader(given);
      if (kubernetes != null) {
        readPods(kubernetes.pods(), reader);
      } else if (sources.isEmpty() && !prometheus.given()) {
        readThisNode(reader, given);
      } else if (history.given()) {
        readHistory(reader);
      }
      if (to == null && (kubernetes != null || (sources.isEmpty() && !prometheus.given()))) {
        reader.endsAt(environment().now());
      }
      read(reader);
      if (prometheus.given()) {
        reader.read(login.server(prometheus), prometheus.selector());
      }
      Explanation explanation = reader.explain(Version.number());
      return kernel == null ? explanation : kernel.addTo(explanation);
    }
  }

  /** Returns a style whose steps fit this node's member, if its log is the one that was read. */
  private Style style(Explanation explanation) {
    Style style = display.style();
    if (kubernetes != null) {
      return style.fittedTo(
          kubernetes.installation(List.of()).with(Installation.Trait.EXPLAINED, true));
    }
    if (!sources.isEmpty() || prometheus.given()) {
      return style;
    }
    LocalMachine machine = environment().machine();
    EtcdFinder.Found found = machine.ofNode();
    LocalEtcd local = found == null ? null : found.etcd();
    Installation installation =
        local == null
            ? machine.installationWithoutData(environment().shell())
            : machine.installation(local, environment().shell());
    if (kernel != null) {
      installation = installation.named(kernel.member(explanation));
    }
    List<String> errors =
        explanation.incidents().reversed().stream()
            .flatMap(each -> each.culprit().stream())
            .flatMap(each -> each.evidence().stream())
            .map(Event::quote)
            .toList();
    NodeLooks looks = new NodeLooks(machine, installation, local, errors, null);
    return style
        .fittedTo(installation)
        .lookingWith(kernel == null ? style.looks() : looks::resolve);
  }

  private void readPods(Pods pods, EvidenceReader reader)
      throws ProbeException, InterruptedException {
    List<LogSource> logs = pods.logs();
    List<String> problems = LocalLog.feedAll(environment().inputs(), logs, false, reader);
    History recorded = pods.history();
    if (problems.size() == logs.size() && recorded == null) {
      Optional<String> member = pods.readings().summarizedBy();
      if (member.isPresent()) {
        Step there = Step.run("Read it there", "sudo etcd-probe explain").on(member.get());
        throw new ProbeException(
            "the API server is down, and a sidecar shows its history only on its own node. "
                + StepText.line(pods.installation(environment().shell()).fit(List.of(there))));
      }
      throw new ProbeException(
          logs.isEmpty()
              ? "no pod has started, so there is no log. Run check."
              : problems.getFirst());
    }
    // A missing permission is the same reason for every pod.
    Set<String> reasons = new HashSet<>();
    problems.stream()
        .filter(problem -> reasons.add(problem.substring(problem.indexOf(": ") + 1)))
        .forEach(problem -> environment().err().println("etcd-probe: " + problem));
    PodReadings readings = pods.readings();
    reader.add(readings.starts());
    readings.pods().forEach(pod -> reader.name(pod.member(), pod.peerUrl()));
    String unseen = readings.unread();
    if (!unseen.isEmpty()) {
      environment().err().println(OneLine.of("etcd-probe: " + unseen));
    }
    if (recorded != null) {
      reader.read(recorded, Map.of(), "the sidecar's history");
    }
  }

  /** Reads the history and the log. One of them is enough. */
  private void readThisNode(EvidenceReader reader, EvidenceReader.Given given)
      throws UsageException, InterruptedException {
    boolean recorded = readHistory(reader);
    String noLog = readLocalLog(reader, given);
    if (noLog != null && !recorded) {
      throw new UsageException(
          "nothing to read" + noLog + ". Pass log files, a directory, or --prometheus URL.");
    }
    if (noLog != null) {
      environment().err().println(OneLine.of("etcd-probe: reading only the history" + noLog));
    }
  }

  /** Reads the history, and returns whether it has any record. */
  private boolean readHistory(EvidenceReader reader) throws UsageException, InterruptedException {
    HistoryOption.Found found = history.start().await(environment().now());
    if (found.problem() != null) {
      environment().err().println("etcd-probe: history: " + OneLine.of(found.problem()));
    }
    if (found.history().intervals().isEmpty() && found.history().records().isEmpty()) {
      return false;
    }
    reader.read(found.history(), found.traces(), "the sidecar's history");
    return true;
  }

  /**
   * Reads the end of the same log that {@code check} reads.
   *
   * @return the end of a sentence that says why there is no log, or null if there is one
   */
  private @Nullable String readLocalLog(EvidenceReader reader, EvidenceReader.Given given)
      throws InterruptedException {
    if (environment().shell().controlPlane() != null) {
      return ", because this pod cannot read etcd's log";
    }
    LocalMachine machine = environment().machine();
    EtcdFinder.Found found;
    try {
      found = machine.only();
    } catch (ProbeException several) {
      return ", because this machine has several etcd members";
    }
    LogSource log = found == null ? machine.installedLog() : machine.log(found.etcd());
    if (log == null) {
      return ", because no etcd log was found on this machine";
    }
    if (found != null && found.etcd().running()) {
      Optional.ofNullable(machine.throttling(found.etcd())).ifPresent(reader::add);
    }
    LogTail tail = LogTail.read(log, LOG_LIMIT);
    if (tail.isEmpty()) {
      return ": " + tail.problem();
    }
    environment()
        .err()
        .println(
            "etcd-probe: "
                + Objects.requireNonNullElse(tail.problem(), OneLine.of("reading " + log.name()))
                + (tail.isCut() ? " (only its end, so line numbers start there)" : ""));
    tail.feed(reader);
    kernel =
        found == null
            ? new NodeKernel(machine, machine.installationWithoutData(environment().shell()), null)
            : new NodeKernel(
                machine,
                machine.installation(found.etcd(), environment().shell()),
                found.etcd().dataDirectory());
    kernel.feed(
        reader,
        found != null && found.etcd().running(),
        () -> {
          EvidenceReader alone =
              new EvidenceReader(
                  new EvidenceReader.Given(given.zone(), Long.MIN_VALUE, Long.MAX_VALUE, null));
          tail.feed(alone);
          return alone.explain("");
        });
    return null;
  }

  private void read(EvidenceReader reader) throws UsageException {
    try {
      // Sort the files, so that the order of the arguments does not affect the result. The files in
      // a directory are sorted in the same way.
      reader.read(
          sources.stream()
              .filter(source -> !source.equals(STANDARD_INPUT))
              .sorted()
              .map(Path::of)
              .toArray(Path[]::new));
    } catch (NoSuchFileException missing) {
      throw new UsageException(missing.getFile() + " does not exist");
    } catch (AccessDeniedException denied) {
      throw new UsageException(
          "cannot read " + denied.getFile() + ": permission denied. Run with sudo.");
    } catch (IOException failed) {
      throw new UsageException("cannot read " + failed.getMessage());
    }
    if (sources.contains(STANDARD_INPUT)) {
      reader.read(System.in, "standard input");
    }
  }

  private ZoneId zone() throws UsageException {
    try {
      return ZoneId.of(zone);
    } catch (DateTimeException unknown) {
      throw new UsageException(
          "--timezone: unknown zone '"
              + zone
              + "'. Use a value such as UTC, +02:00 or Europe/Berlin.");
    }
  }

  private EvidenceReader.Given given(ZoneId ofZone, Instant now) throws UsageException {
    String option = TimeArgument.startOption(command);
    Instant first = from == null ? null : TimeArgument.of(option, from, ofZone, now);
    Instant last = to == null ? null : TimeArgument.of("--to", to, ofZone, now);
    if (first != null && !first.isBefore(last == null ? now : last)) {
      throw new UsageException(
          option + ": " + first + " is not before the end. Use an earlier time.");
    }
    if (prometheus.given()) {
      if (first == null) {
        throw new UsageException(
            "--prometheus needs a start time. Add --since, for example --since 3h.");
      }
      last = last == null ? now : last;
      PrometheusOptions.checkRange(option, first, last);
    }
    return new EvidenceReader.Given(
        ofZone,
        first == null ? Long.MIN_VALUE : nanos(first),
        last == null ? Long.MAX_VALUE : nanos(last),
        timing.orNull());
  }

  private static long nanos(Instant moment) throws UsageException {
    try {
      return Math.addExact(
          Math.multiplyExact(moment.getEpochSecond(), 1_000_000_000L), moment.getNano());
    } catch (ArithmeticException far) {
      throw new UsageException(moment + " is out of range. Check the year.");
    }
  }
}
