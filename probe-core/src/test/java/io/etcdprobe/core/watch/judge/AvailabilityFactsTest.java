package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.canstop.StopJudge;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Inspection;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AvailabilityFactsTest {

  private static final List<MemberInfo> THREE =
      List.of(listed("m1", "leader"), listed("m2", "m2"), listed("m3", "m3"));

  private static MemberInfo listed(String name, String id) {
    return new MemberInfo(
        id, name, List.of("http://" + name), List.of("http://" + name + ":2380"), false);
  }

  private static ClusterAvailability facts(List<MemberInfo> listed, Samples... members) {
    ClusterWindow window = Samples.cluster(members);
    List<MemberInfo> unwatched =
        listed.stream()
            .filter(info -> window.members().stream().noneMatch(it -> it.id().equals(info.id())))
            .toList();
    return AvailabilityFacts.of(
        Facts.of(
            Samples.withMembership(
                window, new Membership(listed.size(), 0, true, unwatched, List.of()))),
        list(listed),
        List.of(),
        Inspection.NONE,
        new Probation());
  }

  private static ReadResult<List<MemberInfo>> list(List<MemberInfo> listed) {
    return ReadResult.answered(0, 0, listed);
  }

  /** Describes each member's state and marks the leader. */
  private static String states(ClusterAvailability cluster) {
    return cluster.members().stream()
        .map(member ->
            member.name() + (member.leader() ? " leads, " : " ") + member.service().state().key())
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns a leader that commits one entry per second. m2 keeps up, and m3 lags by {@code behind}
   * entries. If {@code behind} is negative, m3 makes no progress at all.
   */
  private static Samples leading(int seconds, long behind) {
    Samples leader = leader();
    for (int i = 0; i < seconds; i++) {
      leader
          .committed(10_000 + i)
          .match("m2", 10_000 + i)
          .match("m3", behind < 0 ? 9_000 : 10_000 + i - behind)
          .healthy(1);
    }
    return leader;
  }

  @Test
  void reportsHealthyMembersAsServing() {
    ClusterAvailability cluster =
        facts(THREE, leading(6, 0), follower("m2").healthy(6), follower("m3").healthy(6));

    assertThat(states(cluster)).isEqualTo("m1 leads, serving; m2 serving; m3 serving");
    assertThat(cluster.listError()).isNull();
    assertThat(cluster.alarmsSeen()).isTrue();
    MemberAvailability second = cluster.members().get(1);
    assertThat(second.urls()).containsExactly("http://m2", "http://m2:2380");
    assertThat(second.version()).isEqualTo("3.5.30");
    assertThat(second.dbInUseBytes()).isEqualTo(19_000_000);
    assertThat(second.freeSpace()).isNull();
  }

  @Test
  void detectsDownOrLaggingMemberBeforeItsRequestsFail() {
    Samples last = follower("m3").healthy(6);

    assertThat(states(facts(THREE, leading(6, -1), follower("m2").healthy(6), last)))
        .isEqualTo("m1 leads, serving; m2 serving; m3 behind");
    assertThat(states(facts(THREE, leading(6, 1), follower("m2").healthy(6), last)))
        .endsWith("m3 serving");
    assertThat(
            states(
                facts(
                    THREE,
                    leading(8, -1),
                    follower("m2").healthy(8),
                    last.silent(ReadError.Kind.REFUSED, 2))))
        .endsWith("m3 down");
  }

  @Test
  void usesLeadersReplicationProgressWhenAMemberIsUnreachable() {
    Samples unreached = follower("m3").silent(ReadError.Kind.NO_CONNECTION, 6);

    assertThat(states(facts(THREE, leading(6, 0), follower("m2").healthy(6), unreached)))
        .endsWith("m3 serving");
    assertThat(states(facts(THREE, leading(6, 0), follower("m2").healthy(6))))
        .endsWith("m3 serving");
    assertThat(states(facts(THREE, leading(6, -1), follower("m2").healthy(6)))).endsWith("m3 down");
    assertThat(states(facts(THREE, leader().healthy(6), follower("m2").healthy(6), unreached)))
        .endsWith("m3 unknown");
  }

  @Test
  void doesNotReportUnreadyMembersAsServing() {
    MemberInfo added = new MemberInfo("m4", "", List.of(), List.of("http://m4:2380"), false);
    List<MemberInfo> four = new ArrayList<>(THREE);
    four.add(added);
    Samples sending = leader().byLabel(EtcdMetric.SNAPSHOT_SENDING, Map.of("m3", 1.0)).healthy(6);

    assertThat(states(facts(four, sending, follower("m2").healthy(6), follower("m3").healthy(6))))
        .isEqualTo("m1 leads, serving; m2 serving; m3 receiving-snapshot; m4:2380 never-started");
    assertThat(
            states(
                facts(
                    THREE,
                    leader().healthy(6),
                    follower("m2").value(EtcdMetric.DEFRAG_INFLIGHT, 1).healthy(6),
                    follower("m3").state("StateFollower", "0").healthy(6))))
        .isEqualTo("m1 leads, serving; m2 defragmenting; m3 no-leader");
  }

  @Test
  void reportsMemberThatDeniesReadsAsServingAndOneThatHangsAsBehind() {
    assertThat(
            states(
                facts(
                    THREE,
                    leader().healthy(6),
                    follower("m2")
                        .refusing(ReadError.Kind.FORBIDDEN, 5)
                        .committed(10_001)
                        .refusing(ReadError.Kind.FORBIDDEN, 1),
                    follower("m3").healthy(3).hanging(3))))
        .isEqualTo("m1 leads, serving; m2 serving; m3 behind");
  }

  @Test
  void reportsMembersAsUnknownWhenNoDataWasReadFromThem() {
    ClusterWindow nothing = Samples.cluster(leader().unwatched(1), follower("m2").unwatched(1));

    ClusterAvailability cluster =
        AvailabilityFacts.of(
            Facts.of(Samples.unlisted(nothing)),
            ReadResult.failed(0, 0, new ReadError(ReadError.Kind.REFUSED, "refused")),
            List.of(),
            Inspection.NONE,
            new Probation());

    assertThat(cluster.listError()).isEqualTo("the member list could not be read: refused");
    assertThat(cluster.alarmsSeen()).isFalse();
    assertThat(states(cluster)).isEqualTo("m1 unknown; m2 unknown");
  }

  @Test
  void reportsActiveAlarmsAndTheProblemThatSlowsEachMember() {
    Samples slow = follower("m2").healthy(6).second(2 * MS, MS, MS, MS);
    ClusterWindow window =
        Samples.cluster(List.of(new Alarm("m2", "NOSPACE")), List.of(), leader().healthy(7), slow);
    List<Finding> findings =
        List.of(
            finding("m2", Cause.CLOCK, Severity.CRITICAL),
            finding("m2", Cause.DISK_SLOW, Severity.INFO),
            finding("m2", Cause.DISK_STALL, Severity.WARNING));

    ClusterAvailability cluster =
        AvailabilityFacts.of(
            Facts.of(window),
            list(THREE.subList(0, 2)),
            findings,
            Inspection.NONE,
            new Probation());

    assertThat(cluster.members())
        .extracting(MemberAvailability::impairment)
        .containsExactly(null, new MemberAvailability.Impairment("disk stalls", true));
    assertThat(cluster.alarms()).containsExactly(new Alarm("m2", "NOSPACE"));
  }

  @Test
  void readsAlarmsOnlyFromMembersThatRespond() {
    String alarm = "memberID:10276657743932975437 alarm:NOSPACE ";
    Samples gone = follower("m3").error(alarm).healthy(3).silent(ReadError.Kind.REFUSED, 3);

    assertThat(facts(THREE, leader().healthy(6), follower("m2").healthy(6), gone).alarms())
        .isEmpty();
    assertThat(
            facts(THREE, leader().healthy(6), follower("m2").error(alarm).healthy(6), gone)
                .alarms())
        .containsExactly(new Alarm("8e9e05c52164694d", "NOSPACE"));
  }

  @Test
  void reportsMemberAsUnknownWithoutARecentWriteToProveItsDiskWorks() {
    MemberAvailability idle =
        facts(THREE, leader().healthy(6), follower("m2").refusing(ReadError.Kind.FORBIDDEN, 6))
            .members()
            .get(1);

    assertThat(idle.service().state()).isEqualTo(ServingState.UNKNOWN);
    assertThat(idle.service().error()).isEqualTo("no recent write shows that its disk works");
  }

  @Test
  void reportsTheErrorOfAMemberThatRejectsTheProbe() {
    MemberAvailability rejecting =
        facts(
                THREE,
                leader().healthy(6),
                follower("m2").refusing(ReadError.Kind.UNAUTHENTICATED, 6))
            .members()
            .get(1);

    assertThat(rejecting.service().state()).isEqualTo(ServingState.UNKNOWN);
    assertThat(rejecting.service().error()).isEqualTo("permission denied");
  }

  @Test
  void usesTheTimeOfTheOldestEvidenceAsTheTimeOfTheServingState() {
    Samples rarelyPolled = follower("m2").healthy(15).polledEvery(8);

    MemberAvailability member = facts(THREE, leader().healthy(15), rarelyPolled).members().get(1);

    assertThat(member.service().state()).isEqualTo(ServingState.SERVING);
    assertThat(member.service().since())
        .isBetween(Instant.ofEpochSecond(7), Instant.ofEpochSecond(8));
  }

  @Test
  void detectsSlowMembersBeforeAnyRuleReportsAProblem() {
    assertThat(impairment(leading(16, 0), follower("m3").healthy(15).fsync(0.3).healthy(1)))
        .isNull();
    assertThat(impairment(leading(16, 0), follower("m3").healthy(15).fsync(0.7).healthy(1)))
        .contains("for an fsync");
    assertThat(impairment(leading(6, 2), follower("m3").silent(ReadError.Kind.NO_CONNECTION, 6)))
        .startsWith("confirmed a write at least ");
    assertThat(impairment(leading(16, 0), follower("m3").healthy(15).second(MS, 1200 * MS, MS, MS)))
        .startsWith("held a request");
  }

  @Test
  void doesNotHoldTheWaitForASlowLeadersDiskAgainstAFollower() {
    Samples leader = leading(15, 0).fsync(0.7).healthy(1);

    assertThat(impairment(leader, follower("m3").healthy(15).second(MS, MS, 1200 * MS, MS)))
        .isNull();
    assertThat(impairment(leader, follower("m3").healthy(15).second(MS, MS, 3500 * MS, MS)))
        .startsWith("held a request");
  }

  private static @Nullable String impairment(Samples leader, Samples third) {
    MemberAvailability.Impairment found = facts(THREE, leader, third).members().get(2).impairment();
    return found != null && found.severe() ? found.text() : null;
  }

  private static Finding finding(String member, Cause cause, Severity severity) {
    return new Finding(member, cause, severity, Instant.EPOCH, "", List.of(), List.of());
  }

  @Test
  void comparesClusterVersionsAsNumbers() {
    Samples older = Samples.leader().byLabel(EtcdMetric.CLUSTER_VERSION, Map.of("3.9", 1.0));
    Samples newer = follower("m2").byLabel(EtcdMetric.CLUSTER_VERSION, Map.of("3.10", 1.0));
    Samples both =
        Samples.leader().byLabel(EtcdMetric.CLUSTER_VERSION, Map.of("3.9", 1.0, "3.10", 1.0));

    assertThat(facts(THREE, older.healthy(6), newer.healthy(6)).version()).isEqualTo("3.10");
    assertThat(facts(THREE, both.healthy(6)).version()).isEqualTo("3.10");
  }

  @Test
  void saysUnknownWhileTheProbeIsStarved() {
    ClusterWindow window =
        Samples.cluster(leading(16, 0), follower("m2").healthy(16), follower("m3").healthy(16));

    assertThat(
            Stream.of(window, Samples.throttled(window, 90))
                .map(each ->
                    AvailabilityFacts.of(
                        Facts.of(each), list(THREE), List.of(), Inspection.NONE, new Probation()))
                .map(each ->
                    StopJudge.all(
                            window.now(),
                            each,
                            StopPurpose.RESTART,
                            WatchReport.unknown(window.now()).ranking())
                        .get(1)
                        .verdict()))
        .containsExactly(StopVerdict.YES, StopVerdict.UNKNOWN);
  }

  @Test
  void letsOnlyAFormerLeadersPauseExplainTheSlowRequestsAroundAnElection() {
    assertThat(doubtAfterPauseOf(follower("m3").state("StateLeader", "m3"))).isNull();
    assertThat(doubtAfterPauseOf(follower("m3"))).contains("for an unknown reason");
  }

  private static @Nullable String doubtAfterPauseOf(Samples paused) {
    paused.healthy(15).state("StateFollower", "leader").second(900 * MS, MS, MS, MS);
    Samples slow = follower("m2").healthy(15).second(MS, 900 * MS, MS, MS);
    Facts facts =
        Facts.of(
            Samples.cluster(List.of(), List.of(15 * Samples.SECOND), leading(16, 0), slow, paused));
    Probation probation = new Probation();
    facts.window().members().forEach(each -> probation.see(each.id(), each, null, facts));
    return probation.doubt(facts, false);
  }

  @Test
  void startsTheWatchedTimeAgainAfterTheProbeWasBlind() {
    assertThat(watchedAround(window -> window)).hasSeconds(8);
    assertThat(watchedAround(window -> Samples.throttled(window, 90))).hasSeconds(4);
    assertThat(
            watchedAround(window ->
                RecordBuilder.from(window)
                    .with("probeDelays", List.of(new ProbeDelay(window.nowNanos(), 700 * MS)))
                    .build()))
        .hasSeconds(4);
  }

  /** Returns the watched time after three evaluations, 4s apart, of which the second is changed. */
  private static Duration watchedAround(UnaryOperator<ClusterWindow> change) {
    Probation probation = new Probation();
    probation.watched(Facts.of(Samples.cluster(leading(16, 0))));
    probation.watched(Facts.of(change.apply(Samples.cluster(leading(20, 0)))));
    return probation.watched(Facts.of(Samples.cluster(leading(24, 0))));
  }
}
