package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.Membership.NeverStarted;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SettledVerdictTest {

  private static boolean settled(ClusterWindow cluster) {
    return SettledVerdict.is(Facts.of(cluster), true, SECOND);
  }

  @Test
  void verdictIsFinalOnceEveryRuleHasEnoughResponses() {
    assertThat(settled(cluster(7, member -> {}))).isFalse();
    assertThat(settled(cluster(8, member -> {}))).isTrue();
  }

  @Test
  void verdictIsNotFinalEarlyOnANearlyFullVolume() {
    assertThat(settled(withFreeSpace(1000))).isTrue();
    assertThat(settled(withFreeSpace(200))).isFalse();
  }

  private static ClusterWindow withFreeSpace(long megabytes) {
    HostReading host =
        new HostReading(
            new HostReading.Volume(3000L << 20, megabytes << 20, null, false, List.of()),
            4,
            null,
            null,
            new HostReading.Pressure(null, null, null),
            null);
    return cluster(9, member -> member.machine(host).healthy(1));
  }

  @Test
  void verdictIsNotFinalIfThereIsNoMemberOrNoLeaderOrTheLeaderChanged() {
    Samples alone = Samples.follower("m2").healthy(9);

    assertThat(settled(Samples.cluster())).isFalse();
    assertThat(settled(Samples.cluster(alone))).isFalse();
    assertThat(
            settled(Samples.cluster(List.of(), List.of(2 * SECOND), Samples.leader().healthy(9))))
        .isFalse();
  }

  /**
   * The probe needs a few seconds before it reports a member that it does not watch. The verdict
   * must not become final before then.
   */
  @Test
  void verdictIsNotFinalWhileListedMemberIsNotWatched() {
    ClusterWindow well = cluster(9, member -> {});
    MemberInfo added = new MemberInfo("4d", "", List.of(), List.of("http://10.0.0.4:2380"), false);

    assertThat(settled(Samples.withMembership(well, members(List.of(), List.of())))).isTrue();
    assertThat(settled(Samples.withMembership(well, members(List.of(added), List.of())))).isFalse();
    assertThat(
            settled(
                Samples.withMembership(
                    well, members(List.of(), List.of(new NeverStarted(added, SECOND))))))
        .isFalse();
  }

  private static Membership members(List<MemberInfo> unwatched, List<NeverStarted> neverStarted) {
    return new Membership(3, 0, true, unwatched, neverStarted);
  }

  /**
   * Returns brief symptoms that a follower can show. No single symptom is serious enough to be
   * reported as a finding.
   */
  static Stream<Arguments> signs() {
    return Stream.of(
        sign("a slow fdatasync", member -> member.fsync(0.03).healthy(1)),
        sign("a slow commit", member -> member.commit(0.2).healthy(1)),
        sign("a slow response from the process", member -> member.second(60 * MS, MS, MS, MS)),
        sign("a late write", member -> member.second(MS, 60 * MS, MS, MS)),
        sign("a late read", member -> member.second(MS, MS, 60 * MS, MS)),
        sign("a timeout", member -> member.silent(ReadError.Kind.TIMEOUT, 1)),
        sign("a refusal", member -> member.refusing(ReadError.Kind.FORBIDDEN, 1)),
        sign("a request in progress", member -> member.unwatched(2)),
        sign(
            "a failed proposal", member -> member.value(EtcdMetric.PROPOSALS_FAILED, 1).healthy(1)),
        sign(
            "a failed request",
            member -> member.byLabel(EtcdMetric.HANDLED, Map.of("Unavailable", 1.0)).healthy(1)));
  }

  static Stream<Arguments> unsteady() {
    return Stream.of(
        sign("two slow fdatasyncs", member -> member.fsync(0.03).fsync(0.03).healthy(1)),
        sign("a late write", member -> member.second(MS, 60 * MS, MS, MS)),
        sign("a late read", member -> member.second(MS, MS, 60 * MS, MS)),
        sign("an earlier pause", member -> member.second(300 * MS, MS, MS, MS).healthy(2)),
        sign("an earlier timeout", member -> member.silent(ReadError.Kind.TIMEOUT, 1).healthy(2)),
        sign(
            "a failed proposal",
            member -> member.value(EtcdMetric.PROPOSALS_FAILED, 1).healthy(1)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unsteady")
  void clusterIsNotSteadyAfterASymptom(String what, Consumer<Samples> happens) {
    assertThat(SettledVerdict.steady(Facts.of(cluster(9, happens)), 30 * SECOND)).isFalse();
  }

  @Test
  void clusterIsSteadyIfAPauseIsOlderThanThePeriod() {
    ClusterWindow cluster = cluster(9, member -> member.second(300 * MS, MS, MS, MS).healthy(5));

    assertThat(SettledVerdict.steady(Facts.of(cluster), 3 * SECOND)).isTrue();
  }

  private static Arguments sign(String what, Consumer<Samples> happens) {
    return Arguments.of(what, happens);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("signs")
  void verdictIsNotFinalAfterASingleBriefSymptom(String what, Consumer<Samples> happens) {
    assertThat(settled(cluster(9, happens))).isFalse();
  }

  /**
   * All reads are equally slow. So a comparison with the other reads would not show any of them as
   * late.
   */
  @Test
  void verdictIsNotFinalWhenAllLinearizableReadsAreSlow() {
    Samples follower = Samples.follower("m2");
    for (int i = 0; i < 10; i++) {
      follower.fsync(0.0008).second(MS, 60 * MS, 60 * MS, MS);
    }

    assertThat(settled(Samples.cluster(Samples.leader().healthy(10), follower))).isFalse();
  }

  @Test
  void verdictIsNotFinalWhenDiskHasOftenStalledBefore() {
    Samples member = Samples.leader().fsync(0.6).healthy(9);

    assertThat(settled(Samples.cluster(member))).isFalse();
    assertThat(settled(Samples.cluster(member.value(EtcdMetric.PROCESS_START, -700).healthy(9))))
        .isTrue();
  }

  /** The rules also ignore a response that was late because of the probe. */
  @Test
  void verdictIsFinalEvenIfAProbePauseDelayedAResponse() {
    ClusterWindow late = cluster(9, member -> member.second(60 * MS, 60 * MS, 60 * MS, MS));

    assertThat(settled(late)).isFalse();
    assertThat(settled(Samples.ownDelay(late, 40 * MS))).isTrue();
  }

  @Test
  void verdictIsNotFinalAfterAStallEvenIfTheProbeWasLateToo() {
    ClusterWindow stalled = cluster(9, member -> member.second(700 * MS, MS, MS, MS));

    assertThat(settled(Samples.ownDelay(stalled, 400 * MS))).isFalse();
  }

  private static ClusterWindow cluster(int seconds, Consumer<Samples> happens) {
    Samples follower =
        Samples.follower("m2")
            .value(EtcdMetric.PROPOSALS_FAILED, 0)
            .byLabel(EtcdMetric.HANDLED, Map.of("Unavailable", 0.0))
            .healthy(seconds);
    happens.accept(follower);
    return Samples.cluster(Samples.leader().healthy(follower.seconds()), follower);
  }

  @Test
  void oneBlipIsForgivenOnceNormalResponsesFollow() {
    assertThat(settled(cluster(9, member -> member.second(MS, 60 * MS, MS, MS).healthy(4))))
        .isTrue();
    assertThat(settled(cluster(9, member -> member.fsync(0.03).healthy(3)))).isTrue();
  }

  @Test
  void callsInTheBucketBelowTheLimitAreNotSlow() {
    assertThat(settled(cluster(9, member -> member.fsync(0.012).healthy(1)))).isTrue();
    assertThat(settled(cluster(9, member -> member.commit(0.04).healthy(1)))).isTrue();
  }

  @Test
  void aSecondBlipOrAStallIsNotForgiven() {
    assertThat(
            settled(
                cluster(
                    9,
                    member ->
                        member.second(MS, 60 * MS, MS, MS).second(MS, 60 * MS, MS, MS).healthy(4))))
        .isFalse();
    assertThat(settled(cluster(9, member -> member.second(MS, 300 * MS, MS, MS).healthy(4))))
        .isFalse();
    assertThat(settled(cluster(9, member -> member.fsync(0.03).fsync(0.03).healthy(3)))).isFalse();
    assertThat(settled(cluster(9, member -> member.fsync(0.3).healthy(3)))).isFalse();
  }
}
