package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests real etcd logs, both unchanged and in the forms in which users collect them. */
class EvidenceReaderTest {

  private static final Path LOGS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log");

  private static final EvidenceReader.Given ALL =
      new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null);

  @TempDir Path directory;

  private static Explanation explained(Path... sources) throws IOException {
    EvidenceReader reader = new EvidenceReader(ALL);
    for (Path source : sources) {
      reader.read(source);
    }
    return reader.explain("test");
  }

  private static Culprit culprit(Explanation explanation) {
    assertThat(explanation.incidents()).hasSize(1);
    return explanation.incidents().getFirst().culprit().orElseThrow();
  }

  /** An extracted archive may contain a symbolic link to a file that only root can read. */
  @Test
  void doesNotFollowLinksOutOfDirectory() throws Exception {
    Path logDirectory = Files.createDirectories(directory.resolve("bundle/logs")).getParent();
    String stall =
        "{\"level\":\"warn\",\"ts\":\"2026-12-01T03:17:00.1Z\",\"caller\":\"wal/wal.go:805\","
            + "\"msg\":\"slow fdatasync\",\"took\":\"4.2s\",\"expected-duration\":\"1s\"}\n";
    Files.writeString(logDirectory.resolve("logs/m1.log"), stall);
    Files.createSymbolicLink(logDirectory.resolve("current"), Path.of("logs"));
    Path other = Files.writeString(directory.resolve("m2.log"), stall);
    Files.createSymbolicLink(logDirectory.resolve("m2.log"), other);

    Explanation explanation = explained(logDirectory);

    assertThat(explanation.sources())
        .extracting(SourceFacts::name, SourceFacts::lines, SourceFacts::problem)
        .containsExactlyInAnyOrder(
            tuple("logs/m1.log", 1L, null),
            tuple(
                logDirectory.toString(),
                0L,
                "has a link that leads outside it (not followed). Pass link targets separately"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4.23", "3.5.30"})
  void blamesLeaderWithStalledDiskInEachEtcdVersion(String version) throws IOException {
    Explanation explanation = explained(LOGS.resolve(version));

    Culprit culprit = culprit(explanation);
    assertThat(culprit.member()).isEqualTo(version.startsWith("3.4") ? "c" : "m3");
    assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(culprit.confidence()).isEqualTo(Confidence.MEDIUM);
    assertThat(explanation.members()).hasSize(3);
  }

  /** The inputs are log lines from etcd 3.4.23 and 3.5.30. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        2026-12-21 04:32:35.279079 I | etcdserver/api/v3rpc: sending database snapshot to client 325 MB [325000000 bytes]
        2026-12-21 04:32:37.279541 I | etcdserver/api/v3rpc: successfully sent database snapshot to client 325 MB [325000000 bytes]
        2026-12-21 04:32:47.512003 W | wal: sync duration of 9.512384523s, expected less than 1s
        """,
        """
        {"level":"info","ts":"2026-12-21T04:32:35.369900Z","caller":"v3rpc/maintenance.go:135","msg":"sending database snapshot to client","total-bytes":325000000,"size":"325 MB"}
        {"level":"info","ts":"2026-12-21T04:32:37.372220Z","caller":"v3rpc/maintenance.go:184","msg":"successfully sent database snapshot to client","total-bytes":325000000,"size":"325 MB","took":"2 seconds ago"}
        {"level":"warn","ts":"2026-12-21T04:32:47.512003Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"9.512384523s","expected-duration":"1s"}
        """
      })
  void blamesSnapshotDownloadForTheDiskStallThatFollows(String log) throws IOException {
    Path file = directory.resolve("m1.log");
    write(file, log.lines().toList());

    assertThat(culprit(explained(file)).cause()).isEqualTo(Cause.MAINTENANCE);
  }

  /** The ways in which tools prefix or wrap each log line. */
  private enum Wrapping {
    JOURNALD((member, line) -> "Dec 18 19:32:31 host-" + member + " etcd[812]: " + line),
    SYSLOG((member, line) -> "2026-12-18T19:32:31.5+00:00 host-" + member + " etcd[812]: " + line),
    KUBELET((member, line) -> "2026-12-18T19:32:31.863317123Z stderr F " + line),
    DOCKER((member, line) ->
        "{\"log\":\""
            + line.replace("\\", "\\\\").replace("\"", "\\\"")
            + "\\n\",\"stream\":\"stderr\",\"time\":\"2026-12-18T19:32:31.863Z\"}"),
    KUBECTL((member, line) -> "[pod/etcd-" + member + "/etcd] " + line),
    COMPOSE((member, line) -> "etcd-" + member + "  | " + line),
    WINDOWS((member, line) -> line + "\r");

    private final BinaryOperator<String> wrap;

    Wrapping(BinaryOperator<String> wrap) {
      this.wrap = wrap;
    }
  }

  @ParameterizedTest
  @EnumSource(Wrapping.class)
  void findsSameCulpritWhenToolsAddPrefixOrJsonAroundEachLine(Wrapping wrapping)
      throws IOException {
    for (String version : List.of("3.4.23", "3.5.30")) {
      boolean jsonOnly = wrapping == Wrapping.DOCKER;
      if (jsonOnly && version.equals("3.4.23")) {
        continue;
      }
      Path logDirectory = Files.createDirectory(directory.resolve(version));
      for (Path log : logs(version)) {
        String name = name(log);
        write(
            logDirectory.resolve(name + ".log"),
            Files.readAllLines(log).stream().map(line -> wrapping.wrap.apply(name, line)).toList());
      }

      Explanation plain = explained(LOGS.resolve(version));
      Explanation wrapped = explained(logDirectory);

      assertThat(culprit(wrapped).member()).isEqualTo(culprit(plain).member());
      assertThat(culprit(wrapped).cause()).isEqualTo(Cause.DISK_STALL);
      assertThat(wrapped.incidents().getFirst().elections())
          .isEqualTo(plain.incidents().getFirst().elections());
    }
  }

  private static List<Path> logs(String version) throws IOException {
    try (Stream<Path> files = Files.list(LOGS.resolve(version))) {
      return files.sorted().toList();
    }
  }

  private static String name(Path log) {
    return String.valueOf(log.getFileName()).replace(".log", "");
  }

  private static void write(Path file, List<String> lines) throws IOException {
    Files.writeString(file, String.join("\n", lines) + "\n");
  }

  @Test
  void distinguishesMembersInOneLog() throws IOException {
    List<String> all = new ArrayList<>();
    for (Path log : logs("3.5.30")) {
      for (String line : Files.readAllLines(log)) {
        all.add("[pod/etcd-" + name(log) + "/etcd] " + line);
      }
    }
    Collections.shuffle(all, new Random(7));
    Path one = directory.resolve("all.log");
    write(one, all);

    Explanation explanation = explained(one);

    assertThat(explanation.members())
        .extracting(MemberCoverage::member)
        .containsExactlyInAnyOrder("m1", "m2", "m3");
    assertThat(culprit(explanation).member()).isEqualTo("m3");
  }

  @Test
  void joinsCompressedAndRotatedLogs() throws IOException {
    for (Path log : logs("3.4.23")) {
      List<String> lines = Files.readAllLines(log);
      int half = lines.size() / 2;
      write(directory.resolve(name(log) + ".log"), lines.subList(half, lines.size()));
      try (GZIPOutputStream out =
          new GZIPOutputStream(Files.newOutputStream(directory.resolve(name(log) + ".log.1.gz")))) {
        out.write(
            (String.join("\n", lines.subList(0, half)) + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }

    Explanation explanation = explained(directory);

    assertThat(explanation.members()).hasSize(3);
    assertThat(culprit(explanation).member()).isEqualTo("c");
  }

  @Test
  void toleratesClockSkew() throws IOException {
    EvidenceReader reader = new EvidenceReader(ALL);
    for (Path log : logs("3.5.30")) {
      String text = Files.readString(log);
      // Set m1's clock about 400ms ahead. This clock skew alone must not make a member look paused.
      reader.read(
          new ByteArrayInputStream(
              (name(log).equals("m1")
                      ? text.replaceAll("(\\d\\d:\\d\\d:\\d\\d)\\.\\d", "$1.9")
                      : text)
                  .getBytes(StandardCharsets.UTF_8)),
          log.toString());
    }

    assertThat(culprit(reader.explain("test")).member()).isEqualTo("m3");
  }

  @Test
  void reportsUnknownWhenNoSourceHasEtcdData() throws IOException {
    Path other = Files.writeString(directory.resolve("nginx.log"), "GET / 200\nGET /x 404\n");
    Path result =
        Files.writeString(
            directory.resolve("disk.json"), "{\n  \"schema\" : \"etcd-probe/disk/v1\"\n}\n");
    Path compressed = Files.writeString(directory.resolve("m1.log.bz2"), "BZh9");

    Explanation explanation = explained(other, result, compressed);

    assertThat(explanation.status()).isEqualTo(Conclusion.UNKNOWN);
    assertThat(explanation.sources())
        .extracting(SourceFacts::problem)
        .containsExactly(
            null,
            "is an etcd-probe result, not a log or metrics",
            "has an unsupported compression format. Unpack it first");
  }

  @Test
  void keepsEventsFromTruncatedLog() throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      for (int i = 0; i < 20; i++) {
        out.write(Files.readAllBytes(LOGS.resolve("3.5.30").resolve("m3.log")));
        out.write('\n');
      }
    }
    byte[] cut = java.util.Arrays.copyOf(compressed.toByteArray(), compressed.size() * 3 / 4);

    EvidenceReader reader = new EvidenceReader(ALL);
    reader.read(new ByteArrayInputStream(cut), "m3.log.gz");
    Explanation explanation = reader.explain("test");

    assertThat(explanation.sources().getFirst().problem()).startsWith("cannot be read completely");
    assertThat(explanation.sources().getFirst().understood()).isPositive();
    assertThat(explanation.incidents()).isNotEmpty();
  }

  @Test
  void toleratesBinaryDataHugeLinesAndPartialLine() throws IOException {
    byte[] noise = new byte[3_000_000];
    new Random(1).nextBytes(noise);
    byte[] endless = ("x".repeat(3_000_000) + "\n").getBytes(StandardCharsets.US_ASCII);
    byte[] half =
        "{\"level\":\"warn\",\"ts\":\"2026-12-18T19:3".getBytes(StandardCharsets.US_ASCII);
    byte[] log = Files.readAllBytes(LOGS.resolve("3.5.30").resolve("m3.log"));
    InputStream all =
        new SequenceInputStream(
            Collections.enumeration(
                Stream.of(noise, "\n".getBytes(StandardCharsets.US_ASCII), endless, log, half)
                    .map(ByteArrayInputStream::new)
                    .toList()));

    EvidenceReader reader = new EvidenceReader(ALL);
    reader.read(all, "all.log");

    assertThat(culprit(reader.explain("test")).cause()).isEqualTo(Cause.DISK_STALL);
  }

  private static final String EVENT =
      """
      {"schema":"etcd-probe/event/v1","time":"2026-12-18T19:32:32Z","event":"began","member":"m2","cause":"slow-requests","severity":"warning","since":"2026-12-18T19:32:32Z","text":"etcdserver: request timed out","advice":[],"duration_ns":0}
      """;

  @Test
  void doesNotTakeEventsOfTheSidecarForLinesOfEtcd() throws IOException {
    Path log = LOGS.resolve("3.5.30").resolve("m3.log");
    Path mixed = Files.writeString(directory.resolve("m3.log"), EVENT + Files.readString(log));

    assertThat(explained(mixed).sources())
        .singleElement()
        .returns(null, SourceFacts::problem)
        .returns(explained(log).sources().getFirst().understood(), SourceFacts::understood);
  }

  @Test
  void skipsTracesThatHaveTheSameNameInTwoDirectories() throws IOException {
    Path[] nodes = {directory.resolve("m1"), directory.resolve("m2")};
    for (Path node : nodes) {
      Files.createFile(Files.createDirectory(node).resolve("incident-20261218T020000Z.trace.gz"));
    }
    EvidenceReader reader = new EvidenceReader(ALL);

    reader.read(nodes);

    assertThat(reader.explain("test").sources()).isEmpty();
  }
}
