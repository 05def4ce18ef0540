package io.etcdprobe.cli;

import static io.etcdprobe.cli.MarkdownPage.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.watch.Screens;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.disk.ioping.Notice;
import io.etcdprobe.core.disk.ioping.Operation;
import io.etcdprobe.core.disk.ioping.Request;
import io.etcdprobe.core.disk.ioping.RequestReport;
import io.etcdprobe.core.disk.ioping.RequestStatistics;
import io.etcdprobe.core.disk.ioping.RequestTarget;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.risk.RiskSteps;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultObject;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.check.CheckText;
import io.etcdprobe.export.text.defrag.DefragText;
import io.etcdprobe.export.text.disk.DiskText;
import io.etcdprobe.export.text.explain.ExplainText;
import io.etcdprobe.export.text.ioping.IopingText;
import io.etcdprobe.export.text.preflight.PreflightText;
import io.etcdprobe.export.text.risk.RiskText;
import io.etcdprobe.export.text.top.TopText;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.watch.compress.Decompression;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.trace.Recording;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The sample outputs of the docs, each made from a recording by the current code. */
final class Samples {

  /** Produces what a command prints. */
  interface Output {
    String of(String command) throws Exception;
  }

  /**
   * An output that a page can show.
   *
   * @param shows a description for the list in docs/samples/README.md
   * @param command what a user types
   */
  record Sample(String name, String shows, String command, Output output) {}

  private interface Renderer {
    void render(ResultObject result, Style style, StringBuilder out) throws Exception;
  }

  static final Path LOGS = ROOT.resolve("etcd-logs/src/test/resources/io/etcdprobe/logs/log");

  private static final ZoneId UTC = ZoneId.of("UTC");

  private static final String CHECK = "sudo etcd-probe check";
  private static final Path WATCHED = ROOT.resolve("docs/samples/watch.trace.xz");

  private static final String WATCH = "sudo etcd-probe watch";
  private static final String PLUGIN = "kubectl etcd-probe check";
  private static final String PREFLIGHT_RUN =
      "etcd-probe preflight run --token-file token \\\n"
          + "    --members m1=10.0.0.1,m2=10.0.0.2,m3=10.0.0.3";

  private static final Renderer DISK =
      (result, style, out) -> DiskText.render(DocumentType.DISK.read(result), style, UTC, out);

  private static final Renderer PREFLIGHT =
      (result, style, out) -> PreflightText.render(DocumentType.PREFLIGHT.read(result), style, out);

  private static final Renderer DEFRAG =
      (result, style, out) ->
          out.append(DefragText.result(DocumentType.DEFRAG.read(result), style));

