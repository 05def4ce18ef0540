package io.etcdprobe.core.common.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StopGuardTest {

  private static final Step QUOTA =
      Step.changeFlags("Raise the quota", "m1", List.of("--quota-backend-bytes=8"));

  private final Installation systemd =
      new Installation(
          InstallationKind.SYSTEMD,
          "m1",
          new Trusted("etcd"),
          List.of(),
          null,
          new Trusted(""),
          "",
          true,
          Shell.UNKNOWN);

  private static long questions(List<Step> steps) {
    return steps.stream().filter(step -> step.command().contains("can-stop")).count();
  }

  static Stream<Step> stops() {
    return Stream.of(
        QUOTA,
        QUOTA.on(Where.Role.EACH_IN_TURN),
        QUOTA.as(Step.Action.AUTO_COMPACT),
        Step.of("Remove the limits.").as(Step.Action.LIFT_POD_LIMITS).on("m1"),
        Step.of("Stop it.").as(Step.Action.STOP).on("m1"));
  }

  @ParameterizedTest
  @MethodSource("stops")
  void asksOnceBeforeAMemberIsStopped(Step stop) {
    List<Step> fitted = systemd.fit(List.of(stop, stop));

    assertThat(fitted.getFirst().command()).contains("can-stop");
    assertThat(questions(systemd.fit(fitted))).isEqualTo(1);
  }

  @Test
  void doesNotAskForTheOnlyMember() {
    assertThat(questions(systemd.with(Installation.Trait.SINGLE_MEMBER, true).fit(List.of(QUOTA))))
        .isZero();
  }
}
