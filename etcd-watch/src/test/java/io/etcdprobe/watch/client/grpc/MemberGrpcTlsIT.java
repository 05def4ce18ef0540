package io.etcdprobe.watch.client.grpc;

import static io.etcdprobe.testing.Waits.await;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.answer;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Pki;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.http.MemberHttp;
import io.etcdprobe.watch.client.parse.SourceException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests TLS against a real member that requires client certificates. */
@AllVersions
@Timeout(180)
@ParameterizedClass(name = "{0}")
@MethodSource("io.etcdprobe.testing.EtcdBuild#all")
class MemberGrpcTlsIT {

  /**
   * The number of times that a test repeats its request. A late failure in a TLS 1.3 handshake can
   * produce a different error each time.
   */
  private static final int ATTEMPTS = 20;

  @TempDir static Path directory;

  private static GrpcThreads threads;
  private static EtcdMember etcd;

  @Parameter EtcdBuild build;
  private static Pki pki;
  private static Pki strangers;
  private static Pki.Pair probe;

  @BeforeParameterizedClassInvocation
  static void startMember(EtcdBuild given) throws Exception {
    given.require();
    Path home = Files.createTempDirectory(directory, "member");
    GrpcTestSupport.silenceLoggers();
    threads = new GrpcThreads();
    pki = Pki.make(home, "ca");
    strangers = Pki.make(home, "strangers");
    probe = pki.issue("probe", "DNS:probe");
    Pki.Pair member = pki.issue("member", "IP:127.0.0.1,DNS:etcd-0.etcd,DNS:*.wild.test");
    etcd =
        EtcdMember.launchTls(
            given,
            home,
            "--cert-file=" + member.certificate(),
            "--key-file=" + member.key(),
            "--client-cert-auth",
            "--trusted-ca-file=" + pki.caFile());
    try (MemberGrpc client = member(access(pki, probe, null))) {
      await("the member is the leader")
          .until(() -> !etcd.alive() || client.linearizableRead("a").ok());
    }
  }

  @AfterParameterizedClassInvocation
  static void stopMember() {
    if (etcd != null) {
      etcd.close();
      threads.close();
      etcd = null;
    }
  }

  private static Access access(Pki trusted, Pki.@Nullable Pair own, @Nullable String serverName) {
    return new Access(
        trusted.caFile(),
        own == null ? null : own.certificate(),
        own == null ? null : own.key(),
        serverName,
        null,
        null);
  }

