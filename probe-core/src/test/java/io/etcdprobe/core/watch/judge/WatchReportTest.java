package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the part about one member is extracted from a cluster report. */
class WatchReportTest {

  @Test
  void doesNotBlameMemberForProblemsOfOtherMembersOrOfTheCluster() {
    WatchReport report =
        report(
            Status.CRITICAL,
            finding("m2", Severity.CRITICAL),
            finding(Finding.CLUSTER, Severity.WARNING));

    assertThat(report.of("m1").status()).isEqualTo(Status.OK);
    assertThat(report.of("m1").findings()).isEmpty();
    assertThat(report.of("m2").status()).isEqualTo(Status.CRITICAL);
    assertThat(report.of("m2").members()).extracting(MemberReport::name).containsExactly("m2");
  }

  @Test
  void doesNotReportUnobservedMemberAsHealthy() {
    assertThat(report(Status.OK).of("m3").status()).isEqualTo(Status.UNKNOWN);
    assertThat(report(Status.OK).of("").status()).isEqualTo(Status.UNKNOWN);
    assertThat(report(Status.UNKNOWN).of("m1").status()).isEqualTo(Status.UNKNOWN);
    assertThat(report(Status.WARNING, finding("m3", Severity.WARNING)).of("m3").status())
        .isEqualTo(Status.WARNING);
  }

  @Test
  void usesTheOnlyWatchedMemberAsLocalMemberWhenNoNameIsKnown() {
    WatchReport three = report(Status.OK);

    assertThat(new SidecarVerdict("m2", three).local()).isEqualTo(three.of("m2"));
    assertThat(new SidecarVerdict("", three).local().status()).isEqualTo(Status.UNKNOWN);
    assertThat(new SidecarVerdict("", three.of("m2")).local().members())
        .extracting(MemberReport::name)
        .containsExactly("m2");
  }

  @ParameterizedTest
  @CsvSource({"CRITICAL, 0, m2", "CRITICAL, 10, m3", "WARNING, 0, m3"})
  void leadsAnOutageWithTheStallThatCanBeEnded(Severity writes, int endedAgo, String member) {
    Instant now = Instant.EPOCH;
    List<Evidence> blocked = List.of(new Evidence(Measure.BLOCKED_SECONDS, 9, "threads"));
    WatchReport report =
        report(
            Status.CRITICAL,
            new Finding(
                Finding.CLUSTER, Cause.WRITES_STALLED, writes, now, "", List.of(), List.of()),
            new Finding("m3", Cause.UNRESPONSIVE, Severity.CRITICAL, now, "", List.of(), List.of()),
            new Finding("m2", Cause.DISK_STALL, Severity.WARNING, now, "", blocked, List.of())
                .withLatestStall(new StallPeriod(now.minusSeconds(20), now.minusSeconds(endedAgo)))
                .withReason(
                    Cause.DISK_STALL,
                    new StallReason(
                        WaitReason.FROZEN_FILESYSTEM, WaitDetail.at("/data"), 1, Map.of())));

    assertThat(assessed(report).lead()).map(Finding::member).contains(member);
  }

  @Test
  void namesALimitOnceIfItCausesTwoFindings() {
    StallReason limit = new StallReason(WaitReason.IO_LIMIT, null, 1, Map.of());
    Finding slow = finding("m2", Severity.WARNING).withReason(Cause.DISK_SLOW, limit);
    Finding stall = finding("m2", Severity.CRITICAL).withReason(Cause.DISK_STALL, limit);

    assertThat(
            Headline.of(assessed(report(Status.CRITICAL, slow, stall)), 2, Headline::title).title())
        .isEqualTo(Headline.title(stall));
  }

  private static WatchReport assessed(WatchReport report) {
    return Assessment.of(History.empty(report.time()), report).addTo(report);
  }

  /** Returns a report on three members, of which m3 is unreachable. */
  private static WatchReport report(Status status, Finding... findings) {
    return new WatchReport(
        Instant.EPOCH,
        status,
        new WatchReport.Cluster("c", 7, "m1", 3, 0, 2, 0),
        List.of(member("m1", true), member("m2", true), member("m3", false)),
        List.of(),
        List.of(findings),
        null,
        null);
  }

  private static MemberReport member(String name, boolean reachable) {
    return new MemberReport(
        name,
        "",
        "http://" + name,
        "",
        reachable,
        "",
        7,
        0,
        0,
        Map.of(),
        Map.of(),
        null,
        null,
        null);
  }

  private static Finding finding(String member, Severity severity) {
    return new Finding(member, Cause.DISK_STALL, severity, Instant.EPOCH, "", List.of(), List.of());
  }
}
