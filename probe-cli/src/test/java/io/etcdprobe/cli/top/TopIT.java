package io.etcdprobe.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.core.attribution.keys.KeyScan;
import io.etcdprobe.core.attribution.keys.KeyWrites;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.grpc.StoredKeys;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code top} on a real member that receives a steady write load. */
class TopIT {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir(factory = MemoryDirectory.class)
  static Path directory;

  private static EtcdMember etcd;
  private static Thread writer;
  private static volatile boolean ends;

  @BeforeAll
  static void startMember() throws Exception {
    EtcdBuild.onPath().require();
    etcd = EtcdMember.launch(EtcdBuild.onPath(), directory);
    EtcdMember.awaitHealthy(etcd.url());
    writer = Thread.ofPlatform().daemon().start(TopIT::write);
  }

  private static void write() {
    try {
      while (!ends) {
        etcd.put("/registry/configmaps/kube-system/auth", new byte[20_000]);
        etcd.put("/registry/leases/kube-node-lease/node1", new byte[100]);
        etcd.put("/registry/secrets/shop/signing-key", new byte[10]);
        Thread.sleep(
            20); // This sleep only limits the write rate. It is not a wait for a condition.
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  @AfterAll
  static void stopMember() throws InterruptedException {
    if (etcd != null) {
      ends = true;
      writer.join();
      etcd.close();
    }
  }

  @Test
  void reportsTheMostWrittenKeysWithoutNamingSecretsOrOpeningAWatch() throws Exception {
    Result result =
        ProbeProcess.inside("top", "--timeout=30s", "--format=json", "--endpoints=" + etcd.url());

    assertThat(result.status()).as(result.text()).isZero();
    JsonNode report = MAPPER.readTree(result.out());
    assertThat(report.at("/writes/groups").findValuesAsText("name"))
        .containsExactlyInAnyOrder(
            "configmaps/kube-system/auth", "leases/kube-node-lease/node1", "secrets/shop/*");
    assertThat(report.at("/writes/puts")).isEqualTo(report.at("/writes/revisions"));
    assertThat(report.at("/members/0/load/requests_per_second/Put").asDouble()).isPositive();
    assertThat(result.text()).doesNotContain("signing-key");
    try (InputStream page = etcd.endpoint().resolve("/metrics").toURL().openStream()) {
      assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
          .containsPattern("grpc_server_started_total\\{grpc_method=\"Watch\".*\\} 0\n");
    }
  }

  @Test
  void countsOnlyKeysWithThePrefix() {
    Result result =
        ProbeProcess.inside(
            "top", "--timeout=30s", "--prefix=/registry/leases/", "--endpoints=" + etcd.url());

    assertThat(result.out())
        .contains("leases/kube-node-lease/node1\n")
        .doesNotContain("configmaps");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--scan-time=0s|--scan-time must be more than 0, for example 10s.",
        "--scan-time=3|'3' has no unit",
        "--endpoints=127.0.0.1:1|cannot connect to 127.0.0.1:1: connection refused",
        "--endpoints=ftp://a:1|--endpoints: ",
        "--format=xml|--format: invalid value 'xml'"
      })
  void reportsErrorsInOneLine(String option, String reason) throws Exception {
    Result result = ProbeProcess.inside("top", option);

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.out()).isEmpty();
    assertThat(result.errLines()).hasSize(1);
    assertThat(result.err()).startsWith("etcd-probe: ").contains(reason);
  }

  @AllVersions
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void countsExactlyThePutsBetweenTwoRevisions(
      EtcdBuild build, @TempDir(factory = MemoryDirectory.class) Path scratch) throws Exception {
    build.require();
    Duration enough = Duration.ofMinutes(5);
    try (EtcdMember member = EtcdMember.launch(build, scratch);
        MemberSources sources = new MemberSources(Access.PLAIN, Duration.ofSeconds(30));
        StoredKeys keys = sources.storedKeys(member.endpoint())) {
      EtcdMember.awaitHealthy(member.url());
      put(member, 400, i -> "/app/idle/" + i);
      put(member, 50, _ -> "/app/busy-earlier");
      put(member, 5, _ -> "/app/idle/399");
      long from = Objects.requireNonNull(keys.revision("").answer());
      put(member, 30, _ -> "/app/idle/399");
      put(member, 20, i -> "/jobs/new/" + i);
      long to = Objects.requireNonNull(keys.revision("").answer());
      put(member, 40, _ -> "/app/busy-later");
      // A count that stops at once leaves large ranges, which need several pages.
      for (boolean stopped : List.of(false, true)) {
        KeyScan scan = keys.scan("");
        keys.count(scan, "", enough, enough, () -> stopped);

        assertThat(keys.writes(scan, from, to, 1, enough, () -> false).answer())
            .isEqualTo(
                new KeyWrites(
                    1,
                    50,
                    50,
                    true,
                    List.of(
                        new KeyWrites.Group("/app/idle/399", 30),
                        new KeyWrites.Group("/jobs/new/*", 20))));
      }
    }
  }

  private static void put(EtcdMember member, int times, IntFunction<String> key)
      throws IOException {
    for (int i = 0; i < times; i++) {
      member.put(key.apply(i), new byte[10]);
    }
  }
}
