package io.etcdprobe.core.incident.scoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.EventType;
import org.junit.jupiter.api.Test;

class LostQuorumTest {

  @Test
  void ranksKilledMembersAboveAMemberThatWasPausedEarlier() {
    Incident incident =
        Story.of("a")
            .until(4, "b")
            .until(4, "c")
            .then(-60, "b", EventType.LEADER_FOUND, "a")
            .then(0, "b", EventType.LEADER_LOST, "a")
            .then(0, "c", EventType.LEADER_LOST, "a")
            .then(0.1, "c", EventType.BECAME_LEADER)
            .then(0.1, "b", EventType.LEADER_FOUND, "c")
            .then(3.9, "a", EventType.LATE_HEARTBEAT, "b", 4.9)
            .then(4, "a", EventType.LEADER_FOUND, "c")
            .quoted(8, "a", EventType.CONNECTION_CLOSED, "b", "unexpected EOF")
            .quoted(8, "a", EventType.CONNECTION_CLOSED, "c", "unexpected EOF")
            .then(9, "a", EventType.LEADER_LOST, "c")
            .then(14, "a", EventType.CAMPAIGN)
            .judged()
            .getFirst();

    assertThat(incident.suspects()).extracting(Suspect::member).startsWith("b", "c", "a");
    assertThat(incident.culprit().orElseThrow().cause()).isEqualTo(Cause.MEMBER_DOWN);
  }
}
