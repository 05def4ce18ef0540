package io.etcdprobe.cli.defrag;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.Tmux;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code defrag} on real clusters. */
class DefragIT {

  private static final String QUOTA = "--quota-backend-bytes=4000000";

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  private ProbeProcess start(EtcdCluster cluster, String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of("defrag", "--endpoints", cluster.url(0)));
    all.addAll(List.of(words));
    return ProbeProcess.start(data, List.of(), all.toArray(String[]::new));
  }

  private static long inUse(EtcdMember member) throws Exception {
    String status = member.ctl("endpoint", "status", "--write-out=json");
    return new ObjectMapper().readTree(status).at("/0/Status/dbSizeInUse").asLong();
  }

  /** Writes 5 MB, and then lowers the quota so that etcd raises NOSPACE. */
  private static void fill(EtcdCluster cluster, IntFunction<String> key) throws Exception {
    EtcdMember first = cluster.member(0);
    for (int i = 0; i < 25; i++) {
      first.put(key.apply(i), new byte[200_000]);
    }
    for (EtcdMember member : cluster.members()) {
      member.kill();
      member.restart(QUOTA);
    }
    await("the alarm")
        .ignoreExceptions()
        .untilAsserted(() -> {
          assertThatIOException().isThrownBy(() -> first.put("refused", new byte[0]));
          assertThat(first.ctl("alarm", "list")).contains("NOSPACE");
        });
  }

  @Nightly
  @Test
  void pausesNoMemberBetweenThePausesOfAnother() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3, "--quota-backend-bytes=30000000")) {
      cluster.lead(1);
      EtcdMember m1 = cluster.member(0);
      for (int i = 0; i < 25; i++) {
        m1.put("rewritten", new byte[200_000]);
      }
      m1.ctl("compact", "--physical", "26");
      await("the pages are free")
          .until(() -> !m1.ctl("put", "a", "b").isEmpty() && inUse(m1) < 1_000_000);
      String loop = "while sleep 6; do kill -STOP $0; sleep 1.2; kill -CONT $0; done";
      Process pauses = new ProcessBuilder("sh", "-c", loop, "" + cluster.member(2).pid()).start();
      try {
        Result result = start(cluster, "--yes", "--history=off").await();

        assertThat(result.status()).as("%s", result).isEqualTo(2);
        assertThat(result.err()).doesNotContain("m1: defragmenting", "m2: defragmenting");
      } finally {
        pauses.destroyForcibly();
      }
    }
  }

  @Test
  void changesNothingWithoutAConfirmation() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      EtcdMember m1 = cluster.member(0);
      m1.ctl("put", "kept", "value");
      fill(cluster, _ -> "rewritten");

      Result result = start(cluster, "--compact", "--timeout=30s").await();

      assertThat(result.status()).as("%s", result).isEqualTo(3);
      assertThat(result.text()).contains("--yes");
      assertThat(m1.ctl("get", "kept", "--rev=2")).contains("value");
      assertThat(m1.ctl("alarm", "list")).contains("NOSPACE");
    }
  }

  @Nightly
  @Concurrent
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void clearsNospaceAndCompactsOnlyAfterAConfirmation(EtcdBuild build) throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(build, data, 3)) {
      EtcdMember m1 = cluster.member(0);
      m1.ctl("put", "kept", "value");
      fill(cluster, _ -> "rewritten");

      Result uncompacted = start(cluster, "--dry-run").await();
      Result unconfirmed = start(cluster, "--compact").await();
      assertThat(uncompacted.status()).as(uncompacted.out()).isEqualTo(2);
      assertThat(uncompacted.text()).contains("defrag --compact");
      assertThat(unconfirmed.status()).isEqualTo(3);
      assertThat(unconfirmed.text()).contains("Nothing was changed", "add --yes");
      assertThat(m1.ctl("get", "kept", "--rev=2")).contains("value");

      Result fixed = start(cluster, "--compact", "--yes").await();
      assertThat(fixed.status()).as(fixed.out()).isZero();
      assertThat(fixed.text())
          .contains("Writes work again", "moved the leadership", "--auto-compaction-retention");
      // This comes before the writes, which leave free pages if they are committed one by one.
      assertThat(start(cluster, "--yes").await().out()).startsWith("OK  Nothing to do");
      for (EtcdMember member : cluster.members()) {
        member.put("after", new byte[100_000]);
      }
      assertThat(m1.ctl("alarm", "list")).isBlank();
      assertThat(m1.ctl("get", "kept")).contains("value");
    }
  }

  @Nightly
  @Test
  void stopsBeforeTheNextMemberOnCtrlCOrWhenAMemberIsDown() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3, QUOTA)) {
      EtcdMember m1 = cluster.member(0);
      cluster.lead(0);
      for (int i = 0; i < 20; i++) {
        m1.put("rewritten", new byte[100_000]);
      }
      m1.ctl("compact", "--physical", "21");
      await("the freed space shows")
          .untilAsserted(() -> {
            m1.ctl("put", "small", "1");
            assertThat(inUse(m1)).isLessThan(1_000_000);
          });

      ProbeProcess interrupted = start(cluster, "--yes");
      interrupted.until("the hold is taken", () -> !m1.ctl("get", "etcd-probe/hold").isBlank());
      interrupted.signal("INT");
      assertThat(interrupted.await().out()).startsWith("UNKNOWN  Interrupted.");
      assertThat(m1.ctl("get", "etcd-probe/hold")).isBlank();

      ProbeProcess losing = start(cluster, "--yes", "--format=json");
      losing.until("a member is done", () -> losing.stderr().matches("(?s).*\\[1/.* to .* in .*"));
      cluster.member(2).kill();
      JsonNode stopped = new ObjectMapper().readTree(losing.await().out());
      assertThat(stopped.at("/status").asText()).as("%s", stopped).isEqualTo("critical");
      assertThat(stopped.findValuesAsText("action")).startsWith("done").endsWith("planned");
      assertThat(m1.ctl("get", "etcd-probe/hold")).isBlank();
    }
  }

  @Nightly
  @Concurrent
  @Test
  void needsTheRootRoleAndKeepsTheAlarmIfCurrentKeysFillTheDatabase() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      EtcdMember m1 = cluster.member(0);
      fill(cluster, i -> "key" + i);
      for (String command :
          List.of("user add root:secret", "user add plain:secret", "auth enable")) {
        m1.ctl(command.split(" ", -1));
      }
      String login = "--password-file=" + Files.writeString(data.resolve("password"), "secret");

      Result denied = start(cluster, "--compact", "--yes", "--user=plain", login).await();
      assertThat(denied.status()).isEqualTo(3);
      assertThat(denied.errLines().getLast()).contains("nothing was changed", "root role");
      assertThat(m1.ctl("--user=root:secret", "get", "key0", "--rev=2", "--keys-only"))
          .contains("key0");

      Result full = start(cluster, "--compact", "--yes", "--user=root", login).await();
      assertThat(full.status()).as(full.out()).isEqualTo(2);
      assertThat(full.text()).contains("Current keys fill", "top");
      assertThat(m1.ctl("--user=root:secret", "alarm", "list")).contains("NOSPACE");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void asksOnATerminalAndWarnsBeforePausingTheOnlyMember() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      fill(cluster, _ -> "rewritten");
      try (Tmux terminal = new Tmux(data, "defrag", "--compact", "--endpoints", cluster.url(0))) {
        assertThat(terminal.awaitText("Continue? [y/N]")).contains("only voting member");

        terminal.press("y");
        terminal.press("Enter");

        assertThat(terminal.awaitText("exit status"))
            .contains("OK  Writes work again", "exit status 0");
      }
      cluster.member(0).put("after", new byte[100_000]);
    }
  }

  @Concurrent
  @Test
  void skipsAMemberWhoseDiskItCannotSeeUnlessTheUserAcceptsThat() throws Exception {
    Require.root();
    Require.programs("unshare");
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      fill(cluster, _ -> "rewritten");
      List<String> elsewhere = List.of("unshare", "--pid", "--fork", "--mount-proc");
      String command =
          "defrag --compact --yes --dry-run --format=json --timeout=30s --endpoints="
              + cluster.url(0);

      Result skipped = ProbeProcess.start(data, elsewhere, command.split(" ")).await();
      Result accepted =
          ProbeProcess.start(data, elsewhere, (command + " --assume-space").split(" ")).await();

      assertThat(new ObjectMapper().readTree(skipped.out()).findValuesAsText("action"))
          .containsExactly("unchecked");
      assertThat(new ObjectMapper().readTree(accepted.out()).findValuesAsText("action"))
          .containsExactly("planned");
    }
  }
}
