package io.etcdprobe.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.node.NodeReport;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.Mounts;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Smoke;
import io.etcdprobe.testing.Waits;
import io.etcdprobe.watch.client.start.StoredMembers;
import io.etcdprobe.watch.history.SidecarSocket;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code check} on a real cluster, and on machines without a running etcd. */
class CheckIT {

  @TempDir Path scratch;

  /** The status is not asserted, because a busy machine has real delays. */
  @Smoke
  @Concurrent
  @Test
  void findsAndMeasuresAllMembersFromOneEndpoint() throws Exception {
    String endpoints = "--endpoints=" + EtcdCluster.shared(EtcdBuild.onPath()).url(0);
    // With less than 25s, check still ends as soon as it has a verdict.
    String[] check = {"check", "--duration=24s", "--timeout=30s", "--format=json", endpoints};
    // On a slow machine, loading the client's classes would use up that time.
    ProbeProcess.inside(check);

    Result result = ProbeProcess.inside(check);

    JsonNode report = result.json().at("/watch");
    assertThat(report.at("/members"))
        .extracting(member -> member.at("/name").asText())
        .containsExactlyInAnyOrder("m1", "m2", "m3");
    assertThat(report.at("/members")).allMatch(member -> member.at("/reachable").asBoolean());
    assertThat(report.at("/cluster/quorum").asInt()).isEqualTo(2);
    assertThat(report.at("/findings").findValuesAsText("cause")).doesNotContain("member-down");
    assertThat(result.err()).isEmpty();
  }

  @Nightly
  @ResourceLock(Concurrent.MACHINE)
  @Test
  void printsTheChecklistOfAHealthyClusterOnOneScreen() throws Exception {
    String endpoints = "--endpoints=" + EtcdCluster.shared(EtcdBuild.onPath()).url(0);

    Result result = ProbeProcess.expectOk("check", "--since=3s", endpoints);

    assertThat(result.text()).doesNotContain("while requests are slow");
    assertThat(result.out()).startsWith("OK  ");
    assertThat(result.text())
        .contains("OK Quorum 3 of 3 members up", "steal on this node", "OK Network round trip ");
    assertThat(result.out().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    assertThat(result.err()).isEmpty();
  }

  @Concurrent
  @ParameterizedTest
  @CsvSource({"a.html,<h3", "a.json,etcd-probe/check/v1"})
  void choosesOutputFormatFromTheFileExtension(String name, String expected) throws Exception {
    EtcdBuild.onPath().require();
    Path file = scratch.resolve(name);

    ProbeProcess.inside(
        "check",
        "--endpoints=" + EtcdCluster.shared(EtcdBuild.onPath()).url(0),
        "--output=" + file);

    assertThat(file).content().contains(expected, "m1");
  }

  @Test
  void leavesNoOutputFileWhenThereIsNoResult() {
    Path file = scratch.resolve("a.html");

    Result result = ProbeProcess.inside("check", "--endpoints=127.0.0.1:1", "--output=" + file);

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.errLines()).hasSize(1);
    assertThat(file).doesNotExist();
  }

  @Nightly
  @Concurrent
  @Test
  void checksMachineWithoutEtcdAndLeavesNoFiles() throws Exception {
    Path varLib = Files.createDirectory(scratch.resolve("lib"));
    // A clone under /var/lib leaves its mount point here.
    onEmptyMachine(varLib, "--version");
    String[] before = varLib.toFile().list();

    Result result = onEmptyMachine(varLib, "check");

    assertThat(result.text())
        .contains(
            "No etcd found", "/var/lib", " Disk ", " File system ", " CPU ", " Clock ", "Next");
    assertThat(result.out())
        .startsWith(List.of("OK", "WARNING", "CRITICAL", "UNKNOWN").get(result.status()) + "  ");
    assertThat(result.out().lines()).hasSizeLessThan(24);
    assertThat(result.err()).isEmpty();
    assertThat(varLib.toFile().list()).containsExactlyInAnyOrder(before);
  }

  @Concurrent
  @Test
  void reportsUnknownToNagiosOnMachineWithoutEtcd() throws Exception {
    Result result =
        onEmptyMachine(Files.createDirectory(scratch.resolve("lib")), "check", "--format=nagios");

    assertThat(result.out()).startsWith("UNKNOWN: no etcd found on this machine");
    assertThat(result.status()).isEqualTo(3);
  }

  @Concurrent
  @Test
  void reportsAMemberThatHasStopped() throws Exception {
    EtcdBuild.onPath().require();
    Path varLib = Files.createDirectory(scratch.resolve("lib"));
    Path etcd = Files.createDirectory(varLib.resolve("etcd"));
    try (EtcdCluster cluster = new EtcdCluster(etcd, 1)) {
      cluster.member(0).kill();
      Files.move(etcd.resolve("m1"), etcd.resolve("default"));

      Result result = onEmptyMachine(varLib, "check");

      assertThat(result.out())
          .startsWith("CRITICAL  etcd is not running on this node")
          .contains("journalctl");
      assertThat(result.status()).isEqualTo(2);
    }
  }

