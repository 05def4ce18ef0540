package io.etcdprobe.core.incident.scoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.testing.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which conclusions can be drawn from the log of a single member. */
class OneSourceTest {

  private static String answer(Story story) {
    List<Incident> incidents = story.judged();
    assertThat(incidents).hasSize(1);
    return incidents
        .getFirst()
        .culprit()
        .map((Culprit culprit) -> culprit.member() + ": " + culprit.cause().key())
        .orElse("nobody");
  }

  @Test
  void blamesTheNetworkOfAMemberOnlyWhenThatMemberLosesAllPeersAtOnce() {
    Story atOnce =
        Story.of("a")
            .then(10, "a", EventType.STREAM_LOST, "b")
            .then(11, "a", EventType.STREAM_LOST, "c")
            .then(12, "a", EventType.QUORUM_INACTIVE)
            .then(12, "a", EventType.LEADER_LOST, "a");
    Story inTurn =
        Story.of("a")
            .then(10, "a", EventType.UNREACHABLE, "b")
            .then(42, "a", EventType.STREAM_LOST, "c")
            .then(42, "a", EventType.PEER_INACTIVE, "c");

    assertThat(answer(atOnce)).isEqualTo("a: network-partition");
    assertThat(answer(inTurn)).isEqualTo("nobody");
  }

  /** A peer closes its stale connections when it returns. */
  @Test
  void doesNotMistakeAReturningPeerForOneThatExited() {
    Story ended =
        Story.of("a")
            .then(10, "a", EventType.CONNECTION_CLOSED, "b")
            .then(10, "a", EventType.PEER_INACTIVE, "b")
            .then(15, "a", EventType.REFUSED, "b");
    Story back =
        Story.of("a")
            .then(10, "a", EventType.STREAM_LOST, "b")
            .then(10, "a", EventType.PEER_INACTIVE, "b")
            .then(30, "a", EventType.PEER_ACTIVE, "b")
            .then(31, "a", EventType.CONNECTION_CLOSED, "b");

    assertThat(answer(ended)).isEqualTo("b: member-down");
    assertThat(answer(back)).isEqualTo("nobody");
  }

  /** In a rolling restart, the leader transfers its leadership and then closes its connections. */
  @Test
  void blamesTheStoppingLeaderAndNotAMemberRestartedEarlier() {
    Story story =
        Story.of("c")
            .then(-60, "c", EventType.LEADER_FOUND, "a")
            .then(-10, "c", EventType.CONNECTION_CLOSED, "b")
            .then(-10, "c", EventType.PEER_INACTIVE, "b")
            .then(-8, "c", EventType.PEER_ACTIVE, "b")
            .then(10, "c", EventType.HANDED_OVER)
            .then(10, "c", EventType.LEADER_LOST, "a")
            .then(10.01, "c", EventType.BECAME_LEADER)
            .then(10.1, "c", EventType.CONNECTION_CLOSED, "a")
            .then(10.1, "c", EventType.PEER_INACTIVE, "a");

    List<Incident> incidents = story.judged();

    assertThat(incidents.getLast().culprit().map(Culprit::member)).hasValue("a");
  }

  @Test
  void blamesAPeerForItsHigherTermOnlyIfNoOtherPeerJustReconnected() {
    Story story =
        Story.of("a")
            .then(-60, "a", EventType.LEADER_FOUND, "a")
            .then(10, "a", EventType.PEER_ACTIVE, "b")
            .then(10.5, "a", EventType.HIGHER_TERM, "b")
            .then(10.5, "a", EventType.LEADER_LOST, "a")
            .then(14, "a", EventType.LEADER_FOUND, "c");

    assertThat(answer(story)).isEqualTo("b: " + Cause.HIGHER_TERM.key());
    assertThat(answer(story.then(10.1, "a", EventType.PEER_ACTIVE, "c"))).isEqualTo("nobody");
  }

  /**
   * A member that has no quorum gets no responses. This happens whether the fault is in its own
   * network or in its peers, so its log alone does not prove a partition.
   */
  @Test
  void doesNotReportAPartitionWhenAMemberNeverReachedItsPeers() {
    Story story =
        Story.of("a")
            .then(10, "a", EventType.UNREACHABLE, "b")
            .then(10, "a", EventType.UNREACHABLE, "c")
            .then(11, "a", EventType.CAMPAIGN)
            .then(13, "a", EventType.CAMPAIGN)
            .then(15, "a", EventType.CAMPAIGN);

    assertThat(answer(story)).isEqualTo("nobody");
    assertThat(story.judged().getFirst().missing())
        .contains(MissingInput.of(MissingInput.Kind.LOG, "b"))
        .contains(MissingInput.of(MissingInput.Kind.LOG, "c"));
  }

  @Test
  void asksForTheLogOfTheMemberThatCampaigned() {
    Story story = Story.of("a").then(10, "a", EventType.VOTE_IGNORED, "b");

    assertThat(answer(story)).isEqualTo("nobody");
    assertThat(story.judged().getFirst().missing())
        .startsWith(MissingInput.of(MissingInput.Kind.LOG, "b"));
  }

