package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.member.EtcdMetric;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows a pause of m2's Raft loop from the rule to the history and the chart. */
class InferredHangTest {

  private static final long MS = WeekBuilder.MS;

  private final HistoryRecorder recorder = new HistoryRecorder(HistoryRecorder.Listener.NONE);
  private final ClusterHistory chart = new ClusterHistory();
  private final List<Cause> live = new ArrayList<>();
  private final WatchedCluster cluster =
      new WatchedCluster(
          WeekBuilder.START,
          (readings, report) -> {
            report.findings().stream().map(Finding::cause).forEach(live::add);
            recorder.add(readings.window(), report);
            chart.add(readings.window());
            chart.addHangs(report);
          });

  @BeforeEach
  void watchAHealthyCluster() {
    cluster
        .follower
        .value(EtcdMetric.PROPOSALS_APPLIED, 100)
        .value(EtcdMetric.SLOW_READ_INDEXES, 0);
    cluster.healthy(30);
  }

  /** Lets committed entries wait in some polls, which are a second apart. */
  private void pause(int polls) {
    cluster.follower.unsynced(5);
    cluster.run(polls, () -> cluster.follower.second(2 * MS, 2 * MS, 2 * MS, MS));
    cluster.follower.unsynced(0);
  }

  private void lateRead() {
    cluster.run(1, () -> cluster.follower.fsync(0.001).second(2 * MS, 2 * MS, 700 * MS, MS));
    cluster.healthy(3);
  }

  private List<Cause> recorded() {
    return recorder.snapshot(cluster.now()).records().stream()
        .flatMap(each -> each.findings().stream())
        .map(each -> each.finding().cause())
        .toList();
  }

  private double slowestFsyncNanos() {
    return chart.fsyncs().getLast().points().stream()
        .mapToDouble(LatencySeries.Point::nanos)
        .max()
        .orElseThrow();
  }

  @Test
  void doesNotBlameTheDiskForASecondAfterALateRead() {
    lateRead();
    pause(2);

    assertThat(live).doesNotContain(Cause.DISK_STALL);
  }

  @Test
  void doesNotBlameTheDiskForASecondAfterALateReadOfAnotherClient() {
    cluster.follower.value(EtcdMetric.SLOW_READ_INDEXES, 1);
    cluster.healthy(3);
    pause(2);

    assertThat(live).doesNotContain(Cause.DISK_STALL);
  }

  @Test
  void reportsAndKeepsALongerHangAfterALateRead() {
    lateRead();
    pause(3);
    cluster.healthy(40);

    assertThat(recorded()).contains(Cause.DISK_STALL);
    assertThat(slowestFsyncNanos()).isGreaterThan(1.9e9);
  }

  @Test
  void forgetsAShortHangThatNoFsyncConfirms() {
    pause(2);
    cluster.healthy(40);

    assertThat(live).contains(Cause.DISK_STALL);
    assertThat(recorded()).doesNotContain(Cause.DISK_STALL);
    assertThat(slowestFsyncNanos()).isLessThan(16 * MS);
  }

  @Test
  void keepsAShortHangThatAnFsyncConfirms() {
    pause(2);
    cluster.stall(0.95);

    assertThat(recorded()).contains(Cause.DISK_STALL);
    assertThat(slowestFsyncNanos()).isGreaterThan(0.9e9);
  }
}
