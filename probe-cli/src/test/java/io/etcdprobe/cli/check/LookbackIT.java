package io.etcdprobe.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.Namespaces;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Waits;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code check} and {@code explain} say after the trouble, and about a dead member. */
class LookbackIT {

  @TempDir Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  @Nightly
  @Concurrent
  @ParameterizedTest
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void reportsAStallThatIsOverButLeavesMonitorsInThePresent(EtcdBuild build) throws Exception {
    Require.root();
    Require.programs("strace");
    try (EtcdCluster cluster = new EtcdCluster(build, data, 3)) {
      EtcdMember member = cluster.member(0);
      String endpoints = "--endpoints=" + member.url();
      cluster.lead(1);
      stallOnce(member, cluster.member(1));
      Instant stalled = Instant.now();
      awaitRecovery(cluster);

      assertThat(afterward(List.of(), "check", endpoints).text())
          .startsWith("WARNING")
          .contains("m1: disk stalls", " ago.", "slow fsync");
      assertThat(afterward(Namespaces.REMOTE, "check", endpoints).text())
          .startsWith("WARNING m1: disk stalled or etcd paused")
          .contains("of uptime", "Counters have no dates");
      // The period counts back from the start of a check, even if the check takes longer.
      long seconds = Duration.between(stalled, Instant.now()).toSeconds() + 3;
      assertThat(
              afterward(List.of(), "check", endpoints, "--since=" + seconds + "s", "--duration=15s")
                  .text())
          .startsWith("WARNING")
          .contains("m1: disk stalls");
      assertThat(ProbeProcess.expectOk("check", endpoints, "--since=2s").text())
          .contains("OK Earlier", "Note: m1: disk stalled or etcd paused");
      assertThat(ProbeProcess.expectOk("check", endpoints, "--format=nagios").out())
          .startsWith("OK");

      Path page = scratch.resolve("m1.metrics");
      try (InputStream metrics = URI.create(member.url() + "/metrics").toURL().openStream()) {
        Files.copy(metrics, page);
      }
      Result explained = ProbeProcess.inside("explain", page.toString());
      assertThat(explained.text()).startsWith("WARNING").contains("disk stalled");
      assertThat(explained.status()).isEqualTo(1);
    }
  }

  private static void stallOnce(EtcdMember member, EtcdMember leader) throws Exception {
    Process strace =
        new ProcessBuilder(
                "strace",
                "-f",
                "-qq",
                "-o",
                "/dev/null",
                "-p",
                String.valueOf(member.pid()),
                "-e",
                "trace=fdatasync",
                "-e",
                "inject=fdatasync:delay_enter=2000000")
            .start();
    try {
      Waits.await("etcd has logged a stall")
          .until(() -> {
            leader.put("key", new byte[1]);
            return Files.readString(member.log(), StandardCharsets.ISO_8859_1)
                .matches("(?s).*(slow fdatasync|sync duration).*");
          });
    } finally {
      strace.destroy();
      strace.waitFor();
    }
  }

  /** Waits until etcdctl can write through each member. */
  private static void awaitRecovery(EtcdCluster cluster) {
    for (EtcdMember member : cluster.members()) {
      Waits.await(member.name() + " accepts writes")
          .ignoreExceptions()
          .until(() -> member.ctl("put", "key", "value").contains("OK"));
    }
  }

  /** Runs a check after the trouble, and asserts that it sees no problem in the present. */
  private Result afterward(List<String> prefix, String... arguments) throws Exception {
    Result result = ProbeProcess.start(scratch, prefix, arguments).await();
    if (result.status() != 0) {
      assertThat(result.text()).containsAnyOf("It is fine now", "It may not be over");
    }
    return result;
  }

  @Concurrent
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void quotesWhyAPodExitsWhetherOrNotItEverHadData(boolean hasData) throws Exception {
    EtcdBuild.onPath().require();
    Path lib = Files.createDirectories(scratch.resolve("var/lib/etcd"));
    if (hasData) {
      Files.createDirectory(lib.resolve("member"));
    }
    Path pod =
        Files.createDirectories(
            scratch.resolve("var/log/pods/kube-system_etcd-m1_" + "0".repeat(32) + "/etcd"));
    Files.createDirectories(scratch.resolve("etc/kubernetes/pki/etcd"));
    new ProcessBuilder("etcd", "--no-such-flag")
        .redirectErrorStream(true)
        .redirectOutput(pod.resolve("0.log").toFile())
        .start()
        .waitFor();

    Result checked = onNode("check");
    Result explained = onNode("explain");

    assertThat(checked.text())
        .startsWith("CRITICAL")
        .contains(
            "Reason in its log: invalid configuration",
            "flag provided but not defined: -no-such-flag");
    assertThat(checked.out().lines()).hasSizeLessThan(24);
    assertThat(checked.status()).isEqualTo(2);
    assertThat(explained.text()).contains("invalid configuration", "-no-such-flag");
    assertThat(explained.err()).contains("/var/log/pods/kube-system_etcd-");
  }

  @Concurrent
  @Test
  void explainSaysWhatToPassOnAMachineWithoutEtcd() throws Exception {
    Files.createDirectory(scratch.resolve("var"));
    Files.createDirectory(scratch.resolve("etc"));

    Result result = onNode("explain");

    assertThat(result.errLines())
        .singleElement()
        .asString()
        .contains("nothing to read", "Pass log files");
    assertThat(result.status()).isEqualTo(3);
  }

