package io.etcdprobe.watch.live.loop;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.watch.timer.ScriptedClock;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(ScriptedClock.TEST_SECONDS)
class KubernetesSamplerTest {

  private static final long SECOND = 1_000_000_000L;

  private final ScriptedClock clock = new ScriptedClock();
  private final ScriptedMember member =
      new ScriptedMember(
          clock,
          "1",
          id -> {
            throw new AssertionError(id);
          });
  private final KubernetesSampler sampler =
      new KubernetesSampler(clock, host -> List.of(InetAddress.ofLiteral("fd00::3")));

  /** The member list, in which every member also advertises a shared load balancer address. */
  private final List<MemberInfo> listed =
      List.of(
          info("1", "https://10.0.0.1:2379", "https://192.168.0.1:2380"),
          info("2", "unix://socket:2379", "https://10.0.0.2:2380"),
          info("3", "https://10.0.0.3:2379", "https://node3:2380"));

  private static MemberInfo info(String id, String client, String peer) {
    return new MemberInfo(
        id, "m" + id, List.of(client, "https://10.0.0.100:2379"), List.of(peer), false);
  }

  private static ApiServerKeys keys(String... addresses) {
    return new ApiServerKeys(
        addresses.length > 0,
        Stream.of(addresses).map(address -> new ApiServerKeys.Key(address, 1, 1, 1)).toList());
  }

  @Test
  void looksForPatroniOnlyOnceTheKeysAreKnownToBeFew() {
    member.apiServers = keys();
    member.patroni = true;
    List<Boolean> found = new ArrayList<>();
    for (boolean few : List.of(false, false, true)) {
      sampler.update(listed, member, false, few);
      clock.run(SECOND);
      found.add(Objects.requireNonNull(sampler.update(listed, null, false, few)).patroni());
    }

    assertThat(found).containsExactly(false, false, true);
  }

  private KubernetesReadings seconds(int number, boolean onDemand) {
    for (int i = 0; i < number; i++) {
      sampler.update(listed, member, onDemand, true);
      clock.run(SECOND);
    }
    return Objects.requireNonNull(sampler.update(listed, null, onDemand, true));
  }

  @Test
  void findsMemberOnEachApiServerNode() {
    member.apiServers = keys("10.0.0.1", "10.0.0.2", "fd00::3", "10.0.0.100", "10.9.9.9", "junk");

    assertThat(seconds(1, false).nodes())
        .containsOnly(entry("10.0.0.1", "1"), entry("10.0.0.2", "2"), entry("fd00::3", "3"));
  }

  @Test
  void remembersApiServersAndTheirNodesDuringAnOutage() {
    member.apiServers = keys("10.0.0.1", "10.9.9.9");
    seconds(1, false);

    member.down = true;
    KubernetesReadings failing = seconds(11, false);
    assertThat(failing.error()).isNotNull();
    assertThat(failing.keys()).hasSize(2);

    member.down = false;
    member.apiServers = keys();
    KubernetesReadings expired = seconds(11, false);
    assertThat(expired.served()).isTrue();
    assertThat(expired.keys()).isEmpty();
    assertThat(expired.nodes()).containsOnlyKeys("10.0.0.1");
  }

  @Test
  void readsAgainAtOnceWhenAnotherMemberBecomesTheSource() {
    member.apiServers = keys("10.0.0.1");
    seconds(1, false);
    ScriptedMember current = new ScriptedMember(clock, "2", _ -> member);
    current.apiServers = keys("10.0.0.2", "10.0.0.3");

    sampler.update(listed, current, false, true);
    clock.run(SECOND);

    assertThat(seconds(0, false).keys()).hasSize(2);
  }

  @Test
  void readsFromAnotherMemberAtOnceWhenTheFirstReadFailed() {
    member.down = true;
    seconds(1, false);
    ScriptedMember working = new ScriptedMember(clock, "2", _ -> member);
    working.apiServers = keys("10.0.0.2", "10.0.0.3");

    sampler.update(listed, working, false, true);
    clock.run(SECOND);

    assertThat(seconds(0, false).keys()).hasSize(2);
  }

  @Test
  void reportsNoKubernetesDataWithoutPermission() {
    KubernetesReadings readings = seconds(1, false);

    assertThat(readings.served()).isFalse();
    assertThat(readings.latest()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"true, false, 12", "true, true, 120", "false, false, 2", "false, true, 2"})
  void readsApiServerKeysEverySecondOnlyIfCanStopRunsAndClusterHasSuchKeys(
      boolean kubernetes, boolean onDemand, int reads) {
    member.apiServers = kubernetes ? keys("10.0.0.1") : keys();

    seconds(120, onDemand);

    assertThat(member.requestCount).isEqualTo(reads);
  }
}
