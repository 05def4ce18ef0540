package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.grpc.GrpcThreads;
import io.etcdprobe.watch.client.grpc.MemberGrpc;
import io.etcdprobe.watch.client.http.CertificateReader;
import io.etcdprobe.watch.client.http.MemberHttp;
import io.etcdprobe.watch.client.parse.MetricsParser;
import io.etcdprobe.watch.client.start.StartSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a member that serves HTTP at an address other than its client URL. */
@Timeout(60)
class RemoteSourceTest {

  private static final String HAS_LEADER = "etcd_server_has_leader";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final AtomicLong now = new AtomicLong();
  private URI served = URI.create("http://127.0.0.1:1");

  @Test
  void redetectsHttpAddressAfterConnectionIsRefused() throws Exception {
    HttpServer client = server(404, "");
    HttpServer before = server(200, HAS_LEADER + " 1\n");
    try (GrpcThreads threads = new GrpcThreads();
        MemberSource member = source(at(client), threads)) {
      served = at(before);
      assertThat(member.metrics().ok()).isTrue();

      before.stop(0);
      HttpServer after = server(200, HAS_LEADER + " 1\n");
      served = at(after);
      now.addAndGet(Duration.ofSeconds(31).toNanos());
      ReadResult<MetricsReading> gone = member.metrics();
      assertThat(gone.error()).extracting(ReadError::kind).isEqualTo(ReadError.Kind.REFUSED);

      assertThat(member.metrics().ok()).isTrue();
      after.stop(0);
    } finally {
      client.stop(0);
      before.stop(0);
    }
  }

  private MemberSource source(URI client, GrpcThreads threads) throws Exception {
    Credentials credentials = Credentials.of(Access.PLAIN);
    return new RemoteSource(
        now::get,
        new MemberGrpc(client, credentials, TIMEOUT, threads),
        new MemberHttp(credentials::sslContext, client, TIMEOUT),
        null,
        () -> StartSettings.of(List.of("etcd", "--listen-metrics-urls=" + served)),
        http -> new MemberHttp(credentials::sslContext, http, TIMEOUT),
        credentials,
        new MetricsParser(Set.of(HAS_LEADER)),
        new CertificateReader(credentials, TIMEOUT));
  }

  private static URI at(HttpServer server) {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private static HttpServer server(int status, String page) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] body = page.getBytes(StandardCharsets.US_ASCII);
          exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
          exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    return server;
  }
}
