package io.etcdprobe.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Culprit;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SidecarFindingsTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final List<Step> SENT = List.of(Step.run("Run it", "echo sent"));

  private static Finding finding(Cause cause, Severity severity) {
    return new Finding("m1", cause, severity, NOW, "", List.of(), SENT);
  }

  private static SidecarFindings sent(Instant received, Finding... findings) {
    return sent(received, report(findings));
  }

  private static WatchReport report(Finding... findings) {
    return WatchReport.unknown(NOW).judgedAgain(List.of(findings), List.of());
  }

  private static SidecarFindings sent(Instant received, WatchReport watch) {
    return SidecarFindings.parse(
        new NodeReport("another build", "", "m1", watch, false, List.of(), true, false).json(),
        received);
  }

  @Test
  void addsATrendWithLocalSteps() {
    assertThat(sent(NOW, finding(Cause.DISK_FULL, Severity.WARNING)).addTo(report()).findings())
        .singleElement()
        .returns(Cause.DISK_FULL, Finding::cause)
        .returns(Cause.DISK_FULL.advice("m1"), Finding::advice);
  }

  @Test
  void answersAloneOnlyForItsOwnMemberThatIsDown() {
    MemberReport m1 =
        new MemberReport(
            "m1",
            "a",
            "https://127.0.0.1:2379",
            "unknown",
            false,
            "",
            0,
            0,
            0,
            Map.of(),
            Map.of(),
            null,
            null,
            null);
    ClientUrl own = ClientUrl.of("https://127.0.0.1:2379");
    WatchReport down =
        report(finding(Cause.MEMBER_DOWN, Severity.WARNING)).withMembers(List.of(m1));

    assertThat(sent(NOW, down).ifDown(own).orElseThrow().findings().getFirst().advice())
        .extracting(Step::action)
        .contains(Step.Action.READ_LOG)
        .doesNotContain(Step.Action.CHECK);
    assertThat(sent(NOW, down).ifDown(ClientUrl.of("https://127.0.0.1:12379"))).isEmpty();
    assertThat(sent(NOW, report().withMembers(List.of(m1))).ifDown(own)).isEmpty();
  }

  @Test
  void isNeverMilderThanEitherSide() {
    for (Cause cause : Cause.watched()) {
      for (Severity ours : Severity.values()) {
        for (Severity theirs : Severity.values()) {
          Finding own = finding(Cause.DISK_SLOW, ours);
          Finding other = finding(cause, theirs);
          assertThat(sent(NOW, other).addTo(report(own)).status())
              .isEqualTo(report(own, other).status());
        }
      }
    }
  }

  @Test
  void isNotOkWhileTheSidecarSuspectsTheCluster() {
    Finding full = finding(Cause.DISK_FULL, Severity.WARNING);
    for (Doubt doubt :
        List.of(
            new Doubt(Doubt.Kind.UNCONFIRMED, "m1", full),
            new Doubt(Doubt.Kind.TESTS_SLOW, "m1"),
            new Doubt(Doubt.Kind.GROWING, "m1"))) {
      WatchReport result = sent(NOW, report().withDoubts(List.of(doubt))).addTo(report());

      assertThat(result.status()).isEqualTo(Status.UNKNOWN);
      assertThat(result.unconfirmed()).noneMatch(found -> found.advice().equals(SENT));
    }
  }

  @Test
  void saysSoIfOnlyTheSidecarCannotMeasure() {
    SidecarFindings blind =
        sent(NOW, report().withDoubts(List.of(new Doubt(Doubt.Kind.NO_RESPONSE, "m1"))));

    assertThat(blind.addTo(report()).status()).isEqualTo(Status.OK);
    assertThat(blind.note(false)).isNotEmpty();
  }

  @Test
  void doesNotRepeatAFaultUnderAnotherName() {
    WatchReport own = report(finding(Cause.DISK_STALL, Severity.WARNING));

    assertThat(sent(NOW, finding(Cause.DISK_SLOW, Severity.WARNING)).addTo(own)).isEqualTo(own);
  }

  @Test
  void addsTheCulpritThatOnlyTheSidecarNamesToAFindingAboutTheSameResource() {
    Contributor export =
        new Contributor(
            Contributor.Use.DISK_WRITES,
            null,
            null,
            null,
            null,
            "batch/export",
            29e6,
            1.0,
            null,
            null);
    SidecarFindings sidecar =
        sent(
            NOW,
            finding(Cause.DISK_SLOW, Severity.WARNING).withCulprit(Culprit.of(List.of(export))));

    assertThat(
            sidecar
                .addTo(report(finding(Cause.DISK_STALL, Severity.CRITICAL).withAdvice(List.of())))
                .findings())
        .singleElement()
        .returns(Severity.CRITICAL, Finding::severity)
        .returns(List.of(export), Finding::contributors)
        .satisfies(
            found -> assertThat(found.advice()).isNotEmpty().doesNotContainAnyElementsOf(SENT));
    assertThat(sidecar.addTo(report(finding(Cause.CPU_STARVED, Severity.WARNING))).findings())
        .allMatch(found -> found.contributors().isEmpty());
  }

  @Test
  void saysWhyItIgnoresAnOldReportOrAnotherCluster() {
    Finding full = finding(Cause.DISK_FULL, Severity.WARNING);

    for (SidecarFindings ignored :
        List.of(
            sent(NOW.plusSeconds(31), full),
            sent(NOW, full).about(WatchReport.unknown(NOW), false))) {
      assertThat(ignored.addTo(report()).findings()).isEmpty();
      assertThat(ignored.note(false)).isNotEmpty();
    }
  }
}
