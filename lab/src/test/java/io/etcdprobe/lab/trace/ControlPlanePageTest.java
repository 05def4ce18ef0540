package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.lab.score.WatchdogLine;
import io.etcdprobe.lab.score.WatchdogReport;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ControlPlanePageTest {

  private static final String IMPACT =
      """
      fault 10.0 25.0
      felt writes sent=450 failed=80 longest=7.0 first-failure-sent=10.1 first-failure=17.1
      felt writes-in-fault sent=150 failed=80 longest=7.0 first-failure-sent=10.1 first-failure=17.1
      felt reads sent=90 failed=0 longest=15.0
      lease-lost 21.5 kube-scheduler
      alert 30.0 pending warning etcdHighFsyncDurations
      """;

  @Test
  void returnsTheSameTextAfterParsingAndFormattingClientImpact() {
    assertThat(ImpactLines.text(Objects.requireNonNull(GroundTruth.parse(IMPACT).impact()), 0))
        .isEqualTo(IMPACT);
  }

  @Test
  void rejectsClientImpactTextThatLacksARequiredLine() {
    assertThatThrownBy(() -> GroundTruth.parse(IMPACT.replaceFirst("felt reads.*", "")))
        .hasMessageContaining("felt reads");
  }

  @Test
  void showsFaultAsMissedIfCriticalFindingComesAfterTheDeadline() {
    GroundTruth truth = GroundTruth.parse("must 10 25 m1 critical disk-stall\n" + IMPACT);
    WatchdogReport report =
        new WatchdogReport(
            "critical", List.of(new WatchdogReport.Finding("m1", "disk-stall", Severity.CRITICAL)));

    String page =
        ControlPlanePage.of(
            List.of(
                Outcome.of(
                    "kubernetes-hang.1",
                    truth,
                    List.of(new WatchdogLine(19_000_000_000L, report)),
                    List.of(),
                    List.of())));

    assertThat(page)
        .contains(
            "**late or missed it** | 1 |",
            "an alert fired | 0 |",
            "| 80 of 150, from 7.1s |",
            "| 11.5s kube-scheduler |",
            "| 9.0s m1 disk-stall | **MISSED**, due at 7.1s |",
            "| 20.0s pending etcdHighFsyncDurations (warning) |");
  }
}
