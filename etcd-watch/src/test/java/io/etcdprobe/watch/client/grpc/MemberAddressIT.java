package io.etcdprobe.watch.client.grpc;

import static io.etcdprobe.testing.Waits.await;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.answer;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Pki;
import io.etcdprobe.testing.Require;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.http.MemberHttp;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests connecting to a real member by IP address and by host name. The member uses TLS and listens
 * only on IPv6.
 */
@Timeout(180)
@EnabledIf(value = "hasIpv6", disabledReason = "needs IPv6 on loopback")
class MemberAddressIT {

  private static final InetAddress IPV4 = InetAddress.ofLiteral("127.0.0.1");
  private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");
  private static final NameService NO_DNS =
      host -> {
        throw new UnknownHostException(host);
      };

  @TempDir static Path directory;

  private static GrpcThreads threads;
  private static Pki pki;
  private static EtcdMember etcd;
  private static int port;

  static boolean hasIpv6() {
    try (ServerSocket _ = new ServerSocket(0, 1, IPV6)) {
      return true;
    } catch (IOException noIpv6) {
      return false;
    }
  }

  @BeforeAll
  static void startMember() throws Exception {
    Require.programs("etcd", "openssl");
    GrpcTestSupport.silenceLoggers();
    threads = new GrpcThreads();
    pki = Pki.make(directory, "ca");
    Pki.Pair member = pki.issue("member", "IP:::1,DNS:etcd_2,DNS:etcd-2.example");
    try (ServerSocket free = new ServerSocket(0, 1, IPV6)) {
      port = free.getLocalPort();
    }
    etcd =
        EtcdMember.launchTls(
            EtcdBuild.onPath(),
            directory,
            "--listen-client-urls=https://[::1]:" + port,
            "--advertise-client-urls=https://[::1]:" + port,
            "--cert-file=" + member.certificate(),
            "--key-file=" + member.key());
    try (MemberGrpc client = grpc("[::1]", null, NO_DNS, GrpcTestSupport.LONG_TIMEOUT)) {
      await("the member is the leader")
          .until(() -> !etcd.alive() || client.linearizableRead("a").ok());
    }
  }

  @AfterAll
  static void stopMember() {
    etcd.close();
    threads.close();
  }

  private static Credentials credentials(@Nullable String serverName) throws AccessException {
    return Credentials.of(new Access(pki.caFile(), null, null, serverName, null, null));
  }

  private static URI at(String host) {
    return URI.create("https://" + host + ":" + port);
  }

  private static MemberGrpc grpc(
      String host, @Nullable String serverName, NameService names, Duration timeout)
      throws AccessException {
    return new MemberGrpc(at(host), credentials(serverName), timeout, threads, names);
  }

  private static MemberHttp http(
      String host, @Nullable String serverName, NameService names, Duration timeout)
      throws AccessException {
    return new MemberHttp(credentials(serverName)::sslContext, at(host), timeout, names);
  }

  private static void assertAnswers(String host, @Nullable String serverName, NameService names)
      throws Exception {
    try (MemberGrpc grpc = grpc(host, serverName, names, GrpcTestSupport.LONG_TIMEOUT);
        MemberHttp http = http(host, serverName, names, GrpcTestSupport.LONG_TIMEOUT)) {
      assertThat(answer(grpc.status()).version()).startsWith("3.");
      assertThat(http.health().healthy()).isTrue();
    }
  }

  @Test
  void connectsToIpv6AddressListedInCertificate() throws Exception {
    assertAnswers("[::1]", null, NO_DNS);
    assertAnswers("[0:0:0:0:0:0:0:1]", null, NO_DNS);
  }

  @ParameterizedTest
  @CsvSource({"etcd_2,", "etcd-2.example,", "other_name,::1", "other_name,etcd_2"})
  void triesNextAddressWhenFirstRefusesConnection(String host, @Nullable String serverName)
      throws Exception {
    assertAnswers(host, serverName, name -> List.of(IPV4, IPV6));
    assertAnswers(host, serverName, name -> List.of(IPV6, IPV4));
  }

  @Nightly
  @Test
  void triesNextAddressWhenFirstTimesOut() throws Exception {
    List<Socket> queue = new ArrayList<>();
    Duration timeout = Duration.ofSeconds(4);
    // A listener with a full backlog drops new connections, as a firewall does.
    try (ServerSocket full = new ServerSocket(port, 1, IPV4);
        MemberGrpc grpc = grpc("etcd_2", null, name -> List.of(IPV4, IPV6), timeout);
        MemberHttp http = http("etcd_2", null, name -> List.of(IPV4, IPV6), timeout)) {
      fill(full, queue);
      assertThat(http.health().healthy()).isTrue();
      answer(grpc.status());
    } finally {
      for (Socket waiting : queue) {
        waiting.close();
      }
    }
  }

  private static void fill(ServerSocket full, List<Socket> queue) {
    for (int i = 0; i < 8; i++) {
      Socket waiting = new Socket();
      queue.add(waiting);
      try {
        waiting.connect(full.getLocalSocketAddress(), 200);
      } catch (IOException dropped) {
        return;
      }
    }
  }

  @Test
  void rejectsCertificateForWrongHostWhenHostNameContainsUnderscore() throws Exception {
    NameService names = name -> List.of(IPV6);
    try (MemberGrpc grpc = grpc("etcd_3", null, names, GrpcTestSupport.LONG_TIMEOUT);
        MemberHttp http = http("etcd_3", null, names, GrpcTestSupport.LONG_TIMEOUT)) {
      assertThat(error(grpc.status(), Kind.TLS).text())
          .contains("the server's certificate is not valid for etcd_3");
      SourceException fault = catchThrowableOfType(SourceException.class, http::health);
      assertThat(fault.kind()).isEqualTo(Kind.TLS);
      assertThat(fault).hasMessageContaining("the server's certificate is not valid for etcd_3");
    }
  }

  @Test
  void reportsUnresolvableHostWithUnderscore() throws Exception {
    try (MemberGrpc grpc = grpc("etcd_2", null, NO_DNS, GrpcTestSupport.LONG_TIMEOUT);
        MemberHttp http = http("etcd_2", null, NO_DNS, GrpcTestSupport.LONG_TIMEOUT)) {
      assertThat(error(grpc.status(), Kind.UNRESOLVABLE).text()).contains("cannot resolve etcd_2");
      SourceException fault = catchThrowableOfType(SourceException.class, http::health);
      assertThat(fault.kind()).isEqualTo(Kind.UNRESOLVABLE);
      assertThat(fault).hasMessageContaining("cannot resolve etcd_2");
    }
  }
}
