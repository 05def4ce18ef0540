package io.etcdprobe.watch.client.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests parsing the report that a sidecar sends about its cluster. The output of a real sidecar is
 * tested separately.
 */
public class VerdictParserTest {

  /** Returns a report with every field that the parser reads, plus one unknown field. */
  public static String page() {
    return """
    {"schema":"etcd-probe/sidecar/v1","member":"m1","novel":[1,{"a":null}],
    "time":"2026-12-18T19:00:00.250Z","status":"warning",
    "cluster":{"id":"cdf8","term":7,"leader":"m2","size":3,"learners":0,"quorum":2,"leader_changes":1},
    "members":[{"name":"m1","id":"8e9e","endpoint":"http://10.0.0.1:2379","role":"follower",
      "reachable":true,"version":"3.5.17","term":7,"db_bytes":20480,"quota_bytes":null,
      "latency":{"put":3210000},"errors":{"health":"late"},"note":null,
      "timing":{"heartbeat_ns":100000000,"election_ns":1000000000,"origin":"assumed"}}],
    "unwatched":[{"name":"m3","id":null,"learner":false,"kind":"never-started","reason":"it never came"}],
    "findings":[{"member":"m1","cause":"disk-slow","severity":"warning","since":"2026-12-18T18:00:00Z",
      "text":"slow","evidence":{"p99_seconds":{"value":0.02,"source":"metrics"}},"advice":[{"text":"look","command":[]}],
      "culprit":null}],
    "peers":{"unknown":null,"paths":[{"name":"m2","connections":5,"round_trip_ns":310000,
      "queued_bytes":0,"sent_segments":86400,"retransmitted_segments":17,
      "recent_sent_segments":400,"recent_lost_segments":0,"recent_gaps":0,
      "retransmission_timeout_ns":204000000,"silent_ns":null,"silences_over_two_heartbeats":3,
      "silences_over_election":1,"mtu_bytes":1450,"segment_bytes":1398}]}}
    """;
  }

  private static SidecarVerdict parse(String page) throws Exception {
    return VerdictParser.parse(new ByteArrayInputStream(page.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void parsesTheReasonForAStall() throws Exception {
    String reason =
        """
        "reason":{"kind":"io-limit","detail":null,"sampled_ns":5,"waited_ns":{"io-limit":4}},
        "culprit":null\
        """;

    assertThat(parse(page().replace("\"culprit\":null", reason)).watch().findings())
        .extracting(Finding::reason)
        .containsExactly(
            new StallReason(WaitReason.IO_LIMIT, null, 5, Map.of(WaitReason.IO_LIMIT, 4L)));
  }

  @Test
  void parsesAllReportFields() throws Exception {
    assertThat(parse(page()))
        .isEqualTo(
            new SidecarVerdict(
                "m1",
                new WatchReport(
                    Instant.parse("2026-12-18T19:00:00.250Z"),
                    Status.WARNING,
                    new WatchReport.Cluster("cdf8", 7, "m2", 3, 0, 2, 1),
                    List.of(
                        new MemberReport(
                            "m1",
                            "8e9e",
                            "http://10.0.0.1:2379",
                            "follower",
                            true,
                            "3.5.17",
                            7,
                            20480,
                            0,
                            Map.of("put", 3_210_000L),
                            Map.of("health", "late"),
                            null,
                            MemberTiming.ASSUMED,
                            null)),
                    List.of(
                        new UnwatchedMember(
                            "m3", "", false, UnwatchedMember.Kind.NEVER_STARTED, "it never came")),
                    List.of(
                        new Finding(
                            "m1",
                            Cause.DISK_SLOW,
                            Severity.WARNING,
                            Instant.parse("2026-12-18T18:00:00Z"),
                            "slow",
                            List.of(new Evidence("p99_seconds", 0.02, "metrics")),
                            List.of(Step.of("look")))),
                    new PeersReport(
                        "",
                        List.of(
                            new PeersReport.Peer(
                                "m2",
                                5,
                                310_000L,
                                0,
                                86_400,
                                17,
                                400,
                                0,
                                0,
                                204_000_000L,
                                null,
                                3,
                                1,
                                1450,
                                1398)),
                        null),
                    null)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "disk-slow|disk-moody|Use the same version of etcd-probe for both",
        "\"status\":\"warning\"|\"status\":\"odd\"|Use the same version",
        "sidecar/v1|sidecar/v2|is not from an etcd-probe sidecar",
        "\"term\":7|\"term\":99999999999999999999|is not from",
        "\"term\":7|\"term\":\"7\"|is not from",
        "\"heartbeat_ns\":100000000|\"heartbeat_ns\":-1|is not from",
        "2026-12-18T19:00:00.250Z|yesterday|is not from",
        "\"members\":|\"membres\":|is not from"
      })
  void rejectsInvalidReportWithOneLineMessage(String part, String other, String reason) {
    String page = page().replace(part, other);
    assertThat(page).isNotEqualTo(page());

    assertThat(catchThrowableOfType(SourceException.class, () -> parse(page)))
        .hasMessageContaining(reason)
        .hasMessageNotContaining("\n");
  }

  @Test
  void rejectsReportTruncatedAtAnyPosition() {
    String page = page().strip();
    for (int end = 0; end < page.length(); end++) {
      String cut = page.substring(0, end);
      assertThat(catchThrowable(() -> parse(cut))).as(cut).isInstanceOf(SourceException.class);
    }
  }

  @Test
  void rejectsOversizedReport() {
    String page = page().replace("\"novel\":[1,", "\"novel\":[1," + "0,".repeat(3 << 20));

    assertThat(catchThrowable(() -> parse(page))).isInstanceOf(SourceException.class);
  }

  @Test
  void buildsTheStepsFromTheCauseInsteadOfReadingThem() throws Exception {
    SidecarVerdict verdict =
        VerdictParser.parse(new ByteArrayInputStream(page().getBytes(StandardCharsets.UTF_8)));

    assertThat(verdict.watch().findings().getFirst().advice())
        .isEqualTo(Cause.DISK_SLOW.advice("m1"));
    assertThat(Json.mapper().readValue(page(), WatchReport.class).findings().getFirst().advice())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"m1 m2 m3, m1, true", "m1 m2 m3, m2, false", "m1 b c, m1, false"})
  void watchesOnlyTheClusterWithItsMembers(String members, String beside, boolean same)
      throws Exception {
    SidecarVerdict verdict =
        VerdictParser.parse(new ByteArrayInputStream(page().getBytes(StandardCharsets.UTF_8)));

    assertThat(verdict.watches(List.of(members.split(" ")), beside)).isEqualTo(same);
  }
}
