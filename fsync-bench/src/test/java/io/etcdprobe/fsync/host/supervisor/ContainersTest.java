package io.etcdprobe.fsync.host.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ContainersTest {

  private static final String KILLED =
      "{\"FinishedAt\":1700000000000000000,\"Reason\":\"OOMKilled\",\"Resources\":{\"linux\":{\"memory_limit_in_bytes\":8000000}}}\n";

  @Test
  void reportsTheOomKillOfAStaticPodOnlyIfItWasTheLastExit() {
    assertThat(Kubelet.container(KILLED + "{\"FinishedAt\":0}\n", true).memory().limit())
        .isEqualTo("8 MB");
    assertThat(
            Kubelet.container(
                KILLED + "{\"FinishedAt\":1700000009000000000,\"Reason\":\"Error\"}\n", false))
        .isNull();
    assertThat(Kubelet.container("", false)).isNull();
  }

  @Test
  void doublesTheMemoryOfADockerContainerAfterAnOomKill() {
    String rest = " exited 2026-01-01T00:00:00.123456789Z 1073741824\n";

    assertThat(Docker.unit("kv", "true" + rest).memory().owner().settings())
        .contains("memory=2048m");
    assertThat(Docker.unit("kv", "false" + rest)).isNull();
  }
}
