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
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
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
    sidecar.until("check uses the sidecar", () -> check(0).text().contains(USED));
  }

  @AfterEach
  void stop() throws Exception {
    if (sidecar != null) {
      sidecar.signal("KILL");
      cluster.close();
    }
  }

  private Result check(int member, String... options) {
    List<String> arguments = new ArrayList<>(List.of("check", "-v"));
    arguments.add("--endpoints=" + cluster.url(member));
    arguments.add("--history=" + scratch.resolve("history"));
    arguments.addAll(List.of(options));
    return run(arguments.toArray(String[]::new));
  }

  /** Runs a command without the trace that ProbeProcess adds, which would leave out the keys. */
  private static Result run(String... arguments) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    return new Result(Main.run(arguments, out, out), printed.toString(StandardCharsets.UTF_8), "");
  }

  @Test
  void measuresByItselfForAnotherMemberOnRequestAndIfTheSidecarHangs() throws Exception {
    assertThat(check(1).text()).contains("3 members").doesNotContain(USED);
    assertThat(check(0, "--duration=5s").text()).contains("3 members").doesNotContain(USED);
    sidecar.signal("STOP");
    assertThat(check(0).text())
        .contains("3 members", "sidecar did not respond")
        .doesNotContain(USED);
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

    assertThat(result.status()).as("%s", result).isBetween(1, 2);
  }

  @Test
  void givesTheStepsOfItsOwnMeasurementForALostQuorumAndReplaysThem() throws Exception {
    cluster.member(1).kill();
    cluster.member(2).kill();
    sidecar.until("the quorum is lost", () -> check(0).text().startsWith("CRITICAL No quorum"));
    Path trace = scratch.resolve("check.trace");

    Result result = check(0, "--trace=" + trace);
    Result replay = run("check", "--replay=" + trace);

    assertThat(result.text()).contains(USED, "Start etcd on m2 and m3");
    assertThat(replay.out()).endsWith(result.out());
    assertThat(next(check(0, "--json"))).isEqualTo(next(check(0, "--json", "--duration=5s")));
  }

  @Test
  void confirmsTheProcessThatTheStepResumes() throws Exception {
    cluster.member(0).halt();

    sidecar.until(
        "check names the process",
        () -> {
          String text = check(0).text();
          return text.contains(USED) && text.contains("kill -CONT " + cluster.member(0).pid());
        });
  }

  @Test
  void countsTheKeysForAnAlarm() throws Exception {
    cluster.member(0).put("/registry/pods/a", new byte[100_000]);
    cluster.member(2).raiseAlarm("NOSPACE");

    sidecar.until(
        "check tells what fills the database",
        () -> {
          String text = check(0).text();
          return text.contains(USED) && text.contains("of live data");
        });
  }

  private static String next(Result result) throws IOException {
    return result.json().required("next").toString();
  }
}
