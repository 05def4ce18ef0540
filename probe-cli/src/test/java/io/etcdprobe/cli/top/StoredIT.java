package io.etcdprobe.cli.top;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FailureRecordings;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what {@code top} and {@code check} say about a real member that fills up. */
@FailureRecordings.Off
class StoredIT {
  private static final byte[] VALUE = "private ".repeat(5000).getBytes(StandardCharsets.US_ASCII);

  @TempDir(factory = MemoryDirectory.class)
  Path directory;

  private EtcdMember start(EtcdBuild build, int quotaMegabytes) throws Exception {
    build.require();
    EtcdMember member =
        EtcdMember.launch(build, directory, "--quota-backend-bytes=" + quotaMegabytes + "000000");
    EtcdMember.awaitHealthy(member.url());
    return member;
  }

  /** Writes until the member raises NOSPACE. */
  private static void fill(EtcdMember member, IntFunction<String> key) throws Exception {
    try {
      for (int i = 0; ; i++) {
        member.put(key.apply(i), VALUE);
      }
    } catch (IOException full) {
      assertThat(member.ctl("alarm", "list")).contains("NOSPACE");
    }
  }

  /** Runs a command, and joins its wrapped lines. */
  private static String run(EtcdMember member, String command, String option) {
    Result result = ProbeProcess.inside(command, option, "--endpoints=" + member.url());
    assertThat(result.out().lines()).as(result.text()).hasSizeLessThan(24);
    assertThat(result.text()).doesNotContain("private");
    return result.text().replaceAll("\\\\?\\s+", " ").replaceAll(" +", " ");
  }

  /** Runs check, and returns one finding as JSON. A busy machine may cause other findings too. */
  private static String finding(EtcdMember member, String cause) {
    Result result =
        ProbeProcess.inside(
            "check", "--since=0s", "--timeout=10s", "--format=json", "--endpoints=" + member.url());
    try {
      for (JsonNode finding : new ObjectMapper().readTree(result.out()).at("/watch/findings")) {
        if (finding.at("/cause").asText().equals(cause)) {
          return finding.toString();
        }
      }
    } catch (IOException notJson) {
      throw new AssertionError(result.text(), notJson);
    }
    throw new AssertionError(result.text());
  }

  private static JsonNode stored(EtcdMember member) throws IOException {
    Result result =
        ProbeProcess.inside(
            "top", "--scan-time=5m", "--format=json", "--endpoints=" + member.url());
    assertThat(result.status()).as(result.text()).isZero();
    return new ObjectMapper().readTree(result.out());
  }

  @AllVersions
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void tellsLiveDataFromHistoryAndFreeSpace(EtcdBuild build) throws Exception {
    try (EtcdMember member = start(build, 10)) {
      member.put("/registry/namespaces/kube-system", new byte[10]);
      member.put("/registry/secrets/shop/private-key", new byte[10]);
      fill(member, i -> "/registry/events/shop/web." + i);
      JsonNode full = stored(member);

      assertThat(full.at("/database/live_bytes").asLong()).isGreaterThan(8_000_000);
      assertThat(full.at("/stored/read_keys")).isEqualTo(full.at("/stored/keys"));
      assertThat(run(member, "top", "--timeout=30s"))
          .startsWith("Largest prefix: events/shop/* (")
          .containsSubsequence(" del ", "--prefix /registry/events/shop/ ", "defrag --compact");

      member.ctl("del", "--prefix", "/registry/events/shop/");

      assertThat(run(member, "top", "--timeout=30s"))
          .startsWith("Old revisions are the largest part")
          .contains(" 1 secrets/shop/*", "defrag --compact")
          .doesNotContain(" del ");

      member.ctl("compact", "--physical", stored(member).at("/stored/revision").asText());
      member.ctl("del", "/registry/secrets/shop/private-key");

      await("the free space shows")
          .untilAsserted(() -> {
            // The size in use needs a few commits. A new role causes one, even during the alarm.
            member.ctl("role", "add", UUID.randomUUID().toString());
            assertThat(run(member, "top", "--timeout=30s"))
                .startsWith("Free space is the largest part")
                .contains("etcd-probe defrag")
                .doesNotContain("--compact");
          });
    }
  }

