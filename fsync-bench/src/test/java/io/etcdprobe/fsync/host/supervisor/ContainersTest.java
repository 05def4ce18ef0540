package io.etcdprobe.fsync.host.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({"etcd-cp1_kube-system_etcd, true", "etcd-probe-x1_kube-system_etcd-probe, false"})
  void readsOnlyTheContainerNamedEtcd(String name, boolean read, @TempDir Path var)
      throws Exception {
    Files.createFile(
        Files.createDirectories(var.resolve("log/containers")).resolve(name + "-0a1b.log"));
    Files.writeString(
        Files.createDirectories(
                var.resolve("lib/containerd/io.containerd.grpc.v1.cri/containers/0a1b"))
            .resolve("status"),
        KILLED);

    assertThat(
            Programs.run(new ProcessBuilder(Kubelet.records(var.toString()))).contains("OOMKilled"))
        .isEqualTo(read);
  }
}
