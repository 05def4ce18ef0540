package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.testing.Steps;
import io.etcdprobe.watch.compress.TestData;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which files in a support bundle belong to members, and how the members are named. */
class BundlesTest {

  private static final String FIRST = "8211f1d0f64f3269";
  private static final String SECOND = "91bc3c398fb3c146";
  private static final String THIRD = "fd422379fda50e48";

  private static final String KILLED =
      "[Tue Dec  1 06:30:20 2026] Out of memory: Killed process 812 (etcd) total-vm:11GB\n";

  private final SequencedMap<String, String> files = new LinkedHashMap<>();

  private static String zap(String time, String caller, String message) {
    return "{\"level\":\"info\",\"ts\":\"2026-12-01T06:%s.1Z\",\"caller\":\"%s.go:1\",\"msg\":%s}\n"
        .formatted(time, caller, message);
  }

  private static String stall(String time) {
    return zap(time, "wal/wal", "\"slow fdatasync\",\"took\":\"3.5s\"");
  }

  private static String raft(String time, String id) {
    return zap(time, "raft/raft", "\"" + id + " became follower at term 9\"");
  }

  /** Returns the startup lines in which a member logs its own ID and a peer's ID. */
  private static String member(String time, String cluster, String id, String peer) {
    String ids = "\"cluster-id\":\"%s\",\"local-member-id\":\"%s\"".formatted(cluster, id);
    return zap(time, "etcdserver/raft", "\"restarting local member\"," + ids)
        + zap(
            time,
            "raft/raft",
            "\"%s switched to configuration voters=(%s %s)\"".formatted(id, id, peer));
  }

  private static Explanation explained(Map<String, String> files) {
    ByteArrayOutputStream tar = new ByteArrayOutputStream();
    files.forEach((name, text) ->
        tar.writeBytes(StoreFormatsTest.entry(name, text.getBytes(StandardCharsets.UTF_8))));
    tar.writeBytes(new byte[1024]);
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(new ByteArrayInputStream(tar.toByteArray()), "bundle.tar");
    return reader.explain("test");
  }

  /**
   * Asserts the members' names twice: with the files in their original order, and in reverse order.
   */
  private Explanation assertMembers(String... names) {
    Explanation explanation = explained(files);
    for (Explanation each : List.of(explanation, explained(files.reversed()))) {
      assertThat(each.members()).map(MemberCoverage::member).containsExactlyInAnyOrder(names);
    }
    return explanation;
  }

  @Test
  void usesNodeAsNameWhenMembersInInstallerBundleHaveTheSameName() {
    String start = zap("30:00", "embed/etcd", "\"starting an etcd server\",\"name\":\"localhost\"");
    String file = "control-plane/%s/containers/etcd-member-" + "ab".repeat(32) + ".log";
    files.put(file.formatted("192.0.2.1"), start + member("30:01", THIRD, FIRST, SECOND));
    files.put(file.formatted("192.0.2.2"), start + member("30:01", THIRD, SECOND, FIRST));

    assertMembers("192.0.2.1", "192.0.2.2");
  }

  @ParameterizedTest
  @CsvSource({"starting, 1", "restarting, 0"})
  void reportsDataLossWhenKnownMemberStartsAgainWithoutData(String start, int losses) {
    String elected = "\"raft.node: %s elected leader " + FIRST + " at term 2\"";
    files.put(
        "m1.log",
        zap("20:00", "raft/node", elected.formatted(FIRST))
            + zap(
                "30:01",
                "rafthttp/peer_status",
                "\"peer became active\",\"peer-id\":\"" + SECOND + "\""));
    files.put(
        "m2.log",
        zap("20:00", "raft/node", elected.formatted(SECOND))
            + member("30:00", THIRD, SECOND, FIRST).replace("restarting", start));

    assertThat(events(assertMembers("m1", "m2"), EventType.DATA_LOST)).hasSize(losses);
  }

  private static String working() {
    return zap("20:00", "mvcc/kvstore_compaction", "\"finished scheduled compaction\"");
  }

  @Test
  void reportsNoIncidentForASingleReadIndexRetry() {
    String retried =
        "\"waiting for ReadIndex response took too long, retrying\",\"retry-timeout\":\"500ms\"";
    String once = working() + zap("30:00", "etcdserver/v3_server", retried);
    String twice = once + zap("30:01", "etcdserver/v3_server", retried);
    String timedOut =
        working()
            + zap("30:00", "etcdserver/v3_server", "\"timed out waiting for read index response\"");

    assertThat(explained(Map.of("m1.log", once)).status()).isEqualTo(Explanation.Conclusion.QUIET);
    assertThat(explained(Map.of("m1.log", twice)).incidents()).hasSize(1);
    assertThat(explained(Map.of("m1.log", timedOut)).incidents()).hasSize(1);
  }

