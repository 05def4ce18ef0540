package io.etcdprobe.core.watch.rule.setup;

import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.CertificateChain.Use;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Steps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateRuleTest {

  private static final Installation KUBEADM = Installation.throughKubectl("", "", Shell.UNKNOWN);

  private static final ClusterWindow HEALTHY = cluster(leader().healthy(5));

  private static Certificate certificate(
      String subject, String issuer, String lifetime, String left) {
    Instant end = HEALTHY.now().plus(Duration.parse(left));
    return new Certificate(subject, issuer, end.minus(Duration.parse(lifetime)), end);
  }

  private static CertificateChain chain(Use use, String member, Certificate... path) {
    String source = use == Use.CLIENT ? "/pki/client.crt" : "https://10.0.0.1:2380";
    return new CertificateChain(use, member, source, List.of(path));
  }

  private static List<Suspicion> found(CertificateChain... chains) {
    return Samples.judge(RecordBuilder.from(HEALTHY).with("certificates", List.of(chains)).build());
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 0, false", "0, 1, 0, true", "1, 0, 0, true", "0, 0, 15, false"})
  void blamesAFaultOnlyWhileTheMemberMissesAPeerThatResponds(
      double connected, double connectedBack, int downSeconds, boolean blamed) {
    ClusterWindow cluster =
        cluster(
            leader().healthy(20),
            Samples.follower("m2")
                .byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("leader", 1.0, "m3", connected))
                .healthy(20),
            Samples.follower("m3")
                .byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("leader", 1.0, "m2", connectedBack))
                .healthy(20 - downSeconds)
                .silent(ReadError.Kind.REFUSED, downSeconds));
    CertificateChain faulty =
        chain(Use.PEER, "m2", certificate("m2", "ca", "P365D", "P300D"))
            .with(
                List.of(
                    new CertificateFault(
                        CertificateFault.Kind.USAGE, "/m2.crt", "", "clientAuth")));

    assertThat(
            Samples.judge(
                RecordBuilder.from(cluster).with("certificates", List.of(faulty)).build()))
        .filteredOn(each -> each.cause() != Cause.MEMBER_DOWN)
        .map(each -> each.member() + " " + each.cause().key())
        .isEqualTo(blamed ? List.of("m2 certificate") : List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "P365D, P31D, ''",
    "P365D, P30D, warning",
    "P365D, PT25H, warning",
    "P365D, PT24H, critical",
    "P365D, -PT1S, critical",
    // 90 days is cert-manager's default lifetime. With 29 days left, the renewal is only one day
    // late, so nothing is reported.
    "P90D, P29D, ''",
    "P90D, P9D, warning",
    "PT1H, PT7M, ''",
    "PT1H, PT6M, warning",
    "PT1H, PT36S, critical"
  })
  void scalesExpiryThresholdsWithCertificateLifetime(
      String lifetime, String left, String severity) {
    List<Suspicion> found = found(chain(Use.PEER, "m1", certificate("m1", "ca", lifetime, left)));

    assertThat(found.stream().map(each -> each.severity().key()).collect(Collectors.joining()))
        .isEqualTo(severity);
  }

  @Test
  void ratesClusterAsCriticalIfProbeCannotConnectBecauseACertificateExpired() {
    ClusterWindow window =
        RecordBuilder.from(cluster(leader().silent(ReadError.Kind.TLS, 5)))
            .with(
                "certificates",
                List.of(chain(Use.SERVER, "m1", certificate("m1", "ca", "P365D", "-P1D"))))
            .build();
    ClusterJudge judge = new ClusterJudge(() -> {});
    judge.evaluate(
        RecordBuilder.from(window)
            .with("nowNanos", window.nowNanos() - Thresholds.LASTING_NANOS)
            .build());
    Evaluation evaluation = judge.evaluate(window);
    WatchReadings readings = new WatchReadings(window, List.of(), List.of(), 0, 0, 0, List.of());

    WatchReport report = ClusterReport.of(readings, evaluation, evaluation.findings(), null);

    assertThat(report.respondingCount()).isZero();
    assertThat(report.status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void reportsCaOnceEvenIfItsLeafCertificatesExpireSooner() {
    Certificate ca = certificate("root", "root", "P3650D", "P12D");
    Certificate rotated = certificate("any", "root", "PT24H", "PT20H");

    assertThat(found(chain(Use.PEER, "m1", rotated, ca), chain(Use.SERVER, "m2", rotated, ca)))
        .singleElement()
        .satisfies(found -> {
          assertThat(found.member()).isEqualTo("cluster");
          assertThat(found.text())
              .isEqualTo("the CA certificate root expires in 12 days (1970-01-13T00:00:05Z)");
        });
  }

  @Test
  void renewsAllExpiredCertificatesOfANodeInOneCommandEvenIfItsNameIsUnknown() {
    Suspicion found =
        found(
                expiredFile(Use.SERVER, "etcd/server.crt", "node1"),
                expiredFile(
                    Use.API_SERVER, "apiserver-etcd-client.crt", "kube-apiserver-etcd-client"))
            .getFirst();

    assertThat(found.text())
        .startsWith(
            "its server certificate and the API server's client certificate expired 3 days ago");
    assertThat(Steps.flat(KUBEADM.fit(found.advice())))
        .contains(
            "renew etcd-server",
            "renew etcd-peer",
            "renew etcd-healthcheck-client",
            "renew apiserver-etcd-client",
            "restart the API server");
  }

  private static CertificateChain expiredFile(Use use, String file, String subject) {
    return new CertificateChain(
        use,
        "127.0.0.1:2379",
        "/etc/kubernetes/pki/" + file,
        List.of(certificate(subject, "etcd-ca", "P365D", "-P3D")));
  }

  @Test
  void advisesToRenewAnExpiredCaBeforeItsCertificates() {
    Certificate ca = certificate("etcd-ca", "etcd-ca", "P3650D", "-P1D");

    assertThat(found(chain(Use.PEER, "m1", certificate("m1", "etcd-ca", "P365D", "-P1D"), ca)))
        .hasSize(2)
        .allMatch(found -> Steps.flat(found.advice()).startsWith("Renew the CA"));
  }

  @ParameterizedTest
  @CsvSource({
    "PEER, m1, m1, etcd-ca, '(on m1): `sudo kubeadm certs renew'",
    "SERVER, m1, m1, etcd-ca, sudo kubeadm certs renew etcd-server",
    "CLIENT, cluster, kube-etcd-healthcheck-client, etcd-ca, renew etcd-healthcheck-client",
    "PEER, m1, etcd-member-m1, etcd-ca, Replace the certificate file on m1",
    "PEER, m1, m1, vault, Replace the certificate file on m1",
    "CLIENT, cluster, probe, etcd-ca, Replace /pki/client.crt"
  })
  void advisesKubeadmRenewalOnlyForCertificatesThatKubeadmIssued(
      Use use, String member, String subject, String issuer, String advice) {
    Certificate due = certificate(subject, issuer, "P365D", "P3D");

    List<Step> steps = found(chain(use, member, due)).getFirst().advice();

    assertThat(Steps.flat(KUBEADM.fit(steps))).contains(advice);
    assertThat(Steps.flat(Installation.UNKNOWN.fit(steps)))
        .contains("Replace")
        .doesNotContain("kubeadm");
  }
}
