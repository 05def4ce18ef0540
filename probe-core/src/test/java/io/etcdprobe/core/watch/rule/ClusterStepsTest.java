package io.etcdprobe.core.watch.rule;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.SafeSteps;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.AvailabilityFacts;
import io.etcdprobe.core.watch.judge.Probation;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Inspection;
import io.etcdprobe.testing.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the advice that comes with a finding. It must not harm any member, and it must cover every
 * cause that the finding mentions.
 */
class ClusterStepsTest {
  private static final String MOVE =
      "First move the leadership away from m1: `sudo etcd-probe can-stop m1 --move-leader"
          + " --no-hold` ";

  private static Suspicion only(Samples... members) {
    assertThat(Samples.judge(cluster(members))).hasSize(1);
    return Samples.judge(cluster(members)).getFirst();
  }

  private static Samples slow(Samples member) {
    member.healthy(10);
    for (int second = 0; second < 8; second++) {
      for (int i = 0; i < 8; i++) {
        member.fsync(0.05);
      }
      member.second(2 * MS, 60 * MS, 4 * MS, MS);
    }
    return member;
  }

  @Test
  void advisesMeasuringStallingDiskOnlyAtAQuietTime() {
    Samples well = follower("m3").healthy(26);

    assertThat(
            Steps.flat(
                only(leader().healthy(26), follower("m2").healthy(24).fsync(1.5).healthy(2), well)
                    .advice()))
        .isEqualTo(
            "Find what else uses the disk (on m2): `sudo etcd-probe check` Check the storage for"
                + " throttling or exhausted burst credits, and measure the disk at a quiet time (on"
                + " m2): `sudo etcd-probe disk --no-burst`");
    assertThat(
            Steps.flat(
                only(leader().healthy(24).fsync(1.5).healthy(2), follower("m2").healthy(26), well)
                    .advice()))
        .startsWith(MOVE)
        .endsWith("`sudo etcd-probe disk --no-burst`");
  }

  @Test
  void advisesMovingLeadershipBeforeMeasuringLeadersDisk() {
    String measure = "): `sudo etcd-probe disk --no-burst`";

    assertThat(only(slow(leader()), follower("m2").healthy(18), follower("m3").healthy(18)))
        .satisfies(one -> assertThat(one.cause()).isEqualTo(Cause.DISK_SLOW))
        .extracting(one -> Steps.flat(one.advice()))
        .asString()
        .startsWith(MOVE)
        .endsWith(measure);
    assertThat(only(leader().healthy(18), slow(follower("m2")), follower("m3").healthy(18)))
        .extracting(one -> Steps.flat(one.advice()))
        .asString()
        .as("a leader move does not help a slow follower")
        .doesNotContain("leader")
        .endsWith(measure);
    assertThat(only(slow(leader())))
        .extracting(one -> Steps.flat(one.advice()))
        .asString()
        .endsWith(measure);
  }

  @Test
  void adviceForLateHeartbeatsSaysWhereToMeasureTheCause() {
    Samples late = leader().healthy(20).value(EtcdMetric.HEARTBEAT_SEND_FAILURES, 8).healthy(3);

    Suspicion found = only(late, follower("m2").healthy(23), follower("m3").healthy(23));

    assertThat(found.text()).contains("sent heartbeats late").doesNotContain("CPU");
    assertThat(Steps.flat(found.advice())).contains("(on m1)", "sudo etcd-probe check");
  }

  @Test
  void coversReturnAndRemovalOfAMemberThatIsDown() {
    Samples down = follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 70);

    assertThat(Steps.flat(only(leader().healthy(90), down, follower("m3").healthy(90)).advice()))
        .contains("`sudo etcd-probe check`", "gone for good", "member remove m2`")
        .doesNotContain("journalctl");
  }

  @Test
  void doesNotOfferToRemoveAMemberThatHasJustLeft() {
    Samples down = follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 17);

    assertThat(Steps.flat(only(leader().healthy(37), down, follower("m3").healthy(37)).advice()))
        .contains("`sudo etcd-probe check`")
        .doesNotContain("member remove");
  }

  @Test
  void advisesMovingLeadershipOnlyIfAMemberHasAFasterDisk() {
    assertThat(advisesMove(follower("m3").healthy(18))).isTrue();
    assertThat(advisesMove(slow(follower("m3")))).isFalse();
  }

  /** Returns whether the final report advises a move if m1 leads, and m1 and m2 are slow. */
  private static boolean advisesMove(Samples third) {
    ClusterWindow window = cluster(slow(leader()), slow(follower("m2")), third);
    List<Finding> findings =
        Samples.judge(window).stream()
            .map(it ->
                new Finding(
                    it.member(),
                    it.cause(),
                    it.severity(),
                    window.now(),
                    "",
                    List.of(),
                    it.advice()))
            .toList();
    ClusterAvailability availability =
        AvailabilityFacts.of(Facts.of(window), null, findings, Inspection.NONE, new Probation());
    assertThat(findings).isNotEmpty();
    return new SafeSteps(WatchReport.unknown(window.now()).withFindings(findings), availability)
        .findings().stream()
            .flatMap(each -> each.advice().stream())
            .anyMatch(step -> step.action() == Step.Action.MOVE_LEADER);
  }

  @Test
  void advisesAFasterDiskInsteadOfMeasuringAVerySlowOne() {
    Samples hopeless = follower("m2").healthy(10);
    for (int second = 0; second < 8; second++) {
      hopeless.fsync(0.3).fsync(0.3).fsync(0.3).second(2 * MS, 60 * MS, 4 * MS, MS);
    }

    assertThat(
            Steps.flat(only(leader().healthy(18), hopeless, follower("m3").healthy(18)).advice()))
        .contains("use a faster disk")
        .doesNotContain("--no-burst", "timeout");
  }

  @Test
  void preventsShellInjectionThroughMemberName() {
    assertThat(ClusterSteps.canStop("Ask", "a'; reboot `x`").command())
        .containsExactly("sudo", "etcd-probe", "can-stop", "a?; reboot ?x?");
  }
}
