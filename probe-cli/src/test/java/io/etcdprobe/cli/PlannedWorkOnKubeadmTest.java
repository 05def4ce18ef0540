package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays recordings from three kubeadm nodes. One is from after {@code kubeadm upgrade node}. The
 * others are from after the leader cp-3 was reset and joined again.
 */
class PlannedWorkOnKubeadmTest {

  private static final String RECORDINGS = "src/test/resources/kubeadm/";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "upgrade-pod3",
        "rejoin-chart",
        "rejoin-nochart",
        "rejoin-pod1",
        "rejoin-pod2",
        "rejoin-pod3"
      })
  void checkIsOk(String name) {
    ProbeProcess.Result result =
        ProbeProcess.inside("check", "--replay", RECORDINGS + name + ".trace.xz");

    assertThat(result.status()).as(result.text()).isZero();
  }

  @Test
  void explainFindsNoIncidentInTheLogsOfARejoin() {
    ProbeProcess.Result result =
        ProbeProcess.inside("explain", "--from", "2027-01-05T08:42:00", RECORDINGS + "rejoin");

    assertThat(result.status()).as(result.text()).isZero();
  }
}