  static final List<Sample> ALL =
      List.of(
          new Sample(
              "check-healthy",
              "a node of a healthy cluster",
              CHECK,
              replay("docs/samples/check-healthy")),
          new Sample(
              "check-remote",
              "a healthy cluster, from another machine",
              "etcd-probe check --endpoints 10.0.0.1:2379",
              replay("docs/samples/check-remote")),
          new Sample(
              "check-slow-disk",
              "a systemd node, where a backup job slows etcd's disk",
              CHECK + " --since 0s",
              replay("lab/stacks/recordings/neighbor")),
          new Sample(
              "check-aborted-journal",
              "ext4 has aborted its journal",
              CHECK,
              replay("lab/kernel/ext4-aborted")),
          new Sample(
              "check-earlier",
              "a minute after the leader's disk hung",
              CHECK + " --since 12h",
              replay("docs/samples/check-earlier")),
          new Sample(
              "check-member-down",
              "the node of a member that was killed",
              CHECK,
              replay("lab/recordings/crash-during-node.check")),
          new Sample(
              "check-out-of-memory",
              "etcd.service has hit its memory limit",
              CHECK,
              replay("lab/waits/recordings/unit-memory-max")),
          new Sample(
              "check-no-quorum",
              "two of three members are down",
              CHECK,
              replay("docs/samples/check-no-quorum")),
          new Sample(
              "check-patroni",
              "the NOSPACE alarm in a cluster that Patroni uses",
              CHECK,
              replay("docs/samples/check-patroni")),
          new Sample(
              "check-before-install",
              "a machine without etcd",
              CHECK,
              saved(
                  "check-before-install",
                  (result, style, out) ->
                      CheckText.render(DocumentType.CHECK.read(result), style, UTC, out))),
          new Sample(
              "check-nagios",
              "the single line for a monitoring system",
              CHECK + " --format nagios",
              replay("docs/samples/check-nagios")),
          new Sample(
              "plugin-healthy",
              "three kubeadm nodes with the chart",
              PLUGIN,
              replay("lab/trials/idle/after.plugin")),
          new Sample(
              "plugin-no-chart",
              "the same without the chart",
              PLUGIN,
              replay("lab/trials/idle-no-chart/after.plugin")),
          new Sample(
              "plugin-slow-disk",
              "a pod slows a follower's disk",
              PLUGIN + " --since 1m",
              replay("lab/trials/follower-disk/during.plugin")),
          new Sample(
              "plugin-earlier",
              "minutes after a pod slowed the leader's disk",
              PLUGIN + " --since 5m",
              replay("lab/trials/leader-disk/after.plugin")),
          new Sample(
              "plugin-quorum-lost",
              "two of three nodes are off, and the API server does not respond",
              PLUGIN,
              replay("docs/samples/plugin-quorum-lost")),
          new Sample(
              "plugin-statefulset",
              "a healthy StatefulSet",
              PLUGIN + " -n shop",
              replay("lab/recordings/healthy-pods.check")),
          new Sample(
              "plugin-statefulset-down",
              "a StatefulSet with a killed member",
              PLUGIN + " -n shop",
              replay("lab/recordings/crash-during-pods.check")),
          new Sample(
              "disk-pass",
              "a good disk",
              "sudo etcd-probe disk /mnt/new",
              saved("disk-pass", DISK)),
          new Sample(
              "disk-fail",
              "a volume with an IOPS limit",
              "sudo etcd-probe disk /mnt/new",
              saved("disk-fail", DISK)),
          new Sample(
              "ioping",
              "five synchronous writes",
              "sudo etcd-probe ioping -c 5 -W -Y /mnt/new",
              _ -> ioping()),
          new Sample(
              "preflight-pass",
              "a good network",
              PREFLIGHT_RUN,
              saved("preflight-pass", PREFLIGHT)),
          new Sample(
              "preflight-fail",
              "three nodes, with a smaller MTU on one switch port",
              PREFLIGHT_RUN,
              saved("preflight-fail", PREFLIGHT)),
          new Sample(
              "sidecar-config",
              "the sidecar's settings, with their origin",
              "etcd-probe sidecar --endpoints 10.0.0.1:2379 --history off --check-config",
              command -> succeeding(words(command))),
          new Sample(
              "watch-screen",
              "the live screen while a member's disk is slow",
              WATCH,
              _ -> at(Screens.ofWatch(WATCHED), 40)),
          new Sample(
              "watch-log",
              "the same incident as one line for each change",
              WATCH + " | cut -c 1-80",
              _ ->
                  succeeding("watch", "--replay", WATCHED.toString())
                      .replaceAll("(?m)^(.{80}).+", "$1")),
          new Sample(
              "can-stop-yes",
              "a member of a healthy cluster can be stopped",
              "sudo etcd-probe can-stop",
              replay("docs/samples/can-stop-yes")),
          new Sample(
              "can-stop-no",
              "a member cannot be stopped, because another member is down",
              "sudo etcd-probe can-stop",
              replay("docs/samples/can-stop-no")),
          new Sample(
              "risk",
              "one member's disk stalls every 15s, and another's has hung once",
              "sudo etcd-probe risk",
              saved(
                  "risk",
                  (result, style, out) -> {
                    RiskReport report = DocumentType.RISK.read(result);
                    out.append(new RiskText(report.withNext(RiskSteps.of(report))).text(style));
                  })),
          new Sample(
              "top",
              "the largest prefixes and the most written keys",
              "sudo etcd-probe top",
              saved(
                  "top",
                  (result, style, out) ->
                      out.append(new TopText(DocumentType.TOP.read(result)).text(style)))),
          new Sample(
              "explain-node",
              "a sidecar's history, after a pod slowed the disk",
              "etcd-probe explain history.json",
              _ -> explain(List.of(ROOT.resolve("docs/samples/history.json")))),
          new Sample(
              "explain-logs",
              "the logs of three members and of Kubernetes, after the leader's disk hung",
              "etcd-probe explain *.log",
              _ -> {
                try (Stream<Path> logs = Files.list(LOGS.resolve("kubernetes/leader-disk-hangs"))) {
                  return explain(logs.sorted().toList());
                }
              }),
          new Sample(
              "defrag-plan",
              "the plan during NOSPACE",
              "sudo etcd-probe defrag --compact --dry-run",
              saved("defrag-plan", DEFRAG)),
          new Sample(
              "defrag-done",
              "the result, with the alarm cleared",
              "sudo etcd-probe defrag --compact --yes --assume-space 2>/dev/null",
              saved("defrag-done", DEFRAG)),
          new Sample(
              "demo",
              "the demo's screen during the incident",
              "etcd-probe demo",
              _ -> at(Screens.ofDemo(), 73)),
          new Sample(
              "demo-end",
              "its last screen",
              "etcd-probe demo",
              _ -> Screens.ofDemo().lastEntry().getValue()));

  private static final Map<String, String> TEXTS = new ConcurrentHashMap<>();

  private Samples() {}

