package io.etcdprobe.watch.explain.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.explain.evidence.SourceFacts;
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

/**
 * Tests how logs are split into several clusters or several members. Also tests logs that must not
 * be split.
 */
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
    HistoryReader reader =
        new HistoryReader(
            new HistoryReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(Stream.of(paths).map(root::resolve).toArray(Path[]::new));
    return reader.explain("test");
  }

  private static String problems(Explanation explanation) {
    return explanation.sources().stream()
        .filter(source -> source.problem() != null)
        .map(source -> source.name() + " " + source.problem())
        .collect(Collectors.joining("\n"));
  }

  /**
   * Asserts that the logs in the directory {@code test} are ignored, and that no member of the
   * {@code prod} cluster is blamed.
   */
  private void assertLeavesOutTest() throws IOException {
    for (Explanation each : List.of(explained("prod", "test"), explained("test", "prod"))) {
      assertThat(problems(each)).hasLineCount(1).contains("test/ was left out");
      assertThat(each.members()).map(MemberCoverage::id).containsExactlyInAnyOrderElementsOf(PROD);
      assertThat(each.others()).isEmpty();
      assertThat(each.incidents()).isEmpty();
      assertThat(each.status()).isEqualTo(Explanation.Conclusion.UNKNOWN);
    }
  }

  @Test
  void ignoresSecondClusterThatHasTheSameMemberNamesAndNoClusterId() throws IOException {
    writeProd();
    write("test/m1.log", follows("50:00", TEST.get(0), TEST.get(1)) + stall("51:00"));
    write("test/m2.log", follows("50:00", TEST.get(1), TEST.get(1)));
    write("test/m3.log", stall("55:00"));

    assertLeavesOutTest();
  }

  @Test
  void ignoresLogsWithoutIdsWhenNamesAndTimesDifferFromTheCluster() throws IOException {
    writeProd();
    write("test/s1.log", stall("01:00"));
    write("test/s2.log", stall("02:00"));

    assertLeavesOutTest();
  }

  @Test
  void ignoresSecondClusterThatHasTheSameIdsAndRanAtTheSameTime() throws IOException {
    writeProd();
    write("test/m1.log", start("20:00", CLUSTER, PROD, 0) + stall("30:00"));
    write("test/m2.log", start("20:00", CLUSTER, PROD, 1));

    assertLeavesOutTest();
  }

  @Test
  void choosesTheClusterWithProblemsWhenTwoClustersHaveTheSameSize() throws IOException {
    writeProd();
    for (int i = 0; i < 3; i++) {
      write(
          "test/m%d.log".formatted(i + 1),
          follows("20:00", TEST.get(i), TEST.get(0)) + (i == 1 ? stall("30:00") : ""));
    }

    Explanation explanation = explained("prod", "test");

    assertThat(problems(explanation)).startsWith("cluster " + CLUSTER).contains("prod/ was left");
    assertThat(explanation.blames()).map(Explanation.Blame::member).containsExactly("m2");
    assertThat(explanation.sources())
        .map(SourceFacts::name)
        .contains(root.resolve("test/m2.log").toString());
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
  void separatesALaterNewClusterWithTheSameMemberNames() throws IOException {
    writeProd();
    for (int i = 0; i < 3; i++) {
      write(
          "test/m%d.log".formatted(i + 1),
          start("50:00", OTHER_CLUSTER, TEST, i).replace("restarting local", "starting local"));
    }

    Explanation explanation = explained("prod", "test");

    assertThat(problems(explanation)).hasLineCount(1).contains("several clusters");
    assertThat(explanation.members()).hasSize(3);
    assertThat(explanation.incidents()).isEmpty();
  }

  @Test
  void prefersTheClusterWithADiskStallToOneWithMoreButMilderProblems() throws IOException {
    for (int i = 0; i < 3; i++) {
      String late = zap("30:00", "\"leader failed to send out heartbeat on time\"");
      write("prod/m%d.log".formatted(i + 1), start("10:00", CLUSTER, PROD, i) + late.repeat(5));
      write(
          "test/m%d.log".formatted(i + 1), start("10:00", OTHER_CLUSTER, TEST, i) + stall("30:00"));
    }

    assertThat(problems(explained("prod", "test"))).contains("prod/ was left out");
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
