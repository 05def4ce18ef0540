package io.etcdprobe.core.incident.scoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Restart;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartsTest {

  private static final List<String> MEMBERS = List.of("a", "b", "c");

  private final Story story = Story.of("a", "b", "c");

  /**
   * Adds the log events of all members for one restart. The member is stopped by a signal and then
   * started again.
   */
  private void restart(String stopped, double stop, double start) {
    story.then(stop, stopped, EventType.STOPPED).within(stop, start, stopped, EventType.STARTED);
    for (String witness : MEMBERS) {
      if (!witness.equals(stopped)) {
        story
            .quoted(stop, witness, EventType.CONNECTION_CLOSED, stopped, "EOF")
            .then(stop, witness, EventType.PEER_INACTIVE, stopped)
            .then(start, witness, EventType.PEER_ACTIVE, stopped);
      }
    }
  }

  private void restartAllInTurn() {
    restart("a", 0, 2);
    restart("b", 100, 102);
    restart("c", 200, 202);
  }

  private Culprit onlyCulprit() {
    List<Incident> incidents = story.judged();
    assertThat(incidents).hasSize(1);
    return incidents.getFirst().culprit().orElseThrow();
  }

  @Test
  void reportsNoIncidentForARollingRestart() {
    restartAllInTurn();

    assertThat(story.judged()).isEmpty();
    assertThat(story.restarts())
        .extracting(event -> event.member() + " " + event.text())
        .containsExactly(
            "a restarted, 2s, quorum kept",
            "b restarted, 2s, quorum kept",
            "c restarted, 2s, quorum kept");
  }

  @Test
  void reportsAnIncidentIfAControllerLostItsLeaseDuringARollingRestart() {
    restartAllInTurn();
    long at = Story.at(101);
    Event.Origin origin = Event.Origin.line("scheduler.log", 1);
    Event lost =
        Event.of(EventType.LEASE_LOST, "scheduler", "", at, at, 1, Double.NaN, Double.NaN, origin);

    assertThat(story.judged(List.of(lost))).isNotEmpty();
  }

  @Test
  void reportsAnIncidentIfTheLeaderWasLostDuringARollingRestart() {
    restartAllInTurn();
    story.then(101, "c", EventType.LEADER_LOST, "b").then(101.5, "c", EventType.BECAME_LEADER);

    assertThat(story.judged()).anyMatch(each -> each.status() == Status.CRITICAL);
    assertThat(story.restarts()).extracting(Restart::member).containsExactly("a", "c");
  }

  @Test
  void blamesOnlyTheMemberThatDoesNotReturnFromARollingRestart() {
    restart("a", 0, 2);
    restart("b", 10, 12);
    story.then(20, "c", EventType.STOPPED).quoted(20, "a", EventType.CONNECTION_CLOSED, "c", "EOF");

    assertThat(story.judged().getFirst().suspects())
        .extracting(Suspect::member)
        .containsExactly("c");
  }

  @Test
  void reportsAKillSoonAfterARollingRestartAsAMemberThatWasDown() {
    restartAllInTurn();
    story
        .quoted(208, "a", EventType.CONNECTION_CLOSED, "b", "unexpected EOF")
        .within(202, 216, "b", EventType.STARTED);

    assertThat(onlyCulprit())
        .extracting(Culprit::member, Culprit::cause)
        .containsExactly("b", Cause.MEMBER_DOWN);
  }

  @Test
  void reportsOnlyAMemberThatIsStoppedAgainAndAgain() {
    restartAllInTurn();
    restart("a", 300, 302);
    assertThat(story.judged()).isEmpty();

    restart("a", 600, 602);

    assertThat(onlyCulprit().member()).isEqualTo("a");
    assertThat(story.restarts()).extracting(Restart::member).containsExactly("b", "c");
  }

  @Test
  void reportsAMemberThatIsStoppedAgainAndAgain() {
    restart("a", 0, 2);
    restart("a", 100, 102);
    restart("a", 200, 202);

    assertThat(onlyCulprit())
        .extracting(Culprit::member, Culprit::cause)
        .containsExactly("a", Cause.STOPPED);
  }

  @Test
  void reportsNoIncidentForASingleCleanRestart() {
    restart("a", 0, 2);

    assertThat(story.judged()).isEmpty();
    assertThat(story.restarts()).extracting(Restart::member).containsExactly("a");
  }

  @Test
  void reportsAMemberThatIsStoppedRightAfterItWasSlow() {
    story.then(-20, "a", EventType.SLOW_APPLY, "", 9);
    restart("a", 0, 2);

    assertThat(story.judged()).isNotEmpty();
    assertThat(story.restarts()).isEmpty();
  }

  @Test
  void reportsARemovedMemberOnlyIfItStartsAgain() {
    story.then(0, "a", EventType.MEMBER_REMOVED, "b").then(0.1, "b", EventType.REMOVED);
    assertThat(story.judged()).isEmpty();

    story.within(1, 10, "b", EventType.STARTED).then(10.1, "b", EventType.REMOVED);
    assertThat(onlyCulprit())
        .extracting(Culprit::member, Culprit::cause)
        .containsExactly("b", Cause.MEMBER_REMOVED);
  }

  @Test
  void reportsAnIncidentIfTwoRestartsOverlap() {
    restart("a", 0, 20);
    restart("b", 10, 30);
    restart("c", 200, 202);

    assertThat(story.judged()).isNotEmpty();
    assertThat(story.restarts()).extracting(Restart::member).containsExactly("c");
  }

  @Test
  void blamesNoMemberWhenAllWereKilledTogether() {
    story
        .within(-50, 30, "a", EventType.STARTED)
        .within(-70, 31, "b", EventType.STARTED)
        .within(-60, 33, "c", EventType.STARTED)
        .then(34, "a", EventType.BECAME_LEADER);

    assertThat(onlyCulprit())
        .extracting(Culprit::member, Culprit::cause)
        .containsExactly(Finding.CLUSTER, Cause.DOWN_TOGETHER);
  }

  @Test
  void blamesTheKilledMembersWhenAnotherMemberKeptRunning() {
    story
        .within(-50, 30, "a", EventType.STARTED)
        .within(-70, 31, "b", EventType.STARTED)
        .then(32, "a", EventType.BECAME_LEADER);

    assertThat(onlyCulprit().member()).isIn("a", "b");
  }

  /**
   * The logs have a gap. They cover a restart and a later stall, but not the time in between, when
   * member b was elected.
   */
  @Test
  void findsAStalledLeaderWhoseElectionIsMissingFromTheLogs() {
    MEMBERS.forEach(member -> story.then(-600, member, EventType.LEADER_FOUND, "a"));
    story
        .then(1, "c", EventType.LEADER_LOST, "b")
        .then(1.1, "c", EventType.BECAME_LEADER)
        .then(20, "b", EventType.SLOW_FDATASYNC, "", 20);

    assertThat(onlyCulprit())
        .extracting(Culprit::member, Culprit::cause)
        .containsExactly("b", Cause.DISK_STALL);
    assertThat(story.judged().getFirst().timeWithStalls())
        .isEqualTo(new TimeRange(Story.at(0), Story.at(20)));
  }
}
