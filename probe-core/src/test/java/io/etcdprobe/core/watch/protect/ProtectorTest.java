package io.etcdprobe.core.watch.protect;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.MemberAvailability.Impairment;
import io.etcdprobe.core.availability.MemberAvailability.Service;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.finding.Protection.Mode;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.ProtectionEvent.Kind;
import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import io.etcdprobe.core.watch.protect.Situation.Delays;
import io.etcdprobe.core.watch.protect.Situation.Hold;
import io.etcdprobe.core.watch.protect.Situation.Member;
import io.etcdprobe.core.watch.protect.Situation.Problem;
import io.etcdprobe.core.watch.protect.Situation.Symptom;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests when {@link Protector} moves the leadership. The tests pass it one scripted cluster state
 * per second. Each member's ID equals its name.
 */
class ProtectorTest {

  private static final long MILLI = 1_000_000;
  private static final Problem SLOW =
      new Problem(Reason.DISK, Symptom.SLOW_FSYNC, 200 * MILLI, true, false);
  private static final Problem STALL =
      new Problem(Reason.DISK, Symptom.STALL, 2000 * MILLI, true, false);

  /** A simulated member. Tests change its fields to set its health. */
  private static final class Node {
    @Nullable Problem problem;
    @Nullable Delays delays = new Delays(MILLI, MILLI, 0);
    @Nullable String obstacle;
    boolean learner;
    int heard = 2;
    Set<String> unheard = Set.of();
  }

  private final Node m1 = new Node();
  private final Node m2 = new Node();
  private final Node m3 = new Node();
  private final Map<String, Node> nodes = new TreeMap<>(Map.of("m1", m1, "m2", m2, "m3", m3));
  private final List<ProtectionEvent> events = new ArrayList<>();
  private Protector protector = new Protector(Mode.ON, ProtectionState.EMPTY);
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private String leader = "m1";
  private long term = 2;
  private long writeNanos = 400 * MILLI;
  private boolean late;
  private boolean planned;
  private StallRanking ranking = StallRanking.NONE;
  private Hold hold = Hold.NONE;
  private Set<String> onProbation = Set.of();
  private @Nullable String local;

