package io.etcdprobe.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SidecarFindingsTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final List<Step> SENT = List.of(Step.run("Run it", "echo sent"));

  private static Finding finding(Cause cause, Severity severity) {
    return new Finding("m1", cause, severity, NOW, "", List.of(), SENT);
  }

  private static SidecarFindings sent(Instant received, Finding... findings) {
    WatchReport watch = WatchReport.unknown(NOW).withFindings(List.of(findings));
    return SidecarFindings.parse(
        new NodeReport("another build", "", "m1", watch, false, List.of(), true, false).json(),
        received);
  }

  @Test
  void addsATrendWithLocalSteps() {
    assertThat(sent(NOW, finding(Cause.DISK_FULL, Severity.WARNING)).addTo(List.of()))
        .singleElement()
        .returns(Cause.DISK_FULL, Finding::cause)
        .returns(Cause.DISK_FULL.advice("m1"), Finding::advice);
  }

  @Test
  void isNeverMilderThanEitherSide() {
    for (Cause cause : Cause.watched()) {
      for (Severity ours : Severity.values()) {
        for (Severity theirs : Severity.values()) {
          Finding own = finding(Cause.DISK_SLOW, ours);
          Finding other = finding(cause, theirs);
          assertThat(Finding.worst(sent(NOW, other).addTo(List.of(own))))
              .isEqualTo(Finding.worst(List.of(own, other)));
        }
      }
    }
  }

  @Test
  void doesNotRepeatAFaultUnderAnotherName() {
    List<Finding> own = List.of(finding(Cause.DISK_STALL, Severity.WARNING));

    assertThat(sent(NOW, finding(Cause.DISK_SLOW, Severity.WARNING)).addTo(own)).isEqualTo(own);
  }

  @Test
  void saysWhyItIgnoresAnOldReportOrAnotherCluster() {
    Finding full = finding(Cause.DISK_FULL, Severity.WARNING);

    for (SidecarFindings ignored :
        List.of(
            sent(NOW.plusSeconds(31), full),
            sent(NOW, full).about(WatchReport.unknown(NOW), false))) {
      assertThat(ignored.addTo(List.of())).isEmpty();
      assertThat(ignored.note(false)).isNotEmpty();
    }
  }
}
