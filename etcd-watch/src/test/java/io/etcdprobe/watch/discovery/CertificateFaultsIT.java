package io.etcdprobe.watch.discovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.testing.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateFaultsIT {

  @ParameterizedTest
  @CsvSource({
    "m1, m1, ca, 192.0.2.1, ",
    "m1, m1, ca, M1.etcd.test, ",
    "m1, m1, ca, '[2001:db8::1]', ",
    "m1, ca, ca, 192.0.2.1, KEY",
    "m1, m1, other, 192.0.2.1, ISSUER",
    "m1, m1, ca, 192.0.2.7, NAME",
    "m1, m1, ca, a.m1.etcd.test, NAME",
    "server, server, server, 192.0.2.1, USAGE"
  })
  void findsTheFaultOfAStoppedMember(
      String certificate,
      String key,
      String ca,
      String host,
      CertificateFault.Kind kind,
      @TempDir Path root)
      throws Exception {
    Pki.make(root, "other");
    Pki pki = Pki.make(root, "ca");
    pki.issue("m1", "IP:192.0.2.1,IP:2001:db8::1,DNS:*.etcd.test");
    pki.openssl(
        ("req -x509 -newkey rsa:2048 -nodes -subj /CN=m1 -keyout server.key -out server.crt"
                + " -addext subjectAltName=IP:192.0.2.1 -addext extendedKeyUsage=serverAuth")
            .split(" "));
    Files.writeString(
        Files.createDirectories(root.resolve("etc/systemd/system")).resolve("etcd.service"),
        """
        [Service]
        Environment=ETCD_PEER_CERT_FILE=/%s.crt
        ExecStart=/usr/bin/etcd --peer-client-cert-auth --peer-key-file /%s.key \\
          --peer-trusted-ca-file=/%s.crt --initial-advertise-peer-urls https://%s:2380
        # --peer-key-file /other.key
        """
            .formatted(certificate, key, ca, host));
    EtcdFinder finder = new EtcdFinder(root);

    List<CertificateFault> faults =
        requireNonNull(finder.certificateFaults(null, new RootSettings(finder, "etcd")));

    assertThat(faults)
        .map(CertificateFault::kind)
        .isEqualTo(kind == null ? List.of() : List.of(kind));
    Step any = Step.run("Look", HostCommand.CERTIFICATE_DETAILS);
    assertThat(CertificateFault.resolve(any, faults).contains(any)).isEqualTo(kind == null);
    Step unrelated = Step.run("Look", HostCommand.GATEWAY_USAGES);
    assertThat(CertificateFault.resolve(unrelated, faults)).contains(unrelated);
  }
}
