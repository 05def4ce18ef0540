package io.etcdprobe.core.watch.rule.process;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.testing.Steps;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientLoadRuleTest {

  /** Returns a member that has served three reads per second for 15 seconds. */
  private static Samples reading(
      double cpus, double sentBytes, long readMillis, long debugVarsMillis) {
    Samples member = Samples.leader().healthy(15);
    for (int second = 0; second < 15; second++) {
      member
          .value(EtcdMetric.CPU_SECONDS, cpus * second)
          .value(EtcdMetric.CLIENT_SENT_BYTES, sentBytes * second)
          .byLabel(EtcdMetric.REQUESTS, Map.of("Range", 3.0 * second, "Put", 7.0))
          .fsync(0.001)
          .second(debugVarsMillis * MS, readMillis * MS, readMillis * MS, readMillis * MS);
    }
    return member;
  }

  private static List<Suspicion> withPeers(Samples leader) {
    return Samples.judge(
        Samples.cluster(
            leader, Samples.follower("m2").healthy(30), Samples.follower("m3").healthy(30)));
  }

  @Test
  void showsRequestRatesOfMemberThatIsBusyAndSlow() {
    assertThat(withPeers(reading(0.25, 63e6, 105, 2)))
        .singleElement()
        .satisfies(found -> {
          assertThat(found.cause()).isEqualTo(Cause.CLIENT_LOAD);
          assertThat(found.severity()).isEqualTo(Severity.WARNING);
          assertThat(found.text())
              .contains("etcd itself uses 0.25 CPUs (63 MB/s sent to clients, 3 Range/s)");
        });
  }

  @ParameterizedTest
  @CsvSource({
    "2.0, 63e6, 45, false",
    "0.15, 9e6, 105, false",
    "0.25, 1e3, 55, true",
    "0.09, 30e6, 55, true"
  })
  void reportsMemberOnlyIfBothBusyAndSlow(
      double cpus, double sentBytes, long readMillis, boolean found) {
    assertThat(withPeers(reading(cpus, sentBytes, readMillis, 2)))
        .filteredOn(suspicion -> suspicion.cause() == Cause.CLIENT_LOAD)
        .hasSize(found ? 1 : 0);
  }

  @Test
  void givesAdviceAboutClientLoadWhenEtcdItselfIsBusy() {
    assertThat(withPeers(reading(0.25, 63e6, 105, 60)))
        .isNotEmpty()
        .allSatisfy(found -> {
          assertThat(found.cause()).isEqualTo(Cause.UNRESPONSIVE);
          assertThat(found.text()).contains("3 Range/s");
          assertThat(Steps.flat(found.advice()))
              .contains("etcd-probe top")
              .doesNotContain("etcd-probe check");
        });
    assertThat(withPeers(reading(0.02, 1e3, 105, 60)))
        .isNotEmpty()
        .allSatisfy(found -> assertThat(Steps.flat(found.advice())).contains("etcd-probe check"));
  }
}
