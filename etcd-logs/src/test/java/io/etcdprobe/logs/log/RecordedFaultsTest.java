package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.timeline.Harm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Explains the logs of real members that had a known fault. */
class RecordedFaultsTest {

  private static final Path LOGS = Path.of("src/test/resources/io/etcdprobe/logs/log/faults");

  @ParameterizedTest
  @CsvSource({
    "delay-100-leader, node3, NETWORK_SLOW",
    "delay-1000-follower, node3, NETWORK_SLOW",
    "loss-40-leader, node3, NETWORK_LOSS",
    "delay-1000-leader, node3, NETWORK_SLOW",
    "loss-40-follower, node3, NETWORK_SLOW",
    "loss-40-leader-replaced, node3, NETWORK_LOSS",
    "loss-40-leader-stays, node2, NETWORK_LOSS",
    "loss-50-leader, node3, NETWORK_PARTITION",
    "loss-75-inbound, node1, NETWORK_PARTITION",
    "loss-70-leader, node3, NETWORK_PARTITION",
    "loss-45-follower, node3, NETWORK_PARTITION",
    "disk-100-follower, node3, DISK_STALL",
    "disk-100-leader, node3, DISK_STALL",
    "worn-disk.log, node1, DISK_STALL",
    "leader-still-hangs, m1, DISK_STALL",
    "one-of-two-killed, m2, MEMBER_DOWN",
    "one-of-two-frozen, m2, DISK_STALL",
    "cpu-limit, m1, CPU_STARVED",
    "killed-while-starting, node3, RESTART_LOOP",
    "dns-silent, node1, NAME_LOOKUP",
    "different-backups, cluster, DATA_DIVERGED",
    "leftover-database, m1, OPERATION_FAILED",
    "no-descriptors, m1, OPEN_FILES",
    "certificate-moved, m1, CERTIFICATE_FILE"
  })
  void namesTheMemberAndTheCause(String fault, String member, Cause cause) throws IOException {
    Explanation said =
        Answer.explained(List.of(LOGS.resolve(fault.endsWith(".log") ? fault : fault + ".tar.gz")));

    assertThat(said.blames()).map(Explanation.Blame::member).containsExactly(member);
    assertThat(said.incidents())
        .map(each -> each.culprit().orElseThrow().cause())
        .contains(cause)
        .doesNotContain(Cause.DATA_DAMAGED);
  }

  @ParameterizedTest
  @CsvSource({"loss-30-follower-probes-fail, node3", "delay-100-follower, node3"})
  void blamesOnlyTheFollowerWhoseLinkIsBad(String fault, String member) throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve(fault + ".tar.gz")));

    assertThat(said.verdict()).isEqualTo(Status.WARNING);
    assertThat(said.blames())
        .extracting(Explanation.Blame::member, Explanation.Blame::cause)
        .containsExactly(tuple(member, Cause.NETWORK_SLOW));
  }

  @Test
  void doesNotTakeAPeerWhoseLookupFailsForDown() throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve("dns-silent.tar.gz")));

    assertThat(said.incidents()).noneMatch(each -> each.stoppedWrites());
  }

  /** kube-apiserver 1.34 starts beside a healthy member, and cancels its spare connections. */
  @Test
  void ignoresConnectionsThatAnApiServerCanceled() throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve("canceled-connections.tar.gz")));

    assertThat(said.incidents()).isEmpty();
    assertThat(said.connectionError()).isEmpty();
  }

  /** In the first case the link of node2 was full. In the second, the leader node1 lost packets. */
  @ParameterizedTest
  @ValueSource(strings = {"full-link-follower", "loss-20-idle-leader"})
  void suspectsBothLinksIfAFollowerWaitsMuchMoreThanItsLeader(String fault) throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve(fault + ".tar.gz")));

    assertThat(said.verdict()).isEqualTo(Status.WARNING);
    assertThat(said.blames()).isEmpty();
    assertThat(said.incidents().getFirst().suspects())
        .extracting(Suspect::member, Suspect::cause)
        .startsWith(tuple("node2", Cause.NETWORK_SLOW), tuple("node1", Cause.NETWORK_SLOW));
  }

  /** The leader node2 had a CPU limit, and node1 was the first to miss its heartbeats. */
  @Test
  void doesNotBlameTheFollowerThatDeposedALateLeader() throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve("cpu-limit-leader-3.4.tar.gz")));

    assertThat(said.verdict()).isEqualTo(Status.CRITICAL);
    assertThat(said.incidents())
        .map(each -> each.culprit().orElseThrow().member())
        .containsOnly("node2");
  }

  /** The leader's large packets were dropped from 09:21:07, and it was replaced at 09:21:21. */
  @Test
  void datesAnElectionByTheSlowRequestsThatLedUpToIt() throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve("large-packets-leader.tar.gz")));

    assertThat(said.verdict()).isEqualTo(Status.CRITICAL);
    assertThat(said.blames()).map(Explanation.Blame::member).containsExactly("node3");
    assertThat(said.incidents().getFirst().time().from())
        .isBetween("2027-01-04T09:21:07Z", "2027-01-04T09:21:08Z");
  }

  @Test
  void suspectsALeaderThatFellSilentAndNotTheFollowerThatNoticedIt() throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve("leader-paused.tar.gz")));

    assertThat(said.incidents().getFirst().suspects()).map(Suspect::member).containsOnly("m3");
  }

  @ParameterizedTest
  @CsvSource({
    "followers-paused, node2 node3, 96",
    "frozen-then-leader-paused, node1 node2, 74",
    "followers-frozen, node2 node3, 25",
    "paused-then-frozen-3.4, node2 node3, 24",
    "leader-and-follower-paused, node1 node2, 24"
  })
  void doesNotTakeTheSilenceOfHungMembersForAQuorum(String fault, String hung, long seconds)
      throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve(fault + ".tar.gz")));
    Harm outage = said.incidents().getFirst().noQuorum().orElseThrow();

    assertThat(outage.members()).containsExactly(hung.split(" "));
    assertThat(outage.length().toSeconds()).isBetween(seconds - 3, seconds + 3);
    assertThat(said.blames()).map(Explanation.Blame::member).isSubsetOf(hung.split(" "));
  }

  /** The packets from node1 were dropped, so its vote requests were read late too. */
  @Test
  void takesNoMemberThatReplacedItsLeaderForHungOrLost() throws IOException {
    Explanation said = Answer.explained(List.of(LOGS.resolve("leader-muted.tar.gz")));

    assertThat(said.incidents()).allMatch(each -> each.noQuorum().isEmpty());
    assertThat(said.incidents().getFirst().lostLeader()).isEqualTo("node1");
  }

  @Test
  void namesBothCausesWhenOneMemberIsCutOffAndAnotherStops() throws IOException {
    Incident outage =
        Answer.explained(List.of(LOGS.resolve("cut-then-stop.tar.gz"))).incidents().getLast();

    assertThat(outage.noQuorum().orElseThrow().members()).containsExactly("m1", "m3");
    assertThat(outage.suspects())
        .filteredOn(each -> each.confidence() != null)
        .extracting(Suspect::member, Suspect::cause)
        .containsExactlyInAnyOrder(
            tuple("m1", Cause.STOPPED), tuple("m3", Cause.NETWORK_PARTITION));
  }
}
