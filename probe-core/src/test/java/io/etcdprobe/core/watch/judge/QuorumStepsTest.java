package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.ContainerRuntime;
import io.etcdprobe.core.common.installation.ControlPlane;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.QuorumSteps;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumStepsTest {

  private static List<Step> firstSteps(WatchReport report, String unit) {
    return new QuorumSteps(report, Outages.systemd("m1", unit))
        .findings().stream().map(each -> each.advice().getFirst()).toList();
  }

  @ParameterizedTest
  @CsvSource({"REFUSED, REFUSED, m2 and m3", "NO_CONNECTION, REFUSED, m3", "REFUSED, NO_ROUTE, m2"})
  void startsEtcdFirstOnTheNodesThatAreUp(Kind second, Kind third, String nodes) {
    assertThat(firstSteps(Outages.of(second, third), "etcd"))
        .isNotEmpty()
        .allSatisfy(step -> {
          assertThat(step.command())
              .containsExactly("sudo", "systemctl", "start", "--no-block", "etcd");
          assertThat(step.node()).isEqualTo(Where.of(nodes));
        });
  }

  @Test
  void beginsWithoutACommandIfBothNodesAreOff() {
    assertThat(firstSteps(Outages.of(Kind.NO_CONNECTION, Kind.NO_CONNECTION), "etcd"))
        .isNotEmpty()
        .allMatch(step -> step.command().isEmpty() && step.text().contains("m2 and m3"));
  }

  @Test
  void readsTheLogOfAStaticPodThatItsKubeletShouldHaveStarted() {
    Installation kubectl =
        Installation.throughKubectl(
            "",
            "",
            Shell.UNKNOWN.withControlPlane(
                ControlPlane.withoutApiServer(ContainerRuntime.CONTAINERD)));

    assertThat(new QuorumSteps(Outages.of(Kind.NO_CONNECTION, Kind.REFUSED), kubectl).findings())
        .isNotEmpty()
        .extracting(each -> each.advice().getFirst())
        .allMatch(step -> step.action() == Step.Action.READ_LOG && step.isOn("m3"));
  }

  @Test
  void doesNotGuessTheUnitOfAnotherMemberFromItsOwnName() {
    assertThat(firstSteps(Outages.of(Kind.REFUSED, Kind.REFUSED), "etcd@m1"))
        .allMatch(step -> step.command().isEmpty());
  }

  @Test
  void keepsTheStepsOfAMemberThatCannotSimplyBeStarted() {
    WatchReport report = Outages.of(Kind.REFUSED, Kind.REFUSED);
    List<Evidence> setup = List.of(new Evidence(Measure.NEEDS_SETUP, 1, ""));
    List<Finding> findings =
        report.findings().stream()
            .map(each -> each.member().equals("m2") ? each.withMore("", setup) : each)
            .toList();

    assertThat(
            new QuorumSteps(report.withFindings(findings), Outages.systemd("m1", "etcd"))
                .findings())
        .allMatch(each ->
            each.member().equals("m2")
                ? findings.contains(each)
                : each.advice().getFirst().isOn("m3"));
  }
}
