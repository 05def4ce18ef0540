package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests short log excerpts that lack context, timestamps or line endings. The cases are modeled on
 * public bug reports, but the lines are made up.
 */
class ExcerptsTest {

  /**
   * A member that gets no votes is not necessarily at fault. The peer's log is needed to find the
   * cause.
   */
  @Test
  void doesNotBlameMemberJustBecauseItGetsNoVotes() {
    StringBuilder log = new StringBuilder();
    for (int term = 1; term < 6; term++) {
      log.append("2026-12-01 06:30:0%d.000000 I | raft: 3ae830665dc1d868 ".formatted(term))
          .append("[logterm: 1, index: 3] sent MsgVote request to 39d23979d4ab4774 at term ")
          .append(term)
          .append('\n');
    }

    assertThat(Answer.of(log.toString())).isEqualTo("OPEN\nnobody, ask 39d23979");
  }

  @Test
  void asksForLeaderLogWhenWritesTimeOut() {
    String stats =
        "{\"level\":\"warn\",\"ts\":\"2026-12-01T06:30:08.1Z\",\"caller\":\"v3rpc/interceptor.go:200\",\"msg\":\"request"
            + " stats\",\"start time\":\"2026-12-01T06:30:01.1Z\",\"time spent\":\"%s\",\"response"
            + " type\":\"/etcdserverpb.Lease/LeaseGrant\"}\n";

    assertThat(Answer.of(stats.formatted("7.000912s"))).isEqualTo("OPEN\nnobody, ask leader");
    assertThat(Answer.of(stats.formatted("312.5ms"))).isEqualTo("UNKNOWN");
  }

  /**
   * A few late heartbeats are harmless in a full log. But if the user pastes only these lines, they
   * must be the problem that the user is asking about.
   */
  @Test
  void reportsMinorProblemOnlyInShortExcerpt() {
    String late =
        "2026-12-01 06:30:0%d.123456 W | etcdserver: failed to send out heartbeat on time"
            + " (exceeded the 100ms timeout for %dms)\n";
    String excerpt = late.formatted(1, 214) + late.formatted(4, 61);

    assertThat(Answer.of(excerpt)).isEqualTo("EXPLAINED\nm1: disk-stall or cpu-starved");
    assertThat(
            Answer.of(
                "2026-12-01 06:00:00.123456 I | mvcc: finished scheduled compaction at 4711\n"
                    + excerpt))
        .isEqualTo("QUIET");
  }

  @Test
  void readsCapnslogLinesWithSourceLocationFromDebugMode() {
    assertThat(
            Answer.of(
                "2026-12-01 06:30:01.123456 [pkg_logger.go:114] W | wal: sync duration of 2.5s,"
                    + " expected less than 1s\n"))
        .isEqualTo("EXPLAINED\nm1: disk-stall");
  }

