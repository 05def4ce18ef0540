package io.etcdprobe.cli.check;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Stops members cleanly, and then asks every node, without a sidecar. */
@Nightly
class LostQuorumIT {

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  static Stream<Arguments> orders() throws Exception {
    return EtcdBuild.all().stream()
        .flatMap(build -> Stream.of(1, 2).map(first -> Arguments.of(build, first)));
  }

  @Concurrent
  @ParameterizedTest
  @MethodSource("orders")
  void everyNodeReportsTheLostQuorum(EtcdBuild build, int startsFirst) throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(build, data, 3)) {
      EtcdMember survivor = cluster.member(0);
      // A stop within 2s of the first election would count as a part of the first start.
      cluster.member(0).ctl("lease", "grant", "2");
      await("the cluster has run for a while")
          .until(() -> survivor.ctl("lease", "list").contains("found 0"));
      stop(cluster.member(1));
      awaitFailedProbe(survivor);
      stop(cluster.member(2));
      awaitFailedProbe(survivor);
      awaitFailedProbe(survivor);
      start(cluster.member(startsFirst));
      awaitFailedProbe(cluster.member(startsFirst));
      start(cluster.member(3 - startsFirst));

      for (EtcdMember member : cluster.members()) {
        assertThat(harm(member)).as(member.name()).startsWith("no-quorum");
      }
      // The log of the member that came back first shows that the other one was still missing.
      String log = cluster.member(startsFirst).log().toString();
      assertThat(ProbeProcess.inside("explain", log).status()).isNotZero();
    }
  }

  @Concurrent
  @ParameterizedTest
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void noNodeTakesAQuickRollingRestartForOne(EtcdBuild build) throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(build, data, 3)) {
      for (int round = 0; round < 2; round++) {
        for (EtcdMember member : cluster.members()) {
          stop(member);
          start(member);
        }
      }

      for (EtcdMember member : cluster.members()) {
        assertThat(harm(member)).as(member.name()).doesNotContain("no-quorum");
      }
    }
  }

  private static List<String> harm(EtcdMember node) throws IOException {
    JsonNode result =
        ProbeProcess.inside("check", "--endpoints=" + node.url(), "--format=json").json();
    return result
        .requiredAt("/earlier/incidents")
        .valueStream()
        .map(incident -> incident.at("/harm/kind").asText())
        .toList();
  }

  private static void stop(EtcdMember member) {
    ProcessHandle.of(member.pid()).orElseThrow().destroy();
    await(member.name() + " has exited").until(() -> !member.alive());
  }

  private static void start(EtcdMember member) throws Exception {
    member.restart();
    EtcdMember.awaitHealthy(member.url());
  }

  /** Waits for the next line about a missing peer. etcd logs one every 5s. */
  private static void awaitFailedProbe(EtcdMember member) throws IOException {
    long before = failedProbes(member);
    await(member.name() + " has probed its peers").until(() -> failedProbes(member) > before + 1);
  }

  private static long failedProbes(EtcdMember member) throws IOException {
    return Files.readAllLines(member.log(), StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.contains("prober detected") || line.contains("health check for peer"))
        .count();
  }
}
