package io.etcdprobe.export.text.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.AlertText;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.FindingState;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.MemberState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryChecklistTest {

  private static SidecarSummary summary(AlertText... alerts) {
    return new SidecarSummary(
        Instant.EPOCH,
        Status.CRITICAL,
        "m1",
        "c1",
        List.of(new MemberState("m1", true, true), new MemberState("m2", true, false)),
        List.of(new FindingState("m2", Cause.DISK_STALL, Severity.CRITICAL)),
        List.of(alerts));
  }

  private static CheckReport check(SidecarSummary summary) {
    return new SummaryChecklist(summary).report(Tool.version("1"), "");
  }

  @Test
  void namesTheCauseAndLeadsToItsNodeWithoutCallingAnythingOk() {
    CheckReport report = check(summary());

    assertThat(report.status()).isEqualTo(Status.CRITICAL);
    assertThat(report.headline()).isEqualTo("m2: " + Cause.DISK_STALL.text());
    assertThat(report.summary()).isEqualTo(summary());
    assertThat(report.items()).noneMatch(row -> row.status() == Status.OK);
    assertThat(report.next()).singleElement().matches(step -> step.isOn("m2"));
  }

  @Test
  void usesTheWordsOfTheAlert() {
    CheckReport report = check(summary(new AlertText("m2", "No write succeeds", "For 20s.")));

    assertThat(report.headline()).isEqualTo("No write succeeds");
    assertThat(report.impact()).isEqualTo("For 20s.");
  }

  @Test
  void leavesOutAnotherMembersProblemIfAskedOnlyForTheLocalOne() {
    assertThat(check(summary(new AlertText("m2", "slow", "")).local()).status())
        .isEqualTo(Status.OK);
  }
}