  /** Returns a sample's command after a prompt, followed by its output. */
  static String text(String name) {
    Sample sample =
        ALL.stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(
                () -> new AssertionError("docs/samples/README.md lists no sample named " + name));
    return TEXTS.computeIfAbsent(
        name,
        _ -> {
          try {
            return "$ " + sample.command() + "\n" + sample.output().of(sample.command());
          } catch (Exception failed) {
            throw new AssertionError("cannot make the sample " + name, failed);
          }
        });
  }

  private static String[] words(String command) {
    return command.replaceFirst("^sudo ", "").replaceFirst("etcd-probe ", "").split(" ", -1);
  }

  private static Output replay(String trace) {
    return command -> {
      ProbeProcess.Result result = replayed(trace, words(command));
      // A recording that no longer fits ends this way too, and must not reach a page.
      assertThat(result.status()).as("%s: %s", trace, result).isNotEqualTo(ExitStatus.UNKNOWN);
      return result.out();
    };
  }

  /**
   * Runs a command that reads the cluster and the machine from a trace. Unlike {@code --replay}, it
   * takes any options. Both streams are in the result's output, as on a terminal.
   */
  static ProbeProcess.Result replayed(String trace, String... words) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream terminal = new PrintStream(bytes, true, UTF_8);
    Environment recorded =
        new Environment(LocalMachine.SYSTEM, Map.of(), terminal, terminal)
            .through(new Recording(ROOT.resolve(trace + ".trace.xz"), Version.number()));
    int status = Main.run(words, recorded, terminal);
    return new ProbeProcess.Result(status, bytes.toString(UTF_8), "");
  }

  private static String succeeding(String... words) {
    ProbeProcess.Result result = ProbeProcess.inside(words);
    assertThat(result.status()).as("%s", result).isZero();
    return result.out();
  }

  /** Renders a result that was saved as JSON, for the commands that have no trace. */
  private static Output saved(String name, Renderer renderer) {
    return command -> {
      StringBuilder out = new StringBuilder();
      renderer.render(ResultObject.parse(json(name)), style(command.startsWith("sudo ")), out);
      return out.toString();
    };
  }

  private static byte[] json(String name) throws IOException {
    try (InputStream file =
        Files.newInputStream(ROOT.resolve("docs/samples/" + name + ".json.xz"))) {
      return Decompression.open(file, Decompression.XZ_DEFAULT_KIB).readAllBytes();
    }
  }

  private static Style style(boolean sudo) {
    Shell.User user = sudo ? Shell.User.SUDO : Shell.User.ORDINARY;
    Shell shell = new Shell(user, _ -> true, Shell.PROGRAM, Shell.RUNBOOK, List.of(), Map.of());
    return new Style(false, true, 80).fittedTo(Installation.without(shell));
  }

  private static String at(NavigableMap<Duration, String> screens, int seconds) {
    return Objects.requireNonNull(screens.ceilingEntry(Duration.ofSeconds(seconds))).getValue();
  }

  /** Explains files as if they were in the current directory. */
  private static String explain(List<Path> files) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(new EvidenceReader.Given(UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    for (Path file : files) {
      try (InputStream content = Files.newInputStream(file)) {
        reader.read(content, file.getFileName().toString());
      }
    }
    StringBuilder out = new StringBuilder();
    ExplainText.render(reader.explain(Version.number()), style(false), UTC, out);
    return out.toString();
  }

  /** Prints the writes of an {@code ioping -J} as text. */
  private static String ioping() throws IOException {
    JsonNode entries = new ObjectMapper().readTree(json("ioping"));
    JsonNode last = entries.get(entries.size() - 1);
    RequestTarget target =
        new RequestTarget(
            last.at("/target/path").asText(),
            last.at("/target/fstype").asText(),
            last.at("/target/device").asText(),
            last.at("/target/device_size").asLong());
    StringWriter out = new StringWriter();
    IopingText<StringWriter> text =
        new IopingText<>(
            out,
            style(true),
            new IopingText.Content(false, true, false, false, false, false),
            null);
    text.begin(target);
    for (JsonNode io : entries.findValues("io")) {
      boolean warmup = io.path("ignored").asBoolean();
      text.request(
          new Request(
              io.path("request").asLong(),
              Operation.WRITE,
              io.path("size").asLong(),
              io.path("time").asLong(),
              !warmup,
              warmup ? Notice.WARMUP : null,
              false));
    }
    RequestStatistics statistics =
        new RequestStatistics(
            last.at("/load/count").asLong(),
            last.at("/stat/count").asLong(),
            0,
            0,
            entries.at("/0/io/size").asLong(),
            last.at("/stat/min").asLong(),
            last.at("/stat/max").asLong(),
            last.at("/stat/time").asDouble(),
            last.at("/stat/avg").asDouble(),
            last.at("/stat/mdev").asDouble(),
            last.at("/load/time").asLong());
    text.end(new RequestReport(target, statistics, null, null));
    return out.toString();
  }
}