  @Test
  void ignoresAManifestThatIsNotValidJson() {
    files.put("m1.log", working());
    files.put("config.yaml", "{\n  \"node-label\": [\"a\"],\n  \"token\": REDACTED\n}\n");

    assertThat(explained(files).status()).isEqualTo(Explanation.Conclusion.QUIET);
  }

  private static List<String> problems(Explanation explanation) {
    return explanation.sources().stream()
        .filter(source -> source.problem() != null)
        .map(source -> source.name() + " " + source.problem())
        .toList();
  }

  private static List<Event> events(Explanation explanation, EventType type) {
    return explanation.incidents().stream()
        .flatMap(incident -> incident.events().stream())
        .filter(event -> event.is(type))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-01T06:30:01.1Z stderr F E1201 06:30:01.100000 1 compact.go:1] etcd: peer lost",
        "2026-12-01T06:30:01.1Z stderr F time=\"06:30\" level=error msg=\"no lock: etcdserver:"
            + " request timed out\"",
        "2026-12-01T06:30:01.1Z stderr F could not save etcdserver: request timed out",
        "Dec  1 06:30:01 cp2 backup[812]: Error: etcdserver: request timed out",
        "Dec  1 06:30:01 cp2 k3s[812]: E1201 06:30:01.100000 812 status.go:1] etcdserver: request"
            + " timed out",
        "Dec  1 06:30:01 cp2 backup[812]: Error: etcdserver: mvcc: database space exceeded",
        "I1201 06:30:01.100000 1 event.go:1] exited with 2026-12-01 06:30:00.123456 C | etcdmain:"
            + " listen tcp :2380",
        "{\"level\":\"info\",\"ts\":\"2026-12-01T06:30:01.1Z\",\"caller\":\"app/node.go:1\",\"msg\":\"add"
            + " node became ready\"}"
      })
  void doesNotCountProgramAsMemberJustBecauseItQuotesAnEtcdMessage(String line) {
    files.put("m1.log", stall("30:00"));
    files.put("app.log", line + "\n");

    assertMembers("m1");
  }

  @Test
  void namesTalosMembersByNodeAndLinksKernelLogsToThem() {
    files.put(
        "cp-a/service-logs/etcd.log", "the end of a cut line " + stall("30:00") + stall("30:05"));
    files.put("cp-a/dmesg.log", KILLED);
    files.put("cp-b/service-logs/etcd.log", raft("30:00", SECOND));
    files.put(
        "worker/dmesg.log",
        "[Tue Dec  1 06:30:20 2026] Task in /kubepods/0f killed as a result of limit of"
            + " /kubepods\n");

    Explanation explanation = assertMembers("cp-a", "cp-b");

    assertThat(events(explanation, EventType.OUT_OF_MEMORY))
        .map(Event::member)
        .containsOnly("cp-a");
    assertThat(events(explanation, EventType.CONTAINER_KILLED)).isEmpty();
  }

  @Test
  void findsMemberAmongManyContainersInMustGather() {
    for (int pod = 0; pod < 300; pod++) {
      files.put("pods/app" + pod + "/app/app/logs/current.log", zap("30:00", "app/main", "\"ok\""));
    }
    files.put("pods/etcd-cp1/etcd/etcd/logs/current.log", stall("30:00"));
    files.put("pods/etcd-cp1/etcd-cp1.yaml", "  message: |\n    " + stall("10:00"));
    files.put(
        "pods/etcd-cp1/etcd-metrics/etcd-metrics/logs/current.log",
        zap("20:00", "etcdmain/grpc_proxy", "\"failed to start\""));

    assertThat(assertMembers("etcd-cp1").incidents()).hasSize(1);
  }

  @Test
  void countsLogOnceWhenExportFromKindClusterContainsItTwice() {
    String log = stall("30:00") + stall("30:05");
    files.put("cp/pods/kube-system_etcd-cp_" + "0f".repeat(16) + "/etcd/0.log", log);
    files.put("cp/containers/etcd-cp_kube-system_etcd-" + "ab".repeat(32) + ".log", log);
    files.put("cp/journal.log", "Dec  1 06:30:20 cp kernel: Killed process 812 (etcd)\n");

    assertThat(events(assertMembers("cp"), EventType.SLOW_FDATASYNC))
        .map(Event::count)
        .containsExactly(1L, 1L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "* "})
  void doesNotTreatMinikubeHeadingAsMemberName(String bullet) {
    Explanation explanation =
        Answer.explained(
            String.join(
                "\n" + bullet,
                "",
                "==> dmesg <==",
                "==> etcd [6d9c89c82e47] <==",
                stall("30:00"),
                "==> storage-provisioner [580594a4c8f2] <==",
                "panic: no volume"));

    assertThat(explanation.members()).map(MemberCoverage::member).containsExactly("m1");
    assertThat(events(explanation, EventType.DIED)).isEmpty();
  }

  @Test
  void labelsSingleUnidentifiedLogAsThisMember() {
    files.put("case7/etcd.log", stall("30:00"));
    files.put("case7/dmesg.txt", KILLED);

    assertThat(
            Steps.flat(
                assertMembers("this member")
                    .incidents()
                    .getFirst()
                    .culprit()
                    .orElseThrow()
                    .advice()))
        .contains("(on that member)");
  }

  @Test
  void prefersAddressThenIdThenFileNameAsMemberName() {
    files.put(
        "leader.log",
        raft("30:00", FIRST)
            + zap(
                "30:00",
                "membership/cluster",
                "\"added member\",\"added-peer-id\":\"%s\",\"added-peer-peer-urls\":[\"https://192.0.2.1:2380\"]"
                    .formatted(FIRST)));
    files.put("follower.log", raft("30:00", SECOND));
    files.put("other.log", stall("30:01"));

    assertMembers("192.0.2.1", "91bc3c39", "the member in other.log");
  }

  @Test
  void findsMemberNameForTheAddressOfARejectedConnection() {
    files.put(
        "m1.log",
        raft("00:00", FIRST)
            + "2026-12-01 06:00:00.123456 I | etcdserver/membership: added member "
            + FIRST
            + " [https://192.0.2.1:2380] to cluster ef37ad9dc622a7c4\n");
    files.put(
        "m2.log",
        "2026-12-01 06:29:59.123456 I | etcdserver: starting server... [version: 3.4.23]\n"
            + ("2026-12-01 06:30:00.123456 I | embed: rejected connection from \"192.0.2.1:51012\""
                    + " (error \"tls: failed to verify client certificate: x509: certificate signed"
                    + " by unknown authority\", ServerName \"\")\n")
                .repeat(3));

    assertThat(events(assertMembers("m1", "m2"), EventType.CERTIFICATE_REFUSED))
        .map(Event::peer)
        .containsExactly("m1");
  }

  @Test
  void joinsConsecutiveNumberedFilesAndTellsTheUser() {
    files.put("paste1.log", raft("30:00", FIRST));
    files.put("paste2.log", raft("30:00", SECOND));
    files.put("paste3.log", stall("30:05"));

    Explanation explanation = assertMembers("8211f1d0", "91bc3c39");

    assertThat(events(explanation, EventType.SLOW_FDATASYNC))
        .map(Event::member)
        .containsOnly("91bc3c39");
    assertThat(problems(explanation))
        .containsExactly(
            "paste3.log names no member, so it was read as a continuation of paste2.log");
  }

  @Test
  void keepsNumberedFilesSeparateWhenTheirTimesOverlap() {
    files.put("paste1.log", stall("30:00") + stall("30:09"));
    files.put("paste2.log", stall("30:05"));

    assertMembers("the member in paste1.log", "the member in paste2.log");
  }

  @Test
  void refusesArchiveWithTwoClusters() {
    files.put(
        "m1.log",
        member("00:00", "ef37ad9dc622a7c4", FIRST, SECOND)
            + stall("30:00")
            + stall("30:04")
            + stall("30:08"));
    files.put("m2.log", member("00:00", "ef37ad9dc622a7c4", SECOND, FIRST));
    files.put(
        "s1.log", member("00:00", "cdf818194e3a8c32", THIRD, "8e9e05c52164694d") + stall("30:00"));
    files.put("s2.log", raft("30:00", "8e9e05c52164694d") + stall("30:01"));

    assertThatThrownBy(() -> assertMembers("m1", "m2"))
        .isInstanceOf(UnsupportedInputException.class)
        .hasMessageContaining("different etcd clusters");
  }

  @Test
  void refusesHealthyLogsTogetherWithASecondCluster(@TempDir Path other) throws IOException {
    String compaction =
        "{\"level\":\"info\",\"ts\":\"2026-12-01T06:30:00.000Z\",\"caller\":\"mvcc/kvstore_compaction.go:66\",\"msg\":\"finished"
            + " scheduled compaction\"}\n";
    Path m1 =
        Files.writeString(
            other.resolve("m1.log"),
            member("00:00", "ef37ad9dc622a7c4", FIRST, SECOND) + compaction);
    Path m2 =
        Files.writeString(
            other.resolve("m2.log"), member("00:00", "ef37ad9dc622a7c4", SECOND, FIRST));
    Path s1 =
        Files.writeString(
            other.resolve("s1.log"),
            member("00:00", "cdf818194e3a8c32", THIRD, "8e9e05c52164694d") + stall("30:00"));

    assertThat(Answer.of(List.of(m1, m2))).isEqualTo("QUIET");
    assertThatThrownBy(() -> Answer.of(List.of(m1, m2, s1)))
        .isInstanceOf(UnsupportedInputException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"m1.log.gz", "bundle.tar"})
  void reportsUnknownWhenAFileIsTruncated(String name, @TempDir Path directory) throws IOException {
    byte[] log =
        zap("30:00", "mvcc/kvstore_compaction", "\"finished scheduled compaction\"")
            .repeat(5_000)
            .getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    if (name.endsWith(".gz")) {
      try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
        gzip.write(log);
      }
    } else {
      compressed.writeBytes(StoreFormatsTest.entry("m1.log", log));
      compressed.writeBytes(new byte[1024]);
    }
    Path file = Files.write(directory.resolve(name), compressed.toByteArray());
    assertThat(Answer.of(List.of(file))).isEqualTo("QUIET");

    Files.write(file, Arrays.copyOf(compressed.toByteArray(), compressed.size() * 3 / 4));
    assertThat(Answer.of(List.of(file))).isEqualTo("UNKNOWN");
  }

  @ParameterizedTest
  @ValueSource(strings = {"log.xz", "log.zst", "tar.xz", "tar.zst"})
  void reportsUnknownWhenAFileNextToAQuietLogIsTruncated(String type, @TempDir Path directory)
      throws IOException {
    byte[] log =
        zap("30:00", "mvcc/kvstore_compaction", "\"finished scheduled compaction\"")
            .repeat(5_000)
            .getBytes(StandardCharsets.UTF_8);
    Path quiet = Files.write(directory.resolve("m1.log"), log);
    assertThat(Answer.of(List.of(quiet))).isEqualTo("QUIET");

    byte[] whole =
        TestData.compress(
            type, type.startsWith("tar") ? StoreFormatsTest.entry("m2.log", log) : log);
    Path cut = Files.write(directory.resolve("m2." + type), Arrays.copyOf(whole, whole.length / 2));

    assertThat(Answer.of(List.of(quiet, cut))).isEqualTo("UNKNOWN");
  }

  @Test
  void givesQuotaAdviceForClientErrorWithoutTimestamp() {
    assertThat(
            Steps.flat(
                Answer.explained("Error from server: etcdserver: mvcc: database space exceeded\n")
                    .unseen()))
        .contains("--quota-backend-bytes");
  }

  @Test
  void keepsLogOfMemberWhenPeersRejectItsClusterId() {
    files.put(
        "m1.log",
        member("00:00", "ef37ad9dc622a7c4", FIRST, SECOND)
            + zap(
                "30:00",
                "rafthttp/http",
                "\"request cluster ID mismatch\",\"remote-peer-server-name\":\"" + SECOND + "\""));
    files.put("m2.log", member("00:00", "cdf818194e3a8c32", SECOND, FIRST));

    assertThat(problems(assertMembers("m1", "m2"))).isEmpty();
  }

  @Test
  void keepsTheLogsFromBeforeAndAfterARestore() {
    files.put("before/m1.log", member("00:00", "ef37ad9dc622a7c4", FIRST, SECOND));
    files.put("after/m1.log", member("30:00", "cdf818194e3a8c32", THIRD, SECOND));

    assertThat(problems(assertMembers("m1 8211f1d0", "m1 fd422379"))).isEmpty();
  }

  @Test
  void reportsBundleWithoutEtcdLog() {
    files.put("worker/service-logs/kubelet.log", "started\n");
    files.put("worker/dmesg.log", "[1.5] eth0: link up\n");

    assertThat(problems(assertMembers()))
        .containsExactly(
            "bundle.tar has no etcd log in its 2 files. Collect it from a node that runs etcd");
  }

  @Test
  void detectsFullDatabaseFromClientLogWithoutCountingClientAsMember() {
    files.put(
        "kube-apiserver.log",
        "E1201 06:30:01.100000 1 status.go:1] etcdserver: mvcc: database space exceeded\n");

    assertThat(assertMembers().incidents().getFirst().culprit().orElseThrow().cause())
        .isEqualTo(Cause.QUOTA);
  }
}
