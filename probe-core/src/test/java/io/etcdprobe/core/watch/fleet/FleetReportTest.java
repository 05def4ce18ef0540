package io.etcdprobe.core.watch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class FleetReportTest {

  private static final Instant NOW = Instant.EPOCH;

  private static ClusterState cluster(String name, String id, Status status) {
    MemberReport member =
        new MemberReport(
            "m1",
            "1",
            "http://m1:1",
            "leader",
            true,
            "3.5.30",
            2,
            0,
            0,
            Map.of(),
            Map.of(),
            null,
            null,
            null);
    return new ClusterState(
        name,
        Map.of(),
        new WatchReport(
            NOW,
            status,
            new WatchReport.Cluster(id, 2, "m1", 1, 0, 1, 0),
            List.of(member),
            List.of(),
            List.of(),
            null,
            null),
        "");
  }

  private static ClusterState unreachable(String name) {
    Finding down =
        new Finding(
            "m1", Cause.MEMBER_DOWN, Severity.CRITICAL, NOW, "refused", List.of(), List.of());

    return new ClusterState(
        name, Map.of(), WatchReport.unknown(NOW).withFindings(List.of(down)), "");
  }

  @Test
  void listsTheWorstClustersFirstAndUnreachableOnesAfterTheirEquals() {
    FleetReport report =
        FleetReport.of(
            NOW,
            List.of(
                cluster("quiet", "1", Status.OK),
                new ClusterState("new", Map.of(), null, ""),
                cluster("calm", "2", Status.OK),
                cluster("warned", "3", Status.WARNING),
                cluster("b", "4", Status.CRITICAL),
                cluster("a", "5", Status.CRITICAL),
                unreachable("a-lab")));

    assertThat(report.clusters())
        .extracting(ClusterState::name)
        .containsExactly("a", "b", "a-lab", "warned", "new", "calm", "quiet");
    assertThat(report.status()).isEqualTo(Status.CRITICAL);
    assertThat(report.count(Status.UNKNOWN)).isEqualTo(1);
    assertThat(report.members()).isEqualTo(5);
  }

  @Test
  void warnsWhenTwoClustersHaveTheSameId() {
    FleetReport report =
        FleetReport.of(
            NOW,
            List.of(
                cluster("a", "1", Status.OK),
                cluster("b", "2", Status.OK),
                cluster("c", "1", Status.OK)));

    assertThat(report.cluster("a").orElseThrow().error()).contains("same cluster ID as c");
    assertThat(report.cluster("c").orElseThrow().error()).contains("same cluster ID as a");
    assertThat(report.cluster("b").orElseThrow().error()).isEmpty();
    assertThat(report.clusters().getLast().name()).isEqualTo("b");
  }

  @Test
  void reportsUnknownForAnEmptyFleet() {
    assertThat(FleetReport.of(NOW, List.of()).status()).isEqualTo(Status.UNKNOWN);
  }

  private static ClusterState stalled(String name, Status status, long millis) {
    WatchReport report = Objects.requireNonNull(cluster(name, name, status).report());
    MemberReport member =
        RecordBuilder.from(report.members().getFirst())
            .with("timing", MemberTiming.ASSUMED)
            .build()
            .withStall(millis * 1_000_000);
    return new ClusterState(name, Map.of(), report.withMembers(List.of(member)), "");
  }

  @Test
  void ranksClustersOfEqualStatusByHeadroomAndIgnoresSmallDifferences() {
    FleetReport report =
        FleetReport.of(
            NOW,
            List.of(
                stalled("a", Status.OK, 3),
                cluster("b", "b", Status.OK),
                stalled("c", Status.OK, 150),
                stalled("d", Status.OK, 310),
                stalled("e", Status.OK, 390),
                stalled("f", Status.OK, 2000),
                stalled("g", Status.WARNING, 3)));

    assertThat(report.clusters())
        .extracting(ClusterState::name)
        .containsExactly("g", "f", "d", "e", "a", "b", "c");
  }
}
