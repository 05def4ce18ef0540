package io.etcdprobe.cli.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.cli.Namespaces;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Waits;
import io.etcdprobe.watch.compress.Archives;
import io.etcdprobe.watch.compress.Decompression;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code check --output case.tar.gz}. Each planted secret contains the word "hush". */
class BundleIT {

  private static final String TRACE = "incident-20261229T031502Z.trace.gz";

  @TempDir Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  @AllVersions
  @ParameterizedTest
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void keepsTheAnswerButNoSecretsWhetherTheMemberRunsOrNot(EtcdBuild build) throws Exception {
    Require.root();
    Path pod =
        Files.createDirectories(
            scratch.resolve("var/log/pods/kube-system_etcd-m1_" + "0".repeat(32) + "/etcd"));
    try (EtcdCluster cluster =
        new EtcdCluster(
            build,
            data,
            3,
            "--initial-cluster-token=hush-token",
            "--bcrypt-cost=4",
            "--experimental-warning-apply-duration=1ns",
            "--advertise-client-urls=http://127.0.0.1:{port},http://192.0.2.7:{port},"
                + "http://rack7.corp.invalid:{port}")) {
      EtcdMember member = cluster.member(0);
      Path history = historyWithTrace();
      plantSecretsAndKillTheLeader(cluster);
      Files.writeString(scratch.resolve("password"), "hush-password");
      List<String> check =
          List.of(
              "check",
              "--endpoints=" + cluster.endpoints(),
              "--timeout=30s",
              "--user=root",
              "--password-file=" + scratch.resolve("password"),
              "--history=" + history);

      ProbeProcess redacting = start(List.of(), check, "--redact", "-o", scratch + "/redacted.tgz");
      Result saved = run(List.of(), check, "--output=" + scratch.resolve("case.tar.gz"));
      Result redacted = redacting.await();
      member.kill();
      Files.copy(member.log(), pod.resolve("0.log"));

      assertThat(saved.err()).containsPattern("Saved .*case.tar.gz \\([\\d.]+ kB\\)");
      assertThat(Files.getPosixFilePermissions(scratch.resolve("case.tar.gz")))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
      Map<String, String> files = unpack("case.tar.gz");
      assertThat(files)
          .containsKeys(
              "report.html", "check.json", "members.txt", "metrics/m3.txt", "history/" + TRACE);
      assertThat(files.get("flags/m3.txt")).contains("--name=m3", "--initial-cluster-token=*");
      assertThat(files.get("README.txt")).contains("Not collected:", "metrics of ");
      assertThat(files.toString()).contains("rack7.corp", "192.0.2.7", "/registry/secrets/*");
      assertThat(lines(files, "hush")).isEmpty();
      assertThat(lines(unpack("redacted.tgz"), "hush|\\bm[123]\\b|rack7|corp|192\\.0\\.2"))
          .isEmpty();
      assertThat(redacted.text() + redacted.err()).containsPattern("member-1 +m1");
      Files.writeString(scratch.resolve("trace"), unpack("redacted.tgz").get("history/" + TRACE));
      Result replayed = ProbeProcess.inside("watch", "--replay", scratch + "/trace");
      assertThat(replayed.out()).contains("member-1");
      assertThat(replayed.errLines()).containsExactly(RecordingOptions.REPLAY_WARNING);
    }
    assertThat(Files.readString(pod.resolve("0.log")))
        .contains("/registry/secrets/hush-space/hush-name", "orders/hush", "hush-user");

    // Now the member is down, and its log is where the kubelet keeps it.
    Files.createDirectories(scratch.resolve("var/lib/etcd/member"));
    Files.createDirectories(scratch.resolve("etc/kubernetes/pki/etcd"));
    Files.createDirectories(scratch.resolve("etc/kubernetes/manifests"));
    Files.writeString(
        scratch.resolve("etc/kubernetes/manifests/etcd.yaml"),
        "    - --name=m1\n    - --initial-cluster-token=hush-token\n");
    assertThat(
            run(Namespaces.node(scratch), List.of("check", "-o", scratch + "/down.tgz")).status())
        .isEqualTo(2);
    assertThat(unpack("down.tgz").get("flags/this-node.txt")).contains("--name=m1");
    assertThat(lines(unpack("down.tgz"), "hush")).isEmpty();

    Result refused =
        run(
            Namespaces.node(scratch),
            List.of("check", "--sidecar=127.0.0.1:1", "--redact", "-o", scratch + "/alone.tgz"));
    assertThat(refused.status()).isEqualTo(3);

    String onNode = verdict(run(Namespaces.node(scratch), List.of("explain", "--format=json")));
    List<String> elsewhere = List.of("env", "TZ=Asia/Kathmandu");
    assertThat(onNode).contains("from");
    assertThat(verdict(run(elsewhere, List.of("explain", "--format=json", scratch + "/down.tgz"))))
        .isEqualTo(onNode);
    assertThat(verdict(ProbeProcess.inside("explain", "--format=json", scratch + "/alone.tgz")))
        .isEqualTo(onNode.replaceAll("\\bm(\\d)", "member-$1"));
  }

