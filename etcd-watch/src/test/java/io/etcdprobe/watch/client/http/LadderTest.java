package io.etcdprobe.watch.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.Climb.Rung;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.SilentEndpoint;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.NameService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Climbs to servers on loopback. The recordings in lab/ladder cover ARP, firewalls and TLS. */
class LadderTest {

  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @Test
  void stopsAtANameThatDoesNotExist() throws Exception {
    NameService none =
        host -> {
          throw new UnknownHostException(host + ": Name or service not known");
        };

    Climb climb = ladder("http://m1.test:2380", none, LONG).climb(Rung.SERVING, "a");

    assertThat(climb.failedAt(Rung.NAME)).isTrue();
    assertThat(climb.lookupHangs()).isFalse();
  }

  @Test
  void givesUpOnAResolverThatHangsAndStartsNoSecondLookup() throws Exception {
    CompletableFuture<List<InetAddress>> response = new CompletableFuture<>();
    AtomicInteger lookups = new AtomicInteger();
    NameService hanging =
        _ -> {
          lookups.incrementAndGet();
          return response.join();
        };
    Ladder ladder = ladder("http://m1.test:2380", hanging, SHORT);
    try {
      assertThat(ladder.climb(Rung.SERVING, "a").lookupHangs()).isTrue();
      assertThat(ladder.climb(Rung.SERVING, "a").lookupHangs()).isTrue();
      assertThat(lookups).hasValueLessThan(2);
    } finally {
      response.complete(List.of(LOOPBACK));
    }
  }

  @Test
  void takesARefusalAsAResponseOfTheHost() throws Exception {
    try (Socket closedPort = new Socket()) {
      closedPort.bind(new InetSocketAddress(LOOPBACK, 0));
      String url = "http://127.0.0.1:" + closedPort.getLocalPort();

      Climb climb = ladder(url, NameService.SYSTEM, LONG).climb(Rung.SERVING, "a");

      assertThat(climb.failedAt(Rung.TCP) && climb.failedWith(Kind.REFUSED)).isTrue();
      assertThat(climb.hostResponds()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"http", "https"})
  void stopsAtServingIfThePortAcceptsAndSendsNothing(String scheme) throws Exception {
    String url = SilentEndpoint.URL.replace("http", scheme);

    Climb climb = ladder(url, NameService.SYSTEM, Duration.ofSeconds(1)).climb(Rung.SERVING, "a");

    assertThat(climb.failedAt(Rung.SERVING)).as("%s", climb).isTrue();
  }

  @Test
  void limitsTheWholeHandshakeIfTheServerKeepsSending() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
      Thread.startVirtualThread(() -> sendSlowly(server));
      String url = "https://127.0.0.1:" + server.getLocalPort();

      Climb climb = ladder(url, NameService.SYSTEM, Duration.ofSeconds(1)).climb(Rung.SERVING, "a");

      assertThat(climb.failedAt(Rung.SERVING) && climb.failedWith(Kind.TIMEOUT))
          .as("%s", climb)
          .isTrue();
    }
  }

  /** Sends a TLS record of 256 bytes at 20 bytes per second, until the client leaves. */
  private static void sendSlowly(ServerSocket server) {
    try (Socket client = server.accept()) {
      client.getOutputStream().write(new byte[] {22, 3, 3, 1, 0});
      for (int sent = 0; sent < 256; sent++) {
        client.getOutputStream().write(0);
        LockSupport.parkNanos(50_000_000);
      }
    } catch (IOException left) {
      return;
    }
  }

  @ParameterizedTest
  @CsvSource({"200, a, SERVING", "200, b, MEMBER", "404, a, MEMBER"})
  void checksWhoRespondsAndSendsNoPassword(int status, String id, Rung last) throws Exception {
    List<String> headers = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    server.createContext(
        "/",
        exchange -> {
          headers.addAll(exchange.getRequestHeaders().keySet());
          byte[] body =
              "[{\"id\":10,\"name\":\"m1\",\"peerURLs\":[\"http://m1:2380\"]}]".getBytes(UTF_8);
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort();

      Climb climb = ladder(url, NameService.SYSTEM, LONG).climb(Rung.SERVING, id);

      assertThat(climb.rung()).isEqualTo(last);
      assertThat(climb.error() == null).isEqualTo(last == Rung.SERVING);
      assertThat(headers).isNotEmpty().noneMatch("Authorization"::equalsIgnoreCase);
    } finally {
      server.stop(0);
    }
  }

  private static Ladder ladder(String url, NameService names, Duration timeout) throws Exception {
    Access user = new Access(null, null, null, null, "root", "secret");
    Access access = RecordBuilder.from(user).with("names", names).build();
    return new Ladder(url, Credentials.of(access), timeout, List::of);
  }
}