  @AllVersions
  @Concurrent
  @ParameterizedTest
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void checksTheOtherMembersWhenTheLocalOneHasStopped(EtcdBuild build) throws Exception {
    Path varLib = Files.createDirectory(scratch.resolve("lib"));
    Path etcd = Files.createDirectory(varLib.resolve("etcd"));
    try (EtcdCluster cluster = new EtcdCluster(build, etcd, 3)) {
      Waits.await("the database lists all members")
          .until(() -> StoredMembers.clientUrls(etcd.resolve("m1")).size() == 3);
      cluster.member(0).kill();
      Files.move(etcd.resolve("m1"), etcd.resolve("default"));

      Result result = inNamespaces("--mount", varLib, "check", "--verbose");

      assertThat(result.text()).contains("m1: member down", "(stopped on this node)", "2 of 3");
      assertThat(result.status()).isIn(1, 2);
    }
  }

  @Nightly
  @Concurrent
  @Test
  void looksBackWhenTheStoppedMemberReturnsDuringTheCheck() throws Exception {
    Path varLib = Files.createDirectory(scratch.resolve("lib"));
    Path stopped = Files.createDirectories(varLib.resolve("etcd/default/member/snap"));
    Files.createDirectory(stopped.resolveSibling("wal"));
    Path data = Files.createDirectory(scratch.resolve("data"));
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      Path running = cluster.member(0).data();
      Waits.await("the database lists all members")
          .until(() -> StoredMembers.clientUrls(running).size() == 3);
      // The check finds this data without a process, and then a member that responds.
      Files.copy(running.resolve("member/snap/db"), stopped.resolve("db"));

      Result result = inNamespaces("--mount", varLib, "check", "--format=json");

      assertThat(result.json().path("earlier").isObject()).as(result.out()).isTrue();
    }
  }

  @Nightly
  @Concurrent
  @Test
  void reportsThatTheStoppedLocalMemberWasRemoved() throws Exception {
    Path varLib = Files.createDirectory(scratch.resolve("lib"));
    Path etcd = Files.createDirectory(varLib.resolve("etcd"));
    try (EtcdCluster cluster = new EtcdCluster(etcd, 3, "--strict-reconfig-check=false")) {
      Waits.await("the database lists all members")
          .until(() -> StoredMembers.clientUrls(etcd.resolve("m1")).size() == 3);
      String id = cluster.member(0).id();
      cluster.lead(1);
      cluster.member(0).kill();
      cluster.member(1).ctl("member", "remove", id);
      Files.move(etcd.resolve("m1"), etcd.resolve("default"));

      Result result = inNamespaces("--mount", varLib, "check", "--verbose");

      assertThat(result.text())
          .contains("removed from the cluster, which no longer lists its ID")
          .doesNotContain("connection refused");
      assertThat(result.status()).isIn(1, 2);
    }
  }

  @Nightly
  @Concurrent
  @Test
  void findsTheOtherMembersInTheFlagsWhenTheDatabaseIsDamaged() throws Exception {
    Require.root();
    Path etcd = Files.createDirectories(scratch.resolve("lib/etcd"));
    try (EtcdCluster cluster = new EtcdCluster(etcd, 3)) {
      EtcdMember local = cluster.member(0);
      local.kill();
      Files.move(etcd.resolve("m1"), etcd.resolve("default"));
      Files.write(etcd.resolve("default/member/snap/db"), new byte[100]);
      Files.writeString(
          Files.createDirectory(scratch.resolve("default")).resolve("etcd"),
          "ETCD_NAME=m1\nETCD_INITIAL_CLUSTER=" + local.flag("--initial-cluster") + "\n");

      Result result =
          afterMounts(
              "--mount",
              Mounts.over("/var/lib", "--bind \"$0\"/lib")
                  + " && mount --bind \"$0\"/default /etc/default",
              scratch,
              "check",
              "--verbose");

      assertThat(result.text()).contains("m1: member down", "(stopped on this node)", "2 of 3");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void usesASlowSidecarAndTheLogWhenTheLocalMemberHasStopped() throws Exception {
    Require.root();
    Path etcd = Files.createDirectories(scratch.resolve("lib/etcd"));
    Path history = scratch.resolve("history");
    Path slow = Files.createDirectory(scratch.resolve("slow"));
    try (EtcdCluster cluster = new EtcdCluster(etcd, 3);
        ServerSocketChannel relay = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      Waits.await("the database lists all members")
          .until(() -> StoredMembers.clientUrls(etcd.resolve("m1")).size() == 3);
      Files.writeString(
          Files.createDirectory(scratch.resolve("default")).resolve("etcd"),
          "ETCD_NAME=m1\nETCD_LISTEN_CLIENT_URLS=" + cluster.url(0) + "\n");
      ProbeProcess sidecar =
          ProbeProcess.start(
              scratch,
              List.of(),
              "sidecar",
              "--listen=off",
              "--endpoints=" + cluster.url(0),
              "--history=" + history);
      try {
        sidecar.until("it knows the members", () -> Files.exists(history.resolve("members")));
        cluster.member(0).kill();
        Files.move(etcd.resolve("m1"), etcd.resolve("default"));
        sidecar.until(
            "it has confirmed that m1 is down",
            () ->
                NodeReport.parse(SidecarSocket.ask(history, Duration.ofMinutes(1)).get())
                    .filter(each -> each.state() == NodeReport.State.SETTLED)
                    .filter(each -> each.has(Cause.MEMBER_DOWN))
                    .isPresent());
        relay.bind(UnixDomainSocketAddress.of(slow.resolve("socket")));
        Thread.ofVirtual().start(() -> relayLate(relay, history));

        Result result =
            afterMounts(
                "--mount",
                Mounts.over("/var/lib", "--bind \"$0\"/lib")
                    + " && mount --bind \"$0\"/default /etc/default",
                scratch,
                "check",
                "--verbose",
                "--history=" + slow);

        assertThat(result.text())
            .contains("m1: member down", "(stopped on this node) through this node's sidecar")
            .contains(" Log ");
      } finally {
        sidecar.signal("KILL");
        sidecar.await();
      }
    }
  }

  /** Passes on a sidecar's responses after the time for which {@code check} waits at first. */
  private static void relayLate(ServerSocketChannel relay, Path history) {
    Executor late = CompletableFuture.delayedExecutor(4, TimeUnit.SECONDS);
    while (relay.isOpen()) {
      try (SocketChannel client = relay.accept()) {
        client.write(
            SidecarSocket.ask(history, Duration.ofMinutes(1))
                .thenApplyAsync(ByteBuffer::wrap, late)
                .join());
      } catch (IOException | CompletionException ended) {
        // The command or the test has ended.
      }
    }
  }

  @Concurrent
  @Test
  void reportsTheFullVolumeOfAStoppedSingleMember() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(scratch, 1)) {
      Waits.await("the database lists the member")
          .until(() -> StoredMembers.clientUrls(scratch.resolve("m1")).size() == 1);
      cluster.member(0).kill();

      Result result =
          afterMounts(
              "--net",
              Mounts.over("/var/lib", "-t tmpfs -o size=1m full")
                  + " && mkdir -p /var/lib/etcd/default/member"
                  + " && cp -r \"$0\"/m1/member/snap /var/lib/etcd/default/member",
              scratch,
              "check");

      assertThat(result.text())
          .contains("only member is down", "CRITICAL File system", "All reads and writes fail")
          .doesNotContain("other members");
    }
  }

  /** The README tells users both halves of this. */
  @Concurrent
  @Test
  void reportsAMemberAboveItsQuotaWithoutTriggeringTheAlarm() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(scratch, 1)) {
      EtcdMember member = cluster.member(0);
      member.put("large", new byte[500_000]);
      member.ctl("defrag");
      member.kill();
      member.restart("--quota-backend-bytes=100000");
      EtcdMember.awaitHealthy(member.url());
      String endpoints = "--endpoints=" + member.url();

      assertThat(ProbeProcess.inside("check", endpoints, "--duration=5s").text())
          .contains("quota")
          .doesNotStartWith("OK");
      assertThat(member.ctl("alarm", "list")).doesNotContain("NOSPACE");
    }
  }

  @Test
  void findsNoMembersInATruncatedEtcdDatabaseFile() throws Exception {
    Files.write(
        Files.createDirectories(scratch.resolve("member/snap")).resolve("db"), new byte[100]);

    assertThat(StoredMembers.clientUrls(scratch)).isEmpty();
  }

  /**
   * Runs a command in Linux namespaces, so that it sees no other processes and no listening ports.
   * The directory {@code varLib} is mounted at /var/lib.
   */
  private Result onEmptyMachine(Path varLib, String... arguments) throws Exception {
    return inNamespaces("--net", varLib, arguments);
  }

  private Result inNamespaces(String namespace, Path varLib, String... arguments) throws Exception {
    return afterMounts(namespace, Mounts.over("/var/lib", "--bind \"$0\""), varLib, arguments);
  }

  /** Runs a command after a script, in which {@code $0} is the given directory. */
  private Result afterMounts(String namespace, String script, Path directory, String... arguments)
      throws Exception {
    Require.root();
    List<String> machine =
        List.of(
            "unshare",
            "--pid",
            namespace,
            "--fork",
            "--kill-child",
            "--mount-proc",
            "sh",
            "-c",
            script + " && exec \"$@\"",
            directory.toString());
    return ProbeProcess.start(scratch, machine, arguments).await();
  }

  @Concurrent
  @Test
  void reportsTheStoppedLocalMemberAtAGivenEndpoint() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(scratch, 1)) {
      Waits.await("the database lists the member")
          .until(() -> StoredMembers.clientUrls(scratch.resolve("m1")).size() == 1);
      cluster.member(0).kill();

      Result result =
          afterMounts(
              "--net",
              Mounts.over("/var/lib", "-t tmpfs data")
                  + " && mkdir -p /var/lib/etcd/default/member"
                  + " && cp -r \"$0\"/m1/member/snap /var/lib/etcd/default/member",
              scratch,
              "check",
              "--endpoints=127.0.0.1:2379");

      assertThat(result.text()).contains("only member is down");
      assertThat(result.status()).isEqualTo(2);
    }
  }
}
