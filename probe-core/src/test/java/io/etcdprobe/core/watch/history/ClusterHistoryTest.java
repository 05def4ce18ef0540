package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.history.LatencySeries.Point;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterHistoryTest {

  private final ClusterHistory history = new ClusterHistory();

  @Test
  void hasLatencyDataAfterOnlyThreeSecondsOfReadings() {
    history.add(Samples.cluster(Samples.leader().healthy(3)));

    assertThat(history.testsWrites()).isTrue();
    assertThat(history.requests().getFirst().points()).isNotEmpty().noneMatch(Point::failed);
    assertThat(history.fsyncs().getFirst().points()).isNotEmpty().noneMatch(Point::failed);
  }

  @Test
  void keepsAStallForTenMinutes() {
    Samples member = Samples.leader().healthy(20);
    history.add(Samples.cluster(member));
    history.add(Samples.cluster(member.fsync(1.5).healthy(60)));

    assertThat(stalls())
        .singleElement()
        .satisfies(stall -> {
          assertThat(stall.nanos()).isBetween(1.4e9, 1.6e9);
          assertThat(stall.age()).isBetween(Duration.ofSeconds(56), Duration.ofSeconds(62));
        });

    history.add(Samples.cluster(member.healthy(530)));
    assertThat(stalls()).hasSize(1);
    history.add(Samples.cluster(member.healthy(20)));
    assertThat(stalls()).isEmpty();
  }

  @Test
  void showsAnFsyncThatStillHangs() {
    history.add(Samples.cluster(Samples.leader().healthy(20)));
    Finding hang =
        RecordBuilder.from(WeekBuilder.finding("m1", Cause.DISK_STALL, 0, Samples.SECOND))
            .with("evidence", List.of(new Evidence("hanging_seconds", 8, "")))
            .build();

    history.addHangs(WatchReport.unknown(WeekBuilder.START).withFindings(List.of(hang)));

    assertThat(stalls()).extracting(Point::nanos).containsExactly(8e9);
  }

  private List<Point> stalls() {
    return history.fsyncs().getFirst().points().stream()
        .filter(point -> point.nanos() > 1e8)
        .toList();
  }

  @Test
  void recordsNoLatencyForARefusedConnection() {
    history.add(Samples.cluster(Samples.leader().healthy(10).silent(ReadError.Kind.REFUSED, 6)));

    assertThat(history.requests().getFirst().points().getLast().failed()).isTrue();
    assertThat(history.fsyncs().getFirst().points().getLast().failed()).isTrue();
  }

  @Test
  void forgetsAMemberThatLeft() {
    history.add(Samples.cluster(Samples.leader().healthy(3), Samples.follower("m2").healthy(3)));
    history.add(Samples.cluster(Samples.leader().healthy(4)));

    assertThat(history.requests()).extracting(LatencySeries::member).containsExactly("m1");
  }

  @Test
  void neverDrawsTheSlowestFsyncBelowTheBucketOfTheP99() {
    history.add(Samples.cluster(Samples.leader().healthy(10)));

    assertThat(history.fsyncs().getFirst().points()).extracting(Point::nanos).containsOnly(1e6);
  }
}
