package io.etcdprobe.watch.client.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.testing.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificatePathsIT {

  @Test
  void picksCaCertificateWithMatchingKeyAndLatestExpiry(@TempDir Path directory) throws Exception {
    Pki pki = Pki.make(directory, "ca");
    Pki.Pair client = pki.issue("client", "DNS:client");
    pki.openssl("req -x509 -key ca.key -subj /CN=ca -days 500 -out renewed.crt".split(" ", -1));
    pki.openssl("req -x509 -key client.key -subj /CN=ca -days 900 -out other.crt".split(" ", -1));
    Path bundle =
        Files.writeString(
            directory.resolve("bundle.crt"),
            Files.readString(pki.caFile())
                + Files.readString(directory.resolve("renewed.crt"))
                + Files.readString(directory.resolve("other.crt")));

    List<Certificate> path =
        Credentials.of(new Access(bundle, client.certificate(), client.key(), null, null, null))
            .identity()
            .ownPath();

    assertThat(path).extracting(Certificate::subject).containsExactly("client", "ca");
    assertThat(Duration.between(Instant.now(), path.getLast().notAfter()).toDays())
        .isBetween(499L, 500L);
  }
}
