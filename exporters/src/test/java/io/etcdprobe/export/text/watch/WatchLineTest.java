package io.etcdprobe.export.text.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.WatchReports;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchLineTest {

  private static final String AT = "2026-01-02T03:04:05Z ";

  @Test
  void printsTheVerdictAndAllFindingsForTheFirstReport() {
    assertThat(WatchLine.changes(null, WatchReports.healthy()))
        .containsExactly(
            AT
                + "OK All 3 members are healthy. Leader m1, 3 of 3 members responding (quorum 2), 1"
                + " leader change.");
    assertThat(WatchLine.changes(null, WatchReports.partly()))
        .singleElement()
        .asString()
        .contains("m3 is not watched: unix://m3:2379");
    assertThat(WatchLine.changes(WatchReports.healthy(), WatchReports.partly()))
        .contains(
            AT + "INFO m3 is not watched: unix://m3:2379: a Unix socket cannot be used from here.");
    assertThat(WatchLine.changes(null, WatchReports.unseen()))
        .singleElement()
        .asString()
        .contains("No disk metrics from m1", "Assuming a 100ms heartbeat interval");
    assertThat(WatchLine.changes(null, WatchReports.troubled()))
        .hasSize(4)
        .first()
        .asString()
        .startsWith(AT + "CRITICAL m2: disk stalls. Leader m2, 2 of 3 members responding");
  }

  @Test
  void printsNothingWhenNothingChanged() {
    for (WatchReport report :
        List.of(WatchReports.healthy(), WatchReports.troubled(), WatchReports.hostile())) {
      assertThat(WatchLine.changes(report, report)).isEmpty();
    }
  }

  @Test
  void logsANewFindingWithAdviceAndLogsAgainWhenItEnds() {
    WatchReport well = WatchReports.healthy();
    WatchReport ill =
        WatchReports.report(
            "m1",
            well.members(),
            List.of(
                finding("m3", Cause.MEMBER_DOWN, Severity.CRITICAL, "nothing listens")
                    .withImpact(
                        new Impact(
                            Impact.Effect.NO_SPARE_MEMBER,
                            0,
                            Impact.LocalApiServer.NONE,
                            false,
                            7_000_000_000L))));

    assertThat(WatchLine.changes(well, ill))
        .containsExactly(
            AT
                + "CRITICAL m3: member down - nothing listens. Impact: One more member failure"
                + " stops all writes. Next: Act. [member-down]");
    assertThat(WatchLine.changes(ill, well))
        .hasSize(2)
        .startsWith(AT + "ENDED m3: member down (was critical, lasted 0s). [member-down]")
        .last()
        .asString()
        .startsWith(AT + "OK All 3 members are healthy.");
  }

  @Test
  void printsNothingWhenOnlyTheTextOfAFindingChanges() {
    assertThat(
            WatchLine.changes(
                found(finding("m1", Cause.QUOTA, Severity.WARNING, "81%")),
                found(finding("m1", Cause.QUOTA, Severity.WARNING, "82%"))))
        .isEmpty();
    assertThat(
            WatchLine.changes(
                found(finding("m1", Cause.QUOTA, Severity.WARNING, "81%")),
                found(finding("m2", Cause.QUOTA, Severity.WARNING, "81%"))))
        .containsExactly(
            AT + "WARNING m2: " + Cause.QUOTA.text() + " - 81%. Next: Act. [quota]",
            AT + "ENDED m1: " + Cause.QUOTA.text() + " (was warning, lasted 0s). [quota]");
  }

  @Test
  void reportsSeverityChanges() {
    WatchReport warned = found(finding("m1", Cause.QUOTA, Severity.WARNING, "91%"));
    WatchReport critical = found(finding("m1", Cause.QUOTA, Severity.CRITICAL, "99%"));

    assertThat(WatchLine.changes(warned, critical))
        .containsExactly(
            AT + "CRITICAL m1: " + Cause.QUOTA.text() + " (was warning) - 99%. Next: Act. [quota]");
    assertThat(WatchLine.changes(critical, warned))
        .containsExactly(
            AT + "WARNING m1: " + Cause.QUOTA.text() + " (was critical) - 91%. [quota]");
  }

  @Test
  void logsAnUpdateWhenTheProcessThatSlowsAMemberIsIdentified() {
    Finding before = finding("m1", Cause.DISK_SLOW, Severity.WARNING, "slow");
    Contributor tar =
        new Contributor(
            Contributor.Use.DISK_WRITES, "tar", 7, null, null, null, 3e7, 0.9, null, null);
    Finding after = before.withCulprit(LoadSource.of(List.of(tar)));

    assertThat(WatchLine.changes(found(before), found(after)))
        .containsExactly(
            AT
                + "WARNING m1: "
                + Cause.DISK_SLOW.text()
                + " (update) - "
                + "slow. Meanwhile tar wrote 30 MB/s to the same device, 90% of the total"
                + ". [disk-slow]");
    assertThat(WatchLine.changes(found(after), found(after))).isEmpty();
  }

  @Test
  void reportsLeaderChanges() {
    assertThat(WatchLine.changes(led("m1", 1), led("m2", 2)))
        .containsExactly(AT + "INFO m2 is now the leader (was m1, term 7).");
    assertThat(WatchLine.changes(led("m1", 1), led("", 1)))
        .containsExactly(AT + "INFO No known leader (was m1, term 7).");
    assertThat(WatchLine.changes(led("", 1), led("m1", 1)))
        .containsExactly(AT + "INFO m1 is now the leader (term 7).");
    assertThat(WatchLine.changes(led("m1", 1), led("m1", 3)))
        .containsExactly(AT + "INFO m1 is the leader again after 2 leader changes (term 7).");
  }

  @Test
  void reportsAddedAndRemovedMembers() {
    WatchReport two = of(WatchReports.member("m1"), WatchReports.member("m2"));
    WatchReport others = of(WatchReports.member("m3"), WatchReports.member("m1"));

    assertThat(WatchLine.changes(two, others))
        .containsExactly(
            AT + "INFO Now watching m3 at https://m3.example:2379.",
            AT + "INFO No longer watching m2 at https://m2.example:2379.");
  }

  @Test
  void reportsNoChangeWhenAMembersNameBecomesKnown() {
    MemberReport known = WatchReports.member("m1");
    MemberReport unknown =
        new MemberReport(
            known.endpoint(),
            "",
            known.endpoint(),
            "unknown",
            false,
            "",
            0,
            0,
            0,
            known.latency(),
            known.errors(),
            null,
            null,
            null);

    assertThat(WatchLine.changes(of(unknown), of(known))).isEmpty();
    assertThat(WatchLine.changes(of(known), of(unknown))).isEmpty();
  }

  @Test
  void logsTheOverallStatusWhenTheClusterBecomesUnreachableAndWhenItReturns() {
    assertThat(WatchLine.changes(WatchReports.healthy(), WatchReports.blind()).getLast())
        .startsWith(AT + "UNKNOWN ")
        .contains("0 of 1 member responding");
    assertThat(WatchLine.changes(WatchReports.blind(), WatchReports.healthy()).getLast())
        .startsWith(AT + "OK All 3 members are healthy.");
  }

  @Test
  void keepsEachChangeOnOneLineForAnyName() {
    WatchReport hostile = WatchReports.hostile();
    assertThat(String.join("", WatchLine.changes(null, hostile)))
        .doesNotContainPattern("[\\p{C}\\p{Zl}\\p{Zp}]");
    assertThat(WatchLine.changes(WatchReports.healthy(), hostile))
        .hasSizeGreaterThan(20)
        .allSatisfy(line -> assertThat(line).doesNotContainPattern("[\\p{C}\\p{Zl}\\p{Zp}]"));
  }

  private static Finding finding(String member, Cause cause, Severity severity, String text) {
    return new Finding(
        member, cause, severity, WatchReports.NOW, text, List.of(), List.of(Step.of("Act.")));
  }

  private static WatchReport found(Finding... findings) {
    return WatchReports.report("m1", List.of(), List.of(findings));
  }

  private static WatchReport of(MemberReport... members) {
    return WatchReports.report("m1", List.of(members), List.of());
  }

  private static WatchReport led(String leader, long changes) {
    return WatchReports.report(WatchReports.NOW, leader, changes, List.of(), List.of());
  }
}
