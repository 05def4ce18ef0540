package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
