package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.MissingInput;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests single lines that state a cause directly, from capnslog, zap, Go and the kernel. The cases
 * are modeled on public bug reports, but the lines are made up.
 */
class StatedCausesTest {

  private static final String ZAP =
      "{\"level\":\"%s\",\"ts\":\"2026-12-01T06:30:0%d.100Z\",\"caller\":\"%s\",\"msg\":%s}\n";

  private static String zap(String level, int second, String caller, String message) {
    return ZAP.formatted(level, second, caller, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          m1: data-damaged       | C | etcdserver: recovering backend from snapshot error: database snapshot file path error: snap: snapshot file doesn't exist
          m1: data-damaged       | C | etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired
          m1: disk-full          | C | etcdserver: save snapshot error: write /var/lib/etcd/member/snap/1.snap: no space left on device
          m1: disk-error         | C | etcdserver: open wal error: open /var/lib/etcd/member/wal/0.wal: input/output error
          m1: configuration      | C | etcdmain: listen tcp 10.0.0.1:2380: bind: cannot assign requested address
          m1: data-version       | C | etcdserver/membership: cluster cannot be downgraded (current version: 3.3.8 is lower than determined cluster version: 3.4).
          m1: configuration      | E | etcdmain: --initial-cluster must include m1=https://10.0.0.1:2380 given --initial-advertise-peer-urls=https://10.0.0.1:2380
          m1: configuration      | E | auth: problem loading JWT options: open /etc/etcd/token.pem: permission denied
          m1: open-files         | W | rafthttp: health check for peer 8e9e05c52164694d could not connect: dial tcp 10.0.0.2:2380: socket: too many open files
          8e9e05c5: one-sided-tls | W | rafthttp: health check for peer 8e9e05c52164694d could not connect: http: server gave HTTP response to HTTPS client
          m1: overload or disk-stall     | I | mvcc: finished scheduled compaction at 4711 (took 21.4s)
          m1: name-lookup        | W | pkg/netutil: failed resolving host m1.etcd:2380 (lookup m1.etcd on 10.0.0.10:53: no such host); retrying in 1s
          m1: database-locked     | W | etcdserver: another etcd process is using "/data/member/snap/db" and holds the file lock, or loading backend file is taking >10 seconds
          cluster: change-refused | W | etcdserver: not enough started members, rejecting member add {ID:812 RaftAttributes:{PeerURLs:[https://10.0.0.3:2380]}}
          m1: crashed            | C | etcdserver: something that nobody has seen before
          m1: member-removed     | E | etcdserver: the member has been permanently removed from the cluster
          cluster: quota         | W | etcdserver: alarm NOSPACE raised by peer 8e9e05c52164694d
          252.0.21.1: certificate | I | embed: rejected connection from "252.0.21.1:51012" (error "tls: \\"252.0.21.1\\" does not match any of DNSNames [\\"m2\\"] (lookup 1.21.0.252.in-addr.arpa. on 10.0.0.10:53: no such host)", ServerName "")
          10.0.0.7: name-lookup  | I | embed: rejected connection from "10.0.0.7:51012" (error "tls: \\"10.0.0.7\\" does not match any of DNSNames [\\"m2.example\\"] (lookup m2.example on 10.0.0.10:53: server misbehaving)", ServerName "")
          10.0.0.7: name-lookup  | I | embed: rejected connection from "10.0.0.7:51012" (error "tls: \\"10.0.0.7\\" does not match any of DNSNames [\\"m2.example\\"] (lookup m2.example on 10.0.0.10:53: read udp 10.0.0.1:40012->10.0.0.10:53: i/o timeout)", ServerName "")
          10.0.0.7: name-lookup  | I | embed: rejected connection from "10.0.0.7:51012" (error "tls: \\"10.0.0.7\\" does not match any of DNSNames [\\"*.etcd-headless.db.svc\\"] (lookup 7.0.0.10.in-addr.arpa. on 10.0.0.10:53: no such host)", ServerName "")
          10.0.0.7: certificate  | I | embed: rejected connection from "10.0.0.7:51012" (error "tls: \\"10.0.0.7\\" does not match any of DNSNames [\\"*.etcd-headless.db.svc\\"]", ServerName "")
          """)
  void reportsCauseStatedInCapnslogLine(String answer, String level, String text) {
    assertThat(Answer.of("2026-12-01 06:30:00.123456 " + level + " | " + text + "\n"))
        .isEqualTo("EXPLAINED\n" + answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          m1: stopped            | info  | osutil/interrupt_unix.go:64  | "received signal; shutting down","signal":"terminated"
          m1: data-damaged       | fatal | etcdserver/storage.go:95     | "failed to read WAL, cannot be repaired","error":"wal: max entry size limit exceeded"
          m1: name-lookup        | fatal | etcdmain/etcd.go:204         | "discovery failed","error":"failed to resolve http://m1.etcd:2380 (lookup m1.etcd on 10.0.0.10:53: server misbehaving)"
          m1: name-lookup        | warn  | netutil/netutil.go:121       | "failed to resolve URL Host","host":"m1.etcd:2380","error":"lookup m1.etcd on 10.0.0.10:53: no such host"
          m1: database-locked     | info | etcdserver/backend.go:85     | "db file is flocked by another process, or taking too long","took":"10.1s"
          cluster: change-refused | error | etcdserver/server.go:2074   | "Validation on configuration change failed","error":"membership: too many learner members in cluster"
          m1: certificate-file   | fatal | etcdmain/etcd.go:204         | "discovery failed","error":"open /etc/etcd/server.crt: no such file or directory"
          m1: configuration      | fatal | etcdmain/etcd.go:204         | "discovery failed","error":"member count is unequal"
          m1: data-damaged       | fatal | etcdmain/etcd.go:204         | "discovery failed","error":"wal: max entry size limit exceeded, recBytes: 812, fileSize(61000000) - offset(60999500) = entryLimit(500)"
          m1: data-version       | fatal | etcdmain/etcd.go:183         | "discovery failed","error":"illegal v2store content"
          m1: data-version       | panic | etcdserver/apply_v2.go:31    | "detected disallowed v2 WAL for stage --v2-deprecation=write-only"
          m1: crashed            | fatal | etcdmain/etcd.go:204         | "discovery failed","error":"something that nobody has seen before"
          m1: open-files         | error | etcdserver/server.go:9       | "failed to open a file","error":"open /var/lib/etcd/member/wal/1.wal: too many open files"
          8e9e05c5: certificate  | warn  | rafthttp/probing_status.go:68 | "prober detected unhealthy status","remote-peer-id":"8e9e05c52164694d","error":"x509: certificate has expired or is not yet valid"
          m1: certificate        | warn  | rafthttp/probing_status.go:68 | "prober detected unhealthy status","remote-peer-id":"8e9e05c52164694d","error":"remote error: tls: bad certificate"
          m1: certificate-file   | warn  | rafthttp/probing_status.go:68 | "prober detected unhealthy status","remote-peer-id":"8e9e05c52164694d","error":"open /etc/etcd/peer.crt: no such file or directory"
          8e9e05c5: snapshot-failed | warn | rafthttp/snapshot_sender.go:100 | "failed to send database snapshot","remote-peer-id":"8e9e05c52164694d","error":"unexpected http status"
          8e9e05c5: member-removed | warn | etcdserver/server.go:706 | "rejected Raft message from removed member","removed-member-id":"8e9e05c52164694d"
          """)
  void reportsCauseStatedInZapLine(String answer, String level, String caller, String fields) {
    assertThat(Answer.of(zap(level, 0, caller, fields))).isEqualTo("EXPLAINED\n" + answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          m1: out-of-memory     | Dec  1 06:30:00 m1 kernel: Out of memory: Killed process 812 (etcd) total-vm:11GB
          m1: out-of-memory     | Dec  1 06:30:00 m1 kernel: [812.1] Memory cgroup out of memory: Kill process 812 (etcd) score 990 or sacrifice child
          m1: out-of-memory     | Dec  1 06:30:00 m1 systemd[1]: etcd.service: A process of this unit has been killed by the OOM killer.
          m1: out-of-memory     | Dec  1 06:30:00 m1 systemd[1]: etcd.service: Failed with result 'oom-kill'.
          m1: out-of-memory     | Dec  1 06:30:00 m1 kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),oom_memcg=/kubepods/pod7,task_memcg=/kubepods/pod7/0f,task=etcd,pid=812,uid=0
          m1: out-of-memory     | [Tue Dec  1 06:30:00 2020] Out of memory: Killed process 812 (etcd) total-vm:11GB
          cluster: quota        | time="2026-12-01T06:30:00Z" level=warning msg="Errors present on etcd cluster: memberID:812 alarm:NOSPACE "
          """)
  void reportsCauseStatedByOtherPrograms(String answer, String line) {
    assertThat(Answer.of(line + "\n")).isEqualTo("EXPLAINED\n" + answer);
  }

  /**
   * The kernel first logs which container ran out of memory. It names the killed process only a few
   * lines later.
   */
  @Test
  void blamesOomKilledContainerOnlyWhenProcessIsEtcd() {
    String killed =
        "Dec  1 06:30:00 m1 kernel: Task in /docker/0f0f killed as a result of limit of"
            + " /docker/0f0f\n"
            + "Dec  1 06:30:00 m1 kernel: memory: usage 524288kB, limit 524288kB, failcnt 81\n";
    String process =
        "Dec  1 06:30:00 m1 kernel: Memory cgroup out of memory: Kill process 812 (%s) score 990\n";

    assertThat(Answer.of(killed)).isEqualTo("OPEN\nnobody");
    assertThat(Answer.explained(killed).incidents().getFirst().missing())
        .contains(MissingInput.of(MissingInput.Kind.CONTAINER_NAME));
    assertThat(Answer.of(killed + process.formatted("java"))).isEqualTo("UNKNOWN");
    assertThat(
            Answer.of(killed + "Dec  1 06:30:00 m1 kernel: Killed process 812 (java) total-vm:9\n"))
        .isEqualTo("UNKNOWN");
    assertThat(Answer.of(killed + process.formatted("etcd")))
        .isEqualTo("EXPLAINED\nm1: out-of-memory");
  }

  /**
   * etcd logs a separate message for slow reads, and methods such as Defragment and Lock are slow
   * by design. So only slow writes count.
   */
  @ParameterizedTest
  @CsvSource({
    "/etcdserverpb.KV/Txn,OPEN",
    "/etcdserverpb.KV/Put,OPEN",
    "/etcdserverpb.Lease/LeaseGrant,OPEN",
    "/etcdserverpb.KV/Range,UNKNOWN",
    "/etcdserverpb.KV/Compact,UNKNOWN",
    "/etcdserverpb.Maintenance/Defragment,UNKNOWN",
    "/v3lockpb.Lock/Lock,UNKNOWN"
  })
  void reportsOnlySlowWritesFromRequestStatsLines(String method, String status) {
    String fields =
        "\"request stats\",\"time spent\":\"3.1s\",\"response type\":\"" + method + "\"";

    assertThat(Answer.of(zap("warn", 0, "v3rpc/interceptor.go:197", fields))).startsWith(status);
  }

  @Test
  void reportsSlowReadThatHasOnlyATrace() {
    String fields = "\"trace[7] range\",\"duration\":\"2.5s\"";

    assertThat(Answer.of(zap("info", 0, "traceutil/trace.go:171", fields))).startsWith("OPEN");
  }

  @Test
  void doesNotTakeASignalFromSystemdForAnOomKill() {
    String line =
        "Dec 31 11:10:06 m1 systemd[1]: etcd.service: Killing process 53 (etcd) with signal"
            + " SIGABRT.\n";

    assertThat(Answer.of(line)).doesNotContain("out-of-memory");
  }

  /** Any Go program can panic, so a panic alone does not show that the log is from etcd. */
  @ParameterizedTest
  @CsvSource({"etcdserver/server.go:1,EXPLAINED m1: data-damaged", "cmd/main.go:1,UNKNOWN"})
  void attributesPanicToEtcdOnlyIfEtcdWroteTheLinesBeforeIt(String caller, String answer) {
    String log =
        zap("info", 0, caller, "\"any line\"")
            + "panic: freepages: failed to get all reachable pages (page 9: out of bounds: 3)\n\n"
            + "goroutine 1 [running]:\n";

    assertThat(Answer.of(log).replace('\n', ' ')).isEqualTo(answer);
  }

  /**
   * The page ID in the panic message looks like a timestamp in nanoseconds, but must not be read as
   * a timestamp.
   */
  @Test
  void givesPanicTheTimestampOfPreviousLine() {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    String log =
        zap("info", 7, "etcdserver/server.go:1", "\"any line\"")
            + "panic: freepages: failed to get all reachable pages (page 2475294449906223648:"
            + " out)\n";
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), "m1.log");

    assertThat(reader.explain("test").incidents())
        .extracting(incident -> Instant.ofEpochSecond(0, incident.time().fromNanos()))
        .containsExactly(Instant.parse("2026-12-01T06:30:07.100Z"));
  }

  /** None of these lines indicates a cluster problem, and some show that the cluster works. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          UNKNOWN | I | embed: rejected connection from "10.0.0.9:40012" (error "EOF", ServerName "")
          UNKNOWN | I | embed: rejected connection from "10.0.0.9:40012" (error "tls: client didn't provide a certificate", ServerName "")
          UNKNOWN | I | embed: rejected connection from "127.0.0.1:42300" (error "remote error: tls: bad certificate", ServerName "")
          UNKNOWN | I | embed: rejected connection from "[::1]:42300" (error "remote error: tls: bad certificate", ServerName "")
          UNKNOWN | I | embed: rejected connection from "10.0.0.7:51012" (error "tls: first record does not look like a TLS handshake", ServerName "")
          UNKNOWN | I | embed: rejected connection from "10.0.0.7:51012" (error "tls: failed to verify client's certificate: x509: certificate signed by unknown authority", ServerName "")
          UNKNOWN | I | embed: rejected connection from "[::1]:51012" (error "tls: failed to verify client's certificate: x509: certificate signed by unknown authority", ServerName "")
          UNKNOWN | I | embed: rejected connection from "127.0.0.1:51012" (error "tls: failed to verify client certificate: x509: certificate has expired or is not yet valid: current time 2026-12-01T06:30:00Z is before 2026-12-01T06:41:00Z", ServerName "m1")
          UNKNOWN | W | etcdserver: apply entries took too long [14.1ms for 1 entries]
          UNKNOWN | W | etcdserver: something that nobody has seen before
          QUIET   | I | mvcc: finished scheduled compaction at 4711 (took 1.2ms)
          QUIET   | I | etcdserver/api/etcdhttp: /health OK (status code 200)
          """)
  void doesNotReportRoutineMessagesAsIncidents(String answer, String level, String text) {
    assertThat(Answer.of("2026-12-01 06:30:00.123456 " + level + " | " + text + "\n"))
        .isEqualTo(answer);
  }
}
