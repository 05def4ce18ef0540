package io.etcdprobe.core.incident.scoring;

import static io.etcdprobe.core.incident.event.EventType.BECAME_LEADER;
import static io.etcdprobe.core.incident.event.EventType.CAMPAIGN;
import static io.etcdprobe.core.incident.event.EventType.CERTIFICATE_REFUSED;
import static io.etcdprobe.core.incident.event.EventType.CONNECTION_CLOSED;
import static io.etcdprobe.core.incident.event.EventType.DIED;
import static io.etcdprobe.core.incident.event.EventType.HANDED_OVER;
import static io.etcdprobe.core.incident.event.EventType.LEADER_FOUND;
import static io.etcdprobe.core.incident.event.EventType.LEADER_LOST;
import static io.etcdprobe.core.incident.event.EventType.MEMBER_ADDED;
import static io.etcdprobe.core.incident.event.EventType.PEER_ACTIVE;
import static io.etcdprobe.core.incident.event.EventType.PEER_INACTIVE;
import static io.etcdprobe.core.incident.event.EventType.QUORUM_INACTIVE;
import static io.etcdprobe.core.incident.event.EventType.REFUSED;
import static io.etcdprobe.core.incident.event.EventType.SLOW_APPLY;
import static io.etcdprobe.core.incident.event.EventType.SLOW_FDATASYNC;
import static io.etcdprobe.core.incident.event.EventType.SLOW_READ_INDEX;
import static io.etcdprobe.core.incident.event.EventType.STARTED;
import static io.etcdprobe.core.incident.event.EventType.STOPPED;
import static io.etcdprobe.core.incident.event.EventType.STREAM_LOST;
import static io.etcdprobe.core.incident.event.EventType.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.timeline.Harm;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests causes that involve several members or that occur repeatedly. */
class SeveralMembersTest {

  private static final String EXPIRED = "x509: certificate has expired or is not yet valid";

  private static List<String> answers(Story story) {
    return story.judged().stream()
        .map(incident ->
            incident
                .culprit()
                .map(culprit -> culprit.member() + ": " + culprit.cause().key())
                .orElse("nobody"))
        .toList();
  }

  private static Incident only(Story story) {
    List<Incident> incidents = story.judged();
    assertThat(incidents).hasSize(1);
    return incidents.getFirst();
  }

  private static Harm outage(Story story) {
    return Objects.requireNonNull(only(story).harm());
  }

  private static Story ledByA() {
    return Story.of("a", "b", "c").then(-600, "a", LEADER_FOUND, "a");
  }

  @Test
  void blamesSharedStorageForAnElectionWhenAllDisksStalledTogether() {
    Story story =
        ledByA()
            .then(10, "a", SLOW_FDATASYNC, "", 1.1)
            .then(10.1, "b", SLOW_FDATASYNC, "", 2.2)
            .then(10.1, "c", SLOW_FDATASYNC, "", 1.3)
            .then(40, "b", LEADER_LOST, "a")
            .then(40.1, "b", BECAME_LEADER)
            .then(40.5, "a", SLOW_FDATASYNC, "", 1.6)
            .then(65, "c", SLOW_FDATASYNC, "", 1.2);

    assertThat(answers(story)).containsExactly("cluster: shared-stall");
    assertThat(only(story).elections()).isEqualTo(1);
    assertThat(only(story).culprit().orElseThrow().evidence())
        .extracting(Event::member)
        .contains("a", "b", "c");
  }

  @Test
  void blamesOneDiskIfStallsOverlapOnlyByChance() {
    Story inTurn =
        ledByA().then(10, "a", SLOW_FDATASYNC, "", 2).then(30, "b", SLOW_FDATASYNC, "", 1.1);
    Story constant = ledByA().then(20.2, "b", SLOW_FDATASYNC, "", 1.1);
    for (int second = 2; second < 40; second += 2) {
      constant.then(second, "a", SLOW_FDATASYNC, "", 1.9);
    }

    assertThat(answers(inTurn)).containsExactly("a: disk-stall");
    assertThat(answers(constant)).containsExactly("a: disk-stall");
  }