  /** A slow read may be waiting for the leader, but a slow apply depends only on this member. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EXPLAINED m1: disk-stall or overload | apply entries took too long [3.1s for 7 entries]
          UNKNOWN                    | apply entries took too long [310ms for 7 entries]
          OPEN nobody, ask leader    | read-only range request "key:1" with result "size:5" took too long (3.1s) to execute
          UNKNOWN                    | read-only range request "key:1" with result "size:5" took too long (310ms) to execute
          """)
  void blamesMemberForSlowApplyButNotSlowRead(String answer, String message) {
    String line = "2026-12-01 06:30:01.123456 W | etcdserver: " + message + "\n";

    assertThat(Answer.of(line + line).replace('\n', ' ')).isEqualTo(answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          EXPLAINED m1: disk-stall     | {"level":"warn","msg":"slow fdatasync","took":"2.5s","expected-duration":"1s"}
          EXPLAINED m1: disk-stall     | sync duration of 2.5s, expected less than 1s
          EXPLAINED m1: configuration     | etcd[812]: flag provided but not defined: -enable-v2
          EXPLAINED m1: disk-full      | > etcd[812]: open wal error: no space left on device
          EXPLAINED m1: disk-error     | etcdserver: create wal error: structure needs cleaning
          EXPLAINED m1: port-in-use       | etcd[812]: listen tcp 10.0.0.1:2380: bind: address already in use
          OPEN nobody                  | etcd2[812]: 8211f1d0f64f3269 is starting a new election at term 41
          UNKNOWN                      | rejected connection from "10.0.0.7:51012" (error "tls: failed to verify client certificate: x509: certificate has expired or is not yet valid: current time 2020-01-01T00:00:07Z is before 2026-11-30T08:00:00Z", ServerName "")
          UNKNOWN                      | failed to start the backup of the wiki
          UNKNOWN                      | {"level":"warn","msg":"some other program"}
          """)
  void readsLinesWithoutTimestamps(String answer, String line) {
    assertThat(Answer.of(line + "\n").replace('\n', ' ')).isEqualTo(answer);
  }

  @Test
  void reportsAFailedStartFirstAndTheFullDatabaseThatPrecededIt() {
    String log =
        """
        {"level":"warn","ts":"2026-12-01T06:30:01.1Z","caller":"etcdserver/apply.go:737","msg":"alarm raised","alarm":"NOSPACE","from":"8e9e05c52164694d"}
        {"level":"info","ts":"2026-12-01T06:30:03.1Z","caller":"osutil/interrupt_unix.go:64","msg":"received signal; shutting down","signal":"terminated"}
        {"level":"info","ts":"2026-12-01T06:30:04.1Z","caller":"etcdmain/etcd.go:73","msg":"Running: ","args":["etcd"]}
        {"level":"warn","ts":"2026-12-01T06:30:04.2Z","caller":"etcdmain/etcd.go:75","msg":"failed to verify flags","error":"invalid value \\"8Gi\\" for ETCD_QUOTA_BACKEND_BYTES: parse error"}
        """;

    assertThat(Answer.of(log)).isEqualTo("EXPLAINED\nm1: configuration");
    assertThat(Answer.explained(log).incidents().getFirst().suspects())
        .filteredOn(suspect -> suspect.confidence() != null)
        .extracting(suspect -> suspect.cause().key())
        .containsExactly("configuration", "quota");
  }

  /** k0s wraps etcd's output in its own log lines. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          EXPLAINED m1: disk-stall        | {\\"level\\":\\"warn\\",\\"ts\\":\\"2026-12-01T06:30:01.1Z\\",\\"caller\\":\\"wal/wal.go:805\\",\\"msg\\":\\"slow fdatasync\\",\\"took\\":\\"2.5s\\"}
          EXPLAINED m1: configuration     | invalid value \\"https://2001:db8::1:2380\\" for flag -listen-peer-urls: URL address does not have the form \\"host:port\\"
          """)
  void readsLinesWrappedByK0s(String answer, String message) {
    String line = "time=\"2026-12-01 06:30:01\" level=info msg=\"%s\" component=%s stream=stderr\n";

    assertThat(Answer.of(line.formatted(message, "etcd")).replace('\n', ' ')).isEqualTo(answer);
    assertThat(Answer.of(line.formatted(message, "kubelet"))).isEqualTo("UNKNOWN");
    assertThat(Answer.of(line.formatted(message, "etcd-backup"))).isEqualTo("UNKNOWN");
    assertThat(Answer.of("Dec 01 06:30:01 cp7 k0s[812]: " + line.formatted(message, "etcd")))
        .contains("cp7: ");
  }

  @Test
  void doesNotUseStderrAsMemberName() {
    assertThat(
            Answer.of(
                "{\"TimeGenerated\":\"2026-12-01T06:30:01Z\",\"LogSource\":\"stderr\",\"LogMessage\":"
                    + "\"{\\\"level\\\":\\\"warn\\\",\\\"ts\\\":\\\"2026-12-01T06:30:01.1Z\\\",\\\"caller\\\":\\\"wal/wal.go:805\\\",\\\"msg\\\":\\\"slow"
                    + " fdatasync\\\",\\\"took\\\":\\\"2.5s\\\"}\"}\n"))
        .isEqualTo("EXPLAINED\nm1: disk-stall");
  }

  /**
   * In etcd 2.3 and earlier, Go's HTTP server wrote its errors, such as this one, to etcd's log.
   */
  @Test
  void reportsTooManyOpenFiles() {
    assertThat(
            Answer.of(
                "Dec 01 06:30:01 cp7 etcd[812]: 2026/12/01 06:30:01 http: Accept error: accept tcp"
                    + " [::]:2379: too many open files; retrying in 1s\n"))
        .isEqualTo("EXPLAINED\ncp7: open-files");
  }

  /** Excerpts of a metrics page often lack the last histogram bucket. */
  @Test
  void readsPartialHistogram() {
    String bucket = "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"%s\"} %d\n";
    String upper =
        bucket.formatted("0.128", 900)
            + bucket.formatted("4.096", 911)
            + bucket.formatted("8.192", 912);

    assertThat(Answer.of(upper)).isEqualTo("UNKNOWN\n12 of 912 fsyncs took over 128ms");
    assertThat(Answer.of(bucket.formatted("0.128", 900))).isEqualTo("UNKNOWN");
  }