  private static MemberGrpc member(Access access) throws AccessException {
    return new MemberGrpc(
        etcd.endpoint(), Credentials.of(access), GrpcTestSupport.LONG_TIMEOUT, threads);
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "true, true"})
  void tellsAShutdownFromAKill(
      boolean tls, boolean signaled, @TempDir(factory = MemoryDirectory.class) Path data)
      throws Exception {
    Pki.Pair own = pki.issue("ending", "IP:127.0.0.1");
    try (EtcdMember ending =
            tls
                ? EtcdMember.launchTls(
                    build, data, "--cert-file=" + own.certificate(), "--key-file=" + own.key())
                : EtcdMember.launch(build, data);
        MemberGrpc member =
            new MemberGrpc(
                ending.endpoint(),
                Credentials.of(tls ? access(pki, null, null) : Access.PLAIN),
                GrpcTestSupport.LONG_TIMEOUT,
                threads)) {
      await("the member is the leader").until(() -> member.linearizableRead("a").ok());
      if (signaled) {
        ProcessHandle.of(ending.pid()).orElseThrow().destroy();
      } else {
        ending.kill();
      }
      await("the member has exited").until(() -> !ending.alive() && !member.status().ok());

      assertThat(member.shutdownNanos() != null).isEqualTo(signaled);
    }
  }

  private static void assertTlsError(Access access, String reason) throws AccessException {
    try (MemberGrpc member = member(access)) {
      for (int i = 0; i < ATTEMPTS; i++) {
        assertThat(error(member.status(), Kind.TLS).text()).contains(reason);
      }
    }
  }

  @Test
  void connectsWithMutualTls() throws Exception {
    try (MemberGrpc member = member(access(pki, probe, null))) {
      answer(member.status());
      answer(member.emptyWrite("/etcd-probe/canary"));
    }
  }

  @Test
  void connectsWithRsaClientKey() throws Exception {
    Pki.Pair rsa = pki.issue("probe-rsa", "DNS:probe", "RSA", "-days", "2");
    try (MemberGrpc member = member(access(pki, rsa, null))) {
      answer(member.status());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd-0.etcd", "ETCD-0.etcd", "a.wild.test", "127.0.0.1"})
  void verifiesCertificateAgainstConfiguredServerName(String name) throws Exception {
    try (MemberGrpc member = member(access(pki, probe, name))) {
      answer(member.status());
    }
    assertThat(readOverHttp(access(pki, probe, name))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd-1.etcd", "a.b.wild.test", "wild.test", "127.0.0.2"})
  void rejectsCertificateThatDoesNotMatchServerName(String name) throws Exception {
    assertTlsError(access(pki, probe, name), "the server's certificate is not valid for " + name);
    SourceException fault =
        Assertions.catchThrowableOfType(
            SourceException.class, () -> readOverHttp(access(pki, probe, name)));
    assertThat(fault.kind()).isEqualTo(Kind.TLS);
    assertThat(fault).hasMessageContaining("certificate is not valid for");
  }

  private static boolean readOverHttp(Access access) throws Exception {
    Credentials credentials = Credentials.of(access);
    try (MemberHttp member =
        new MemberHttp(credentials::sslContext, etcd.endpoint(), GrpcTestSupport.LONG_TIMEOUT)) {
      return member.health().healthy();
    }
  }

  @Test
  void rejectsMemberCertificateFromUnknownCa() throws Exception {
    assertTlsError(access(strangers, probe, null), "signed by an unknown CA");
    assertTlsError(
        new Access(null, probe.certificate(), probe.key(), null, null, null),
        "signed by an unknown CA");
  }

  @Test
  void reportsMissingClientCertificate() throws Exception {
    assertTlsError(access(pki, null, null), "client certificate");
  }

  @Test
  void reportsRejectedClientCertificate() throws Exception {
    Pki.Pair stranger = strangers.issue("stranger", "DNS:probe");
    assertTlsError(access(pki, stranger, null), "client certificate");
  }

  @Test
  void suggestsHttpsWhenPortRequiresTls() throws Exception {
    URI plain = URI.create(etcd.endpoint().toString().replace("https", "http"));
    try (MemberGrpc member =
        new MemberGrpc(
            plain, Credentials.of(Access.PLAIN), GrpcTestSupport.LONG_TIMEOUT, threads)) {
      for (int i = 0; i < ATTEMPTS; i++) {
        assertThat(error(member.status(), Kind.OTHER).text()).contains("TLS, use https://");
      }
    }
  }

  @Test
  void suggestsHttpWhenPortHasNoTls(@TempDir Path data) throws Exception {
    try (EtcdMember plain = EtcdMember.launch(build, data)) {
      URI tls = URI.create(plain.endpoint().toString().replace("http", "https"));
      try (MemberGrpc up =
          new MemberGrpc(
              plain.endpoint(), Credentials.of(Access.PLAIN), Duration.ofSeconds(2), threads)) {
        await("the member responds").until(() -> up.status().ok());
      }
      try (MemberGrpc member =
          new MemberGrpc(
              tls,
              Credentials.of(access(pki, probe, null)),
              GrpcTestSupport.LONG_TIMEOUT,
              threads)) {
        for (int i = 0; i < ATTEMPTS; i++) {
          assertThat(error(member.status(), Kind.OTHER).text()).contains("TLS, use http://");
        }
      }
    }
  }
}
