package io.etcdprobe.core.watch.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a pod and its node say about why etcd last started. Times are in seconds. */
class PodStartsTest {

  private static Instant at(int second) {
    return Instant.EPOCH.plusSeconds(second);
  }

  private static List<MemberPeriod> starts(
      PodState.@Nullable Exit exit, int started, @Nullable Instant rebooted) {
    PodState pod =
        new PodState(
            "etcd-m1",
            "m1",
            "https://m1:2379",
            "https://m1:2380",
            "m1",
            "etcd",
            PodState.Phase.READY,
            "",
            exit == null ? 0 : 1,
            at(started),
            exit,
            new PodState.Limits(0, 0, false),
            null);
    NodeState node = new NodeState(NodeState.Readiness.READY, at(0), at(0), false, rebooted);
    return new PodReadings(
            "kube-system",
            "",
            List.of(pod),
            Map.of(),
            Map.of(),
            false,
            List.of(),
            "",
            List.of(),
            3,
            Map.of("m1", node),
            List.of(),
            "")
        .starts();
  }

  private static PodState.Exit exit(int status, int time) {
    return new PodState.Exit(false, status, at(time));
  }

  @ParameterizedTest
  @CsvSource({"0, true", "255, false"})
  void callsARebootPlannedOnlyAfterACleanExit(int status, boolean clean) {
    assertThat(Timeline.of(starts(exit(status, 1000), 1070, at(1074)), 3).restarts())
        .singleElement()
        .returns(Restart.Kind.REBOOT, Restart::kind)
        .returns(clean, Restart::clean);
  }

  @Test
  void doesNotExcuseACrashAfterTheReboot() {
    assertThat(starts(exit(2, 1100), 1110, at(1074))).isEmpty();
  }

  @Test
  void claimsNoRebootWithoutTheEvent() {
    assertThat(starts(exit(0, 1000), 1070, null)).isEmpty();
  }

  @Test
  void tellsAReplacedPodFromTheFirstPodOfItsNode() {
    assertThat(starts(null, 20, null)).isEmpty();
    assertThat(starts(null, 2000, null))
        .extracting(MemberPeriod::state)
        .containsExactly(State.REPLACED);
  }
}
