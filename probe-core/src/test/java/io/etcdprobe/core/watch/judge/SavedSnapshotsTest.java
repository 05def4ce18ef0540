package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.testing.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when the probe blames a slow disk on a client that is saving a snapshot. */
class SavedSnapshotsTest {

  /** Makes the leader send the whole database to a client within 3s. */
  private static Samples saving(Samples leader) {
    for (int i = 1; i <= 3; i++) {
      leader.value(EtcdMetric.SNAPSHOT_MESSAGES, 1000.0 + 3000 * i).healthy(1);
    }
    return leader;
  }

  private static Samples leader() {
    return Samples.leader().value(EtcdMetric.SNAPSHOT_MESSAGES, 1000);
  }

  private static List<Suspicion> judge(Samples leader) {
    return Samples.judge(
        Samples.cluster(
            leader,
            Samples.follower("m2").healthy(leader.seconds()),
            Samples.follower("m3").healthy(leader.seconds())));
  }

  @Test
  void blamesSnapshotWhenDiskStallsRightAfterIt() {
    assertThat(judge(saving(leader().healthy(30)).healthy(2).fsync(2.5).healthy(2)))
        .singleElement()
        .satisfies(only -> {
          assertThat(only.member()).isEqualTo("m1");
          assertThat(only.cause()).isEqualTo(Cause.MAINTENANCE);
          assertThat(only.severity()).isEqualTo(Severity.CRITICAL);
          assertThat(only.text()).contains("a client saved a snapshot (20 MB)", "2.5s");
          assertThat(Steps.flat(only.advice())).contains("another disk");
        });
  }

  @Test
  void reportsOnlyTheSnapshotDownloadAsCauseOfABlockedWrite() {
    Samples leader =
        saving(leader().healthy(30))
            .value(EtcdMetric.IS_LEADER, 1)
            .value(EtcdMetric.PROPOSALS_APPLIED, 10_000);
    for (int second = 1; second <= 5; second++) {
      leader.value(EtcdMetric.PROPOSALS_PENDING, second).hanging(1);
    }

    assertThat(judge(leader))
        .extracting(Suspicion::cause, Suspicion::severity)
        .containsExactly(tuple(Cause.MAINTENANCE, Severity.CRITICAL));
  }

  @Test
  void doesNotReportHarmlessSnapshot() {
    assertThat(judge(saving(leader().healthy(30)).healthy(5))).isEmpty();
  }

  @Test
  void doesNotBlameDiskStallOnSnapshotThatFinishedAMinuteEarlier() {
    assertThat(judge(saving(leader().healthy(30)).healthy(60).fsync(1.2).healthy(2)))
        .extracting(Suspicion::cause, Suspicion::severity)
        .containsExactly(tuple(Cause.DISK_STALL, Severity.CRITICAL));
  }

  @Test
  void doesNotBlameSnapshotIfDiskStalledBeforeIt() {
    assertThat(judge(saving(leader().healthy(30).fsync(1.2).healthy(2)).fsync(1.2).healthy(2)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.DISK_STALL);
  }
}
