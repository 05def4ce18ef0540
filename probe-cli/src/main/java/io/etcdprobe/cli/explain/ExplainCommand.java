package io.etcdprobe.cli.explain;

import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.OutputFile;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.Screen;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.TimingOptions;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.explain.log.HistoryReader;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code etcd-probe explain}: who took the control plane down last night? */
@Command(
    name = "explain",
    description = {
      "Reads what is left of an incident and reports which member caused it, why, and how sure that"
          + " is.",
      "",
      "Sources are logs of etcd 3.4 to 3.7, as they are or behind what journald, kubectl, Docker or"
          + " syslog put before each line; metrics (promtool tsdb dump-openmetrics, saved pages, or"
          + " a Prometheus); events and JSON lines of etcd-probe; and folders of these, such as a"
          + " must-gather. Give what there is of all members: the more, the surer.",
      ""
    },
    exitCodeList = {
      "0:no incident, and the sources show a cluster that worked",
      "1:a culprit is named; the leadership was not at stake",
      "2:a culprit is named; the leadership was lost or at stake",
      "3:nobody can be named, nothing shows whether there was an incident, or wrong usage"
    })
public final class ExplainCommand extends ProbeCommand {

  private static final String STANDARD_INPUT = "-";
  private static final Duration LONGEST_QUERY = Duration.ofDays(31);

  @Parameters(
      paramLabel = "SOURCE",
      arity = "0..*",
      description =
          "files, folders, tar or zip archives; also .gz, .zst and .xz; - for standard input")
  private List<String> sources = List.of();

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "leave out what was before: 2026-12-01T06:30, 06:30, or 3h for so long ago")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "leave out what was after (default: now)")
  private @Nullable String to;

  @Option(
      names = "--timezone",
      paramLabel = "ZONE",
      defaultValue = "UTC",
      description =
          "of times that name none, here and in logs, and of the output (default:"
              + " ${DEFAULT-VALUE})")
  private String zone = "UTC";

  @Mixin private final PrometheusOptions prometheus = new PrometheusOptions();

  @Mixin
  private final TimingOptions timing =
      new TimingOptions("the cluster's NAME, if the logs do not show it (default: DEFAULT)");

  @Option(
      names = "--format",
      paramLabel = Format.NAMES,
      defaultValue = "text",
      description = "what to print (default: ${DEFAULT-VALUE})")
  private Format format;

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "write the JSON to a new FILE as well")
  private @Nullable Path output;

  @Option(names = "--no-color", description = "no colours (as with NO_COLOR set)")
  private boolean noColor;

  @Override
  public Integer call() throws Exception {
    if (sources.isEmpty() && !prometheus.given()) {
      throw new UsageException("nothing to read; give logs, metrics or folders, or --prometheus");
    }
    ZoneId ofZone = zone();
    HistoryReader reader = new HistoryReader(given(ofZone, Instant.now()));
    try (OutputFile file = output == null ? null : OutputFile.create("--output", output)) {
      for (String source : sources) {
        read(reader, source);
      }
      if (prometheus.given()) {
        reader.read(prometheus.server(), prometheus.selector());
      }
      Explanation explanation = reader.explain(Version.number());
      if (file != null) {
        DocumentType.EXPLAIN.write(explanation, file.stream());
        file.keep();
      }
      format.print(explanation, Screen.style(noColor), ofZone, System.out);
      if (System.out.checkError()) {
        throw new ProbeException("standard output is closed or full");
      }
      return ExitStatus.of(explanation);
    } catch (SourceException | AccessException refused) {
      throw new ProbeException(String.valueOf(refused.getMessage()), refused);
    }
  }

  private static void read(HistoryReader reader, String source) throws UsageException {
    if (source.equals(STANDARD_INPUT)) {
      reader.read(System.in, "standard input");
      return;
    }
    try {
      reader.read(Path.of(source));
    } catch (NoSuchFileException missing) {
      throw new UsageException(source + " does not exist");
    } catch (AccessDeniedException denied) {
      throw new UsageException(source + " is not readable by this user");
    } catch (IOException failed) {
      throw new UsageException(source + " cannot be read: " + failed.getMessage());
    }
  }

  private ZoneId zone() throws UsageException {
    try {
      return ZoneId.of(zone);
    } catch (DateTimeException unknown) {
      throw new UsageException(
          "--timezone: '"
              + zone
              + "' is not known; write for example UTC, +02:00 or Europe/Berlin");
    }
  }

  private HistoryReader.Given given(ZoneId ofZone, Instant now) throws UsageException {
    Instant first = from == null ? null : TimeArgument.of("--from", from, ofZone, now);
    Instant last = to == null ? null : TimeArgument.of("--to", to, ofZone, now);
    if (first != null && !first.isBefore(last == null ? now : last)) {
      throw new UsageException("--from: " + first + " is not before the end; give an earlier time");
    }
    if (prometheus.given()) {
      if (first == null) {
        throw new UsageException(
            "--prometheus: sets where to look, not when; give --from as well, for example --from"
                + " 3h");
      }
      if (Duration.between(first, last == null ? now : last).compareTo(LONGEST_QUERY) > 0) {
        throw new UsageException("--from: more than 31 days would burden the server; give fewer");
      }
      last = last == null ? now : last;
    }
    return new HistoryReader.Given(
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
      throw new UsageException(moment + " is not within a few hundred years of now");
    }
  }
}
