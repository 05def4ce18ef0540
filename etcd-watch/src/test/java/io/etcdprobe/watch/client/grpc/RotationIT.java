package io.etcdprobe.watch.client.grpc;

import static io.etcdprobe.testing.Waits.await;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.answer;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Pki;
import io.etcdprobe.testing.Require;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.Identity;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that requests to a real member keep working while the client and server certificates are
 * rotated. The member uses mutual TLS.
 */
@Nightly
@Timeout(120)
class RotationIT {

  /**
   * A clock that runs 60 times faster than real time, so that files are reread every 50ms instead
   * of every 3s.
   */
  private static final NanoClock FAST = () -> 60 * System.nanoTime();

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  @TempDir static Path made;

  private static Pki old;
  private static Pki young;
  private static Path both;
  private static Pki.Pair oldMember;
  private static Pki.Pair youngMember;

  @TempDir Path used;

  private Access access;

  @BeforeAll
  static void makeKeys() throws Exception {
    Require.programs("etcd", "openssl");
    GrpcTestSupport.silenceLoggers();
    old = Pki.make(made, "old");
    young = Pki.make(made, "young");
    both = made.resolve("both.crt");
    Files.writeString(both, Files.readString(old.caFile()) + Files.readString(young.caFile()));
    oldMember = old.issue("old-member", "IP:127.0.0.1");
    youngMember = young.issue("young-member", "IP:127.0.0.1");
  }

  @BeforeEach
  void nameFiles() {
    access =
        new Access(
            used.resolve("ca.crt"),
            used.resolve("tls.crt"),
            used.resolve("tls.key"),
            null,
            null,
            null);
  }

  private void use(Path ca, Pki.Pair own) throws IOException {
    replace(ca, "ca.crt");
    replace(own.certificate(), "tls.crt");
    replace(own.key(), "tls.key");
  }

  private void replace(Path from, String to) throws IOException {
    Path part = Files.copy(from, used.resolve(to + ".part"));
    Files.move(part, used.resolve(to), StandardCopyOption.ATOMIC_MOVE);
  }

  private static EtcdMember start(Path data) throws IOException {
    return EtcdMember.launchTls(
        EtcdBuild.onPath(),
        data,
        "--cert-file=" + oldMember.certificate(),
        "--key-file=" + oldMember.key(),
        "--client-cert-auth",
        "--trusted-ca-file=" + both);
  }

  /** Sends gRPC and HTTP requests in a loop and records the failures. */
  private static final class RequestLoop implements AutoCloseable {

    private final AtomicInteger responses = new AtomicInteger();
    private final List<ReadResult<?>> failures = new CopyOnWriteArrayList<>();
    private final Thread thread;

    RequestLoop(MemberSource member) {
      thread = Thread.ofVirtual().start(() -> sendRequests(member));
    }

    private void sendRequests(MemberSource member) {
      try {
        while (!Thread.interrupted()) {
          note(member.status());
          note(member.health());
          note(member.serializableRead("etcd-probe/canary"));
        }
      } catch (InterruptedException ended) {
        return;
      }
    }

    private void note(ReadResult<?> outcome) {
      if (outcome.ok()) {
        responses.incrementAndGet();
      } else if (!Thread.currentThread().isInterrupted()) {
        failures.add(outcome);
      }
    }

    void awaitResponses(int more) {
      int before = responses.get();
      await("more responses arrive").until(() -> responses.get() >= before + more);
    }

    @Override
    public void close() {
      thread.interrupt();
      await("the thread has exited").until(() -> !thread.isAlive());
    }
  }

  @Test
  void keepsWorkingWhileCertificatesAndCaAreRotated(@TempDir Path data) throws Exception {
    use(old.caFile(), old.issue("old-probe", "DNS:probe"));
    Credentials credentials = Credentials.of(access, FAST, InstantSource.system());
    try (EtcdMember etcd = start(data);
        Relay relay = new Relay(etcd.endpoint());
        MemberSources sources = new MemberSources(credentials, TIMEOUT, MetricsEndpoints.NONE);
        MemberSource member =
            sources.source(URI.create(relay.endpoint().toString().replace("http", "https")))) {
      await("the member is the leader")
          .until(() -> !etcd.alive() || member.linearizableRead("a", null).ok());
      try (RequestLoop requests = new RequestLoop(member)) {
        requests.awaitResponses(20);
        int connections = relay.accepted();
        Identity before = credentials.identity();
        use(both, young.issue("young-probe", "DNS:probe"));
        await("the new certificate is loaded").until(() -> credentials.identity() != before);
        await("the clients reconnect").until(() -> relay.accepted() >= connections + 2);
        requests.awaitResponses(20);
        assertThat(requests.failures).as("requests that failed during the rotation").isEmpty();
      }
      etcd.kill();
      etcd.restart(
          "--cert-file=" + youngMember.certificate(),
          "--key-file=" + youngMember.key(),
          "--trusted-ca-file=" + young.caFile());
      await("the member is the leader again").until(() -> member.linearizableRead("a", null).ok());
      assertThat(member.health().ok())
          .as("client and member both use certificates from the new CA")
          .isTrue();
      assertThat(sources.notices()).isEmpty();
    }
  }

  @Test
  void reconnectsAfterExpiredCertificateIsReplaced(@TempDir Path data) throws Exception {
    use(old.caFile(), old.issue("first-probe", "DNS:probe"));
    Credentials credentials = Credentials.of(access, FAST, InstantSource.system());
    try (EtcdMember etcd = start(data);
        MemberSources sources = new MemberSources(credentials, TIMEOUT, MetricsEndpoints.NONE);
        MemberSource member = sources.source(etcd.endpoint())) {
      await("the member is the leader")
          .until(() -> !etcd.alive() || member.linearizableRead("a", null).ok());
      // Issue the short-lived certificate after the member has started. Otherwise it could expire
      // during startup.
      Identity first = credentials.identity();
      use(old.caFile(), old.issueUntil("brief-probe", Instant.now().plusSeconds(4)));
      await("the short-lived certificate is in use")
          .until(() -> member.status().ok() && credentials.identity() != first);
      await("the certificate has expired")
          .until(() -> member.status().ok() && !sources.notices().isEmpty());
      answer(member.status());
      etcd.kill();
      etcd.restart();
      await("the restarted member rejects the expired certificate")
          .until(() -> kind(member.status()) == Kind.TLS);
      assertThat(error(member.status(), Kind.TLS).text()).contains("tls.crt expired at 2");
      assertThat(error(member.health(), Kind.TLS).text()).contains("tls.crt expired at 2");
      use(old.caFile(), old.issue("fresh-probe", "DNS:probe"));
      await("the member accepts the client").until(() -> member.status().ok());
      answer(member.health());
      assertThat(sources.notices()).isEmpty();
    }
  }

  private static Kind kind(ReadResult<?> outcome) {
    return outcome.error() == null ? Kind.OTHER : outcome.error().kind();
  }
}