  @Concurrent
  @Test
  void usesTheHistoryOfADeadMemberWhoseDataItCannotFind() throws Exception {
    Files.createDirectory(scratch.resolve("etc"));
    Path history = Files.createDirectories(scratch.resolve("var/history"));
    Instant now = Instant.now();
    Finding down =
        new Finding(
            "m1", Cause.MEMBER_DOWN, Severity.CRITICAL, now, "refused", List.of(), List.of());
    HistoryRecord open =
        WeekBuilder.record(
            "20261201T000000Z",
            "c1",
            false,
            List.of(new RecordedFinding(down, now.minusSeconds(40), now)),
            List.of());
    Files.write(
        history.resolve("incident-" + open.id() + ".json"),
        DocumentType.HISTORY.bytes(new History(now, List.of(), List.of(open))));

    Result checked = onNode("check", "--history=/var/history");

    assertThat(checked.text())
        .startsWith("CRITICAL m1: member down, according to the sidecar's history")
        .contains("m1: for 40s from");
    assertThat(checked.status()).isEqualTo(2);
    assertThat(onNode("explain", "--history=/var/history").text())
        .startsWith("CRITICAL m1: member down");
  }

  @Concurrent
  @Test
  void usesTheHistoryOfASingleMemberWhoseProcessIsHiddenAsInASidecarsPod() throws Exception {
    Require.root();
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      String id =
          Json.mapper()
              .readTree(cluster.member(0).ctl("endpoint", "status", "-w", "json"))
              .at("/0/Status/header/cluster_id")
              .bigIntegerValue()
              .toString(16);
      Instant then = Instant.now().minusSeconds(600);
      Finding stall =
          new Finding(
              "m1",
              Cause.DISK_STALL,
              Severity.CRITICAL,
              then,
              "fsync took 4.2s",
              List.of(),
              List.of());
      HistoryRecord past =
          WeekBuilder.record(
              "20261201T000000Z",
              id,
              true,
              List.of(new RecordedFinding(stall, then, then.plusSeconds(9))),
              List.of());
      Path history = Files.createDirectory(scratch.resolve("history"));
      Files.write(
          history.resolve("incident-" + past.id() + ".json"),
          DocumentType.HISTORY.bytes(new History(then, List.of(), List.of(past))));

      Result checked =
          ProbeProcess.start(
                  scratch,
                  Namespaces.REMOTE,
                  "check",
                  "--endpoints=" + cluster.url(0),
                  "--history=" + history,
                  "--timeout=30s",
                  "--duration=3s",
                  "--format=json")
              .await();

      assertThat(checked.out()).as(checked.text()).contains("fsync took 4.2s");
    }
  }

  @Concurrent
  @Test
  void testsTheDiskOfTheDataDirectoryBeforeItExists() throws Exception {
    Files.createDirectory(scratch.resolve("etc"));
    Path lib = Files.createDirectories(scratch.resolve("var/lib"));

    assertThat(onNode("disk", "/var/lib/typo").err()).contains("/var/lib/typo does not exist");
    // A clone under /var/lib has left its mount point here.
    String[] before = lib.toFile().list();

    Result result = onNode("disk", "/var/lib/etcd", "--pattern=fio", "--count=5");

    assertThat(result.err()).contains("Testing /var/lib, the disk for /var/lib/etcd");
    assertThat(result.out()).isNotEmpty();
    assertThat(lib.toFile().list()).containsExactlyInAnyOrder(before);
  }

  @Nightly
  @Concurrent
  @Test
  void warnsAboutAnotherMembersCrashButNotAboutItsCleanRestart() throws Exception {
    Require.root();
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      EtcdMember other = cluster.member(2);
      String endpoints = "--endpoints=" + cluster.url(0);
      cluster.lead(1);

      ProcessHandle.of(other.pid()).orElseThrow().destroy();
      Waits.await("m3 has stopped").until(() -> !other.alive());
      other.restart();
      EtcdMember.awaitHealthy(other.url());
      assertThat(afterward(List.of(), "check", endpoints).text())
          .doesNotStartWith("WARNING m3: member down");

      other.kill();
      Waits.await("m1 misses m3")
          .until(() ->
              Files.readString(cluster.member(0).log(), StandardCharsets.ISO_8859_1)
                  .matches("(?s).*unexpected EOF.*connection refused.*"));
      other.restart();
      EtcdMember.awaitHealthy(other.url());
      assertThat(afterward(List.of(), "check", endpoints).text())
          .startsWith("WARNING")
          .contains("m3: member down");
    }
  }

  @Concurrent
  @Test
  void rejectsAPeriodForAMonitor() {
    assertThat(ProbeProcess.inside("check", "--format=nagios", "--since=1h").out())
        .startsWith("UNKNOWN: --format nagios reports only the present");
  }

  /** Runs a command that sees no other process or port, and has the test's /var and /etc. */
  private Result onNode(String... arguments) throws Exception {
    Require.root();
    return ProbeProcess.start(scratch, Namespaces.node(scratch), arguments).await();
  }

  @Nightly
  @Concurrent
  @Test
  void doesNotBlameTheMemberWhosePeersHung() throws Exception {
    Require.root();
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      EtcdMember healthy = cluster.member(0);
      String endpoints = "--endpoints=" + healthy.url();
      cluster.lead(0);

      cluster.member(1).halt();
      cluster.member(2).halt();
      Waits.await("m1 has started several elections")
          .until(() ->
              Files.readString(healthy.log(), StandardCharsets.ISO_8859_1)
                  .matches("(?s).*stepped down(.*?is starting a new election){4}.*"));
      cluster.member(1).resume();
      cluster.member(2).resume();
      awaitRecovery(cluster);

      assertThat(afterward(List.of(), "check", endpoints).text())
          // The log names the peers only if they hung for long enough to lose their connections.
          .containsPattern(
              "^WARNING Leader lost \\S+ ago(, cause unknown|\\. m1: [a-z ]+, or they hung)")
          .contains("or its peers hung");
    }
  }
}
