package io.etcdprobe.export.text.top;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.keys.DatabaseGrowth;
import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.KeyCounter;
import io.etcdprobe.core.attribution.keys.MemberLoad;
import io.etcdprobe.core.attribution.keys.RaftTraffic;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.finding.KeyGroup;
import io.etcdprobe.core.member.ClientLoad;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultObject;
import io.etcdprobe.export.text.Style;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopTextTest {

  private static final Style PLAIN = new Style(false, true, 80);

  private static final TopReport FLOOD =
      new TopReport(
          Tool.version("1"),
          Instant.parse("2026-01-02T03:04:05Z"),
          "http://10.0.0.2:2379",
          new KeyActivity(
              10_000_000_000L,
              41.2,
              0,
              1_560_000,
              0,
              List.of(
                  new KeyGroup(
                      "configmaps/kube-system/extension-apiserver-authentication",
                      5.1,
                      0,
                      1_530_000,
                      0.124,
                      0.981),
                  new KeyGroup("leases/kube-node-lease/*", 36.1, 0, 15_900, 0.876, 0.0102),
                  new KeyGroup("events/\u001b[31m/*", 0, 2.5, 0, 0.06, 0))),
          List.of(
              new DatabaseGrowth(
                  "http://10.0.0.1:2379",
                  900_000_000,
                  812_000_000,
                  2_147_483_648L,
                  1_540_000,
                  867_000_000_000L),
              new DatabaseGrowth("http://10.0.0.2:2379", 900_000_000, 1000, null, -5e6, null)),
          new RaftTraffic(44, 0),
          List.of(
              new MemberLoad(
                  "http://10.0.0.1:2379",
                  new ClientLoad(
                      0.25,
                      Map.of("Range", 2.1, "Txn", 41.0, "Status", 0.1, "Authenticate", 0.5),
                      63e6,
                      1.6e6,
                      82,
                      120,
                      20)),
              new MemberLoad(
                  "http://10.0.0.2:2379", new ClientLoad(Double.NaN, Map.of(), 0, 0, 0, 0, 0))));

  @Test
  void startsWithTheMostWrittenKey() {
    String text = new TopText(FLOOD).summary(PLAIN);

    Golden.assertFitsScreen(text);
    Golden.assertMatches("top-faulty.txt", text);
  }

  @Test
  void showsAClusterWithFewWrites() {
    KeyActivity keys =
        new KeyActivity(
            10_020_000_000L,
            0.499,
            0,
            230,
            0,
            List.of(new KeyGroup("leases/kube-node-lease/*", 0.499, 0, 230, 1, 1)));
    String endpoint = "https://127.0.0.1:2379";
    TopReport report =
        new TopReport(
            FLOOD.tool(),
            FLOOD.time(),
            endpoint,
            keys,
            List.of(new DatabaseGrowth(endpoint, 30_000_000, 26_000_000, 2_147_483_648L, 0, null)),
            null,
            List.of(
                new MemberLoad(
                    endpoint,
                    new ClientLoad(0.02, Map.of("Range", 2.16, "Txn", 0.588), 900, 70, 1, 40, 0))));

    Golden.assertMatches("top-healthy.txt", new TopText(report).summary(PLAIN));
  }

  @Test
  void fitsANarrowPage() {
    assertThat(new TopText(FLOOD).summary(new Style(false, true, 40, true)).lines())
        .allMatch(line -> line.length() <= 40);
  }

  private static String text(KeyActivity keys, RaftTraffic raft) {
    TopReport report =
        new TopReport(
            FLOOD.tool(), FLOOD.time(), FLOOD.endpoint(), keys, List.of(), raft, List.of());
    return new TopText(report).summary(PLAIN);
  }

  @Test
  void namesThePrefixOfManyKeysThatAreEachWrittenOnce() {
    KeyCounter shared = new KeyCounter();
    KeyCounter unrelated = new KeyCounter();
    for (int i = 0; i < 10; i++) {
      shared.put(("/registry/events/shop/web-" + i).getBytes(UTF_8), 100);
      unrelated.put(("/app" + i + "/state").getBytes(UTF_8), 100);
    }

    assertThat(text(shared.over(3_000_000_000L), null))
        .startsWith("Most written: events/shop/* (100% of bytes)");
    assertThat(text(unrelated.over(3_000_000_000L), null))
        .startsWith("Writes are spread over many keys");
  }

  @Test
  void warnsThatRatesAreTooLowIfAMessageWasTooLargeToRead() {
    assertThat(text(FLOOD.keys().withDroppedMessage(), new RaftTraffic(44, 0)))
        .contains("These rates are too low");
  }

  @Test
  void mentionsRaftEntriesWithoutKeyChangesOnlyAboveTheNormalBackgroundRate() {
    KeyActivity idle = new KeyActivity(10_000_000_000L, 0, 0, 0, 0, List.of());

    assertThat(text(idle, new RaftTraffic(6, 0))).doesNotContain("Note");
    assertThat(text(idle, new RaftTraffic(3, 0.1))).contains("0.1 more writes/s go to the v2");
    assertThat(text(idle, new RaftTraffic(90, 0))).contains("Raft commits 90 entries/s");
    assertThat(text(idle, new RaftTraffic(90, 88))).doesNotContain("Raft commits");
  }

  @Test
  void roundTripsThroughJson() throws Exception {
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    DocumentType.TOP.write(FLOOD, json);

    assertThat(DocumentType.TOP.read(ResultObject.parse(json.toByteArray()))).isEqualTo(FLOOD);
  }
}
