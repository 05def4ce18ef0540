package io.etcdprobe.core.incident.scoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.incident.event.EventType;
import java.util.List;
import org.junit.jupiter.api.Test;

class RankingTest {

  @Test
  void ranksARejectedCertificateAboveThePartitionThatItCauses() {
    Story story = Story.of("a", "b", "c").then(-60, "a", EventType.LEADER_FOUND, "a");
    for (String peer : List.of("a", "b")) {
      story.then(0, peer, EventType.PEER_INACTIVE, "c").then(0, "c", EventType.PEER_INACTIVE, peer);
    }
    for (int second = 1; second < 5; second++) {
      story
          .then(second, "c", EventType.CAMPAIGN)
          .quoted(second, "a", EventType.CERTIFICATE_REFUSED, "c", "x509: bad");
    }

    assertThat(story.judged().getFirst().culprit().map(Culprit::cause)).hasValue(Cause.CERTIFICATE);
  }

  private static final Event SYNC = event("m1", EventType.SLOW_FDATASYNC);
  private static final Event LATE = event("m1", EventType.LATE_HEARTBEAT);
  private static final Event LOST = event("m2", EventType.LEADER_LOST);

  private static Event event(String member, EventType type) {
    return Event.of(type, member, "", 0, 0, 1, 2, 2, Origin.line(member + ".log", 1));
  }

  private static Candidate m1(Cause cause, double share, Event... evidence) {
    return new Candidate("m1", cause, share, List.of(evidence));
  }

  private static List<String> levels(Candidate... candidates) {
    return new Ranking(List.of(candidates))
        .suspects(List.of()).stream()
            .map(each -> each.confidence() == null ? "possible" : each.confidence().key())
            .toList();
  }

  @Test
  void aSlowFsyncInTheMembersOwnLogDoesNotProveASlowDisk() {
    Suspect first =
        new Ranking(List.of(m1(Cause.DISK_STALL, 0.6, LATE, SYNC))).suspects(List.of()).getFirst();

    assertThat(first.confidence()).isEqualTo(Confidence.MEDIUM);
    assertThat(first.evidence()).containsExactly(SYNC, LATE);
  }

  @Test
  void confidenceIsMediumWhenAPeerLogsTheCauseOrThereAreSeveralSymptoms() {
    assertThat(levels(m1(Cause.CERTIFICATE, 0.99, event("m2", EventType.CERTIFICATE_REFUSED))))
        .containsExactly("medium");
    assertThat(levels(m1(Cause.CPU_STARVED, 0.99, LATE, LOST))).containsExactly("medium");
  }

  @Test
  void confidenceIsLowForOneIndirectSymptomOrAnUnrecognizedError() {
    assertThat(levels(m1(Cause.CPU_STARVED, 0.99, LATE, LATE))).containsExactly("low");
    assertThat(levels(m1(Cause.CRASHED, 0.99, event("m1", EventType.DIED)))).containsExactly("low");
  }

  @Test
  void confidenceIsLowWhenAnotherCauseHasASimilarWeight() {
    assertThat(levels(m1(Cause.DISK_STALL, 0.6, SYNC), m1(Cause.CPU_STARVED, 0.3, LATE)))
        .containsExactly("low", "possible");
  }

  @Test
  void reportsTwoCausesWhenTheFaultyMemberIsClearButTheCauseIsNot() {
    assertThat(
            levels(
                m1(Cause.DISK_STALL, 0.4, LATE),
                m1(Cause.CPU_STARVED, 0.3, LATE),
                m1(Cause.NETWORK_SLOW, 0.1, LATE)))
        .containsExactly("low", "low", "possible");
  }

  @Test
  void blamesNoMemberWhenNoneHasHalfOfTheTotalWeight() {
    assertThat(levels(m1(Cause.DISK_STALL, 0.4, SYNC))).containsExactly("possible");
  }
}
