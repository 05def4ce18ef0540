package io.etcdprobe.watch.client.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.testing.Pki;
import io.etcdprobe.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests replacing credential files while they are in use, with both valid and invalid new files.
 */
@Timeout(120)
class CredentialsIT {

  @TempDir static Path made;

  private static Pki pki;
  private static Pki.Pair first;
  private static Pki.Pair second;

  @TempDir Path used;

  private Access access;

  /**
   * A fake nanosecond clock. It overflows during the test, because {@code System.nanoTime()} may
   * also overflow.
   */
  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - Credentials.CHECK_NANOS);

  private Instant wallClock = Instant.now();

  @BeforeAll
  static void makeKeys() throws Exception {
    pki = Pki.make(made, "ca");
    first = pki.issue("first", "DNS:probe");
    second = pki.issue("second", "DNS:probe");
  }

  @BeforeEach
  void useTheFirst() throws IOException {
    access =
        new Access(
            used.resolve("ca.crt"),
            used.resolve("tls.crt"),
            used.resolve("tls.key"),
            null,
            null,
            null);
    copy(pki.caFile(), "ca.crt");
    copy(first.certificate(), "tls.crt");
    copy(first.key(), "tls.key");
  }

  private void copy(Path from, String to) throws IOException {
    Files.copy(from, used.resolve(to), StandardCopyOption.REPLACE_EXISTING);
  }

  private Credentials read() throws AccessException {
    return Credentials.of(access, clock::get, () -> wallClock);
  }

  private void refresh(Credentials credentials) {
    clock.addAndGet(Credentials.CHECK_NANOS);
    credentials.refresh();
  }

  /**
   * Asserts that a problem with the files is reported after the second check, but not after the
   * first. The first check may see a half-written file.
   */
  private void expectNotice(Credentials credentials, String expectedText) {
    refresh(credentials);
    assertThat(credentials.notices()).as("after only one check").isEmpty();
    refresh(credentials);
    assertThat(credentials.notices().toString()).contains(expectedText);
  }

  private void expectRotation(Credentials credentials, Identity before) {
    refresh(credentials);
    assertThat(credentials.identity()).isNotSameAs(before);
    assertThat(credentials.notices()).isEmpty();
  }

  @Test
  void doesNotParseCertificatesAgainIfFileContentIsUnchanged() throws Exception {
    Credentials credentials = read();
    Identity before = credentials.identity();
    copy(first.certificate(), "tls.crt");
    for (int i = 0; i < 20; i++) {
      credentials.reloadPassword();
    }
    assertThat(credentials.identity()).isSameAs(before);
  }

  @Test
  void rereadsFilesOnlyAfterTheCheckInterval() throws Exception {
    Credentials credentials = read();
    Identity before = credentials.identity();
    copy(second.certificate(), "tls.crt");
    copy(second.key(), "tls.key");
    clock.addAndGet(Credentials.CHECK_NANOS - 1);
    credentials.refresh();
    assertThat(credentials.identity()).isSameAs(before);
    clock.incrementAndGet();
    credentials.refresh();
    assertThat(credentials.identity()).isNotSameAs(before);
  }

  @Test
  void keepsOldCertificateUntilNewCertificateAndKeyMatch() throws Exception {
    Credentials credentials = read();
    Identity before = credentials.identity();
    copy(second.certificate(), "tls.crt");
    expectNotice(credentials, "tls.key does not match the certificate");
    assertThat(credentials.notices().toString()).contains("still using the previous version");
    assertThat(credentials.identity()).isSameAs(before);
    copy(second.key(), "tls.key");
    expectRotation(credentials, before);
  }

  @Test
  void keepsOldCertificatesWhenAFileIsInvalidOrMissing() throws Exception {
    Credentials credentials = read();
    Identity before = credentials.identity();
    for (String file : new String[] {"ca.crt", "tls.crt", "tls.key"}) {
      byte[] right = Files.readAllBytes(used.resolve(file));
      Files.writeString(used.resolve(file), "-----BEGIN");
      expectNotice(credentials, file + " is not PEM");
      Files.delete(used.resolve(file));
      refresh(credentials);
      assertThat(credentials.notices().toString()).contains(file + " does not exist");
      Files.write(used.resolve(file), right);
      refresh(credentials);
      assertThat(credentials.notices()).as("after the file is restored").isEmpty();
    }
    assertThat(credentials.identity()).isSameAs(before);
  }

  /**
   * At boot, the files can be unusable for a while, because the volume is not mounted yet or the
   * clock is not set yet.
   */
  @Test
  void waitsForFilesThatDoNotExistYet() throws Exception {
    Path key = used.resolve("tls.key");
    Files.delete(key);
    assertThatThrownBy(this::read).hasMessageContaining("tls.key does not exist");

    Credentials credentials = Credentials.awaited(access, clock::get, () -> wallClock);
    for (int i = 0; i < 3; i++) {
      assertThat(Objects.requireNonNull(credentials.loadError()).text())
          .endsWith("tls.key does not exist");
      assertThat(credentials.notices())
          .singleElement()
          .asString()
          .endsWith("tls.key does not exist; waiting for it");
      refresh(credentials);
    }
    assertThat(credentials.identity()).isSameAs(Identity.NONE);

    copy(first.key(), "tls.key");
    refresh(credentials);
    assertThat(credentials.loadError()).isNull();
    assertThat(credentials.notices()).isEmpty();
    assertThat(credentials.identity()).isNotSameAs(Identity.NONE);

    copy(second.key(), "tls.key");
    assertThatThrownBy(() -> Credentials.awaited(access, clock::get, () -> wallClock))
        .as("waiting cannot fix a mismatched key")
        .hasMessageContaining("does not match the certificate");
  }

  @Test
  void detectsKubernetesSecretRotationThroughSymlinks() throws Exception {
    Path old = Files.createDirectory(used.resolve("..2026_1"));
    Path now = Files.createDirectory(used.resolve("..2026_2"));
    for (String file : new String[] {"ca.crt", "tls.crt", "tls.key"}) {
      Files.move(used.resolve(file), old.resolve(file));
      Files.createSymbolicLink(used.resolve(file), Path.of("..data", file));
    }
    Files.createSymbolicLink(used.resolve("..data"), old.getFileName());
    Credentials credentials = read();
    Identity before = credentials.identity();

    Files.copy(pki.caFile(), now.resolve("ca.crt"));
    Files.copy(second.certificate(), now.resolve("tls.crt"));
    Files.copy(second.key(), now.resolve("tls.key"));
    Path link = Files.createSymbolicLink(used.resolve("..data_tmp"), now.getFileName());
    Files.move(link, used.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    expectRotation(credentials, before);
  }

  @Test
  void reportsExpiredClientCertificate() throws Exception {
    Instant end = wallClock.plusSeconds(3);
    Pki.Pair brief = pki.issueUntil("brief", end);
    copy(brief.certificate(), "tls.crt");
    copy(brief.key(), "tls.key");
    Credentials credentials = read();
    assertThat(credentials.notices()).isEmpty();
    wallClock = end.plusSeconds(1);
    assertThat(credentials.notices().toString()).contains("tls.crt expired at 2");
    ReadError refused = new ReadError(Kind.TLS, "the member refuses");
    assertThat(credentials.explained(refused).text())
        .startsWith("the member refuses; the client cert");
    ReadError other = new ReadError(Kind.REFUSED, "nobody there");
    assertThat(credentials.explained(other)).isSameAs(other);

    Identity before = credentials.identity();
    copy(first.certificate(), "tls.crt");
    copy(first.key(), "tls.key");
    expectRotation(credentials, before);
  }

  @Test
  void readsPasswordFromPipeOnlyOnce() throws Exception {
    Path pipe = used.resolve("pipe");
    Programs.run(new ProcessBuilder("mkfifo", pipe.toString()));
    Thread writer = Thread.ofVirtual().start(() -> write(pipe, "secret"));
    Credentials credentials =
        Credentials.of(
            new Access(null, null, null, null, "probe", null, pipe), clock::get, () -> wallClock);
    writer.join();
    clock.addAndGet(Credentials.CHECK_NANOS);
    assertThat(credentials.reloadPassword()).isEqualTo("secret");
    assertThat(credentials.notices()).isEmpty();
  }

  private static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException unexpected) {
      throw new java.io.UncheckedIOException(unexpected);
    }
  }
}