  /** Late heartbeats alone cannot distinguish a slow disk from CPU starvation. */
  @Test
  void reportsBothDiskAndCpuAsCausesWhenTheLogShowsOnlyLateHeartbeats() {
    Story story = Story.of("a");
    for (int i = 0; i < 12; i++) {
      story.then(i * 3, "a", EventType.LATE_HEARTBEAT, "", 0.06);
    }

    Culprit culprit = story.judged().getFirst().culprit().orElseThrow();

    assertThat(culprit.why()).isEqualTo("disk stalls or CPU starved");
    assertThat(Steps.flat(culprit.advice())).contains("etcd-probe disk", "CPU limit");
  }

  /**
   * The stalled member logs its blocked requests only when the disk stall ends. That is long after
   * the election, but they still belong to the same incident.
   */
  @Test
  void assignsRequestsBlockedByADiskStallToTheSameIncident() {
    Story story =
        Story.of("a", "b")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(10, "b", EventType.BECAME_LEADER)
            .then(80, "a", EventType.SLOW_FDATASYNC, "", 75)
            .then(80, "a", EventType.SLOW_READ_INDEX);

    assertThat(answer(story)).isEqualTo("a: disk-stall");
  }

  @Test
  void asksForTheLeaderLogWhenReadsWaitForTheLeader() {
    Story story =
        Story.of("b")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(10, "b", EventType.SLOW_READ_INDEX);

    assertThat(answer(story)).isEqualTo("nobody");
    assertThat(story.judged().getFirst().missing())
        .contains(MissingInput.of(MissingInput.Kind.LOG, "a"));
  }

  @Test
  void reportsSlightlyLateHeartbeatsOnlyWhenTheyAreFrequent() {
    Story few = Story.of("a");
    Story many = Story.of("a");
    for (int i = 0; i < 12; i++) {
      few.then(i * 30, "a", EventType.LATE_HEARTBEAT, "", 0.06);
      many.then(i * 3, "a", EventType.LATE_HEARTBEAT, "", 0.06);
    }

    assertThat(few.judged()).isEmpty();
    assertThat(answer(many)).isEqualTo("a: disk-stall");
  }

  /** Tools retry adding a member until it works. The rejected attempts do not delay heartbeats. */
  @Test
  void doesNotBlameARejectedMembershipChangeForLateHeartbeats() {
    Story story = Story.of("a").then(4, "a", EventType.CHANGE_REFUSED);
    for (int i = 0; i < 12; i++) {
      story.then(i * 3, "a", EventType.LATE_HEARTBEAT, "", 0.06);
    }

    assertThat(story.judged())
        .map(each -> each.culprit().orElseThrow().cause())
        .containsExactly(Cause.DISK_STALL, Cause.CHANGE_REFUSED);
  }

  /**
   * A start alone suggests that the member had exited. But here the log shows why the new process
   * is stuck, so that reason is reported instead.
   */
  @Test
  void reportsWhyAMemberIsStuckAfterStarting() {
    Story locked =
        Story.of("a").then(10, "a", EventType.STARTED).then(20, "a", EventType.DATABASE_LOCKED);
    Story nameless =
        Story.of("a").then(10, "a", EventType.STARTED).then(11, "a", EventType.NAME_UNRESOLVED);

    assertThat(answer(locked)).isEqualTo("a: database-locked");
    assertThat(answer(nameless)).isEqualTo("a: name-lookup");
  }

  /**
   * A restarted container's log shows only the new process. That process may be stuck, for example
   * until DNS learns the container's name, but this does not explain why the previous process
   * exited.
   */
  @Test
  void reportsMemberDownWhenPeersSawThePreviousProcessExit() {
    for (EventType waits : List.of(EventType.NAME_UNRESOLVED, EventType.DATABASE_LOCKED)) {
      Story story =
          Story.of("a")
              .and(14, "b")
              .then(10, "a", EventType.CONNECTION_CLOSED, "b")
              .then(10, "a", EventType.PEER_INACTIVE, "b")
              .then(14, "b", EventType.STARTED)
              .then(15, "b", waits);

      assertThat(answer(story)).isEqualTo("b: member-down");
    }
  }

  /**
   * The log contains late heartbeats. Only leaders send heartbeats, so it must be the leader's log.
   */
  @Test
  void doesNotAskForTheLeaderLogWhenItWasAlreadyRead() {
    Story story =
        Story.of("a")
            .then(10, "a", EventType.LATE_HEARTBEAT, "", 0.7)
            .then(11, "a", EventType.SLOW_REQUEST, "", 1.2);

    assertThat(story.judged().getFirst().missing())
        .isNotEmpty()
        .noneSatisfy(missing -> assertThat(missing.members()).contains("the leader"));
  }
}
