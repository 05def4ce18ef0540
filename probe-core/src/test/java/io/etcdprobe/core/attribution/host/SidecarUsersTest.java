package io.etcdprobe.core.attribution.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Contributor.Use;
import io.etcdprobe.core.finding.Culprit;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SidecarUsersTest {

  private static final Instant MIDNIGHT = Instant.parse("2026-12-21T00:00:00Z");

  private static Finding finding(String member, Cause cause, int second, Evidence... evidence) {
    return new Finding(
        member,
        cause,
        Severity.WARNING,
        MIDNIGHT.plusSeconds(second),
        "it is slow",
        List.of(evidence),
        List.of(Step.of("look")));
  }

  private static WatchReport report(Finding... ofSidecar) {
    return WatchReport.unknown(MIDNIGHT).withFindings(List.of(ofSidecar));
  }

  private static Finding completed(Finding finding, Finding... ofSidecar) {
    return SidecarUsers.complete(finding, report(ofSidecar));
  }

  private static Contributor writer(int second) {
    return new Contributor(
        Use.DISK_WRITES,
        "tar",
        7,
        null,
        null,
        null,
        31e6,
        0.94,
        MIDNIGHT.plusSeconds(second),
        MIDNIGHT.plusSeconds(15));
  }

  /**
   * The sidecar reported the same disk problem 8s earlier. It called the problem {@code DISK_SLOW}
   * instead of {@code DISK_STALL}, but the two findings must still match.
   */
  @Test
  void copiesTheProcessesThatTheSidecarBlamesForTheSameDisk() {
    Finding slow = finding("m3", Cause.DISK_SLOW, 7).withCulprit(Culprit.of(List.of(writer(1))));

    Finding completed = completed(finding("m3", Cause.DISK_STALL, 15), slow);

    assertThat(completed.contributors()).containsExactly(writer(1));
  }

  @Test
  void ignoresSidecarFindingsAboutAnotherMemberOrResource() {
    Finding disk = finding("m3", Cause.DISK_SLOW, 7).withCulprit(Culprit.of(List.of(writer(1))));

    for (Finding other :
        List.of(
            finding("m2", Cause.DISK_STALL, 15),
            finding("m3", Cause.CPU_STARVED, 15),
            finding("m3", Cause.NETWORK_SLOW, 15))) {
      assertThat(completed(other, disk)).isSameAs(other);
    }
  }

  /**
   * The sidecar's explanation is useful even if it blames no process. It tells the user to check
   * the underlying storage or the sidecar's permissions.
   */
  @ParameterizedTest
  @EnumSource
  void copiesTheSidecarsExplanationWhenItBlamesNoProcess(Resource resource) {
    Finding finding =
        resource == Resource.DISK
            ? finding("m3", Cause.DISK_STALL, 15)
            : finding(
                "m3",
                Cause.CPU_STARVED,
                15,
                new Evidence(
                    resource == Resource.MEMORY ? "memory_pressure_ratio" : "cpu", 1, "kernel"));

    for (Culprit.Kind kind : Culprit.Kind.values()) {
      Finding ofSidecar =
          finding.withCulprit(new Culprit(kind, List.of(), writer(1), null, 0, true));
      assertThat(completed(finding, finding, ofSidecar)).isEqualTo(ofSidecar);
    }
  }

  @Test
  void copiesTheSidecarsDiskDiscards() {
    for (List<Contributor> named : List.of(List.<Contributor>of(), List.of(writer(1)))) {
      Culprit culprit =
          new Culprit(
              named.isEmpty() ? Culprit.Kind.UNKNOWN : Culprit.Kind.PROCESSES,
              named,
              null,
              null,
              1_500_000_000,
              false);
      Finding slow = finding("m3", Cause.DISK_SLOW, 7);

      assertThat(completed(slow, slow.withCulprit(culprit)).culprit()).isEqualTo(culprit);
    }
  }
}
