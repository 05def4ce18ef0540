package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaderLogTest {

  private static final long SECOND = 1_000_000_000L;

  private final LeaderLog log = new LeaderLog();
  private long now =
      Long.MAX_VALUE
          - 30
              * SECOND; // The monotonic clock may start at any value, so let it overflow during the

  // tests.

  @Test
  void countsEachChangeOnceEvenIfSeveralMembersReportIt() {
    assertThat(see("a", 4)).as("the first leader").isFalse();
    assertThat(see("0", 5)).as("an election in progress").isFalse();
    assertThat(see("b", 5)).isTrue();
    assertThat(see("b", 5)).as("the same change, reported by another member").isFalse();
    assertThat(see("a", 4)).as("a member that still reports the previous leader").isFalse();
    assertThat(see("b", 7)).as("the same leader, reelected in a later term").isTrue();

    assertThat(log.count()).isEqualTo(2);
    assertThat(log.changes()).containsExactly(now - 3 * SECOND, now);
    assertThat(log.leader()).isEqualTo("b");
    assertThat(log.term()).isEqualTo(7);
  }

  @Test
  void ignoresOldLeaderReportedByLaggingMember() {
    see("a", 800);
    see("b", 801);
    for (int second = 0; second < 300; second++) {
      assertThat(see("a", 800)).isFalse();
      see(second % 3 == 0 ? "b" : "0", 801);
    }
    assertThat(log.leader()).isEqualTo("b");
  }

  @Test
  void keepsCountingLeaderChangesAfterRestoreResetsTheTerm() {
    see("a", 800);
    see("b", 801);

    int seconds = 0;
    while (!see("c", 2)) {
      assertThat(++seconds).isLessThan(120);
    }
    assertThat(seconds)
        .as("the previous leader may keep its role for one election timeout")
        .isGreaterThan(50);
    assertThat(log.term()).isEqualTo(2);
    assertThat(see("a", 3)).isTrue();
    assertThat(log.count()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void detectsPlannedTransferFromVoteAndMoveLeaderRequestInEitherOrder(boolean requestFirst) {
    leadsWithoutRequests();
    if (requestFirst) {
      requests("a", 1, 1);
    }
    state("b", 5, "b", "b");
    state("a", 5, "b", "b");
    requests("a", 1, 1);

    assertThat(log.moves()).hasSize(1).isEqualTo(log.changes());
    assertThat(log.moveCount()).isEqualTo(1);
  }

  /**
   * A successful MoveLeader request alone does not prove a planned transfer. The request also
   * succeeds if it names the current leader, or if its target wins an ordinary election.
   */
  @Test
  void treatsChangeAsElectionIfThePreviousLeaderDidNotVoteForItsSuccessor() {
    leadsWithoutRequests();
    requests("a", 1, 1);
    state("a", 5, "b", "0");

    assertOneElection();
  }

  @Test
  void treatsChangeAsElectionIfNoMoveLeaderSucceededOnThePreviousLeader() {
    leadsWithoutRequests();
    requests("b", 1, 0);
    state("a", 5, "b", "b");
    requests("a", 1, 0);
    requests("b", 1, 1);

    assertOneElection();
  }

  @Test
  void treatsChangeAsElectionIfThePreviousLeaderSteppedDown() {
    leadsWithoutRequests();
    requests("a", 1, 1);
    state("a", 4, "0", "a");
    state("a", 5, "0", "b");
    state("a", 5, "b", "b");

    assertOneElection();
  }

  @Test
  void treatsChangeAsElectionIfATermWasSkipped() {
    leadsWithoutRequests();
    requests("a", 1, 1);
    state("a", 6, "b", "b");

    assertOneElection();
  }

  @Test
  void treatsChangeAsElectionIfThePreviousLeaderRestarted() {
    leadsWithoutRequests();
    state("a", 5, "b", "b");
    requests("a", 2, 1);

    assertOneElection();
  }

  @Test
  void treatsChangeAsElectionIfTheMoveLeaderRequestWasLongAgo() {
    leadsWithoutRequests();
    requests("a", 1, 1);
    now += 60 * SECOND;
    state("a", 5, "b", "b");

    assertOneElection();
  }

  @Test
  void countsAtMostOneLeaderChangeAsPlannedForEachMoveLeaderRequest() {
    leadsWithoutRequests();
    state("a", 5, "b", "b");
    requests("a", 1, 1);
    state("a", 6, "a", "a");
    state("a", 7, "b", "b");

    assertThat(log.count()).isEqualTo(3);
    assertThat(log.moves()).containsExactly(log.changes().getFirst());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void acceptsAMissingVoteUnlessThePreviousLeaderWasHeldUp(boolean heldUp) {
    leadsWithoutRequests();
    state("a", 5, "b", "0");
    if (heldUp) {
      log.heldUp("a", now);
    }
    requests("a", 1, 1);

    assertThat(log.moveCount()).isEqualTo(heldUp ? 0 : 1);
  }

  private void leadsWithoutRequests() {
    state("a", 4, "0", "a");
    state("a", 4, "a", "a");
    requests("a", 1, 0);
  }

  private void assertOneElection() {
    assertThat(log.count()).isEqualTo(1);
    assertThat(log.moves()).isEmpty();
  }

  private void state(String member, long term, String leader, String vote) {
    now += SECOND;
    String role = member.equals(leader) ? "StateLeader" : "StateFollower";
    log.see(
        new RaftReading(member, term, 1, 1, leader, role, Map.of(), null, false, false, null, vote),
        now);
  }

  private void requests(String member, double processStart, double succeeded) {
    now += SECOND;
    MetricsReading page =
        new MetricsReading(
            Map.of(
                EtcdMetric.PROCESS_START,
                processStart,
                EtcdMetric.LEADER_MOVES,
                succeeded,
                EtcdMetric.IS_LEADER,
                log.leader().equals(member) ? 1.0 : 0.0),
            Map.of(EtcdMetric.SERVER_ID, Map.of(member, 1.0)),
            Map.of(),
            Map.of(),
            null);
    log.see(ReadResult.answered(now, now, page));
  }

  private boolean see(String leader, long term) {
    now += SECOND;
    return log.see(
        new RaftReading("1", term, 1, 1, leader, "StateFollower", Map.of(), null, false), now);
  }
}
