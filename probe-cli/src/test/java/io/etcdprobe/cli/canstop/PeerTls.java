package io.etcdprobe.cli.canstop;

import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * A peer certificate that all members of a test cluster share. A test can replace it with an
 * expired one.
 */
final class PeerTls {

  private static final String CONFIG =
      """
      [ca]
      default_ca = test
      [test]
      database = index
      serial = serial
      new_certs_dir = .
      default_md = sha256
      unique_subject = no
      policy = policy
      [policy]
      commonName = supplied
      [peer]
      subjectAltName = IP:127.0.0.1
      extendedKeyUsage = serverAuth,clientAuth
      """;

  private static final String NEW_KEY = " -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";

  private final Path directory;

  PeerTls(Path directory) throws IOException, InterruptedException {
    Require.programs("openssl");
    this.directory = directory;
    Files.writeString(directory.resolve("config"), CONFIG);
    Files.writeString(directory.resolve("index"), "");
    Files.writeString(directory.resolve("serial"), "01\n");
    openssl("req -x509 -keyout ca.key -out ca.crt -subj /CN=ca -days 2" + NEW_KEY);
    openssl("req -keyout peer.key -out peer.csr -subj /CN=peer" + NEW_KEY);
    renew();
  }

  /** Returns the etcd flags that enable peer TLS with this certificate. */
  List<String> flags() {
    return List.of(
        "--peer-cert-file=" + directory.resolve("peer.crt"),
        "--peer-key-file=" + directory.resolve("peer.key"),
        "--peer-trusted-ca-file=" + directory.resolve("ca.crt"),
        "--peer-client-cert-auth");
  }

  /** Replaces the certificate with a valid one. */
  void renew() throws IOException, InterruptedException {
    sign("-days 1");
  }

  /** Replaces the certificate with one that expired in 2021. Open connections keep working. */
  void expire() throws IOException, InterruptedException {
    sign("-startdate 200101000000Z -enddate 210101000000Z");
  }

  private void sign(String dates) throws IOException, InterruptedException {
    openssl(
        "ca -batch -notext -config config -extensions peer -cert ca.crt -keyfile ca.key -in"
            + " peer.csr -out new.crt "
            + dates);
    Files.move(
        directory.resolve("new.crt"),
        directory.resolve("peer.crt"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private void openssl(String arguments) throws IOException, InterruptedException {
    Programs.run(
        new ProcessBuilder(("openssl " + arguments).split(" ", -1)).directory(directory.toFile()));
  }
}
