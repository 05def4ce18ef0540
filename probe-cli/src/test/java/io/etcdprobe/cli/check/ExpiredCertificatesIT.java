package io.etcdprobe.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code check} on a real member whose certificates are laid out as kubeadm does it. */
class ExpiredCertificatesIT {

  private static final String CONFIG =
      """
      [ca]
      default_ca = test
      [test]
      database = index
      rand_serial = yes
      new_certs_dir = .
      default_md = sha256
      unique_subject = no
      policy = policy
      [policy]
      commonName = supplied
      [authority]
      basicConstraints = critical,CA:TRUE
      [leaf]
      subjectAltName = IP:127.0.0.1
      extendedKeyUsage = serverAuth,clientAuth
      """;

  private Path pki;

  @BeforeEach
  void createKubeadmsDirectory(@TempDir Path root) throws IOException {
    pki = Files.createDirectories(root.resolve("kubernetes/pki"));
  }

  @Concurrent
  @Test
  void reportsAllExpiredCertificatesAlthoughNoConnectionIsPossible() throws Exception {
    // The commands are printed only where kubeadm is installed.
    Files.createSymbolicLink(pki.resolve("kubeadm"), Path.of("/bin/true"));
    List<String> path = List.of("env", "PATH=" + pki + ":" + System.getenv("PATH"));
    Result result;
    try (EtcdMember member = start("server", "healthcheck-client", "../apiserver-etcd-client")) {
      result =
          ProbeProcess.start(
                  pki, path, "check", "--endpoints=" + member.url(), "--timeout=30s", "-v")
              .await();
    }

    assertThat(result.status()).as(result.err()).isEqualTo(2);
    assertThat(result.text())
        .contains(
            "its server certificate, its health check certificate and the API server's client"
                + " certificate expired",
            "kubeadm certs renew etcd-server &&",
            "kubeadm certs renew etcd-peer &&",
            "kubeadm certs renew etcd-healthcheck-client &&",
            "kubeadm certs renew apiserver-etcd-client",
            "restart the API server");
  }

  @Concurrent
  @ParameterizedTest
  @CsvSource({
    "server, its server certificate expired",
    "healthcheck-client, its health check certificate expired",
    "../apiserver-etcd-client, the API server's client certificate expired",
    "ca, the CA certificate etcd-ca expired"
  })
  void reportsOneExpiredCertificateAsCritical(String file, String expected) throws Exception {
    Result result = check(file);

    assertThat(result.status()).as(result.err()).isEqualTo(2);
    assertThat(result.text()).contains(expected);
  }

  @Concurrent
  @Test
  void canStopAndTopPointToCheck() throws Exception {
    try (EtcdMember member = start("server", "healthcheck-client", "../apiserver-etcd-client")) {
      for (String command : List.of("can-stop", "top")) {
        Result result = ProbeProcess.inside(command, "--endpoints=" + member.url());

        assertThat(result.status()).as(result.err()).isEqualTo(3);
        assertThat(result.errLines())
            .singleElement()
            .asString()
            .contains("certificate has expired", "etcd-probe check --endpoints " + member.url());
      }
    }
  }

  /** Updating an access time waits for the journal, so a hanging disk would block the exit. */
  @Concurrent
  @Test
  void readsTheNodesFilesWithoutUpdatingAccessTimes() throws Exception {
    Require.root();
    Path file = pki.resolve("apiserver-etcd-client.crt");
    FileTime old = FileTime.from(Instant.EPOCH);
    try (EtcdMember member = start("../apiserver-etcd-client")) {
      Files.setAttribute(file, "lastAccessTime", old);

      Result result =
          ProbeProcess.run(pki, "check", "--endpoints=" + member.url(), "--timeout=30s", "-v");

      assertThat(result.text()).contains("the API server's client certificate expired");
      assertThat(Files.getAttribute(file, "lastAccessTime")).isEqualTo(old);
    }
  }

  private Result check(String expired) throws Exception {
    try (EtcdMember member = start(expired)) {
      return ProbeProcess.inside("check", "--endpoints=" + member.url(), "--timeout=30s", "-v");
    }
  }

  private EtcdMember start(String... expired) throws Exception {
    Require.programs("openssl");
    EtcdBuild.onPath().require();
    Path etcd = Files.createDirectory(pki.resolve("etcd"));
    Files.writeString(etcd.resolve("config"), CONFIG);
    Files.writeString(etcd.resolve("index"), "");
    List<String> old = List.of(expired);
    issue("ca", "etcd-ca", old);
    issue("server", "m1", old);
    issue("healthcheck-client", "kube-etcd-healthcheck-client", old);
    issue("../apiserver-etcd-client", "kube-apiserver-etcd-client", old);
    EtcdMember member =
        EtcdMember.launchTls(
            EtcdBuild.onPath(),
            pki,
            "--cert-file=" + etcd.resolve("server.crt"),
            "--key-file=" + etcd.resolve("server.key"),
            "--trusted-ca-file=" + etcd.resolve("ca.crt"),
            "--client-cert-auth",
            "--log-level=info");
    try {
      Waits.await("the member serves")
          .until(() -> Files.readString(member.log()).contains("ready to serve client requests"));
      return member;
    } catch (RuntimeException notServing) {
      member.close();
      throw notServing;
    }
  }

  private void issue(String file, String subject, List<String> expired)
      throws IOException, InterruptedException {
    openssl(
        "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -out csr -keyout %s.key -subj /CN=%s"
            .formatted(file, subject));
    openssl(
        "ca -batch -notext -config config -keyfile ca.key -in csr -out %s.crt %s -startdate 200101000000Z %s"
            .formatted(
                file,
                file.equals("ca")
                    ? "-selfsign -extensions authority"
                    : "-cert ca.crt -extensions leaf",
                expired.contains(file) ? "-enddate 210101000000Z" : "-days 365"));
  }

  private void openssl(String arguments) throws IOException, InterruptedException {
    Programs.run(
        new ProcessBuilder(("openssl " + arguments).split(" ", -1))
            .directory(pki.resolve("etcd").toFile()));
  }
}
