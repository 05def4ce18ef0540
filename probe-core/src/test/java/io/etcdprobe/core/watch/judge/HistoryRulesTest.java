package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.RevisionRead;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.database.CompactionRule;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.DataComparison;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.MemberWindow.LocalReadings;
import io.etcdprobe.testing.RecordBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the rules that use the members' revisions to detect diverged data and missing compaction.
 */
class HistoryRulesTest {

  private static final List<String> IDS =
      Stream.of(leader(), follower("m2"), follower("m3")).map(it -> it.window().id()).toList();

  private static List<String> found(Samples... members) {
    return Samples.judge(Samples.cluster(members)).stream()
        .map(each -> each.severity().key() + " " + each.member() + " " + each.cause().key())
        .toList();
  }

  @Test
  void namesTheMemberWhoseRevisionDiffersFromTheMajority() {
    for (long other : new long[] {42, 44}) {
      assertThat(
              found(
                  leader().revision(43).healthy(4),
                  follower("m2").revision(43).healthy(4),
                  follower("m3").revision(other).healthy(4)))
          .containsExactly("critical m3 data-diverged");
    }
  }

  /**
   * Returns the problems that the rules find in the given comparison of the members' data. The
   * cluster has three members and is otherwise healthy. The probe's regular reads return the same
   * revision on all members.
   */
  private static List<String> found(DataComparison comparison) {
    ClusterWindow cluster =
        Samples.cluster(leader().healthy(4), follower("m2").healthy(4), follower("m3").healthy(4));
    return Samples.judge(RecordBuilder.from(cluster).with("comparison", comparison).build())
        .stream()
        .map(each -> each.member() + " " + each.cause().key())
        .toList();
  }

  private static DataComparison hashes(int... hashes) {
    Map<String, DataHash> byId = new HashMap<>();
    for (int i = 0; i < hashes.length; i++) {
      byId.put(IDS.get(i), new DataHash(1, -1, hashes[i]));
    }
    return new DataComparison(List.of(), byId);
  }

  private static DataComparison series(long... revisions) {
    return new DataComparison(
        IntStream.range(0, revisions.length)
            .mapToObj(i -> new RevisionRead(IDS.get(i % 3), revisions[i]))
            .toList(),
        Map.of());
  }

  @Test
  void blamesMemberWithDifferentDataHashOnlyIfTheOtherMembersHaveEqualHashes() {
    assertThat(found(hashes(7, 7, 7))).isEmpty();
    assertThat(found(hashes(6, 7, 7))).containsExactly("m1 data-diverged");
    assertThat(found(hashes(6, 7, 8))).containsExactly("cluster data-diverged");
    assertThat(found(hashes(6, 7))).containsExactly("cluster data-diverged");
  }

  @Test
  void detectsDivergedMemberWhoseReadReturnsAnOlderRevisionThanThePreviousRead() {
    assertThat(found(series(10, 10, 9, 11, 11, 10))).containsExactly("m3 data-diverged");
    assertThat(found(series(9, 10, 10, 9, 10, 10))).containsExactly("m1 data-diverged");
    assertThat(found(series(10, 11, 12, 13, 14, 15))).as("writes").isEmpty();
    assertThat(found(series(10, 10, 10, 2, 2, 2))).as("a restore").isEmpty();
  }

  @Test
  void blamesTheClusterForDivergedDataIfNoMajorityOfMembersAgrees() {
    assertThat(
            found(
                leader().revision(43).healthy(4),
                follower("m2").revision(20).healthy(4),
                follower("m3").revision(2).healthy(4)))
        .containsExactly("critical cluster data-diverged");
    assertThat(found(leader().revision(43).healthy(4), follower("m2").revision(2).healthy(4)))
        .containsExactly("critical cluster data-diverged");
  }

  @Test
  void reportsNoDivergedDataWhileClientsWriteOrAfterAllMembersAreRestored() {
    Samples first = leader();
    Samples second = follower("m2");
    for (int revision : new int[] {10, 20, 30, 40, 5, 6, 7}) {
      // While clients write, two members that are read at about the same time may return different
      // revisions.
      first.revision(revision + 1).healthy(1);
      second.revision(revision).healthy(1);
      assertThat(found(first, second)).as("at revision %d", revision).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-1, 1100, 1101, 1.9e7, info cluster not-compacted",
    "-1, 1100, 1100, 1.9e7, ''",
    "-1, 1000, 1099, 1.9e7, ''",
    "500, 9000, 9001, 1.9e7, ''",
    "-1, 9000, 9001, 1.1e9, warning cluster not-compacted"
  })
  void reportsAGrowingHistoryThatWasNeverCompacted(
      double compacted, double before, double after, double inUse, String expected) {
    Samples member =
        leader()
            .value(EtcdMetric.COMPACT_REVISION, compacted)
            .value(EtcdMetric.KEYS, 100)
            .value(EtcdMetric.DB_SIZE, inUse)
            .value(EtcdMetric.DB_IN_USE, inUse)
            .value(EtcdMetric.REVISION, before)
            .healthy(2)
            .value(EtcdMetric.REVISION, after)
            .healthy(2);

    assertThat(String.join("; ", found(member))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1e6, 0", "1.1e9, 1"})
  void leavesTheFirstCompactionToTheApiServerUntilHalfOfTheQuota(double inUse, int findings) {
    ClusterWindow window =
        Samples.cluster(
            leader()
                .value(EtcdMetric.COMPACT_REVISION, -1)
                .value(EtcdMetric.KEYS, 100)
                .value(EtcdMetric.DB_IN_USE, inUse)
                .value(EtcdMetric.REVISION, 9000)
                .healthy(2)
                .value(EtcdMetric.REVISION, 9001)
                .healthy(2));
    ClusterWindow ofKubernetes =
        RecordBuilder.from(window)
            .with("kubernetes", new KubernetesReadings(true, null, null, Map.of()))
            .build();

    assertThat(Samples.judge(ofKubernetes))
        .filteredOn(each -> each.cause() == Cause.NOT_COMPACTED)
        .hasSize(findings)
        .allMatch(each -> each.advice().equals(List.of(ClusterSteps.apiServerCompacts())));
  }

  @Test
  void waitsForTheFirstAutomaticCompaction() {
    ClusterWindow window =
        Samples.cluster(
            leader()
                .value(EtcdMetric.COMPACT_REVISION, -1)
                .value(EtcdMetric.KEYS, 100)
                .value(EtcdMetric.DB_IN_USE, 1e6)
                .value(EtcdMetric.REVISION, 9000)
                .healthy(2)
                .value(EtcdMetric.REVISION, 9001)
                .healthy(2));
    MemberWindow member = window.members().getFirst();
    LocalReadings local =
        RecordBuilder.from(member.local())
            .with("start", new FlagsReading(null, false, false, null, true))
            .build();
    ClusterWindow scheduled =
        RecordBuilder.from(window)
            .with("members", List.of(RecordBuilder.from(member).with("local", local).build()))
            .build();

    assertThat(new CompactionRule().suspect(Facts.of(window))).isNotEmpty();
    assertThat(new CompactionRule().suspect(Facts.of(scheduled))).isEmpty();
  }
}
