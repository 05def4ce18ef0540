package io.etcdprobe.export.text.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.KernelQuestion;
import io.etcdprobe.core.check.NodeFacts;
import io.etcdprobe.core.check.NodeVerdict;
import io.etcdprobe.core.check.Supervision;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.export.WatchReports;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the steps for a reader on the node of m1. */
class NodeStepsTest {

  private static final Step READ_LOG = Step.readLog("Find out why etcd exited", null);
  private static final Step LIFT = Step.of("Lift the limit.");
  private static final KernelMessage KILL =
      new KernelMessage(
          WatchReports.NOW,
          KernelMessage.Kind.KILLED,
          "Killed",
          1,
          "it killed etcd",
          "Add memory.");

  private static Finding finding(String member, Cause cause, Step... advice) {
    return new Finding(
        member, cause, Severity.WARNING, WatchReports.NOW, "", List.of(), List.of(advice));
  }

  private static WatchReport watch(Finding... findings) {
    return WatchReports.report("m1", WatchReports.healthy().members(), List.of(findings));
  }

  private static CheckReport afterKill(Finding... findings) {
    CheckReport report = new ClusterChecklist(watch(findings)).report(Tool.version("1"), "");
    NodeFacts facts =
        new NodeFacts(
            Installation.UNKNOWN,
            report.time(),
            new Supervision(null, List.of(), null),
            null,
            null,
            null,
            KernelQuestion.of(report, "m1").orElseThrow(),
            new KernelLog("m1", List.of(KILL), null));
    return new NodeText(report, facts, NodeVerdict.of(report, facts)).report();
  }

  @Test
  void startsWithTheLimitAfterAKill() {
    Finding down = finding("m1", Cause.MEMBER_DOWN, READ_LOG);

    assertThat(afterKill(down).next()).containsExactly(Step.of(KILL.fix()));
    assertThat(afterKill(down, finding("m1", Cause.MEMORY_LIMIT, LIFT)).next())
        .containsExactly(LIFT);
  }

  @ParameterizedTest
  @CsvSource({"m3, MEMBER_DOWN, true", "m3, REQUESTS_FAIL, false", "m2, MEMBER_DOWN, false"})
  void givesStepsForASecondFaultButNotForAnEffect(String member, Cause cause, boolean second) {
    WatchReport both =
        watch(finding("m2", Cause.DISK_STALL, LIFT), finding(member, cause, READ_LOG));

    List<Step> next = new ClusterChecklist(both).report(Tool.version("1"), "").next();

    assertThat(next).startsWith(LIFT);
    assertThat(next.contains(READ_LOG)).isEqualTo(second);
  }

  @ParameterizedTest
  @CsvSource({"m3, MEMBER_DOWN", "m1, CERTIFICATE", "m1, NOT_SERVING"})
  void quotesNoKillBesideAProblemThatItCannotExplain(String member, Cause cause) {
    assertThat(afterKill(finding(member, cause)).items())
        .noneMatch(row -> row.text().contains(KILL.text()));
  }

  @ParameterizedTest
  @CsvSource({"DISK_SLOW, 90, m1", "DISK_SLOW, 900, m2", "DISK_STALL, 90, m2"})
  void prefersTheLocalMemberOnlyAmongEquals(Cause cause, long millis, String leading) {
    WatchReport report = watch(slow("m2", cause, millis), slow("m1", Cause.DISK_SLOW, 80));

    assertThat(report.preferring("m1").lead().map(Finding::member)).contains(leading);
  }

  private static Finding slow(String member, Cause cause, long millis) {
    return finding(member, cause)
        .withImpact(
            new Impact(
                Impact.Effect.MEMBER_DELAYS,
                millis * 1_000_000,
                Impact.LocalApiServer.NONE,
                false,
                0));
  }
}