  @Test
  void reportsLostQuorumIfBothPeersRefuseConnectionsAfterARestart() {
    Story story =
        Story.of("a")
            .until(-3500, "b")
            .until(-3500, "c")
            .then(10, "a", CAMPAIGN)
            .then(10.5, "a", REFUSED, "b")
            .then(10.5, "a", REFUSED, "c");

    assertThat(outage(story).members()).containsExactly("b", "c");
    assertThat(outage(story).ended()).isFalse();
  }

  @Test
  void reportsLostQuorumIfTwoHostsLosePower() {
    Story story =
        Story.of("a")
            .until(5, "b")
            .until(5, "c")
            .then(-600, "a", LEADER_FOUND, "a")
            .then(11, "a", QUORUM_INACTIVE)
            .then(15, "a", STREAM_LOST, "b")
            .then(15, "a", STREAM_LOST, "c")
            .then(16, "a", CAMPAIGN);

    assertThat(outage(story).members()).containsExactly("b", "c");
    assertThat(answers(story)).containsExactly("b: member-down");
  }

  @Test
  void blamesNoMemberIfSeveralCertificatesExpired() {
    Story story = ledByA().then(10, "a", QUORUM_INACTIVE);
    for (int second = 10; second < 30; second += 5) {
      story
          .quoted(second, "a", CERTIFICATE_REFUSED, "b", EXPIRED)
          .quoted(second, "b", CERTIFICATE_REFUSED, "c", EXPIRED)
          .quoted(second, "c", CERTIFICATE_REFUSED, "a", EXPIRED)
          .then(second + 2, "a", CAMPAIGN);
    }

    assertThat(answers(story)).containsExactly("cluster: certificate-expiry");
    assertThat(only(story).suspects()).hasSize(1);
  }

  @Test
  void doesNotCountACertificateTwiceWhenLogsShowItsMemberByNameAndByAddress() {
    Story story = ledByA();
    for (int second = 10; second < 30; second += 5) {
      story
          .quoted(second, "a", CERTIFICATE_REFUSED, "b", EXPIRED)
          .quoted(second, "c", CERTIFICATE_REFUSED, "192.0.2.2", EXPIRED);
    }

    assertThat(only(story).culprit().orElseThrow().member()).isIn("b", "192.0.2.2");
  }

  @Test
  void reportsNoIncidentForASingleRejectedConnection() {
    assertThat(ledByA().quoted(10, "a", CERTIFICATE_REFUSED, "192.0.2.9", EXPIRED).judged())
        .isEmpty();
  }

  @Test
  void blamesTheLeaderThatLosesBothPeersAtOnce() {
    Story story =
        Story.of("a")
            .then(10, "a", QUORUM_INACTIVE)
            .then(10, "a", LEADER_LOST, "a")
            .then(15, "a", UNREACHABLE, "b")
            .then(16, "a", CAMPAIGN)
            .then(21, "a", UNREACHABLE, "c");

    assertThat(answers(story)).containsExactly("a: network-partition");
  }

  @Test
  void blamesTheOnlyFollowerThatTheLeaderCannotReach() {
    Story story =
        Story.of("a")
            .until(-7200, "b")
            .until(-7200, "c")
            .then(-600, "a", LEADER_FOUND, "a")
            .then(10, "a", UNREACHABLE, "b")
            .then(15, "a", UNREACHABLE, "b");

    assertThat(answers(story)).containsExactly("b: network-partition");
    assertThat(only(story).culprit().orElseThrow().alternative()).isEqualTo(Cause.MEMBER_DOWN);
  }

  @Test
  void doesNotBlameTheNetworkOfAMemberWithoutASignOfLife() {
    Story story =
        Story.of("a", "c")
            .until(-7200, "b")
            .then(-600, "a", LEADER_FOUND, "a")
            .then(10, "a", UNREACHABLE, "b")
            .then(11, "c", UNREACHABLE, "b")
            .then(15, "a", UNREACHABLE, "b")
            .then(16, "c", UNREACHABLE, "b");

    assertThat(answers(story)).containsExactly("b: member-down");
  }

