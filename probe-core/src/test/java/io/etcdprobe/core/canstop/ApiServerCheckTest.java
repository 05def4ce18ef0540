package io.etcdprobe.core.canstop;

import static io.etcdprobe.core.canstop.Clusters.change;
import static io.etcdprobe.core.canstop.Clusters.healthy;
import static io.etcdprobe.core.canstop.Clusters.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.ClusterAvailability.KubernetesState;
import io.etcdprobe.core.availability.MemberAvailability.Service;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ApiServer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApiServerCheckTest {

  private static final Instant REQUEST_TIME = Instant.EPOCH;
  private static final Instant NOW = REQUEST_TIME.plusSeconds(10);

  /**
   * Creates an API server that runs on the same node as a member. For example, node 2 is the node
   * of m2. Node 0 has no member.
   */
  private static ApiServer server(int node, long writes, Instant renewed) {
    return new ApiServer(
        "10.0.0." + node,
        node == 0 ? null : "m" + node,
        node == 0 ? null : "a" + node,
        writes > 0,
        writes > 0 ? renewed : null,
        writes);
  }

  private static ApiServer live(int node) {
    return server(node, 100, NOW);
  }

  /**
   * Returns a three-member cluster in which m3 has been up for {@code uptime} seconds and the
   * others for a day.
   */
  private static ClusterAvailability cluster(long uptime, ApiServer... servers) {
    Instant yesterday = NOW.minusSeconds(86_400);
    return with(
        healthy(3),
        "kubernetes",
        new KubernetesState(
            NOW,
            null,
            List.of(servers),
            Map.of("a1", yesterday, "a2", yesterday, "a3", NOW.minusSeconds(uptime))));
  }

  private static ClusterAvailability cluster(ApiServer... servers) {
    return cluster(86_400, servers);
  }

  private static String check(ClusterAvailability cluster, String member) {
    return ApiServerCheck.check(
            NOW, cluster, cluster.find(member).getFirst(), StopPurpose.RESTART, REQUEST_TIME)
        .stream()
        .map(reason -> reason.verdict().key() + ": " + reason.text())
        .collect(Collectors.joining("; "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"restart", "defrag", "remove", "upgrade=3.5.31"})
  void refusesToStopTheOnlyLiveApiServer(String purpose) {
    ClusterAvailability cluster = cluster(live(1), server(2, 0, NOW));

    StopAnswer answer =
        StopJudge.judge(
            NOW,
            cluster,
            cluster.find("m1").getFirst(),
            StopPurpose.parse(purpose),
            StallRanking.NONE);

    assertThat(answer.verdict()).isEqualTo(StopVerdict.NO);
    assertThat(answer.reasons().getFirst().text())
        .isEqualTo("its node runs the only live Kubernetes API server");
    assertThat(check(cluster, "m2")).isEmpty();
    assertThat(check(cluster, "m3")).isEmpty();
  }

  @Test
  void notesThatTheApiServerOfTheNodeStopsToo() {
    ClusterAvailability cluster = cluster(live(1), live(2));

    assertThat(StopJudge.all(NOW, cluster, StopPurpose.RESTART, StallRanking.NONE))
        .allMatch(StopAnswer::allowed)
        .filteredOn(answer ->
            answer.reasons().stream().anyMatch(each -> each.text().contains("API server")))
        .extracting(StopAnswer::member)
        .containsExactly("m1", "m2");
  }

  @Test
  void letsTheDefragCommandPauseAnApiServerOnlyIfItIsTheOnlyOneOrAnotherLives() {
    ClusterAvailability alone = cluster(live(1));
    ClusterAvailability degraded = cluster(live(1), server(2, 0, NOW));

    assertThat(
            ApiServerCheck.check(
                NOW, alone, alone.find("m1").getFirst(), StopPurpose.ROLLING_DEFRAG, Instant.MIN))
        .isEmpty();
    assertThat(
            ApiServerCheck.check(
                NOW,
                degraded,
                degraded.find("m1").getFirst(),
                StopPurpose.ROLLING_DEFRAG,
                Instant.MIN))
        .isNotEmpty();
  }

  @Test
  void requiresAnotherApiServerToRenewItsLeaseAfterTheCheckStarts() {
    ApiServer perhapsDead = server(2, 100, REQUEST_TIME.minusSeconds(1));

    assertThat(check(cluster(live(1), perhapsDead), "m1"))
        .startsWith("unknown: ")
        .contains("no other one (m2) has renewed");
    assertThat(check(cluster(live(1), perhapsDead, live(3)), "m1")).isEmpty();
    assertThat(check(cluster(live(1), live(0)), "m1")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    // The outage of m3 was short, so its API server's key in etcd did not expire.
    "15, 100, no",
    "16, 100, ''",
    // The outage of m3 was long, so its API server's key in etcd expired. The key is still missing
    // or has just reappeared.
    "60, 0, no",
    "60, 2, no",
    "60, 3, ''",
    // After 144s, even the longest gRPC reconnect backoff has ended.
    "144, 0, ''"
  })
  void refusesAStopWhileTheApiServerOfAnotherMemberMayStillBeReconnecting(
      long uptime, long writes, String verdict) {
    ClusterAvailability cluster = cluster(uptime, live(1), live(2), server(3, writes, NOW));

    assertThat(check(cluster, "m1"))
        .isEqualTo(
            verdict.isEmpty()
                ? ""
                : "no: the API server on m3 may still be reconnecting after a restart");
    assertThat(check(cluster, "m3")).isEmpty();
  }

  @Test
  void reportsUnknownWhenAJustRestartedMemberHasNoApiServerOnItsNode() {
    assertThat(check(cluster(60, live(1), live(2)), "m1"))
        .isEqualTo("unknown: m3 has just restarted, and no API server is back on its node");
    assertThat(check(cluster(144, live(1), live(2)), "m1")).isEmpty();
  }

  @Test
  void ignoresApiServersOnNodesWithoutAMember() {
    assertThat(check(cluster(1, server(0, 1, REQUEST_TIME.minusSeconds(9))), "m1")).isEmpty();
    assertThat(check(cluster(1), "m1")).isEmpty();
    assertThat(check(healthy(3), "m1")).isEmpty();
  }

  @Test
  void allowsAStopDuringAnAlarmOrWhenTheMemberIsAlreadyDown() {
    ClusterAvailability full =
        with(cluster(live(1)), "alarms", List.of(new Alarm("a1", Alarm.NOSPACE)));
    ClusterAvailability down =
        change(
            cluster(1, server(1, 0, NOW), live(3)),
            "m1",
            "service",
            new Service(ServingState.DOWN, null, null));

    assertThat(check(full, "m1")).isEmpty();
    assertThat(check(down, "m1")).isEmpty();
  }

  @Test
  void reportsUnknownWhenTheLastReadOfTheApiServerKeysIsTooOld() {
    KubernetesState stale =
        new KubernetesState(REQUEST_TIME.minusSeconds(1), "timed out", List.of(live(0)), Map.of());

    assertThat(check(with(healthy(3), "kubernetes", stale), "m1"))
        .isEqualTo("unknown: the keys of Kubernetes API servers could not be read: timed out");
  }
}
