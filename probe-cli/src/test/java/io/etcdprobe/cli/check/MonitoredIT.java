package io.etcdprobe.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the output of {@code check} for monitoring systems, with real members and a real sidecar.
 */
@Nightly
class MonitoredIT {

  private static final Pattern LISTENS = Pattern.compile("listening on (\\S+)");

  @TempDir Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  @BeforeEach
  void requireEtcd() throws Exception {
    EtcdBuild.onPath().require();
  }

  @Test
  void reportsOnlyLocalMemberToNodeProblemDetector() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      Result all = expectOk("--format=nagios", "--endpoints", cluster.endpoints());
      Result healthy = expectOk("--format=npd", "--endpoints", cluster.url(0));
      cluster.member(0).kill();
      Result gone = asked("--format=npd", "--endpoints", cluster.endpoints());
      Result other = expectOk("--format=npd", "--endpoints", cluster.url(1) + "," + cluster.url(2));
      Result started = watch("--format=npd", "--endpoints", cluster.endpoints());

      assertThat(healthy.out()).startsWith("OK: m1 is healthy; m").hasLineCount(1);
      assertThat(all.out())
          .startsWith("OK: All 3 members are healthy; m")
          .contains(" | 'critical'=0;;;0 ", "'m1_put'=0.")
          .hasLineCount(1);
      // With --format=npd, check reports only the first member. It assumes that the other members
      // run on other nodes.
      assertThat(gone.out()).startsWith("CRITICAL: m1: member down - ").hasLineCount(1);
      assertThat(gone.status()).isEqualTo(1);
      assertThat(other.out()).startsWith("OK: m2 is healthy; ");
      // UNKNOWN is also accepted. With --format=npd, the check must finish within 5s. On a slow
      // machine, JVM startup uses too much of that time.
      assertThat(started.status() + " " + started.out())
          .matches("(1 CRITICAL: m1: member down -|2 UNKNOWN:) .*\n");
    }
  }

  @Test
  void printsResultBeforeNodeProblemDetectorTimeout() throws Exception {
    // The kernel accepts connections on this socket, but nothing ever responds.
    try (ServerSocket hangs = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Result result =
          watch("--format=npd", "--timeout=1h", "--sidecar=127.0.0.1:" + hangs.getLocalPort());

      assertThat(result.out())
          .isEqualTo("UNKNOWN: no result in time: the sidecar is hung or the machine is busy\n");
      assertThat(result.status()).isEqualTo(2);
    }
  }

  @Test
  void reportsMemberThatWasDownBeforeSidecarStarted() throws Exception {
    ProbeProcess sidecar = sidecar("http://127.0.0.1:1");
    try {
      String address = address(sidecar);
      sidecar.until("the member is reported down", () -> asked(address, "--local").status() == 2);

      Result down = watch(address, "--format=npd");
      assertThat(down.out()).startsWith("CRITICAL: 127.0.0.1:1: member down - ");
      assertThat(down.status()).isEqualTo(1);
    } finally {
      sidecar.signal("TERM");
      sidecar.await();
    }
  }

  @Test
  void printsLatestSidecarVerdictInEachFormat() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      ProbeProcess sidecar = sidecar(cluster.url(0));
      try {
        String address = address(sidecar);
        // The sidecar can produce its first verdict before its first test write completes.
        sidecar.until(
            "the sidecar has a verdict and has measured a write",
            () -> asked(address, "--format=nagios", "--local").out().contains("'m1_put'=0"));

        JsonNode report =
            new ObjectMapper().readTree(asked(address, "--format=json").out()).at("/watch");
        Result nagios = expectOk(address, "--format=nagios", "--local");
        Result text = expectOk(address);
        cluster.member(0).kill();
        sidecar.until("the member is down", () -> asked(address, "--local").status() == 2);

        assertThat(report.at("/members/0/latency/put").asLong()).isPositive();
        assertThat(report.at("/cluster/leader").asText()).isEqualTo("m1");
        assertThat(report.fieldNames())
            .toIterable()
            .containsExactly(
                "time",
                "status",
                "cluster",
                "members",
                "unwatched",
                "findings",
                "doubts",
                "peers",
                "availability",
                "certificates",
                "protection",
                "machine",
                "incidents");
        assertThat(report.at("/peers/paths").isArray()).isTrue();
        assertThat(nagios.out())
            .startsWith("OK: m1 is healthy; m1 leads in term ")
            .contains("'m1_put'=0");
        assertThat(text.text()).startsWith("OK m1 is healthy").contains("m1 leads");
      } finally {
        sidecar.signal("TERM");
        sidecar.await();
      }
    }
  }

  private ProbeProcess sidecar(String endpoint) throws IOException {
    return ProbeProcess.start(
        scratch,
        List.of(),
        "sidecar",
        "--endpoints=" + endpoint,
        "--listen=127.0.0.1:0",
        "--probe-off");
  }

  /** Waits until the sidecar listens, and returns the {@code --sidecar} option with its address. */
  private static String address(ProbeProcess sidecar) throws IOException {
    sidecar.until("the sidecar is listening", () -> LISTENS.matcher(sidecar.stderr()).find());
    Matcher found = LISTENS.matcher(sidecar.stderr());
    assertThat(found.find()).isTrue();
    return "--sidecar=" + found.group(1);
  }

  private static String[] words(String... arguments) {
    return Stream.concat(Stream.of("check"), Arrays.stream(arguments)).toArray(String[]::new);
  }

  private static Result expectOk(String... arguments) {
    return ProbeProcess.expectOk(words(arguments));
  }

  private static Result asked(String... arguments) {
    return ProbeProcess.inside(words(arguments));
  }

  /**
   * Runs the check command in a separate process. With --format=npd, the command halts the JVM at
   * its deadline, so it must not run in the test's JVM.
   */
  private Result watch(String... arguments) {
    try {
      return ProbeProcess.run(scratch, words(arguments));
    } catch (Exception failed) {
      throw new AssertionError(failed);
    }
  }
}
