package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/** Tests how the impact of an incident is derived from API server and controller logs. */
class ControlPlaneTest {

  private static final Path RUNS = Path.of("src/test/resources/io/etcdprobe/logs/log/kubernetes");

  private static final String FAILED =
      """
      2026-12-01T06:30:0%d.5Z stderr F E1201 06:30:0%<d.500000       1 status.go:71] "Unhandled Error" err="apiserver received an error that is not an metav1.Status: rpctypes.EtcdError{code:0xe, desc:\\"etcdserver: request timed out\\"}: etcdserver: request timed out"
      """;

  private static final String LEASE_LOST =
      """
      2026-12-01T06:30:08Z stderr F I1201 06:30:08.000000       1 leaderelection.go:297] failed to renew lease kube-system/kube-scheduler: context deadline exceeded
      2026-12-01T06:30:09Z stderr F E1201 06:30:09.000000       1 server.go:319] "Leaderelection lost"
      """;

  private static final String HEALTHY =
      """
      {"level":"info","ts":"2026-12-01T06:25:00.000Z","caller":"mvcc/kvstore_compaction.go:72","msg":"finished scheduled compaction","compact-revision":100,"took":"4ms"}
      {"level":"info","ts":"2026-12-01T06:35:00.000Z","caller":"mvcc/kvstore_compaction.go:72","msg":"finished scheduled compaction","compact-revision":200,"took":"4ms"}
      """;