  /**
   * Returns a history with a trace of the lab, whose members are m1 to m3 at 192.0.2.x. The trace
   * is unfinished, like that of a running sidecar.
   */
  private Path historyWithTrace() throws IOException {
    Path history = Files.createDirectory(scratch.resolve("history"));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (InputStream trace =
            Files.newInputStream(
                Path.of("../lab/traces/kubernetes-leader-disk-hangs.3.5.30.3.trace.xz"));
        OutputStream out = new GZIPOutputStream(bytes, true)) {
      Decompression.open(trace, Decompression.XZ_BEST_KIB).transferTo(out);
      out.flush();
      Files.write(history.resolve(TRACE), bytes.toByteArray());
    }
    return history;
  }

  private static void plantSecretsAndKillTheLeader(EtcdCluster cluster) throws Exception {
    EtcdMember member = cluster.member(0);
    cluster.lead(1);
    member.ctl("put", "/registry/secrets/hush-space/hush-name", "hush-value");
    member.put("\1\" hush:1 \\ \u00e4hush", "hush-value".getBytes(UTF_8));
    member.ctl("get", "--prefix", "orders/hush");
    member.ctl("user", "add", "hush-user:hush-password");
    member.ctl("user", "add", "root:hush-password");
    member.ctl("user", "grant-role", "root", "root");
    member.ctl("auth", "enable");
    member.ctl("--user=root:hush-password", "del", "orders/hush");
    long before = Files.size(member.log());
    cluster.member(1).kill();
    Waits.await("another member leads")
        .until(() -> {
          byte[] log = Files.readAllBytes(member.log());
          return new String(log, (int) before, log.length - (int) before, UTF_8)
              .matches("(?s).*(elected|changed) leader.*");
        });
  }

  @Test
  void explainsTheCountersOfARemoteCluster() throws Exception {
    Require.root();
    EtcdCluster cluster = EtcdCluster.shared(EtcdBuild.onPath());
    Path bundle = scratch.resolve("case.tar.gz");

    Result saved =
        run(
            Namespaces.REMOTE,
            List.of("check", "--endpoints=" + cluster.endpoints(), "-o", bundle + ""));

    assertThat(saved.err()).contains("Not collected: log: ");
    assertThat(unpack("case.tar.gz").get("flags/m2.txt")).contains("--name=m2");
    JsonNode explained =
        Json.mapper().readTree(ProbeProcess.inside("explain", "--format=json", bundle + "").out());
    assertThat(explained.get("totals").findValuesAsText("member")).containsOnly("m1", "m2", "m3");
  }

  @Test
  void rejectsRedactWithoutABundle() {
    Path page = scratch.resolve("page.html");

    Result result = ProbeProcess.inside("check", "--redact", "--output=" + page);

    assertThat(result.errLines()).singleElement().asString().contains("--output case.tar.gz");
    assertThat(result.status()).isEqualTo(3);
    assertThat(page).doesNotExist();
  }

  private Result run(List<String> prefix, List<String> arguments, String... more) throws Exception {
    return start(prefix, arguments, more).await();
  }

  private ProbeProcess start(List<String> prefix, List<String> arguments, String... more)
      throws Exception {
    String[] all = Stream.concat(arguments.stream(), Stream.of(more)).toArray(String[]::new);
    return ProbeProcess.start(scratch, prefix, all);
  }

  /** Returns the status, and the time, member and cause of each incident. */
  private static String verdict(Result explained) throws IOException {
    JsonNode json = Json.mapper().readTree(explained.out());
    List<Object> parts = new ArrayList<>(List.of(explained.status(), json.get("status")));
    for (JsonNode incident : json.get("incidents")) {
      Stream.of("/time", "/culprit/member", "/culprit/cause").map(incident::at).forEach(parts::add);
    }
    return parts.toString();
  }

  /** Returns the file names and lines that have a match. */
  private static List<String> lines(Map<String, String> files, String regex) {
    return files.entrySet().stream()
        .flatMap(file -> Stream.concat(Stream.of(file.getKey()), file.getValue().lines()))
        .filter(Pattern.compile("(?i)" + regex).asPredicate())
        .toList();
  }

  /** Returns the decompressed files of a bundle, by their path below its top directory. */
  private Map<String, String> unpack(String bundle) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (InputStream in = Files.newInputStream(scratch.resolve(bundle))) {
      Archives.readTar(
          Decompression.open(in, 0),
          (name, content) -> {
            try {
              files.put(
                  name.split("/", 2)[1],
                  new String(Decompression.open(content, 0).readAllBytes(), UTF_8));
            } catch (IOException failed) {
              throw new UncheckedIOException(failed);
            }
          });
    }
    return files;
  }
}
