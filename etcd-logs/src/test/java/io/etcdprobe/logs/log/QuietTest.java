package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.ShortDelays;
import io.etcdprobe.core.timeline.Harm;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests problems that appear after a healthy start. QUIET is the result that means that no problem
 * was found. The tests check which problems change that result, and which problems must not be
 * blamed on a member.
 */
class QuietTest {

  private static final Path LOGS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "one-log");

  /** A time that is one hour after the lines in {@code healthy.log}, in seconds since the epoch. */
  private static final long LATER = Instant.parse("2026-12-21T08:20:00Z").getEpochSecond();

  private static String healthy() throws IOException {
    return Files.readString(LOGS.resolve("healthy.log"));
  }

  /** Returns log lines that repeat one warning every second. */
  private static String warnings(String message, int seconds) {
    return repeated(
        seconds,
        second ->
            ("{\"level\":\"warn\",\"ts\":\"%s\",\"caller\":\"etcdserver/server.go:1\",\"msg\":\"%s\",\"remote-peer-id-from\":\"aaaa7b312462fd7b\",\"error\":\"context"
                 + " deadline exceeded\"}\n")
                .formatted(Instant.ofEpochSecond(LATER + second), message));
  }

  private static String repeated(int times, IntFunction<String> text) {
    return IntStream.range(0, times).mapToObj(text).collect(Collectors.joining());
  }

  /** Returns samples of one series from m3, at 15s intervals. */
  private static String scrapes(int count, String series, IntFunction<Integer> value) {
    String labelled =
        series.contains("{")
            ? series.replace("{", "{instance=\"m3\",")
            : series + "{instance=\"m3\"}";
    return repeated(count, i -> "%s %d %d\n".formatted(labelled, value.apply(i), LATER + 15L * i));
  }

  private static Explanation explained(long fromNanos, String... files) {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, fromNanos, Long.MAX_VALUE, null));
    for (int i = 0; i < files.length; i++) {
      if (files[i].contains("{instance=\"m3\"")) {
        Scrapes.serve(files[i], reader);
      } else {
        reader.read(
            new ByteArrayInputStream(files[i].getBytes(StandardCharsets.UTF_8)), "file" + i);
      }
    }
    return reader.explain("test");
  }

  private static Conclusion status(String... files) {
    return explained(Long.MIN_VALUE, files).status();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "serving /health false; no leader",
        "43c695fb8aef3e99 no leader at term 2; dropping index reading msg",
        "failed to publish local member to cluster through raft"
      })
  void reportsMemberWithoutLeader(String message) throws IOException {
    assertThat(status(healthy() + warnings(message, 2))).isEqualTo(Conclusion.OPEN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"failed to find remote peer in cluster", "ignored streaming request; ID mismatch"})
  void reportsUnknownPeerOnlyAfterEtcdKeptRejectingItsRequests(String message) throws IOException {
    assertThat(Answer.of(healthy() + warnings(message, 30)))
        .isEqualTo("OPEN\nnobody, ask aaaa7b31");
    assertThat(Answer.of(healthy() + warnings(message, 10))).isEqualTo("QUIET");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          k3s[812]: panic: freepages: failed to get all reachable pages            | EXPLAINED m1: data-damaged
          kubelet[77]: panic: runtime error: index out of range                    | QUIET
          dockerd[77]: panic: runtime error: index out of range                    | QUIET
          systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL | EXPLAINED m1: member-down
          systemd[1]: backup-etcd.service: Main process exited, code=killed, status=9/KILL | QUIET
          """)
  void detectsExitOfEtcdInJournalButIgnoresOtherProcesses(String line, String answer)
      throws IOException {
    String journal = healthy().replaceAll("(?m)^\\{", "Dec 21 07:14:52 m1 k3s[812]: {");

    assertThat(Answer.of(journal + "Dec 21 07:20:00 m1 " + line + "\n").replace('\n', ' '))
        .isEqualTo(answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          warn  | /health error                      | UNKNOWN
          warn  | serving /health false; Range fails | UNKNOWN
          warn  | Health check error                 | UNKNOWN
          error | failed to rotate the shard              | UNKNOWN
          error | serving failed: mux: server closed | QUIET
          warn  | an unknown warning                 | QUIET
          """)
  void reportsUnknownAfterFailedHealthCheckOrUnrecognizedError(
      String level, String message, Conclusion status) throws IOException {
    Explanation explanation =
        Answer.explained(healthy() + warnings(message, 1).replace("\"warn\"", '"' + level + '"'));

    assertThat(explanation.status()).isEqualTo(status);
    assertThat(status == Conclusion.QUIET || explanation.unknown().contains(message)).isTrue();
  }

  @Test
  void reportsHealthChecksThatKeepFailingAsAnIncident() throws IOException {
    assertThat(Answer.explained(healthy() + warnings("/health error", 20)).incidents()).isEmpty();
    assertThat(Answer.explained(healthy() + warnings("/health error", 120)).incidents()).hasSize(1);
  }

  @Test
  void findsNoProofOfHealthWhenLogEndsRightAfterStartup() {
    String log =
        warnings("starting an etcd server", 1) + warnings("ready to serve client requests", 1);

    assertThat(Answer.explained(log).working()).isEqualTo(Explanation.Working.ONLY_STARTUP);
  }

  @Test
  void countsSlowRequestsThatAreTooMinorForAnIncident() throws IOException {
    String slow = warnings("apply request took too long\",\"took\":\"250ms", 3);

    assertThat(Answer.explained(healthy() + slow).slow())
        .isEqualTo(new ShortDelays(3, 250_000_000));
  }

  @Test
  void takesYearFromSecondTimestampInJournalLine() {
    String line =
        "Jul 02 12:00:00 m1 etcd[812]: 2014/07/02 12:00:00 http: Accept error: too many open"
            + " files\n";

    assertThat(Answer.explained(line).time().summary().from()).isEqualTo("2014-07-02T12:00:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "7.0004s, 0, FAILED_REQUESTS",
    "7.0004s, 28, SLOW_REQUESTS",
    "2.0004s, 0, SLOW_REQUESTS"
  })
  void tellsAWriteThatTimedOutFromASlowOne(String took, int responseSize, Harm.Kind harm) {
    String log =
        """
        {"level":"warn","ts":"2026-12-01T06:30:07.3Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-01T06:30:00.3Z","time spent":"%s","remote":"127.0.0.1:58422","response type":"/etcdserverpb.KV/Put","request count":1,"request size":6,"response count":0,"response size":%d,"request content":"key:\\"a\\" value_size:1 "}
        {"level":"warn","ts":"2026-12-01T06:30:09.2Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"8.9s","expected-duration":"1s"}
        """
            .formatted(took, responseSize);

    assertThat(Answer.explained(log).incidents())
        .extracting(Incident::harm)
        .extracting(Harm::kind)
        .containsExactly(harm);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "certificate is valid for localhost, node1, not 192.0.2.2",
        "certificate is not valid for any names, but wanted to match 192.0.2.2",
        "cannot validate certificate for 192.0.2.2 because it doesn't contain any IP SANs"
      })
  void namesAPeerAfterTheHostThatItsCertificateLacks(String error) {
    String log =
        """
        {"level":"warn","ts":"2026-12-01T06:30:00.1Z","caller":"rafthttp/probing_status.go:1","msg":"prober detected unhealthy status","remote-peer-id":"aaaa7b312462fd7b","error":"x509: %s"}
        """
            .formatted(error);

    assertThat(Answer.explained(log + log.replace(":00.1Z", ":05.1Z")).incidents())
        .extracting(Incident::member)
        .containsExactly("192.0.2.2");
  }

  @Test
  void recognizesPeerByAddressInCertificateError() {
    String log =
        """
        {"level":"warn","ts":"2026-12-01T06:30:00.1Z","caller":"rafthttp/probing_status.go:1","msg":"prober detected unhealthy status","remote-peer-id":"aaaa7b312462fd7b","error":"x509: certificate is valid for 192.0.2.9, not 192.0.2.2"}
        {"level":"warn","ts":"2026-12-01T06:30:01.1Z","caller":"embed/config_logging.go:1","msg":"rejected connection","remote-addr":"192.0.2.2:4000","error":"tls: 192.0.2.2 does not match any of DNSNames"}
        """;

    assertThat(Answer.explained(log).incidents().getFirst().events())
        .map(event -> event.peer())
        .containsOnly("192.0.2.2");
  }

  @Test
  void infersJournalTimeZoneFromEtcdTimestamps() throws IOException {
    String journal = healthy().replaceAll("(?m)^\\{", "Dec 21 15:14:52 m1 etcd[812]: {");
    String kill =
        "Dec 21 15:20:00 m1 systemd[1]: etcd.service: Main process exited, code=killed,"
            + " status=9/KILL\n";

    assertThat(Answer.explained(journal + kill).incidents().getFirst().time().summary().from())
        .isEqualTo("2026-12-21T07:20:00Z");
  }

  @Test
  void toleratesBriefSendFailuresWhileNewMemberStarts() {
    String well =
        scrapes(20, "etcd_server_has_leader", _ -> 1)
            + scrapes(20, "etcd_network_active_peers{Remote=\"a\"}", _ -> 1);
    String failures = "etcd_network_peer_sent_failures_total{To=\"b\"}";

    assertThat(status(well + scrapes(20, failures, i -> Math.clamp(i - 3, 0, 2))))
        .isEqualTo(Conclusion.QUIET);
    assertThat(status(well + scrapes(20, failures, i -> Math.max(i - 3, 0))))
        .isEqualTo(Conclusion.OPEN);
  }

  @Test
  void reportsOomKillInDmesgWithoutTimestamps() throws IOException {
    String dmesg = "[812345.678901] Out of memory: Killed process 812 (etcd) total-vm:11803400kB\n";

    assertThat(explained(Long.MIN_VALUE, healthy(), dmesg).blames())
        .extracting(blame -> blame.cause().key())
        .containsExactly("out-of-memory");
    assertThat(explained(LATER * 1_000_000_000L, dmesg).sources().getFirst().problem())
        .contains("dmesg -T");
  }

  @Test
  void reportsUnknownForSingleScrape() {
    assertThat(status(scrapes(1, "etcd_server_has_leader", _ -> 1))).isEqualTo(Conclusion.UNKNOWN);
    assertThat(status(scrapes(2, "etcd_server_has_leader", _ -> 1))).isEqualTo(Conclusion.QUIET);
  }

  /**
   * Only one member is scraped, and it has no leader. That may not be its fault, because both of
   * its peers may be down.
   */
  @Test
  void doesNotBlameMemberForMissingLeaderWhenItsPeersAreNotScraped() {
    assertThat(status(scrapes(8, "etcd_server_has_leader", _ -> 0))).isEqualTo(Conclusion.OPEN);
  }

  @Test
  void reportsNoProblemWhenAFewHealthyScrapesFollowAHealthyLog() throws IOException {
    assertThat(status(healthy(), scrapes(2, "etcd_server_has_leader", _ -> 1)))
        .isEqualTo(Conclusion.QUIET);
  }

  @Test
  void distinguishesUnreachablePeerFromRemovedPeer() {
    String well =
        scrapes(8, "etcd_server_has_leader", _ -> 1)
            + scrapes(8, "etcd_network_active_peers{Remote=\"a\"}", _ -> 1);
    String inactive = scrapes(8, "etcd_network_active_peers{Remote=\"b\"}", _ -> 0);
    String failures = "etcd_network_peer_sent_failures_total{To=\"b\"}";

    assertThat(status(well + inactive + scrapes(8, failures, i -> 150 * i)))
        .isEqualTo(Conclusion.OPEN);
    assertThat(status(well + scrapes(8, failures, i -> 150 * i)))
        .as("the peer was never reachable")
        .isEqualTo(Conclusion.OPEN);
    String trips = "etcd_network_peer_round_trip_time_seconds_";
    String probes =
        scrapes(8, trips + "bucket{To=\"b\",le=\"+Inf\"}", i -> 6 * i)
            + scrapes(8, trips + "sum{To=\"b\"}", _ -> 0)
            + scrapes(8, trips + "count{To=\"b\"}", i -> 6 * i);
    assertThat(status(well + probes))
        .as("a follower only sends probes to the peer")
        .isEqualTo(Conclusion.OPEN);
    assertThat(status(well + inactive + scrapes(8, failures, _ -> 150)))
        .as("the peer was removed")
        .isEqualTo(Conclusion.QUIET);
  }

  @Test
  void doesNotBlameLastRunningMemberWhenOthersExitedBeforeTheTimeRange() throws IOException {
    long from = Instant.parse("2026-12-21T07:16:25Z").getEpochSecond() * 1_000_000_000L;

    assertThat(explained(from, Files.readString(LOGS.resolve("two-of-three-stopped.log"))).blames())
        .noneMatch(blame -> blame.member().equals("m2"));
  }

  @Test
  void infersMissingYearFromTimestampOfEtcdClientLine() {
    String log =
        """
        {"level":"warn","ts":"2020-05-26T06:52:20.826Z","caller":"clientv3/retry_interceptor.go:61","msg":"retrying of unary invoker failed","error":"etcdserver: mvcc: database space exceeded"}
        May 26 06:52:22 m1 etcd[95994]: alarm NOSPACE raised by peer 8e9e05c52164694d
        """;

    assertThat(Answer.explained(log).incidents()).hasSize(1);
  }
}
