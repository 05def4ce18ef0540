package io.etcdprobe.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.Main;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests when {@code check} takes its answer from this node's sidecar. That needs a quiet machine.
 */
@Nightly
@ResourceLock(Concurrent.MACHINE)
class NodeSidecarIT {

  private static final String USED = "through this node's sidecar";

  @TempDir(factory = MemoryDirectory.class)
  Path scratch;

  private EtcdCluster cluster;
  private ProbeProcess sidecar;

  @BeforeEach
  void startAndAwaitAnAnswerFromTheSidecar() throws Exception {
    EtcdBuild.onPath().require();
    cluster = new EtcdCluster(scratch, 3);
    cluster.lead(0);
    sidecar =
        ProbeProcess.start(
            scratch,
            List.of(),
            "sidecar",
            "--listen=off",
            "--endpoints=" + cluster.url(0),
            "--history=" + scratch.resolve("history"));
    sidecar.until("check uses the sidecar", () -> check(0, "-v").text().contains(USED));
  }

  @AfterEach
  void stop() throws Exception {
    if (sidecar != null) {
      sidecar.signal("KILL");
      cluster.close();
    }
  }

  /**
   * Runs check without the trace that ProbeProcess adds, because a traced check asks no sidecar.
   */
  private Result check(int member, String option) {
    String[] arguments = {
      "check",
      "--endpoints=" + cluster.url(member),
      "--history=" + scratch.resolve("history"),
      option
    };
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    return new Result(Main.run(arguments, out, out), printed.toString(StandardCharsets.UTF_8), "");
  }

  @Test
  void measuresByItselfForAnotherMemberOnRequestAndIfTheSidecarHangs() throws Exception {
    assertThat(check(1, "-v").text()).contains("3 members").doesNotContain(USED);
    assertThat(check(0, "--duration=5s").text()).contains("3 members").doesNotContain(USED);
    sidecar.signal("STOP");
    assertThat(check(0, "-v").text()).contains("3 members").doesNotContain(USED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "pause", "alarm"})
  void findsAFaultThatTheSidecarHasNotSeenYet(String fault) throws Exception {
    switch (fault) {
      case "kill" -> cluster.member(2).kill();
      case "pause" -> cluster.member(2).halt();
      default -> cluster.member(2).raiseAlarm("NOSPACE");
    }

    Result result = check(0, "--since=0s");

    assertThat(result.text()).doesNotContain(USED);
    assertThat(result.status()).isBetween(1, 2);
  }
}