  private static Story withoutRouteToB() {
    Story story = Story.of("a", "b", "c").then(-600, "a", LEADER_FOUND, "a");
    for (int second = 10; second <= 30; second += 5) {
      story
          .quoted(second, "a", UNREACHABLE, "b", "no route to host")
          .quoted(second, "c", UNREACHABLE, "b", "no route to host");
    }
    return story;
  }

  /** firewalld rejects connections with an ICMP error that reads "no route to host". */
  @Test
  void callsANodeFrozenOnlyIfItsOwnLogShowsAnEffect() {
    assertThat(answers(withoutRouteToB())).containsExactly("b: member-down");
    assertThat(answers(withoutRouteToB().then(35, "b", STREAM_LOST, "a")))
        .containsExactly("b: unresponsive");
  }

  /** A link that drops large packets leaves stuck connections, which the member closes. */
  private static Story closedByA(Story story, double at, double back) {
    for (String peer : List.of("b", "c")) {
      story
          .then(at, peer, CONNECTION_CLOSED, "a")
          .then(at, peer, PEER_INACTIVE, "a")
          .then(back, peer, PEER_ACTIVE, "a");
    }
    return story;
  }

  @Test
  void doesNotCallAMemberPausedIfItClosedItsConnections() {
    assertThat(only(closedByA(ledByA(), 10, 10.01)).suspects())
        .noneMatch(each -> each.cause() == Cause.CPU_STARVED);
  }

  @ParameterizedTest
  @CsvSource({"35, 35.01, 1", "35, 45, 2", "135, 135.01, 2"})
  void countsConnectionsThatAreReplacedSoonAfterAnElectionAsItsEffect(
      double closed, double back, int incidents) {
    Story story =
        ledByA()
            .then(9.9, "a", QUORUM_INACTIVE)
            .then(10, "b", LEADER_LOST, "a")
            .then(10.1, "b", BECAME_LEADER)
            .then(10.1, "b", LEADER_FOUND, "b");

    assertThat(closedByA(story, closed, back).judged()).hasSize(incidents);
  }

  @ParameterizedTest
  @CsvSource({"false, a: disk-stall", "true, a: network-partition"})
  void doesNotBlameTheDiskOfASilentLeaderThatHadLostItsConnections(boolean lost, String answer) {
    Story story = ledByA();
    for (String peer : lost ? List.of("b", "c") : List.<String>of()) {
      story.then(8.5, "a", PEER_INACTIVE, peer).then(8.5, "a", STREAM_LOST, peer);
    }
    story
        .then(9.2, "a", SLOW_READ_INDEX, "", 0.5)
        .then(10, "b", LEADER_LOST, "a")
        .then(10, "c", LEADER_LOST, "a")
        .then(10.01, "b", BECAME_LEADER)
        .then(10.01, "a", LEADER_FOUND, "b")
        .then(11, "a", SLOW_READ_INDEX, "", 0.5);

    assertThat(answers(story)).containsExactly(answer);
  }

  @Test
  void blamesTheMemberThatKeepsLosingConnectionsToDifferentPeers() {
    Story story =
        Story.of("a").then(10, "a", PEER_INACTIVE, "b").then(300, "a", PEER_INACTIVE, "c");
    assertThat(answers(story)).containsOnly("nobody");

    assertThat(answers(story.then(600, "a", PEER_INACTIVE, "b"))).containsOnly("a: network-loss");
  }

