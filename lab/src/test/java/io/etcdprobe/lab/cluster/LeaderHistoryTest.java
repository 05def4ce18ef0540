package io.etcdprobe.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class LeaderHistoryTest {

  private final LeaderHistory history = new LeaderHistory(3);
  private long now;

  private void reportStatus(String member, long term, boolean leads) {
    history.accept(member, ++now, new RaftStatus(member, term, leads, "0", 1, 1));
  }

  @Test
  void reportsNoLeaderBeforeFirstElection() {
    reportStatus("m1", 1, false);

    assertThat(history.leader()).isEmpty();
    assertThat(history.changes()).isEmpty();
  }

  @Test
  void recordsLeaderChangeWhenNewLeaderHasHigherTerm() {
    reportStatus("m1", 2, true);
    reportStatus("m2", 2, false);
    reportStatus("m3", 3, true);

    assertThat(history.leader()).hasValue("m3");
    assertThat(history.changes())
        .containsExactly(
            new LeaderChange(1, 1, null, "m1", 2), new LeaderChange(3, 3, "m1", "m3", 3));
  }

  @Test
  void recordsLeaderLossWhenMajorityMovesToHigherTerm() {
    reportStatus("m1", 2, true);
    reportStatus("m2", 3, false);
    assertThat(history.leader()).hasValue("m1");
    reportStatus("m3", 3, false);
    assertThat(history.leader()).isEmpty();
    reportStatus("m3", 4, false);
    reportStatus("m2", 4, true);

    assertThat(history.changes()).last().isEqualTo(new LeaderChange(3, 5, "m1", "m2", 4));
  }

  @Test
  void recordsLeaderLossWhenLeaderStepsDown() {
    reportStatus("m1", 2, true);
    reportStatus("m1", 2, false);
    assertThat(history.leader()).isEmpty();
    reportStatus("m1", 3, true);

    assertThat(history.changes()).last().isEqualTo(new LeaderChange(2, 3, "m1", "m1", 3));
  }

  @Test
  void ignoresHigherTermOfOnePartitionedMember() {
    reportStatus("m1", 2, true);
    for (int term = 3; term < 20; term++) {
      reportStatus("m3", term, false);
      reportStatus("m1", 2, true);
    }

    assertThat(history.leader()).hasValue("m1");
    assertThat(history.changes()).hasSize(1);
  }

  @Test
  void ignoresPartitionedFormerLeader() {
    reportStatus("m1", 2, true);
    reportStatus("m2", 3, true);
    reportStatus("m1", 2, true);

    assertThat(history.leader()).hasValue("m2");
    assertThat(history.changes()).hasSize(2);
  }

  @Test
  void ignoresLastStatusOfUnresponsiveMember() {
    reportStatus("m1", 2, true);
    reportStatus("m2", 3, false);
    history.silent("m2");
    reportStatus("m3", 3, false);

    assertThat(history.leader()).hasValue("m1");
  }

  @Test
  void parsesRaftStatusFromDebugVars() {
    RaftStatus status =
        RaftStatus.parse(
            """
            {"cmdline": ["etcd"], "raft.status": {"id":"ac7c97ef0ec193b0","term":2,
             "vote":"ac7c97ef0ec193b0","commit":4,"lead":"ac7c97ef0ec193b0",
             "raftState":"StateLeader","applied":4,"progress":{},"leadtransferee":"0"}}
            """);

    assertThat(status)
        .isEqualTo(new RaftStatus("ac7c97ef0ec193b0", 2, true, "ac7c97ef0ec193b0", 4, 4));
  }

  @Test
  void rejectsDebugVarsWithoutRaftStatus() {
    assertThatThrownBy(() -> RaftStatus.parse("{}")).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> RaftStatus.parse("<html>"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
