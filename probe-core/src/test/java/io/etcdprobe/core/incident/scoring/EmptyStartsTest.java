package io.etcdprobe.core.incident.scoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.EventType;
import org.junit.jupiter.api.Test;

class EmptyStartsTest {

  private static Story running(Story story) {
    return story
        .then(-600, "a", EventType.LEADER_FOUND, "a")
        .then(-600, "b", EventType.LEADER_FOUND, "a")
        .then(-600, "c", EventType.LEADER_FOUND, "a");
  }

  private static Story returns(Story story, String member) {
    return story
        .then(10, member, EventType.STARTED)
        .then(10.1, member, EventType.STARTED_EMPTY)
        .then(11, "a", EventType.PEER_ACTIVE, member);
  }

  private static void assertNoLoss(Story story) {
    assertThat(story.judged().stream().flatMap(incident -> incident.events().stream()))
        .noneMatch(event -> event.is(EventType.DATA_LOST, EventType.STARTED_EMPTY));
  }

  @Test
  void blamesAMemberThatLostItsDataRatherThanOneThatOnlyRestarted() {
    Incident incident =
        returns(running(Story.of("a", "b", "c")), "c")
            .quoted(0, "a", EventType.CONNECTION_CLOSED, "b", "EOF")
            .then(0.5, "a", EventType.REFUSED, "b")
            .then(0.5, "a", EventType.PEER_INACTIVE, "b")
            .then(1, "a", EventType.LEADER_LOST, "a")
            .then(12, "b", EventType.STARTED)
            .then(13, "a", EventType.BECAME_LEADER)
            .judged()
            .getFirst();

    assertThat(incident.culprit().orElseThrow())
        .extracting(Culprit::member, Culprit::cause, Culprit::confidence)
        .containsExactly("c", Cause.DATA_LOST, Confidence.HIGH);
  }

  @Test
  void ranksDataLossAsWorseThanAnElection() {
    Incident worst =
        returns(running(Story.of("a", "b", "c")), "c")
            .then(900, "b", EventType.LEADER_LOST, "a")
            .then(901, "b", EventType.BECAME_LEADER)
            .judged()
            .stream()
            .min(Incident.ORDER)
            .orElseThrow();

    assertThat(worst.culprit().orElseThrow().cause()).isEqualTo(Cause.DATA_LOST);
    assertThat(worst.status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void blamesTheClusterWhenAllMembersStartWithoutTheirData() {
    Incident incident =
        returns(running(Story.of("a", "b", "c")), "c")
            .then(10.4, "a", EventType.STARTED)
            .then(10.5, "a", EventType.STARTED_EMPTY)
            .then(12, "a", EventType.BECAME_LEADER)
            .then(12, "c", EventType.LEADER_FOUND, "a")
            .then(15, "b", EventType.STARTED)
            .then(15.1, "b", EventType.STARTED_EMPTY)
            .judged()
            .getFirst();

    assertThat(incident.suspects())
        .extracting(Suspect::member, Suspect::cause)
        .containsExactly(tuple(Finding.CLUSTER, Cause.RECREATED));
    assertThat(incident.status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void blamesBothMembersThatLostTheirDataWhenTheThirdKeptItsData() {
    Incident incident =
        returns(running(Story.of("a", "b", "c")), "c")
            .then(10.5, "a", EventType.STARTED_EMPTY)
            .judged()
            .getFirst();

    assertThat(incident.suspects())
        .extracting(Suspect::member, Suspect::cause)
        .containsExactlyInAnyOrder(tuple("a", Cause.DATA_LOST), tuple("c", Cause.DATA_LOST));
  }

  @Test
  void reportsNoDataLossWhenAMemberStartsEmptyWithANewId() {
    assertNoLoss(returns(running(Story.of("a", "b", "c").and(10, "c2")), "c2"));
  }

  @Test
  void reportsNoDataLossIfThePeerLogIsTooShortToProveThatThePeerKeptItsData() {
    assertNoLoss(
        returns(Story.of("c").and(9, "a").then(-600, "c", EventType.LEADER_FOUND, "a"), "c"));
  }

  @Test
  void reportsNoDataLossWhenTheLineAboutTheFirstLeaderHasOnlyWholeSeconds() {
    assertNoLoss(
        returns(Story.of("a", "c").within(10, 10.999, "c", EventType.LEADER_FOUND, "a"), "c"));
  }
}
