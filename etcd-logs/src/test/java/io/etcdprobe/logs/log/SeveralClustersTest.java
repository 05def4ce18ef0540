package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.incident.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which logs count as several clusters or several members, and which do not. */
class SeveralClustersTest {

  private static final List<String> PROD =
      List.of("a1a1a1a1a1a1a1a1", "a2a2a2a2a2a2a2a2", "a3a3a3a3a3a3a3a3");
  private static final List<String> TEST =
      List.of("b1b1b1b1b1b1b1b1", "b2b2b2b2b2b2b2b2", "b3b3b3b3b3b3b3b3");
  private static final String CLUSTER = "c1c1c1c1c1c1c1c1";
  private static final String OTHER_CLUSTER = "c2c2c2c2c2c2c2c2";

  @TempDir Path root;

  private static String zap(String time, String message) {
    return "{\"level\":\"info\",\"ts\":\"2026-12-01T06:%s.1Z\",\"caller\":\"etcdserver/server.go:1\",\"msg\":%s}\n"
        .formatted(time, message);
  }

  private static String stall(String time) {
    return zap(time, "\"slow fdatasync\",\"took\":\"3.5s\"");
  }

  private static String compaction(String time) {
    return zap(time, "\"finished scheduled compaction\"");
  }

  private static String follows(String time, String id, String leader) {
    return zap(time, "\"raft.node: %s elected leader %s at term 2\"".formatted(id, leader));
  }

  /** Returns the startup lines of the member with this index in {@code ids}. */
  private static String start(String time, String cluster, List<String> ids, int index) {
    String id = ids.get(index);
    return zap(time, "\"starting an etcd server\",\"name\":\"m%d\"".formatted(index + 1))
        + zap(
            time,
            "\"restarting local member\",\"cluster-id\":\"%s\",\"local-member-id\":\"%s\""
                .formatted(cluster, id))
        + zap(
            time,
            "\"%s switched to configuration voters=(%s)\"".formatted(id, String.join(" ", ids)))
        + follows(time, id, ids.getFirst());
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(Objects.requireNonNull(path.getParent()));
    Files.writeString(path, text);
  }

  /** Writes the logs of a healthy cluster that runs from minute 10 to minute 40. */
  private void writeProd() throws IOException {
    for (int i = 0; i < 3; i++) {
      write(
          "prod/m%d.log".formatted(i + 1), start("10:00", CLUSTER, PROD, i) + compaction("40:00"));
    }
  }

  private Explanation explained(String... paths) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(Stream.of(paths).map(root::resolve).toArray(Path[]::new));
    return reader.explain("test");
  }

  private static String problems(Explanation explanation) {
    return explanation.sources().stream()
        .filter(source -> source.problem() != null)
        .map(source -> source.name() + " " + source.problem())
        .collect(Collectors.joining("\n"));
  }

  /** Asserts that the directories {@code prod} and {@code test} are refused in either order. */
  private void assertRefused() {
    for (String[] paths : List.of(new String[] {"prod", "test"}, new String[] {"test", "prod"})) {
      assertThatThrownBy(() -> explained(paths))
          .isInstanceOf(UnsupportedInputException.class)
          .hasMessageMatching(
              ".*prod/m1.log and .*test/m1.log are from different etcd clusters. Pass the logs of"
                  + " one cluster at a time.");
    }
  }

  @Test
  void refusesSecondClusterThatHasTheSameMemberNamesAndNoClusterId() throws IOException {
    writeProd();
    write("test/m1.log", follows("50:00", TEST.get(0), TEST.get(1)) + stall("51:00"));
    write("test/m2.log", follows("50:00", TEST.get(1), TEST.get(1)));
    write("test/m3.log", stall("55:00"));

    assertRefused();
  }

  @Test
  void refusesSecondClusterThatHasTheSameIdsAndRanAtTheSameTime() throws IOException {
    writeProd();
    write("test/m1.log", start("20:00", CLUSTER, PROD, 0) + stall("30:00"));
    write("test/m2.log", start("20:00", CLUSTER, PROD, 1));

    assertRefused();
  }

  @Test
  void doesNotTreatCopyOfLogAsSecondCluster() throws IOException {
    writeProd();
    write("copy/m1.log", start("10:00", CLUSTER, PROD, 0) + compaction("20:00"));

    assertThat(problems(explained("prod", "copy"))).isEmpty();
  }

  @Test
  void keepsClusterThatWasRestoredWithNewIds() throws IOException {
    writeProd();
    for (int i = 0; i < 3; i++) {
      write("restored/m%d.log".formatted(i + 1), start("50:00", OTHER_CLUSTER, TEST, i));
    }

    assertThat(problems(explained("prod", "restored"))).isEmpty();
  }

  @Test
  void refusesALaterNewClusterWithTheSameMemberNames() throws IOException {
    writeProd();
    for (int i = 0; i < 3; i++) {
      write(
          "test/m%d.log".formatted(i + 1),
          start("50:00", OTHER_CLUSTER, TEST, i).replace("restarting local", "starting local"));
    }

    assertRefused();
  }

  @Test
  void refusesTwoClusterIdsAtTheSameTime() throws IOException {
    writeProd();
    write("test/m1.log", start("10:00", OTHER_CLUSTER, TEST, 0) + compaction("30:00"));

    assertRefused();
  }

  @Test
  void keepsClusterThatWasRestoredTwiceInOneLog() throws IOException {
    List<String> third = List.of("d1d1d1d1d1d1d1d1", "d2d2d2d2d2d2d2d2", "d3d3d3d3d3d3d3d3");
    write(
        "m1.log",
        start("10:00", CLUSTER, PROD, 0)
            + start("20:00", OTHER_CLUSTER, TEST, 0)
            + start("30:00", "c3c3c3c3c3c3c3c3", third, 0));

    assertThat(problems(explained("m1.log"))).isEmpty();
  }

  @Test
  void treatsExcerptsThatMentionDifferentMembersAsOneCluster() throws IOException {
    write("m1.log", follows("10:00", PROD.get(0), PROD.get(1)));
    write("m4.log", follows("20:00", TEST.get(0), TEST.get(1)));

    assertThat(problems(explained("m1.log", "m4.log"))).isEmpty();
  }

  @Test
  void keepsLogOfReAddedMemberThatLaterStartedWithItsOldData() throws IOException {
    writeProd();
    List<String> changed = List.of(PROD.get(0), PROD.get(1), TEST.get(2));
    write(
        "prod/m3.log",
        start("10:00", CLUSTER, PROD, 2)
            + start("20:00", CLUSTER, changed, 2)
            + start("30:00", CLUSTER, PROD, 2));

    assertThat(problems(explained("prod"))).isEmpty();
  }

  @Test
  void blamesNoSingleMemberInConcatenatedLogsWithoutIds() throws IOException {
    write("all.log", stall("30:00") + stall("30:20") + stall("30:01") + stall("30:21"));

    Explanation explanation = explained("all.log");

    assertThat(problems(explanation)).contains("mixes lines of several members");
    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.blames()).isEmpty();
  }

  @Test
  void doesNotTreatOutOfOrderLinesOfOneMemberAsSeveralMembers() throws IOException {
    String early = stall("10:00") + stall("10:20");
    String late = stall("30:00") + stall("30:20");
    write("rotated.log", late + early);
    write("twice.log", early + early);
    write("clock.log", early + late + stall("30:10") + stall("50:00"));

    for (String file : List.of("rotated.log", "twice.log", "clock.log")) {
      assertThat(explained(file).blames()).as(file).hasSize(1);
    }
  }
}
