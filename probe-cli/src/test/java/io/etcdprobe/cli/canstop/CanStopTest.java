package io.etcdprobe.cli.canstop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.FullTier;
import io.etcdprobe.testing.HighPriority;
import io.etcdprobe.testing.MemoryDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code can-stop} on real clusters. */
@HighPriority
class CanStopTest {

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  private static Result ask(EtcdCluster cluster, String... words) {
    List<String> all = new ArrayList<>(List.of("can-stop", "--endpoints", cluster.endpoints()));
    all.addAll(List.of(words));
    return ProbeProcess.inside(all.toArray(String[]::new));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#ofTier")
  void shouldTellTheLeaderFromAFollower(EtcdBuild build) throws Exception {
    EtcdCluster cluster = EtcdCluster.shared(build);

    JsonNode first = new ObjectMapper().readTree(ask(cluster, "m1", "--format=json").out());

    assertThat(first.at("/schema").asText()).isEqualTo("etcd-probe/can-stop/v1");
    assertThat(first.at("/member").asText()).isEqualTo("m1");
    boolean leads = first.at("/verdict").asText().equals("yes-but");
    assertThat(first.at("/reasons/0/text").asText())
        .isEqualTo(leads ? "it leads" : "2 of 3 voting members go on, and 2 are needed");
    assertThat(first.at("/successor").asText()).matches(leads ? "m[23]" : "null");
  }

  @Test
  void shouldLetOneCallerStopOneMember() throws Exception {
    EtcdCluster cluster = EtcdCluster.shared(EtcdBuild.onPath());

    Result first = ask(cluster, "m1", "--hold=5m", "--holder=first");
    Result second = ask(cluster, "m2");
    Result refused = ask(cluster, "--release", "--holder=second");
    Result released = ask(cluster, "--release", "--holder=first");

    assertThat(first.status()).as(first.out()).isIn(0, 1);
    assertThat(second.status()).isEqualTo(2);
    assertThat(second.out()).startsWith("no: m2: first may stop m1 until 20");
    assertThat(refused.status()).isEqualTo(2);
    assertThat(released.out()).isEqualTo("released: any member may be stopped again\n");
  }

  @FullTier("real clusters of their own")
  @Test
  void shouldWaitUntilTheOtherMemberIsBackAndKeepTheSecondCallerOut() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      cluster.member(2).kill();
      Result down = ask(cluster, "m2");
      assertThat(down.status()).isEqualTo(2);
      assertThat(down.out())
          .isEqualTo(
              "no: m2: 1 of 3 voting members would go on, and 2 are needed: m3 does not answer\n");

      ProbeProcess waits =
          ProbeProcess.start(
              data,
              List.of(),
              "can-stop",
              "m2",
              "--wait=1m",
              "--hold=5m",
              "--holder=first",
              "--endpoints",
              cluster.endpoints());
      waits.until("it waits", () -> waits.said().contains("waiting: no: m2: 1 of 3"));
      cluster.member(2).restart();
      Result back = waits.await();
      assertThat(back.status()).as(back.out()).isIn(0, 1);

      Result second = ask(cluster, "m1", "--hold=5m", "--holder=second");
      assertThat(second.status()).isEqualTo(2);
      assertThat(second.out()).contains("first may stop m2 until 20");
      assertThat(ask(cluster, "m2", "--hold=5m", "--holder=first").status()).isIn(0, 1);
      assertThat(ask(cluster, "--release", "--holder=first").out())
          .isEqualTo("released: any member may be stopped again\n");
      assertThat(ask(cluster, "m1").status()).isIn(0, 1);
    }
  }

  @FullTier("a sidecar and two rounds of a fleet")
  @Test
  void shouldAnswerFromASidecarAndForManyClusters() throws Exception {
    EtcdCluster cluster = EtcdCluster.shared(EtcdBuild.onPath());
    int port = FreePorts.one();
    ProbeProcess sidecar =
        ProbeProcess.start(
            data,
            List.of(),
            "sidecar",
            "--listen=127.0.0.1:" + port,
            "--endpoints=" + cluster.url(1));
    sidecar.until("it listens", () -> sidecar.said().contains("127.0.0.1:" + port));
    sidecar.until("it judged", () -> sidecar(port, "--for=restart").status() < 3);
    Result own = sidecar(port, "--wait=20s");
    assertThat(own.status()).as(own.err()).isIn(0, 1);
    assertThat(own.out()).matches("yes(, but)?: m2: .*\\R");
    assertThat(sidecar(port, "m7").err()).contains("'m7' is no member; the cluster has m1, m2, m3");
    sidecar.signal("TERM");
    sidecar.await();

    Path file = data.resolve("fleet.yaml");
    Files.writeString(
        file,
        "clusters:\n  - {name: one, endpoints: '%s'}\n  - {name: gone, endpoints: '127.0.0.1:1'}\n"
            .formatted(cluster.endpoints()));
    Result fleet = ProbeProcess.inside("can-stop", "--fleet=" + file);
    assertThat(fleet.status()).isZero();
    assertThat(fleet.out().lines())
        .satisfiesExactly(
            heading -> assertThat(heading).matches("cluster  member +answer +reason"),
            gone -> assertThat(gone).matches("gone +\\S+ +(unknown|no) .*"),
            first -> assertThat(first).matches("one +m1 +yes.*"),
            second -> assertThat(second).matches("one +m2 +yes.*"),
            third -> assertThat(third).matches("one +m3 +yes.*"));
  }

  private static Result sidecar(int port, String... words) {
    List<String> all = new ArrayList<>(List.of("can-stop", "--sidecar=http://127.0.0.1:" + port));
    all.addAll(List.of(words));
    return ProbeProcess.inside(all.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--for=drain|--for: 'drain' is not known; give restart, reboot, defrag, remove or",
        "--for=upgrade=4|--for: '4' is no version",
        "--hold=1s|--hold: give 30s to 1d",
        "--hold=1m --release|--hold and --release exclude each other",
        "--holder= --hold=1m|--holder is empty",
        "--wait=5|'5' has no unit",
        "--sidecar=a:1 --hold=1m|--hold has no effect with --sidecar; leave out one of them",
        "--fleet=f --endpoints=a:1|--endpoints has no effect with --fleet",
        "--fleet=f|--fleet lists all members; leave out m1",
        "--endpoints=ftp://a:1|is not like https://10.0.0.1:2379"
      })
  void shouldRefuseInOneLine(String options, String reason) {
    List<String> words = new ArrayList<>(List.of("can-stop", "m1"));
    words.addAll(List.of(options.split(" ", -1)));

    Result result = ProbeProcess.inside(words.toArray(String[]::new));

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.errLines()).hasSize(1);
    assertThat(result.err()).startsWith("etcd-probe: ").contains(reason);
  }

  @Test
  void shouldSayWhereThereIsNothingToAsk() {
    Result closed = sidecar(1);
    Result missing = ProbeProcess.inside("can-stop", "--fleet=no-such-folder/clusters.yaml");

    assertThat(closed.status()).isEqualTo(3);
    assertThat(closed.errLines()).hasSize(1);
    assertThat(closed.err()).contains("no sidecar listens there");
    assertThat(missing.status()).isEqualTo(3);
    assertThat(missing.errLines()).hasSize(1);
    assertThat(missing.err()).contains("no-such-folder/clusters.yaml");
  }
}
