package io.etcdprobe.export.text.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.export.FleetReports;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.text.Style;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class FleetTextTest {

  private static final Style PLAIN = new Style(false, true, 80);

  @Test
  void showsAHealthyFleet() {
    List<ClusterState> healthy = FleetReports.of(5).clusters().subList(2, 5);

    Golden.assertMatches(
        "fleet-healthy.txt",
        new FleetText(FleetReport.of(FleetReports.NOW, healthy)).summary(PLAIN));
  }

  @Test
  void startsWithTheWorstClusterAndCountsTheHealthyOnes() {
    String text = new FleetText(FleetReports.of(300)).summary(PLAIN);

    Golden.assertFitsScreen(text);
    Golden.assertMatches("fleet-faulty.txt", text);
  }

  @Test
  void listsAllClustersOnTheLiveScreen() {
    assertThat(new FleetText(FleetReports.of(300)).frame(PLAIN).body()).hasSize(300);
  }

  @Test
  void namesTheProcessThatSlowsAMemberInTheClustersRow() {
    assertThat(new FleetText(FleetReports.disturbed()).summary(PLAIN))
        .contains("m1: disk stalls, while tar (backup.service)");
  }

  @Test
  void showsASidecarsErrorBelowTheFinding() {
    ClusterState stalls = FleetReports.of(2).clusters().getFirst();
    String trouble = "the sidecar of m1: nothing listens on m1.c1:9579";
    FleetReport report =
        FleetReport.of(
            FleetReports.NOW,
            List.of(new ClusterState(stalls.name(), Map.of(), stalls.report(), trouble)));

    assertThat(new FleetText(report).summary(PLAIN)).endsWith("\n  " + trouble + "\n");
  }

  @Test
  void fitsANarrowPage() {
    assertThat(new FleetText(FleetReports.of(300)).summary(new Style(false, true, 40)).lines())
        .allMatch(line -> line.length() <= 40);
  }

  @Test
  void putsAnOutageBeforeTheProblemOfAMember() {
    WatchReport stalls = Objects.requireNonNull(FleetReports.of(2).clusters().getFirst().report());
    Finding outage =
        new Finding(
            Finding.CLUSTER,
            Cause.NO_LEADER,
            Severity.CRITICAL,
            FleetReports.NOW,
            "1 of 3 members is available",
            List.of(),
            List.of());
    WatchReport both = stalls.withFindings(List.of(stalls.findings().getFirst(), outage));
    FleetReport report =
        FleetReport.of(FleetReports.NOW, List.of(new ClusterState("c1", Map.of(), both, "")));

    assertThat(new FleetText(report).summary(PLAIN))
        .startsWith("CRITICAL  Cluster c1, No leader. m1: disk stalls\n")
        .contains("No leader. m1: disk stalls - ");
  }

  @Test
  void listsTheClusterWithTheLeastHeadroomFirstAndNamesItsMember() {
    assertThat(new FleetText(FleetReports.nearMiss()).summary(PLAIN))
        .endsWith(
            """
            CLUSTER  STATUS    UP     HEADROOM  PROBLEM
            c3       OK        3/3    30%       m2 stalled for 700ms in the last day
            c0       OK        3/3    -
            c2       OK        3/3    99%
            """);
  }
}
