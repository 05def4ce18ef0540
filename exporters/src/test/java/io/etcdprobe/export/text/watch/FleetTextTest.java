package io.etcdprobe.export.text.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.export.FleetReports;
import io.etcdprobe.export.text.Style;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FleetTextTest {

  private static String text(int clusters, int width, int room) {
    StringBuilder page = new StringBuilder();
    FleetText.render(
        FleetReports.of(clusters), new Style(false, true, width), ZoneOffset.UTC, room, page);
    return page.toString();
  }

  @Test
  void shouldShowWhoNeedsSomebodyAndCountTheOthers() {
    assertThat(text(300, 90, 2))
        .isEqualTo(
            """
            CRITICAL at 2026-01-02 03:04:05Z: 300 clusters with 897 members: 1 critical, 1 unknown,
            298 ok

            cluster  status    answer  what is wrong
            c1       critical     3/3  m1: disk stalls: an fdatasync took 1.2s
            c2       unknown        -  not judged yet
            c0       ok           3/3
            c10      ok           3/3
            and 296 clusters in which nothing is wrong
            """);
  }

  @Test
  void shouldNameWhoDisturbsAMemberBeforeTheRowEnds() {
    StringBuilder page = new StringBuilder();
    FleetText.render(
        FleetReports.disturbed(), new Style(false, true, 100), ZoneOffset.UTC, 2, page);

    assertThat(page)
        .contains(
            """
            c1       critical     3/3  m1: disk stalls, while tar (backup.service) wrote 31 MB/s to the same de…
            """);
  }

  /** Nobody is named then, and the user can mend it. */
  @Test
  void shouldShowWhyASidecarDoesNotAnswerBelowTheFinding() {
    ClusterState stalls = FleetReports.of(2).clusters().getFirst();
    FleetReport report =
        FleetReport.of(
            FleetReports.NOW,
            List.of(
                new ClusterState(
                    stalls.name(),
                    Map.of(),
                    stalls.report(),
                    "the sidecar of m1: http://m1.c1:9579: no sidecar listens there: see that"
                        + " etcd-probe sidecar runs")));
    StringBuilder page = new StringBuilder();
    FleetText.render(report, new Style(false, true, 90), ZoneOffset.UTC, 2, page);

    assertThat(page)
        .endsWith(
            """
            cluster  status    answer  what is wrong
            c1       critical     3/3  m1: disk stalls: an fdatasync took 1.2s
              the sidecar of m1: http://m1.c1:9579: no sidecar listens there: see that etcd-probe
              sidecar runs
            """);
  }

  @Test
  void shouldFitOnANarrowPage() {
    assertThat(text(300, 40, 0).lines()).allMatch(line -> line.length() <= 40);
  }
}
