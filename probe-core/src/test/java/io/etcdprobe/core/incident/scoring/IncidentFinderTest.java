package io.etcdprobe.core.incident.scoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IncidentFinderTest {

  /** Returns a scenario in which the leader (member a) stalls for 1.5s, and member b is elected. */
  private static Story stalledLeader() {
    return Story.of("a", "b", "c")
        .then(-60, "b", EventType.LEADER_FOUND, "a")
        .then(10.0, "b", EventType.LEADER_LOST, "a")
        .then(10.1, "b", EventType.CAMPAIGN)
        .then(10.2, "b", EventType.BECAME_LEADER)
        .then(10.3, "c", EventType.LEADER_FOUND, "b")
        .then(10.5, "a", EventType.SLOW_FDATASYNC, "", 1.5)
        .then(10.5, "a", EventType.LATE_HEARTBEAT, "b", 1.4);
  }

  private static Incident only(Story story) {
    List<Incident> incidents = story.judged();
    assertThat(incidents).hasSize(1);
    return incidents.getFirst();
  }

  @Test
  void blamesTheLeaderWhoseDiskStalled() {
    Incident incident = only(stalledLeader());

    Culprit culprit = incident.culprit().orElseThrow();
    assertThat(culprit.member()).isEqualTo("a");
    assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(culprit.confidence()).isEqualTo(Confidence.MEDIUM);
    assertThat(culprit.evidence())
        .anySatisfy(trace -> assertThat(trace.type()).isEqualTo(EventType.SLOW_FDATASYNC));
    assertThat(incident.kind()).isEqualTo(Kind.LEADERSHIP);
    assertThat(incident.elections()).isEqualTo(1);
  }

  /**
   * The disk does not stall while the member sends the snapshot. It stalls later, when the file
   * that the client saved is flushed to disk.
   */
  @Test
  void blamesASnapshotOnlyIfTheDiskStalledSoonAfterIt() {
    assertThat(savedAt(5).cause()).isEqualTo(Cause.MAINTENANCE);
    assertThat(savedAt(5).evidence())
        .extracting(Event::type)
        .contains(EventType.SNAPSHOT_SAVED, EventType.SLOW_FDATASYNC);
    assertThat(savedAt(-600).cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(savedAt(12).cause())
        .as("the disk stalled before the snapshot was saved")
        .isEqualTo(Cause.DISK_STALL);
  }

  private static Culprit savedAt(double second) {
    return only(Story.of("a")
            .then(second, "a", EventType.SNAPSHOT_SAVED)
            .then(second + 1.5, "a", EventType.SNAPSHOT_SAVED)
            .then(17, "a", EventType.SLOW_FDATASYNC, "", 9.5))
        .culprit()
        .orElseThrow();
  }

  @Test
  void doesNotBlameAFollowerDiskForALeaderChangeButReportsItsStall() {
    List<Incident> incidents =
        Story.of("a", "b", "c")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(10.0, "c", EventType.LEADER_LOST, "a")
            .then(10.1, "c", EventType.CAMPAIGN)
            .then(10.2, "c", EventType.BECAME_LEADER)
            .then(10.1, "b", EventType.SLOW_FDATASYNC, "", 2.5)
            .judged();

    assertThat(incidents).extracting(Incident::elections).containsExactly(1, 0);
    assertThat(incidents.getLast().culprit().map(Culprit::member)).contains("b");
    Incident incident = incidents.getFirst();
    assertThat(incident.culprit().map(Culprit::member)).isNotEqualTo(Optional.of("b"));
    assertThat(incident.suspects())
        .filteredOn(suspect -> suspect.member().equals("b"))
        .allSatisfy(suspect -> assertThat(suspect.confidence()).isNull());
  }

  @Test
  void reportsNoCulpritForAnUnexplainedElection() {
    Incident incident =
        only(
            Story.of("a", "b", "c")
                .then(10.1, "b", EventType.CAMPAIGN)
                .then(10.2, "b", EventType.BECAME_LEADER)
                .then(10.3, "c", EventType.LEADER_FOUND, "b"));

    assertThat(incident.culprit()).isEmpty();
    assertThat(incident.missing()).isNotEmpty();
  }

  @Test
  void doesNotTreatClusterStartupAsAnIncident() {
    Story story = new Story();
    for (String member : List.of("a", "b", "c")) {
      story.then(0, member, EventType.STARTED);
    }
    story
        .then(1.1, "a", EventType.CAMPAIGN)
        .then(1.2, "a", EventType.BECAME_LEADER)
        .then(1.3, "b", EventType.LEADER_FOUND, "a");

    assertThat(story.judged()).isEmpty();
  }

  /**
   * Some log lines of etcd 3.4 have only whole seconds, so their events can be anywhere within that
   * second.
   */
  @Test
  void doesNotTreatStartupWithWholeSecondTimestampsAsAnIncident() {
    Story story =
        Story.since(0, "a", "b", "c")
            .within(0, 1, "a", EventType.STARTED)
            .then(0.2, "b", EventType.STARTED)
            .then(0.4, "c", EventType.STARTED)
            .within(0, 1, "a", EventType.BECAME_LEADER)
            .within(0, 1, "b", EventType.LEADER_FOUND, "a")
            .within(0, 1, "c", EventType.LEADER_FOUND, "a");

    assertThat(story.judged()).isEmpty();
  }

  @Test
  void doesNotTakeARestartWithoutAQuorumForTheStartOfTheCluster() {
    Story story =
        Story.since(0, "a")
            .then(1, "a", EventType.LEADER_FOUND, "b")
            .then(5, "a", EventType.STARTED)
            .then(7, "a", EventType.CAMPAIGN)
            .then(12, "a", EventType.NOT_PUBLISHED);

    assertThat(story.judged()).hasSize(1);
  }

  @Test
  void detectsLossOfTheFirstLeaderSoonAfterStartup() {
    Story story = new Story();
    for (String member : List.of("a", "b", "c")) {
      story.then(0, member, EventType.STARTED);
    }
    story
        .then(1.2, "a", EventType.BECAME_LEADER)
        .then(1.3, "b", EventType.LEADER_FOUND, "a")
        .then(3.1, "b", EventType.LEADER_LOST, "a")
        .then(3.2, "b", EventType.BECAME_LEADER);

    assertThat(only(story).elections()).isEqualTo(1);
  }

  /**
   * These events come from a real cluster run with a paused leader. The errors that the leader and
   * its followers logged would also fit a network fault.
   */
  @Test
  void doesNotMistakeAPausedLeaderForAPartitionedOne() {
    Story missed =
        Story.of("a", "b", "c")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(11.4, "b", EventType.LEADER_LOST, "a")
            .then(11.4, "b", EventType.CAMPAIGN)
            .then(11.5, "b", EventType.BECAME_LEADER)
            .then(13.2, "b", EventType.UNREACHABLE, "a")
            .then(13.3, "c", EventType.UNREACHABLE, "a")
            .then(14, "a", EventType.UNREACHABLE, "b")
            .then(14, "a", EventType.UNREACHABLE, "c");

    missed.then(14, "a", EventType.LATE_HEARTBEAT, "b", 4);

    assertThat(only(missed).culprit().orElseThrow().member()).isEqualTo("a");
    assertThat(only(missed).culprit().orElseThrow().cause()).isEqualTo(Cause.CPU_STARVED);
  }

  /**
   * Returns a scenario in which member b replaces member a as the leader at 9.3s.
   *
   * @param noticed the second at which the old leader learned of the new leader
   * @param synced the second at which the old leader's slow fdatasync ended
   */
  private static Story replaced(double noticed, double synced, double seconds) {
    return Story.of("a", "b", "c")
        .then(-60, "b", EventType.LEADER_FOUND, "a")
        .then(9.2, "b", EventType.LEADER_LOST, "a")
        .then(9.2, "b", EventType.CAMPAIGN)
        .then(9.3, "b", EventType.BECAME_LEADER)
        .then(noticed, "a", EventType.LEADER_FOUND, "b")
        .then(synced, "a", EventType.SLOW_FDATASYNC, "", seconds);
  }

  /**
   * The timings are modeled on faults injected into real clusters. In every case, the leader had a
   * long fdatasync in progress.
   */
  @Test
  void distinguishesALeaderPausedDuringAWriteFromOneWithAHungDisk() {
    assertThat(cause(replaced(11.2, 11.1, 3))).isEqualTo(Cause.CPU_STARVED);
    assertThat(cause(replaced(9.9, 9.9, 1.8))).isEqualTo(Cause.CPU_STARVED);
    assertThat(cause(replaced(9.31, 11.1, 3))).isEqualTo(Cause.DISK_STALL);
    assertThat(cause(replaced(9.31, 9.32, 1.2))).isEqualTo(Cause.DISK_STALL);
  }

  private static Cause cause(Story story) {
    Culprit culprit = only(story).culprit().orElseThrow();
    assertThat(culprit.member()).isEqualTo("a");
    return culprit.cause();
  }

  /**
   * The log of the old leader (a) starts after the election. So the log does not show when that
   * member learned of the election, and its late line does not prove a pause.
   */
  @Test
  void doesNotMistakeALogThatStartsLateForAPause() {
    Story story =
        Story.since(-3600, "b", "c")
            .and(10, "a")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(9.2, "b", EventType.LEADER_LOST, "a")
            .then(9.3, "b", EventType.BECAME_LEADER)
            .then(25, "a", EventType.LEADER_FOUND, "b");

    assertThat(only(story).culprit()).isEmpty();
  }

  /**
   * These events come from real cluster runs with a paused and a partitioned follower. The times
   * were adjusted.
   */
  @Test
  void distinguishesAPausedMemberFromAPartitionedOne() {
    Story paused =
        Story.of("a", "b", "c")
            .then(5, "a", EventType.STREAM_LOST, "c")
            .then(5, "b", EventType.STREAM_LOST, "c")
            .then(7, "c", EventType.STREAM_LOST, "a")
            .then(7, "c", EventType.STREAM_LOST, "b");
    Story cut =
        Story.of("a", "b", "c")
            .then(5, "a", EventType.STREAM_LOST, "c")
            .then(5, "b", EventType.STREAM_LOST, "c")
            .then(5.1, "c", EventType.STREAM_LOST, "a")
            .then(5.1, "c", EventType.STREAM_LOST, "b");

    assertThat(only(paused).culprit().orElseThrow().member()).isEqualTo("c");
    assertThat(only(paused).culprit().orElseThrow().cause()).isEqualTo(Cause.CPU_STARVED);
    assertThat(only(cut).culprit().orElseThrow().member()).isEqualTo("c");
    assertThat(only(cut).culprit().orElseThrow().cause()).isEqualTo(Cause.NETWORK_PARTITION);
  }

  @Test
  void reportsAMemberAsDownWhenItsLogEndsAbruptly() {
    Story powerless =
        Story.of("a", "b")
            .until(-2, "c")
            .then(5, "a", EventType.STREAM_LOST, "c")
            .then(5, "b", EventType.STREAM_LOST, "c");

    assertThat(only(powerless).culprit().orElseThrow().member()).isEqualTo("c");
    assertThat(only(powerless).culprit().orElseThrow().cause()).isEqualTo(Cause.MEMBER_DOWN);
  }

  /** A log that ends long before the incident does not show why the member was lost. */
  @Test
  void asksForNewerLogsWhenALogEndsLongBeforeTheIncident() {
    Story story =
        Story.of("a", "b")
            .until(-3500, "c")
            .then(600, "a", EventType.STREAM_LOST, "c")
            .then(600, "b", EventType.STREAM_LOST, "c");

    assertThat(only(story).missing())
        .contains(MissingInput.of(MissingInput.Kind.LOGS_OR_METRICS, "c"));
  }

  @Test
  void blamesTheSenderWhenAllPeersReceiveItsRequestsLate() {
    Incident incident =
        only(
            Story.of("a", "b", "c")
                .then(10, "a", EventType.LEADER_LOST, "c")
                .then(10, "a", EventType.CAMPAIGN)
                .then(11, "b", EventType.LATE_MESSAGE, "a", 20)
                .then(11, "c", EventType.LATE_MESSAGE, "a", 20));

    assertThat(incident.culprit().orElseThrow().member()).isEqualTo("a");
    assertThat(incident.culprit().orElseThrow().cause()).isEqualTo(Cause.NETWORK_PARTITION);
  }

  @Test
  void blamesTheCrashedMemberAndNotItsPeers() {
    Incident incident =
        only(
            Story.of("a", "b", "c")
                .then(-60, "b", EventType.LEADER_FOUND, "a")
                .then(9.9, "a", EventType.DIED)
                .then(10, "b", EventType.STREAM_LOST, "a")
                .then(10, "c", EventType.STREAM_LOST, "a")
                .then(11.4, "b", EventType.LEADER_LOST, "a")
                .then(11.4, "b", EventType.CAMPAIGN)
                .then(11.5, "b", EventType.BECAME_LEADER)
                .then(15, "b", EventType.REFUSED, "a"));

    assertThat(incident.culprit().orElseThrow().member()).isEqualTo("a");
    assertThat(incident.culprit().orElseThrow().cause()).isEqualTo(Cause.CRASHED);
  }

  @Test
  void blamesThePartitionedMember() {
    Story story =
        Story.of("a", "b", "c")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(15, "b", EventType.STREAM_LOST, "c")
            .then(15, "a", EventType.STREAM_LOST, "c")
            .then(15, "c", EventType.STREAM_LOST, "a")
            .then(15, "c", EventType.STREAM_LOST, "b");
    for (int second = 12; second < 40; second += 2) {
      story.then(second, "c", EventType.CAMPAIGN);
    }

    Culprit culprit = only(story).culprit().orElseThrow();

    assertThat(culprit.member()).isEqualTo("c");
    assertThat(culprit.cause()).isEqualTo(Cause.NETWORK_PARTITION);
  }

  @Test
  void separatesIncidentsThatAreMinutesApart() {
    Story story = stalledLeader();
    story
        .then(600, "b", EventType.SLOW_FDATASYNC, "", 2)
        .then(600, "c", EventType.LEADER_LOST, "b")
        .then(600, "c", EventType.BECAME_LEADER);

    List<Incident> incidents = story.judged();

    assertThat(incidents)
        .extracting(incident -> incident.culprit().map(Culprit::member).orElse("nobody"))
        .containsExactly("a", "b");
  }

  @Test
  void reportsNoIncidentForOccasionalSlowRequests() {
    Story story = Story.of("a", "b", "c");
    for (int second = 0; second < 600; second += 30) {
      story
          .then(second, "a", EventType.SLOW_REQUEST, "", 0.2)
          .then(second, "b", EventType.COMPACTION, "", 1);
    }

    assertThat(story.judged()).isEmpty();
  }

  @Test
  void truncatesALongTimelineButKeepsTheElection() {
    Story story = stalledLeader();
    for (int i = 0; i < 5000; i++) {
      story.then(10 + i * 0.002, "a", EventType.LATE_HEARTBEAT, "p" + i, 0.3);
    }

    Incident incident = only(story);

    assertThat(incident.events()).hasSizeLessThan(500);
    assertThat(incident.events()).anyMatch(trace -> trace.type() == EventType.BECAME_LEADER);
    assertThat(incident.leftOut()).isGreaterThan(4000);
  }

  /** Members that are stopped by a signal close their connections. */
  @Test
  void reportsLostQuorumWhenTwoMembersAreStopped() {
    Story story =
        Story.of("a", "b", "c")
            .then(-60, "a", EventType.LEADER_FOUND, "a")
            .then(10, "a", EventType.CONNECTION_CLOSED, "b")
            .then(10, "a", EventType.CONNECTION_CLOSED, "c")
            .then(10, "b", EventType.STOPPED)
            .then(10, "c", EventType.STOPPED)
            .then(12, "a", EventType.QUORUM_INACTIVE)
            .then(610, "a", EventType.LEADER_FOUND, "b")
            .then(610, "b", EventType.BECAME_LEADER);

    Incident incident = only(story);

    assertThat(incident.noQuorum().orElseThrow().members()).containsExactlyInAnyOrder("b", "c");
    assertThat(incident.time().nanos()).isEqualTo(600e9);
    assertThat(incident.culprit().map(Culprit::cause)).hasValue(Cause.STOPPED);
    assertThat(incident.why(incident.culprit().orElseThrow())).startsWith(Cause.MEMBER_DOWN.text());
  }

  @Test
  void asksForTheLeaderLogWhenOnlyAFollowerLogIsAvailable() {
    Incident incident =
        only(
            Story.of("b")
                .then(10, "b", EventType.LEADER_LOST, "a")
                .then(10.1, "b", EventType.CAMPAIGN)
                .then(10.4, "b", EventType.LEADER_FOUND, "c"));

    assertThat(incident.culprit()).isEmpty();
    assertThat(incident.experience()).isPresent();
    assertThat(incident.missing()).containsExactly(MissingInput.of(MissingInput.Kind.LOG, "a"));
  }

  /**
   * In both scenarios, member b ignores one vote request from c. Then the leader, member a, sees
   * that c has a higher term. The difference is that b also loses the leader in the second
   * scenario, and c wins the election.
   */
  @Test
  void blamesAMemberForItsHigherTermOnlyIfTheLeaderWasStillResponding() {
    Story deposed =
        Story.of("a", "b", "c")
            .then(8, "c", EventType.LEADER_LOST, "a")
            .then(8, "b", EventType.VOTE_IGNORED, "c")
            .then(10, "a", EventType.HIGHER_TERM, "c")
            .then(11, "b", EventType.BECAME_LEADER);
    Story succeeded =
        Story.of("a", "b", "c")
            .then(8, "c", EventType.LEADER_LOST, "a")
            .then(8, "b", EventType.VOTE_IGNORED, "c")
            .then(8.4, "b", EventType.LEADER_LOST, "a")
            .then(8.5, "c", EventType.BECAME_LEADER)
            .then(10, "a", EventType.HIGHER_TERM, "c");

    assertThat(only(deposed).culprit().map(Culprit::member)).hasValue("c");
    assertThat(only(deposed).culprit().map(Culprit::cause)).hasValue(Cause.HIGHER_TERM);
    assertThat(only(succeeded).culprit().map(Culprit::member)).isNotEqualTo(Optional.of("c"));
  }

  /**
   * The leader, member a, was paused. The pause was longer than the election timeout of member c,
   * but shorter than that of member b. So only c started an election.
   */
  @Test
  void doesNotBlameTheFirstMemberToNoticeAnUnresponsiveLeader() {
    Story cutOff =
        Story.of("b")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(8, "b", EventType.VOTE_IGNORED, "c");
    Story silent =
        Story.of("b")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(8, "b", EventType.VOTE_IGNORED, "c")
            .then(8.05, "b", EventType.SLOW_READ_INDEX);

    assertThat(only(cutOff).culprit().map(Culprit::member)).hasValue("c");
    assertThat(only(silent).culprit()).isEmpty();
  }

  /** When a paused member resumes, it finds that all its peers have dropped their connections. */
  @Test
  void doesNotBlamePeersThatAllDisconnectAtOnce() {
    Story story = Story.of("a");
    for (String peer : List.of("b", "c")) {
      story.quoted(10, "a", EventType.CONNECTION_CLOSED, peer, "unexpected EOF");
    }

    assertThat(only(story).culprit()).isEmpty();
  }

  @Test
  void doesNotTreatTheStartOfASingleMemberAsAnIncident() {
    Story story =
        Story.of("a")
            .then(10, "a", EventType.CAMPAIGN)
            .then(10, "a", EventType.BECAME_LEADER)
            .then(10, "a", EventType.LEADS_ALONE);

    assertThat(story.judged()).isEmpty();
  }

  @Test
  void doesNotBlameAnExitForStallsThatWereOverBeforeIt() {
    Story story =
        Story.of("a", "b", "c")
            .then(10, "c", EventType.SLOW_FDATASYNC, "", 2)
            .then(20, "c", EventType.SLOW_FDATASYNC, "", 2)
            .then(65, "b", EventType.DIED);

    assertThat(story.judged())
        .extracting(each -> each.culprit().orElseThrow().member())
        .containsExactly("c", "b");
  }
}