  @Nightly
  @Test
  void checkAdvisesALargerQuotaForOtherLiveData() throws Exception {
    try (EtcdMember member = start(EtcdBuild.onPath(), 10)) {
      fill(member, i -> "/jobs/done/" + i);

      assertThat(finding(member, "alarm"))
          .contains("of live data (100% in /jobs/done/*)", "--quota-backend-bytes")
          .doesNotContain("\"del\"", "--compact", "\"top\"", "each member");
      assertThat(run(member, "top", "--timeout=30s"))
          .contains("--quota-backend-bytes")
          .doesNotContain("each member");
    }
  }

  @Nightly
  @Test
  void checkReportsAFloodMinutesBeforeItFillsTheDatabase() throws Exception {
    try (EtcdMember member = start(EtcdBuild.onPath(), 300)) {
      CompletableFuture<String> check =
          CompletableFuture.supplyAsync(() -> finding(member, "quota"));
      long start = System.nanoTime();
      for (int written = 0; !check.isDone(); written++) {
        // This sleep only limits the write rate to 1 MB per second.
        Thread.sleep(Math.max(0, written * 40L - (System.nanoTime() - start) / 1_000_000));
        member.put("/locks/" + written % 4, VALUE);
      }

      assertThat(check.get())
          .contains("warning", "will be full in", "\"top\"")
          .contains("\"defrag\",\"--compact\"");
    }
  }

  @Nightly
  @Test
  void startsAgainAfterACompaction() throws Exception {
    try (EtcdMember member = start(EtcdBuild.onPath(), 300)) {
      for (int i = 0; i < 60; i++) {
        member.put("/blobs/" + i, new byte[1_000_000]);
      }
      CompletableFuture<Result> top =
          CompletableFuture.supplyAsync(
              () -> ProbeProcess.inside("top", "--scan-time=5m", "--endpoints=" + member.url()));
      await("the count has started").until(() -> top.isDone() || sentBytes(member) > 1e6);
      member.put("/blobs/60", new byte[1]);
      member.ctl("compact", "62");

      assertThat(top.get().status()).as(top.get().text()).isZero();
      assertThat(top.get().out()).containsPattern(" 60 MB +6[01]  /blobs/\\*");
    }
  }

  /** etcd applies no write while it counts the keys of a range. */
  @Concurrent
  @Test
  void checkLeavesManyKeysToTopUnlessAnAlarmBlocksWrites() throws Exception {
    try (EtcdMember member = start(EtcdBuild.onPath(), 10)) {
      for (int first = 0; first < 10_240; first += 128) {
        member.putAll(IntStream.range(first, first + 128).mapToObj(i -> "/db/" + i).toList());
      }
      fill(member, i -> "/blobs/" + i);
      assertThat(finding(member, "alarm")).contains("of live data");

      member.ctl("alarm", "disarm");

      assertThat(finding(member, "quota")).contains("\"top\"").doesNotContain("of live data");
    }
  }

  private static double sentBytes(EtcdMember member) throws IOException {
    try (InputStream page = member.endpoint().resolve("/metrics").toURL().openStream()) {
      return Double.parseDouble(
          new String(page.readAllBytes(), StandardCharsets.UTF_8)
              .replaceFirst("(?s).*\netcd_network_client_grpc_sent_bytes_total (\\S+).*", "$1"));
    }
  }

  @Test
  void namesTheMissingPermission() throws Exception {
    try (EtcdMember member = start(EtcdBuild.onPath(), 10)) {
      member.put("/app/a", new byte[10]);
      member.ctl("user", "add", "root:secret");
      member.ctl("user", "add", "app:secret");
      member.ctl("role", "add", "app");
      member.ctl("role", "grant-permission", "app", "--prefix", "read", "/app/");
      member.ctl("user", "grant-role", "app", "app");
      member.ctl("auth", "enable");
      String password = "--password-file=" + Files.writeString(directory.resolve("pw"), "secret");
      String endpoints = "--endpoints=" + member.url();
      Result all = ProbeProcess.inside("top", "--user=app", password, endpoints);
      Result own = ProbeProcess.inside("top", "--prefix=/app/", "--user=app", password, endpoints);

      assertThat(all.status()).isEqualTo(3);
      assertThat(all.errLines()).singleElement().asString().contains("may not read all keys");
      assertThat(own.out()).as(own.text()).contains(" 1  /app/*").doesNotContain("Old revisions");
    }
  }
}
