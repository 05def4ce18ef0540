package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests slow request messages in the log formats of etcd 3.5 and 3.4. */
class SlowReadsTest {

  private static final String ZAP =
      """
      {"level":"warn","ts":"2026-12-01T06:30:%02d.%03dZ","caller":"etcdserver/util.go:170",\
      "msg":"apply request took too long","took":"%s","expected-duration":"100ms",\
      "prefix":"read-only range ","request":"%s","response":"range_response_count:%d size:%d"}
      """;

  private static final String CAPNSLOG =
      "2026-12-01 06:30:%02d.%03d000 W | etcdserver: read-only range request \"%4$s\" with result"
          + " \"range_response_count:%5$d size:%6$d\" took too long (%3$s) to execute\n";

  private static Explanation explained(String log) {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), "m1.log");
    return reader.explain("test");
  }

  /**
   * Returns a log of 80 slow reads in 40s. Of these, 67 list all pods. The other 13 are lease reads
   * that were delayed by the list requests.
   */
  private static String log(String line, String quote, int size) {
    StringBuilder log = new StringBuilder();
    for (int i = 0; i < 80; i++) {
      boolean list = i % 6 < 5;
      String key =
          list
              ? "key:QQ/registry/pods/QQ range_end:QQ/registry/pods0QQ "
              : "key:QQ/registry/leases/kube-node-lease/node" + i + "QQ ";
      log.append(
          line.formatted(
              i / 2,
              i % 2 * 500,
              list ? 1000 + i + "ms" : "230ms",
              key.replace("QQ", quote),
              list ? 4100 : 1,
              list ? size : 450));
    }
    return log.toString();
  }

  @Test
  void reportsKeysOfSlowRequestsEvenAtTheEndOfAVeryLongLog() {
    String usual =
        ZAP.formatted(0, 0, "120ms", "key:\\\"/registry/health\\\" ", 0, 6).replace("T06:", "T05:");
    String late = log(ZAP, "\\\"", 31_000_000);

    assertThat(
            overload(explained(usual.repeat(LogStream.REQUESTS_WITH_KEYS + 1) + late)).toString())
        .contains("67 lists of pods/*");
    assertThat(
            overload(
                    explained(
                        usual.repeat(LogStream.REQUESTS_WITH_KEYS + 1)
                            + late.replaceAll("10[1-6].ms", "900ms")))
                .toString())
        .as("includes requests faster than 1s")
        .contains("67 lists of pods/*");
  }

  private static List<String> overload(Explanation explanation) {
    return explanation.incidents().stream()
        .flatMap(incident -> incident.suspects().stream())
        .filter(suspect -> suspect.cause() == Cause.OVERLOAD)
        .map(Suspect::evidence)
        .flatMap(List::stream)
        .map(Event::text)
        .toList();
  }

  @Test
  void reportsListRequestsThatOverloadMember() {
    Explanation zap = explained(log(ZAP, "\\\"", 31_000_000));
    Explanation capnslog = explained(log(CAPNSLOG, "\\\"", 31_000_000));

    assertThat(overload(zap))
        .containsExactly(
            "had 80 slow requests, up to 1.08s:"
                + " 67 lists of pods/* (4100 keys, 31 MB on average)");
    assertThat(overload(capnslog)).isEqualTo(overload(zap));
    assertThat(zap.blames())
        .singleElement()
        .satisfies(blame -> assertThat(blame.cause()).isEqualTo(Cause.OVERLOAD));
  }

  /** Reads of a few kilobytes cannot overload a member, so something else made them slow. */
  @Test
  void doesNotBlameClientsForSlowSmallReads() {
    Explanation explanation = explained(log(ZAP, "\\\"", 31_000));

    assertThat(overload(explanation)).hasSize(1);
    assertThat(explanation.blames()).isEmpty();
  }

  /** The log has one large list request, and many small reads that were slower than it. */
  @Test
  void doesNotBlameClientsForOneLargeListAmongSlowReads() {
    StringBuilder log = new StringBuilder();
    for (int i = 0; i < 22; i++) {
      String key = "key:\\\"/registry/leases/node" + i + "\\\" ";
      log.append(ZAP.formatted(10, i, i == 7 ? "1.1s" : "300ms", key, 1, 450));
    }
    String pods = "key:\\\"/registry/pods/\\\" range_end:\\\"/registry/pods0\\\" ";
    log.append(ZAP.formatted(10, 30, "150ms", pods, 1600, 12_000_000));

    Explanation explanation = explained(log.toString());

    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.blames()).isEmpty();
  }

  /** All 22 requests to list pods were slow, but only one of them took more than 1s. */
  @Test
  void doesNotBlameClientsWhenOnlyOneListRequestTookMoreThanOneSecond() {
    String pods = "key:\\\"/registry/pods/\\\" range_end:\\\"/registry/pods0\\\" ";
    StringBuilder log = new StringBuilder();
    for (int i = 0; i < 22; i++) {
      log.append(ZAP.formatted(10, i, i == 7 ? "1.1s" : "150ms", pods, 1600, 12_000_000));
    }

    Explanation explanation = explained(log.toString());

    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.blames()).isEmpty();
  }

  @Test
  void blamesDiskRatherThanClientsWhenDiskWasAlsoSlow() {
    String sync =
        "{\"level\":\"warn\",\"ts\":\"2026-12-01T06:30:10.000Z\",\"caller\":\"wal/wal.go:800\","
            + "\"msg\":\"slow fdatasync\",\"took\":\"2.5s\",\"expected-duration\":\"1s\"}\n";

    assertThat(explained(log(ZAP, "\\\"", 31_000_000) + sync).blames())
        .singleElement()
        .satisfies(blame -> assertThat(blame.cause()).isEqualTo(Cause.DISK_STALL));
  }

  /** Docker escapes the angle brackets around the parts of a request. */
  @Test
  void findsSameSlowWritesInDockerJsonAsInPlainLog() {
    String put = "header:<ID:1 > put:<key:\\\"/registry/configmaps/a/b&c\\\" value_size:9000 >";
    StringBuilder own = new StringBuilder();
    StringBuilder docker = new StringBuilder();
    for (int second = 0; second < 40; second++) {
      String line = ZAP.formatted(second, 0, "2s", put, 0, 5).strip();
      String escaped = line.replace("\\", "\\\\").replace("\"", "\\\"");
      own.append(line).append('\n');
      docker.append(
          "{\"log\":\"%s\"}\n".formatted(escaped.replace("<", "\\u003c").replace("&", "\\u0026")));
    }

    assertThat(overload(explained(docker.toString())))
        .isEqualTo(overload(explained(own.toString())))
        .singleElement()
        .asString()
        .endsWith("40 writes of configmaps/a/b&c (9 kB on average)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put:<key:'/registry/secrets/shop/signing-key' value_size:9000 >",
        "key:'/kubernetes.io/secrets/shop/signing-key' ",
        "key:'/registry/secrets/shop/signing-key' range_end:'/registry/secrets/shop/signing-kez' ",
        "key:'/registry/secrets/shop/signing-key' range_end:'/registry/secrets/shop0' ",
        "key:'/registry/secrets/shop/signing-key' range_end:'/registry/z' "
      })
  void hidesNamesOfSecretsInSlowRequests(String request) {
    StringBuilder log = new StringBuilder();
    for (int second = 0; second < 40; second++) {
      log.append(ZAP.formatted(second, 0, "2s", request.replace("'", "\\\""), 1, 5));
    }

    assertThat(explained(log.toString()).toString())
        .contains("secrets/shop/*")
        .doesNotContain("signing-ke");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-01 06:30:00.000000 W | etcdserver: failed to apply request \"header:<ID:1 >"
            + " put:<key:\\\"/registry/secrets/shop/signing-key\\\" value_size:9 >\"",
        "{\"level\":\"fatal\",\"ts\":\"2026-12-01T06:30:00.000Z\",\"caller\":\"mvcc/kvstore.go:1\","
            + "\"msg\":\"failed to read\",\"error\":\"bad key /a/secrets/shop/signing-key\"}",
        "Error from server: etcdserver: request timed out, key: /registry/secrets/shop/signing-key"
      })
  void hidesNamesOfSecretsInQuotedErrors(String line) {
    assertThat(explained(line + "\n").toString())
        .contains("secrets/shop/*")
        .doesNotContain("signing-key");
  }

  @Test
  void doesNotHideFileNamesInQuotedErrors() {
    String line =
        "2026-12-01 06:30:00.000000 C | etcdmain: open /run/secrets/server.key: no such file\n";

    assertThat(explained(line).toString()).contains("/run/secrets/server.key");
  }
}
