package io.etcdprobe.lab.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.lab.deploy.Tool;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the trials on three kubeadm nodes, which lab/e2e/README.md describes. {@code
 * -Dtrials=hang,reboot} selects some.
 */
@Nightly
class TrialsIT {

  private static final Duration TIMEOUT = Duration.ofHours(1);

  private static boolean started;

  @BeforeAll
  static void startCluster() throws Exception {
    Require.root();
    assumeTrue(Files.isDirectory(Path.of("/sys/fs/cgroup/blkio")), "needs cgroup v1");
    assumeTrue(
        Files.exists(Path.of("/dev/fuse")) && Files.exists(Path.of("/dev/loop-control")),
        "needs FUSE and loop devices");
    Require.programs("python3");
    Tool.distribution();
    // An interrupted run may have left its cluster.
    e2e("cluster", "down");
    try {
      e2e("cluster", "check_host");
    } catch (IOException missing) {
      Require.that(false, "the tools in lab/e2e/README.md: " + missing.getMessage().strip());
    }
    started = true;
    e2e("cluster", "up");
  }

  @AfterAll
  static void removeCluster() throws Exception {
    if (started) {
      e2e("cluster", "down");
    }
  }

  static List<String> trials() throws Exception {
    String chosen = System.getProperty("trials", "");
    return chosen.isEmpty()
        ? e2e("trials", "--list").lines().toList()
        : List.of(chosen.split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("trials")
  void hasNoFlawWithOrWithoutTheChart(String trial) throws Exception {
    assertThat(e2e("trials", trial)).contains("no flaws").doesNotContain("FLAW", "BROKEN");
  }

  private static String e2e(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(Stream.concat(Stream.of("./run", "e2e"), Stream.of(arguments)).toList());
    command.environment().put("E2E_CLUSTER", "etcd-probe-nightly");
    return Programs.run(command, TIMEOUT);
  }
}