  @Test
  void reportsCounterTotalsFromSingleMetricsPage() {
    assertThat(
            Answer.of(
                "etcd_server_heartbeat_send_failures_total 71\netcd_server_slow_apply_total 1\n"))
        .isEqualTo("UNKNOWN\n71 late heartbeats; 1 slow request");
  }

  /** An error that does not indicate a cluster problem is quoted verbatim. */
  @Test
  void quotesFirstErrorWhenThereIsNoIncident() {
    String line = "2026-12-01 06:30:0%d.123456 %s | %s\n";
    String refused =
        line.formatted(
            1,
            "W",
            "etcdserver: failed to apply request \"header:<ID:7 > put:<key:\\\"k\\\" >\" with"
                + " response \"\" took (4µs) to execute, err is auth: revision in header is old");

    assertThat(unknown(refused))
        .isEqualTo(
            "no incident in 1 line from etcd, and none shows a working cluster; the first error is"
                + " auth: revision in header is old (m1.log:1)");
    assertThat(unknown(refused + line.formatted(2, "E", "auth: cannot delete 'root' user")))
        .endsWith("the first error is cannot delete 'root' user (m1.log:2)");
    assertThat(unknown("Dec 01 06:30:01 cp7 etcd[812]: failed to revoke 7 (\"lease expired\")\n"))
        .endsWith("the first error is failed to revoke 7 (\"lease expired\") (m1.log:1)");
    assertThat(unknown("Dec 01 06:30:01 cp7 etcd[812]: purged something\n"))
        .isEqualTo("no incident in 1 line from etcd, and none shows a working cluster");
  }

  private static String unknown(String log) {
    return Answer.explained(log).unknown();
  }

  /** Some builds of etcd use different names for zap's fields. */
  @Test
  void readsRenamedZapFields() {
    assertThat(
            Answer.of(
                "{\"caller\":\"wal/wal.go:802\",\"expected-duration\":\"1s\",\"message\":\"slow"
                    + " fdatasync\",\"metadata\":{\"container_name\":\"etcd\",\"pod_name\":\"etcd-m7\"},\"severity\":\"warning\",\"timestamp\":\"2026-12-01T06:30:01.1+00:00\",\"took\":\"2.5s\"}\n"))
        .isEqualTo("EXPLAINED\netcd-m7: disk-stall");
  }

  /** The mail client replaced the original line breaks with its own, even inside a timestamp. */
  @Test
  void saysThatLogWasRewrappedByMailClient() {
    String mail =
        """
        2026-12-01 06:30:00.100000 W | wal: sync duration of 2.5s, expected
        less than 1s2026-12-01 06:30:04.200000 W | wal: sync duration of
        1.5s, expected less than 1s2026-12-01 06:32:09.300000 I | raft:
        raft.node: 8211f1d0f64f3269 lost leader 91bc3c398fb3c146 at term 82026-12-01
        06:32:09.400000 I | raft: raft.node: 8211f1d0f64f3269 elected leader
        fd422379fda50e48 at term 8
        """;

    assertThat(Answer.of(mail)).isEqualTo("EXPLAINED\nm1: disk-stall");
    assertThat(Answer.explained(mail).sources().getFirst().problem()).contains("wrapped");
  }

  /** A restarting member logs "added member" again for members that joined long ago. */
  @Test
  void distinguishesNeverStartedMemberFromDownMember() {
    String added =
        "2026-12-01 06:30:00.100000 I | etcdserver/membership: added member fd422379fda50e48"
            + " [http://10.0.0.3:2380] to cluster ef37ad9dc622a7c4\n";
    String refused =
        "2026-12-01 06:30:05.100000 W | rafthttp: health check for peer fd422379fda50e48 could not"
            + " connect: dial tcp 10.0.0.3:2380: connect: connection refused\n";
    String restarted =
        "2026-12-01 06:29:59.100000 I | etcdserver: starting server... [version: 3.4.23]\n";

    assertThat(Answer.of(added + refused)).isEqualTo("EXPLAINED\nfd422379: not-started");
    assertThat(Answer.of(restarted + added + refused.replace("06:30", "06:35")))
        .isEqualTo("EXPLAINED\nfd422379: member-down");
  }
}