  /**
   * Member c refuses connections, or its host is off. The leader (member a) then needs member b for
   * its quorum, and loses the quorum when b's disk stalls.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotBlameTheNetworkWhenOneMemberIsDeadAndAnotherIsSlow(boolean refuses) {
    Story story =
        Story.of("a", "b")
            .until(-7200, "c")
            .then(-600, "a", LEADER_FOUND, "a")
            .then(10, "a", QUORUM_INACTIVE)
            .then(10, "a", LEADER_LOST, "a")
            .then(11, "a", CAMPAIGN)
            .then(13, "a", CAMPAIGN)
            .then(15, "a", CAMPAIGN)
            .then(16, "b", SLOW_FDATASYNC, "", 8)
            .then(16.5, "a", LEADER_FOUND, "b");
    for (int second = -9; second < 30; second += 5) {
      story.then(second, "a", refuses ? REFUSED : UNREACHABLE, "c");
    }

    assertThat(answers(story)).containsExactly("b: disk-stall");
    assertThat(only(story).suspects())
        .extracting(Suspect::member)
        .doesNotContain("a")
        .containsAll(refuses ? List.of("c") : List.of());
  }

  @Test
  void doesNotCountTheHandoverAtShutdownAsAnElection() {
    Story story =
        ledByA()
            .then(10, "a", STOPPED)
            .then(10.1, "b", HANDED_OVER, "a")
            .then(10.1, "b", CAMPAIGN)
            .then(10.1, "b", LEADER_LOST, "a")
            .then(10.2, "b", BECAME_LEADER)
            .then(10.2, "b", LEADER_FOUND, "b")
            .then(10.4, "b", CONNECTION_CLOSED, "a");

    assertThat(answers(story)).containsExactly("a: stopped");
    assertThat(only(story).kind()).isEqualTo(Kind.SLOW);
    assertThat(only(story).elections()).isZero();
  }

  /**
   * Returns a scenario in which the second member is added at 10s and starts at the given second.
   */
  private static Story secondMember(int start) {
    Story story =
        Story.of("a")
            .and(start, "b")
            .then(-600, "a", LEADER_FOUND, "a")
            .then(10, "a", MEMBER_ADDED, "b")
            .then(11, "a", QUORUM_INACTIVE)
            .then(start, "b", STARTED)
            .then(start + 0.2, "a", PEER_ACTIVE, "b")
            .then(start + 0.5, "a", BECAME_LEADER)
            .then(start + 0.5, "a", LEADER_FOUND, "a")
            .then(start + 0.7, "b", MEMBER_ADDED, "a");
    for (int second = 12; second < start; second += 2) {
      story.then(second, "a", REFUSED, "b").then(second, "a", CAMPAIGN);
    }
    return story;
  }

  @Test
  void reportsAnIncidentForANewMemberOnlyIfItStartsLateOrCrashes() {
    assertThat(answers(secondMember(16))).isEmpty();
    assertThat(answers(secondMember(70))).containsExactly("b: not-serving");
    assertThat(answers(secondMember(16).then(16.4, "b", DIED))).containsExactly("b: crashed");
  }

  @Test
  void reportsAnElectionThatHappensWhileAFourthMemberJoins() {
    Story story =
        ledByA()
            .and(16, "d")
            .then(10, "a", MEMBER_ADDED, "d")
            .then(12, "a", REFUSED, "d")
            .then(16, "d", STARTED)
            .then(16.2, "a", PEER_ACTIVE, "d");
    assertThat(answers(story)).isEmpty();

    story.then(13, "b", BECAME_LEADER).then(13.5, "a", SLOW_FDATASYNC, "", 2);
    assertThat(answers(story)).containsExactly("a: disk-stall");
  }

  @Test
  void reportsACrashLoopAsOneIncidentAndAStallOnAnotherMemberAsASecond() {
    Story story = ledByA().then(450, "a", SLOW_FDATASYNC, "", 2);
    for (int second = 0; second < 3000; second += 300) {
      story.then(second, "c", STARTED).quoted(second + 1, "c", DIED, "", "walpb: crc mismatch");
    }

    assertThat(story.judged())
        .extracting(incident -> incident.culprit().orElseThrow().member())
        .containsExactly("c", "a");
    assertThat(story.judged().getFirst().culprit().orElseThrow().evidence())
        .filteredOn(event -> event.is(DIED))
        .extracting(Event::count)
        .containsExactly(10L);
  }

  @Test
  void ranksTheDiskFirstAsCauseOfASlowWriteWithoutSignsOfLoad() {
    assertThat(only(Story.of("a").then(10, "a", SLOW_APPLY, "", 1.5)).culprit().orElseThrow())
        .returns(Cause.DISK_STALL, Culprit::cause)
        .returns(Cause.OVERLOAD, Culprit::alternative);
  }
}