  private final EvidenceReader reader =
      new EvidenceReader(
          new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));

  private void read(String name, String log) {
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), name);
  }

  private Explanation explainRun(String run, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(RUNS.resolve(run), glob)) {
      for (Path file : files) {
        read(String.valueOf(file.getFileName()), Files.readString(file));
      }
    }
    return reader.explain("test");
  }

  private static Incident only(Explanation explanation) {
    assertThat(explanation.incidents()).hasSize(1);
    return explanation.incidents().getFirst();
  }

  @Test
  void countsFailedRequestsWhenTheLeadersDiskHangs() throws IOException {
    Explanation explanation = explainRun("leader-disk-hangs", "*");

    Incident incident = only(explanation);
    assertThat(incident.culprit().orElseThrow().member()).isEqualTo("m2");
    assertThat(incident.culprit().orElseThrow().cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(incident.impact())
        .isEqualTo(
            "At least 57 API requests failed or timed out (etcdserver: request timed out)."
                + " kube-controller-manager and kube-scheduler had 2 failed lease requests.");
    assertThat(explanation.members())
        .extracting(MemberCoverage::member)
        .containsExactlyInAnyOrder("m1", "m2", "m3");
  }

  @Test
  void reportsLostLeasesWhenAFollowersDiskHangs() throws IOException {
    Incident incident = only(explainRun("follower-disk-hangs", "*"));

    assertThat(incident.culprit().orElseThrow().member()).isEqualTo("m1");
    assertThat(incident.culprit().orElseThrow().cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(incident.impact())
        .isEqualTo(
            "At least 52 API requests failed or timed out (etcdserver: request timed out)."
                + " kube-controller-manager and kube-scheduler lost their leases.");
    assertThat(incident.events()).filteredOn(event -> event.is(EventType.LEASE_LOST)).hasSize(2);
    assertThat(incident.elections()).isZero();
    assertThat(incident.status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void reportsPausedFollowerByIdWhenOnlyItsPeersLoggedThatId() throws IOException {
    Incident incident = only(explainRun("follower-paused", "*"));

    assertThat(incident.culprit().orElseThrow().member()).isEqualTo("f66c2326");
    assertThat(incident.culprit().orElseThrow().cause()).isEqualTo(Cause.CPU_STARVED);
    assertThat(incident.missing())
        .containsExactly(MissingInput.of(MissingInput.Kind.MEMBER_NAME, "f66c2326", "m1"));
    assertThat(incident.impact()).contains("kube-scheduler lost its lease");
  }

  @Test
  void reportsPausedFollowerByNameIfItsLogContainsItsMemberId() throws IOException {
    read(
        "m1.log",
        """
        {"level":"info","ts":"2026-12-27T20:50:00.000Z","msg":"triggering snapshot","local-member-id":"f66c232678bcc0a5"}
        """
            + Files.readString(RUNS.resolve("follower-paused/m1.log")));

    Incident incident = only(explainRun("follower-paused", "m[23].log"));

    assertThat(incident.culprit().orElseThrow().member()).isEqualTo("m1");
    assertThat(incident.culprit().orElseThrow().cause()).isEqualTo(Cause.CPU_STARVED);
  }

  @Test
  void doesNotBlameCpuWhenConnectionAttemptsTimeOut() throws IOException {
    for (String file : new String[] {"m2.log", "m3.log"}) {
      read(
          file,
          Files.readString(RUNS.resolve("follower-paused").resolve(file))
              .replace("net/http: TLS handshake timeout", "dial tcp 192.0.2.1:2380: i/o timeout"));
    }

    Incident incident = only(reader.explain("test"));

    assertThat(incident.suspects())
        .isNotEmpty()
        .noneMatch(each -> each.cause() == Cause.CPU_STARVED);
    assertThat(incident.missing()).extracting(MissingInput::kind).startsWith(MissingInput.Kind.LOG);
  }

  @Test
  void blamesNobodyWithoutEtcdLogs() throws IOException {
    Explanation explanation = explainRun("follower-disk-hangs", "kube-*");

    Incident incident = only(explanation);
    assertThat(explanation.status()).isEqualTo(Conclusion.OPEN);
    assertThat(explanation.members()).isEmpty();
    assertThat(incident.suspects()).isEmpty();
    assertThat(incident.impact()).startsWith("At least 52 API requests");
    assertThat(incident.missing()).containsExactly(MissingInput.of(MissingInput.Kind.ETCD_LOGS));
    assertThat(incident + " " + explanation.unseen()).doesNotContain("192.0.2.");
  }

  @Test
  void describesImpactFromEtcdLogsAloneWhenKubernetesLogsAreMissing() throws IOException {
    assertThat(only(explainRun("follower-disk-hangs", "m?.log")).impact())
        .matches("At least \\d+ etcd requests were slow, taking up to [\\d.]+s\\.");
  }

  @Test
  void countsALogOnceIfABundleHasItTwice() {
    read("pods/kube-apiserver.log", FAILED.formatted(1) + FAILED.formatted(2));
    read("containers/kube-apiserver.log", FAILED.formatted(1) + FAILED.formatted(2));

    assertThat(only(reader.explain("test")).impact())
        .isEqualTo("At least 2 API requests failed (etcdserver: request timed out).");
  }

  @Test
  void ignoresALostLeaseWhileEtcdIsHealthy() {
    read("m1.log", HEALTHY);
    read("kube-scheduler.log", LEASE_LOST);

    assertThat(reader.explain("test").status()).isEqualTo(Conclusion.QUIET);
  }

  @Test
  void reportsIncidentWhenApiRequestsFailButEtcdLogIsHealthy() {
    read("m1.log", HEALTHY);
    read("kube-apiserver.log", FAILED.formatted(1));
    read("kube-scheduler.log", LEASE_LOST);

    Incident incident = only(reader.explain("test"));
    assertThat(incident.culprit()).isEmpty();
    assertThat(incident.impact()).endsWith("kube-scheduler lost its lease.");
  }

  @Test
  void ignoresRoutineErrors() {
    read(
        "kube-apiserver.log",
        """
        W1201 06:30:00.000000       1 logging.go:55] [core] grpc: addrConn.createTransport failed to connect to {Addr: "127.0.0.1:2379"}. Err: connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:2379: operation was canceled"
        E1201 06:30:01.000000       1 status.go:71] apiserver received an error that is not an metav1.Status: &errors.errorString{s:"context canceled"}: context canceled
        E1201 06:30:01.100000       1 timeout.go:140] "Post-timeout activity" timeElapsed="2ms" method="GET" path="/api/v1/pods" result=null
        """);

    Explanation explanation = reader.explain("test");
    assertThat(explanation.incidents()).isEmpty();
    assertThat(explanation.unknown()).doesNotContain("a client");
  }

  @Test
  void infersMissingKlogYearFromEtcdLog() {
    read(
        "m1.log",
        """
        {"level":"warn","ts":"2021-12-01T06:30:09.000Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"12s","expected-duration":"1s"}
        """);
    read("kube-scheduler.log", LEASE_LOST.replaceAll("(?m)^.* stderr F ", ""));

    assertThat(only(reader.explain("test")).impact()).isEqualTo("kube-scheduler lost its lease.");
  }

  /** klog writes local time without a zone. In this log, local time is one hour ahead of UTC. */
  @Test
  void readsAllComponentsFromAK3sJournal() {
    read(
        "k3s.log",
        """
        Dec 01 07:30:09 m1 k3s[812]: {"level":"warn","ts":"2026-12-01T07:30:09.000+0100","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"9.1s","expected-duration":"1s"}
        Dec 01 07:30:09 m1 k3s[812]: I1201 07:30:09.100000     812 trace.go:236] Trace[1]: "GuaranteedUpdate etcd3" type:*coordination.Lease (01-Dec-2026 07:30:00.100) (total time: 9000ms):
        Dec 01 07:30:09 m1 k3s[812]: I1201 07:30:09.200000     812 trace.go:236] Trace[2]: "Update" accept:application/json,resource:leases,url:/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/m1,verb:PUT (01-Dec-2026 07:30:00.000) (total time: 9200ms):
        Dec 01 07:30:10 m1 k3s[812]: I1201 07:30:10.000000     812 leaderelection.go:304] "Failed to renew lease" lock="kube-system/kube-controller-manager" err="context deadline exceeded"
        Dec 01 07:30:10 m1 k3s[812]: E1201 07:30:10.100000     812 controllermanager.go:343] "leaderelection lost"
        """);

    assertThat(only(reader.explain("test")).impact())
        .isEqualTo("An API request took 9.2s. kube-controller-manager lost its lease.");
  }

  /** The client retries the read on another member, so no API request fails. */
  @Test
  void reportsARefusedConnectionButNoIncidentWhenOneEndpointIsDown() {
    read(
        "kube-apiserver.log",
        """
        {"level":"warn","ts":"2026-12-01T06:30:00.000Z","logger":"etcd-client","caller":"v3@v3.6.4/retry_interceptor.go:65","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc000100000/192.0.2.1:2379","method":"/etcdserverpb.KV/Range","attempt":0,"error":"rpc error: code = Unavailable desc = error reading from server: EOF"}
        W1201 06:30:00.100000       1 logging.go:55] [core] grpc: addrConn.createTransport failed to connect to {Addr: "192.0.2.3:2379", BalancerAttributes: {"key": "true" }}. Err: connection error: desc = "transport: Error while dialing: dial tcp 192.0.2.3:2379: connect: connection refused"
        """);

    Explanation explanation = reader.explain("test");
    assertThat(explanation.incidents()).isEmpty();
    assertThat(explanation.unknown()).contains("192.0.2.3:2379: connection refused");
  }

  @Test
  void reportsExpiredServerCertificateFromAClientError() {
    read(
        "paste.log",
        """
        }. Err: connection error: desc = "transport: authentication handshake failed: x509: certificate has expired or is not yet valid: current time 2026-12-01T06:30:00Z is after 2026-11-30T08:00:00Z"
        """);

    assertThat(reader.explain("test").unknown())
        .contains("the server's certificate expired at 2026-11-30T08:00:00Z");
  }
}