  /**
   * Simulates up to {@code seconds} seconds, until the protector requests a leadership move.
   * Returns the proposed new leader, or null if no move is requested.
   */
  private @Nullable String run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      now = now.plusSeconds(1);
      List<Member> members = new ArrayList<>();
      nodes.forEach((id, node) ->
          members.add(
              new Member(
                  id,
                  id,
                  node.learner,
                  node.problem,
                  node.delays,
                  node.obstacle,
                  node.heard,
                  node.unheard,
                  List.of(writeNanos))));
      int voters = (int) members.stream().filter(member -> !member.learner()).count();
      Decision move =
          protector
              .update(
                  new Situation(
                      now,
                      leader,
                      term,
                      voters,
                      members,
                      late,
                      planned,
                      hold,
                      availability(members, leader, onProbation),
                      ranking),
                  local)
              .orElse(null);
      collect();
      if (move != null) {
        return Objects.requireNonNull(move.target()).id();
      }
    }
    return null;
  }

  /** Returns a cluster in which all members serve. */
  static ClusterAvailability availability(
      List<Member> members, String leader, Set<String> onProbation) {
    return RecordBuilder.of(ClusterAvailability.class)
        .with(
            "members",
            members.stream()
                .map(each ->
                    RecordBuilder.of(MemberAvailability.class)
                        .with("id", each.id())
                        .with("name", each.name())
                        .with("learner", each.learner())
                        .with("leader", each.id().equals(leader))
                        .with("service", new Service(ServingState.SERVING, Instant.EPOCH, null))
                        .with(
                            "impairment",
                            onProbation.contains(each.id())
                                ? new Impairment("stalled", true)
                                : null)
                        .build())
                .toList())
        .build();
  }

  @Test
  void doesNotMoveToAMemberThatCanStopWouldNotDependOn() {
    m1.problem = SLOW;
    onProbation = Set.of("m2", "m3");
    assertThat(run(5)).isNull();

    onProbation = Set.of("m2");
    assertThat(run(5)).isEqualTo("m3");
  }

  private void collect() {
    protector.report().events().stream()
        .filter(event -> !events.contains(event))
        .forEach(events::add);
  }

  private void elect(String member) {
    leader = member;
    term++;
  }

  private void finish(@Nullable String error) {
    protector.finished(now, error);
    collect();
  }

  /** Runs a successful move of the leadership from a slow m1 to m2, after which writes are fast. */
  private void moveFromSlowLeader() {
    m1.problem = SLOW;
    assertThat(run(1)).isEqualTo("m2");
    elect("m2");
    finish(null);
    writeNanos = 5 * MILLI;
  }

  private void assertStays(Reason reason, String words) {
    assertThat(run(60)).isNull();
    assertThat(events)
        .singleElement()
        .satisfies(event -> {
          assertThat(event.event()).isEqualTo(Kind.NOT_MOVING);
          assertThat(event.reason()).isEqualTo(reason);
          assertThat(event.text()).contains(words);
        });
  }

  @Test
  void movesLeadershipOnceAndReportsWriteLatencyBeforeAndAfter() {
    moveFromSlowLeader();

    assertThat(run(600)).isNull();
    assertThat(events)
        .extracting(ProtectionEvent::text)
        .containsExactly(
            "Moving the leadership to m2, because m1 has a slow disk (fsync takes 200ms). Writes"
                + " through the other members take 400ms.",
            "Moved the leadership from m1 to m2.",
            "After the move from m1 to m2, writes take 5ms (400ms before).");
    assertThat(events.getLast().writeBeforeNanos()).isEqualTo(400 * MILLI);
    assertThat(events.getLast().writeAfterNanos()).isEqualTo(5 * MILLI);
    assertThat(protector.report().recovering()).containsExactly("m1");
    assertThat(protector.needsFastPolling()).isFalse();
  }

  @Test
  void movesLeadershipToTheVoterWithTheFastestDisk() {
    m1.problem = SLOW;
    m2.delays = new Delays(3 * MILLI, 3 * MILLI, 0);

    assertThat(run(1)).isEqualTo("m3");
  }

  @Test
  void prefersTheTargetWithTheBetterRecordAndSaysWhy() {
    m1.problem = SLOW;
    m3.delays = new Delays(3 * MILLI, 3 * MILLI, 0);
    ranking = new StallRanking(Map.of("m2", 700 * MILLI, "m3", 9 * MILLI), 100 * MILLI);

    assertThat(run(1)).isEqualTo("m3");
    assertThat(events.getFirst().text())
        .contains(" m3 is preferred, because m2 keeps stalling for up to 700ms. ");
  }

  @Test
  void ignoresRecordsThatDifferByLessThanAHeartbeatInterval() {
    m1.problem = SLOW;
    m3.delays = new Delays(3 * MILLI, 3 * MILLI, 0);
    ranking = new StallRanking(Map.of("m2", 108 * MILLI, "m3", 9 * MILLI), 100 * MILLI);

    assertThat(run(1)).isEqualTo("m2");
    assertThat(events.getFirst().text()).doesNotContain("preferred");
  }

  @Test
  void movesToTheWorseRecordIfTheOtherVoterCannotReachAQuorum() {
    m1.problem = SLOW;
    m3.heard = 1;
    ranking = new StallRanking(Map.of("m2", 700 * MILLI), 100 * MILLI);

    assertThat(run(1)).isEqualTo("m2");
  }

  @Test
  void dryRunReportsOnceThatItWouldMoveTheLeadership() {
    protector = new Protector(Mode.DRY_RUN, ProtectionState.EMPTY);
    m1.problem = SLOW;

    assertThat(run(60)).isNull();
    assertThat(events)
        .singleElement()
        .extracting(ProtectionEvent::text)
        .asString()
        .startsWith("Would move the leadership to m2");
  }

  @Test
  void doesNotMoveLeadershipUntilLeadersProblemIsConfirmed() {
    m1.problem = new Problem(Reason.DISK, Symptom.SLOW_FSYNC, 200 * MILLI, false, false);

    assertThat(run(60)).isNull();
    assertThat(events).isEmpty();
  }

  @Test
  void doesNotMoveLeadershipWhenOnlyAFollowerIsSlow() {
    m3.problem = SLOW;
    assertStays(Reason.FOLLOWER, "m3 has a slow disk");
    assertThat(events.getFirst().writeBeforeNanos()).isEqualTo(400 * MILLI);
  }

  @Test
  void doesNotMoveLeadershipWhenOtherMembersAreNotClearlyFaster() {
    m1.problem = SLOW;
    m2.delays = new Delays(100 * MILLI, 100 * MILLI, 0);
    m3.delays = m2.delays;

    assertStays(Reason.NO_TARGET, "m2 is not clearly faster, m3 is not clearly faster");
    assertThat(protector.report().recovering()).isEmpty();
  }

  @Test
  void doesNotMoveLeadershipIfTooFewOtherMembersAreHealthyForAQuorum() {
    m1.problem = SLOW;
    m3.obstacle = "is not caught up";
    assertStays(Reason.NO_TARGET, "m3 is not caught up");
  }

  @Test
  void doesNotMoveLeadershipWhenFollowersCannotReachEachOther() {
    m1.problem = SLOW;
    m2.heard = 1;
    m3.heard = 1;
    m2.unheard = Set.of("m3");
    m3.unheard = Set.of("m2");
    assertStays(Reason.NO_TARGET, "cannot reach each other");
  }

  @Test
  void doesNotMoveLeadershipWhenLinkBetweenFollowersIsUnverified() {
    m1.problem = SLOW;
    m2.heard = 1;
    m3.heard = 1;
    assertStays(Reason.INCOMPLETE, "not verified");
  }

  @Test
  void doesNotMoveLeadershipWhenAVoterHasNoDiskMetrics() {
    m1.problem = SLOW;
    m3.delays = null;
    assertStays(Reason.INCOMPLETE, "m3 has no recent disk metrics");
  }

  @Test
  void doesNotMoveLeadershipWhileProbeItselfIsDelayed() {
    m1.problem = SLOW;
    late = true;
    assertStays(Reason.PROBE_LATE, "etcd-probe itself was late");
  }

  @Test
  void doesNotMoveLeadershipWhileLeaderHangs() {
    m1.problem = new Problem(Reason.DISK, Symptom.STALL, 6000 * MILLI, true, true);
    assertStays(Reason.LEADER_HANGS, "cannot transfer the leadership");
  }

  @Test
  void doesNotMoveLeadershipWhileCanStopHoldIsActive() {
    m1.problem = SLOW;
    hold = Hold.PENDING;
    assertThat(run(5)).isNull();
    hold = Hold.ACTIVE;
    assertStays(Reason.HOLD, "hold of can-stop");

    hold = Hold.NONE;
    assertThat(run(1)).isEqualTo("m2");
  }

  @Test
  void doesNotMoveLeadershipWhenItCannotReadWhetherMovesAreBlocked() {
    m1.problem = SLOW;
    hold = Hold.UNREADABLE;
    assertStays(Reason.INCOMPLETE, "etcd-probe/hold");
  }

  @Test
  void doesNotMoveLeadershipInTwoMemberCluster() {
    m1.problem = SLOW;
    nodes.remove("m3");
    assertStays(Reason.SMALL_CLUSTER, "two voters");
  }

  @Test
  void neverMovesLeadershipToALearner() {
    m1.problem = SLOW;
    m2.learner = true;
    nodes.remove("m3");
    assertStays(Reason.SMALL_CLUSTER, "it is the only voter, and a learner cannot lead");
  }

  @Test
  void doesNotMoveLeadershipWhenSidecarRunsOnAFollower() {
    m1.problem = SLOW;
    local = "m2";
    assertStays(Reason.OTHER_SIDECAR, "only the sidecar on the leader's node acts");
  }

  @Test
  void doesNotMoveLeadershipAfterLeadersProblemHasEnded() {
    m1.problem = SLOW;
    hold = Hold.ACTIVE;
    run(5);
    m1.problem = null;
    hold = Hold.NONE;

    assertThat(run(60)).isNull();
  }

  @Test
  void movesLeadershipFromReelectedMemberOnlyIfItWasRecentlyUnhealthy() {
    moveFromSlowLeader();
    m1.problem = null;
    run(60);
    elect("m1");

    assertThat(run(2)).isEqualTo("m2");
    assertThat(events.getLast().reason()).isEqualTo(Reason.REELECTED);

    elect("m2");
    finish(null);
    run(600);
    elect("m1");
    assertThat(run(60)).isNull();
  }

  @Test
  void keepsLeadershipAwayFromMemberWhoseStallCausedAnElection() {
    run(1);
    elect("m2");
    run(5);
    m1.problem = STALL;
    run(15);
    m1.problem = null;
    run(20);
    elect("m1");

    assertThat(run(2)).isEqualTo("m2");
  }

  @Test
  void waitsThirtySecondsBetweenLeadershipMoves() {
    moveFromSlowLeader();
    m1.problem = null;
    run(5);
    elect("m1");

    assertThat(run(25)).isNull();
    assertThat(events).extracting(ProtectionEvent::reason).contains(Reason.TOO_SOON);
    assertThat(run(1)).isEqualTo("m2");
  }

  @Test
  void doesNotMoveLeadershipBackToRecentlyUnhealthyMember() {
    moveFromSlowLeader();
    m1.problem = null;
    run(60);
    m2.problem = SLOW;

    assertThat(run(1)).isEqualTo("m3");
  }

  @Test
  void countsLeaderChangesThatHappenedWhileSidecarWasRestarting() {
    run(1);
    protector = new Protector(Mode.ON, protector.state());
    term += 12;
    m1.problem = SLOW;
    assertStays(Reason.BUDGET, "12 times in the last hour");

    assertThat(run(3540)).isNull();
    assertThat(run(1)).isEqualTo("m2");
  }

  @Test
  void doesNotCountEveryTermAsALeaderChangeWhenTheTermJumps() {
    run(1);
    term += 60;
    run(1);

    assertThat(protector.report().budgetLeft()).isEqualTo(10);
  }

  @Test
  void pausesLeadershipMovesAfterAFailedRequestAndKeepsThePauseAfterRestart() {
    m1.problem = SLOW;
    run(1);
    assertThat(run(10)).as("while the request is in progress").isNull();
    finish("permission denied");

    assertThat(run(300)).isNull();
    assertThat(events).extracting(ProtectionEvent::event).containsExactly(Kind.MOVING, Kind.FAILED);
    assertThat(events.getLast().text())
        .isEqualTo(
            "Could not move the leadership from m1 to m2: permission denied. Protection is"
                + " suspended for 10m.");
    protector = new Protector(Mode.ON, protector.state());
    assertThat(run(299)).isNull();
    assertThat(run(1)).isEqualTo("m2");
  }

  @Test
  void doesNotPauseLeadershipMovesIfAMoveFailedBecauseOfAnElection() {
    m1.problem = SLOW;
    run(1);
    elect("m3");
    run(1);
    finish("not leader");

    assertThat(events.getLast().text()).endsWith("The leader changed anyway.");
    assertThat(protector.report().suspendedUntil()).isNull();
  }

  @Test
  void pausesLeadershipMovesAfterAMoveThatDidNotMakeWritesFaster() {
    moveFromSlowLeader();
    writeNanos = 350 * MILLI;
    run(11);

    assertThat(events.getLast().event()).isEqualTo(Kind.DID_NOT_HELP);
    assertThat(protector.report().suspendedUntil()).isEqualTo(now.plusSeconds(600));
  }

  @Test
  void newLeadersSidecarPausesMovesIfAMoveDidNotHelpButNotAfterAnElection() {
    local = "m2";
    m1.problem = SLOW;
    run(5);
    elect("m2");
    run(11);
    assertThat(protector.report().suspendedUntil()).isNull();

    elect("m1");
    run(5);
    elect("m2");
    planned = true;
    run(11);
    assertThat(protector.report().suspendedUntil()).isNotNull();
  }

  @Test
  void doesNotPauseProtectionAfterManualMoveWhenAllMembersAreSlow() {
    m1.problem = SLOW;
    m2.obstacle = "is slow too";
    m3.obstacle = "is slow too";
    run(5);
    elect("m2");
    planned = true;
    run(11);

    assertThat(protector.report().suspendedUntil()).isNull();
  }

  @Test
  void limitsPauseOfMovesToTenMinutesEvenIfTheSavedEndTimeIsLater() {
    protector = new Protector(Mode.ON, ProtectionState.EMPTY.suspended(now.plusSeconds(86_400)));
    m1.problem = SLOW;

    assertThat(run(600)).isNull();
    assertThat(run(1)).isEqualTo("m2");
  }
}
