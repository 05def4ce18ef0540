package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests logs whose file names do not identify their member. */
class MemberIdentificationTest {

  private static final Path LOGS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log");

  @TempDir Path directory;

  private static Explanation explained(List<Path> sources) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    for (Path source : sources) {
      reader.read(source);
    }
    return reader.explain("test");
  }

  private static void assertNamesTheLeader(Explanation explanation) {
    assertThat(explanation.members())
        .extracting(MemberCoverage::member)
        .containsExactlyInAnyOrder("m1", "m2", "m3");
    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.incidents().getFirst().culprit()).map(Culprit::member).hasValue("m3");
  }

  @Test
  void distinguishesMembersWithSameFileNameInDifferentDirectories() throws IOException {
    for (String member : List.of("m1", "m2", "m3")) {
      Path memberDirectory = Files.createDirectory(directory.resolve(member));
      Files.copy(
          LOGS.resolve("3.5.30").resolve(member + ".log"), memberDirectory.resolve("etcd.log"));
    }

    assertNamesTheLeader(
        explained(
            List.of(directory.resolve("m1"), directory.resolve("m2"), directory.resolve("m3"))));
    assertNamesTheLeader(explained(List.of(directory)));
  }

  /** A log excerpt may not contain the member's name. */
  @Test
  void distinguishesUnnamedMembers() throws IOException {
    for (String node : List.of("node1", "node2", "node3")) {
      Path memberDirectory = Files.createDirectory(directory.resolve(node));
      Files.writeString(
          memberDirectory.resolve("etcd.log"),
          "2026-12-18 20:04:00.166712 W | wal: sync duration of 1.2s, expected less than 1s\n");
    }

    assertThat(explained(List.of(directory.resolve("node1"), directory.resolve("node2"))).members())
        .hasSize(2);
  }

  @Test
  void distinguishesMembersInConcatenatedLogs() throws IOException {
    for (String version : List.of("3.4.23", "3.5.30")) {
      Path joined = directory.resolve(version + ".log");
      List<String> files =
          version.startsWith("3.4") ? List.of("a", "b", "c") : List.of("m1", "m2", "m3");
      StringBuilder all = new StringBuilder();
      for (String file : files) {
        all.append(Files.readString(LOGS.resolve(version).resolve(file + ".log"))).append('\n');
      }
      Files.writeString(joined, all);

      Explanation explanation = explained(List.of(joined));

      assertThat(explanation.members())
          .extracting(MemberCoverage::member)
          .containsExactlyInAnyOrderElementsOf(files);
      assertThat(explanation.incidents().getFirst().culprit())
          .map(Culprit::member)
          .hasValue(files.getLast());
    }
  }

  /**
   * Log stores add the metadata fields {@code host} and {@code filename}. Some etcd lines have
   * fields with the same names, but these fields do not name the member.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          m1     | {"level":"warn","ts":"2026-12-01T06:30:00.1Z","caller":"netutil/netutil.go:121","msg":"failed to resolve URL Host","url":"http://m7.etcd:2380","host":"m7.etcd:2380"}
          m1     | {"level":"warn","ts":"2026-12-01T06:30:00.1Z","caller":"etcdmain/etcd.go:577","msg":"found invalid file under data directory","filename":"name","data-dir":"/data"}
          host7  | {"level":"warn","ts":"2026-12-01T06:30:00.1Z","caller":"etcdmain/etcd.go:577","msg":"found invalid file under data directory","host":"host7"}
          host7  | Dec  1 06:30:00 host7 start-etcd[812]: {"level":"warn","ts":"2026-12-01T06:30:00.1Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"2s"}
          host7  | Dec  1 06:30:00 host7 microk8s.daemon-etcd[812]: {"level":"warn","ts":"2026-12-01T06:30:00.1Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"2s"}
          host7 etcd-m2 | Dec  1 06:30:00 host7 etcd-m2[812]: {"level":"warn","ts":"2026-12-01T06:30:00.1Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"2s"}
          """)
  void namesMemberFromMetadataButNotFromEtcdFields(String member, String line) {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(new ByteArrayInputStream(line.getBytes(StandardCharsets.UTF_8)), "m1.log");

    assertThat(reader.explain("test").members())
        .extracting(MemberCoverage::member)
        .containsExactly(member);
  }
}
