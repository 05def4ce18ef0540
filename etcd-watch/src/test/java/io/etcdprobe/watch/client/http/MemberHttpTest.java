package io.etcdprobe.watch.client.http;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.parse.Golden;
import io.etcdprobe.watch.client.parse.MetricsParser;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP client against well-behaved and misbehaving servers. */
@Timeout(300)
class MemberHttpTest {

  private static final MetricsParser PARSER = new MetricsParser(Set.of("etcd_server_has_leader"));
  private static final String PAGE = "etcd_server_has_leader 1\n";
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(300);

  private final List<MemberHttp> members = new ArrayList<>();

  @AfterEach
  void close() {
    members.forEach(MemberHttp::close);
  }

  private MemberHttp member(RawServer server, Duration timeout) {
    return member(server.http(), timeout);
  }

  private MemberHttp member(URI endpoint, Duration timeout) {
    MemberHttp member = new MemberHttp(MemberHttpTest::noTls, endpoint, timeout);
    members.add(member);
    return member;
  }

  private static SSLContext noTls() {
    throw new AssertionError("unexpected use of TLS");
  }

  private static SourceException fault(MemberHttp member) {
    return catchThrowableOfType(SourceException.class, () -> member.metrics(PARSER));
  }

  private SourceException faultOf(RawServer.Script script, Duration timeout) throws IOException {
    try (RawServer server = new RawServer(script)) {
      SourceException fault = fault(member(server, timeout));
      assertThat(fault)
          .hasMessageStartingWith(server.http() + "/metrics: ")
          .hasMessageNotContainingAny("\n", "\r", "\u001b");
      return fault;
    }
  }

  // ---- Well-behaved servers

  @Test
  void reusesConnection() throws Exception {
    try (RawServer server = new RawServer(RawServer.answering("200 OK", "", PAGE))) {
      MemberHttp member = member(server, LONG);
      for (int i = 0; i < 100; i++) {
        assertThat(member.metrics(PARSER).value("etcd_server_has_leader")).isEqualTo(1);
      }
      assertThat(server.accepted()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"404 Not Found", "401 Unauthorized", "503 Service Unavailable"})
  void reusesConnectionAfterErrorStatus(String status) throws Exception {
    try (RawServer server = new RawServer(RawServer.answering(status, "", "no such page\n"))) {
      MemberHttp member = member(server, LONG);
      for (int i = 0; i < 50; i++) {
        assertThat(fault(member)).isNotNull();
      }
      assertThat(server.accepted()).isEqualTo(1);
    }
  }

  @Test
  void needsNoNewConnectionForTheRaftStateWhileAnotherPageIsRead() throws Exception {
    try (RawServer server = new RawServer(RawServer.answering("404 Not Found", "", ""))) {
      MemberHttp member = member(server, LONG);
      assertThat(catchThrowableOfType(SourceException.class, member::raftStatus)).isNotNull();

      int opened =
          member.get(
              "/metrics",
              _ -> {
                int before = server.accepted();
                assertThat(catchThrowableOfType(SourceException.class, member::raftStatus))
                    .isNotNull();
                return server.accepted() - before;
              });

      assertThat(opened).isZero();
    }
  }

  @Test
  void reusesConnectionAfterACompressedPage() throws Exception {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(body)) {
      gzip.write(PAGE.getBytes(StandardCharsets.UTF_8));
    }
    try (RawServer server =
        new RawServer(connection -> {
          while (RawServer.request(connection)) {
            RawServer.send(
                connection,
                "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: "
                    + body.size()
                    + "\r\n\r\n");
            body.writeTo(connection.getOutputStream());
          }
        })) {
      MemberHttp member = member(server, LONG);

      assertThat(member.metrics(PARSER).value("etcd_server_has_leader")).isEqualTo(1);
      assertThat(member.metricsPage()).endsWith(PAGE);
      assertThat(server.accepted()).isEqualTo(1);
    }
  }

  @Test
  void readsRaftStatusAndHealth() throws Exception {
    String vars =
        new String(Golden.bytes("3.5.16", "debug-vars-leader.json"), StandardCharsets.UTF_8);
    try (RawServer server = new RawServer(RawServer.answering("200 OK", "", vars))) {
      assertThat(member(server, LONG).raftStatus().leads()).isTrue();
    }
    try (RawServer server =
        new RawServer(RawServer.answering("200 OK", "", "{\"health\":\"true\"}"))) {
      assertThat(member(server, LONG).health()).isEqualTo(new HealthReading(true, ""));
    }
  }

  @Test
  void distinguishesUnhealthyMemberFromMissingHealthEndpoint() throws Exception {
    String health = "{\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}";
    try (RawServer server =
        new RawServer(RawServer.answering("503 Service Unavailable", "", health))) {
      assertThat(member(server, LONG).health())
          .isEqualTo(new HealthReading(false, "ALARM NOSPACE"));
    }
    try (RawServer server =
        new RawServer(RawServer.answering("404 Not Found", "", "404 page not found\n"))) {
      MemberHttp member = member(server, LONG);
      assertThat(catchThrowableOfType(SourceException.class, member::health).kind())
          .isEqualTo(Kind.NOT_ETCD);
      assertThat(server.accepted()).isEqualTo(1);
    }
  }

  @Test
  void readsChunkedBodyAndBodyThatEndsWhenConnectionCloses() throws Exception {
    try (RawServer server =
        new RawServer(connection -> {
          while (RawServer.request(connection)) {
            RawServer.send(connection, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
            RawServer.send(connection, "5\r\netcd_\r\n14\r\nserver_has_leader 1\n\r\n0\r\n\r\n");
          }
        })) {
      MemberHttp member = member(server, LONG);
      assertThat(member.metrics(PARSER).value("etcd_server_has_leader")).isEqualTo(1);
      assertThat(member.metrics(PARSER).value("etcd_server_has_leader")).isEqualTo(1);
      assertThat(server.accepted()).isEqualTo(1);
    }
    try (RawServer server =
        new RawServer(connection -> {
          RawServer.request(connection);
          RawServer.send(connection, "HTTP/1.0 200 OK\r\n\r\n" + PAGE);
        })) {
      assertThat(member(server, LONG).metrics(PARSER).value("etcd_server_has_leader")).isEqualTo(1);
    }
  }

  // ---- HTTP status codes

  @ParameterizedTest
  @CsvSource({
    "401 Unauthorized, UNAUTHENTICATED",
    "403 Forbidden, FORBIDDEN",
    "404 Not Found, NOT_ETCD",
    "400 Bad Request, NOT_ETCD",
    "204 No Content, NOT_ETCD",
    "500 Internal Server Error, OTHER",
    "502 Bad Gateway, OTHER"
  })
  void mapsStatusCodeToErrorKind(String status, Kind kind) throws Exception {
    String body = status.startsWith("204") ? "" : "<html>";
    assertThat(faultOf(RawServer.answering(status, "", body), LONG).kind()).isEqualTo(kind);
  }

  @Test
  void doesNotFollowRedirects() throws Exception {
    SourceException fault =
        faultOf(
            RawServer.answering("302 Found", "Location: http://127.0.0.1:1/login\r\n", ""), LONG);
    assertThat(fault.kind()).isEqualTo(Kind.NOT_ETCD);
    assertThat(fault).hasMessageContaining("redirects to http://127.0.0.1:1/login (302)");
  }

  @Test
  void suggestsHttpsWhenPortRequiresTls() throws Exception {
    SourceException fault =
        faultOf(
            connection -> {
              RawServer.request(connection);
              RawServer.send(
                  connection,
                  "HTTP/1.0 400 Bad Request\r\n\r\n"
                      + "Client sent an HTTP request to an HTTPS server.\n");
            },
            LONG);
    assertThat(fault.kind()).isEqualTo(Kind.TLS);
    assertThat(fault).hasMessageEndingWith("Use https:// instead of http://");
  }

  // ---- Connection failures

  /**
   * The test uses a multicast address to simulate a missing route. The kernel returns the same
   * error for a TCP connection in both cases.
   */
  @Test
  void reportsUnreachableNetwork() throws Exception {
    SourceException fault = fault(member(URI.create("http://224.0.0.1:2379"), LONG));

    assertThat(fault.kind()).isEqualTo(Kind.NO_ROUTE);
    assertThat(fault)
        .hasMessageEndingWith("network is unreachable. Check this machine's network connection");
  }

  @Test
  void reportsConnectionRefused() throws Exception {
    int port = FreePorts.one();
    SourceException fault = fault(member(URI.create("http://127.0.0.1:" + port), LONG));
    assertThat(fault.kind()).isEqualTo(Kind.REFUSED);
    assertThat(fault)
        .hasMessage(
            "http://127.0.0.1:"
                + port
                + "/metrics: connection refused. Check the address and port, and that etcd is"
                + " running");
  }

  @Test
  void reportsUnresolvableHost() {
    SourceException fault = fault(member(URI.create("http://member.invalid:2379"), LONG));
    assertThat(fault.kind()).isEqualTo(Kind.UNRESOLVABLE);
    assertThat(fault).hasMessageContaining("cannot resolve member.invalid");
  }

  /**
   * A connection timeout shows that a host is down only if the host had enough time to respond. For
   * {@code slow.example}, the name lookup takes 600ms of the 1s timeout, so the host is not
   * reported as down.
   */
  @ParameterizedTest
  @CsvSource({"127.0.0.1,NO_CONNECTION", "slow.example,TIMEOUT"})
  void timesOutWhenConnectionAttemptsAreDropped(String host, Kind kind) throws Exception {
    ManualClock clock = new ManualClock();
    NameService slow =
        name -> {
          clock.advance(Duration.ofMillis(600));
          return List.of(InetAddress.getLoopbackAddress());
        };
    // A listener with a full backlog drops new connections, as a firewall does.
    List<Socket> queue = new ArrayList<>();
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < 8; i++) {
        Socket waiting = new Socket();
        queue.add(waiting);
        try {
          waiting.connect(full.getLocalSocketAddress(), 200);
        } catch (IOException dropped) {
          break;
        }
      }
      URI endpoint = URI.create("http://" + host + ":" + full.getLocalPort());
      members.add(
          new MemberHttp(MemberHttpTest::noTls, endpoint, Duration.ofSeconds(1), slow).on(clock));
      SourceException fault = fault(members.getLast());
      assertThat(fault.kind()).isEqualTo(kind);
      assertThat(fault).hasMessageContaining("connection timed out after 1s");
    } finally {
      for (Socket waiting : queue) {
        waiting.close();
      }
    }
  }

  // ---- Missing or incomplete responses

  /**
   * Lets the timeout expire while the client waits for the rest of a response.
   *
   * @param part the start of the response
   * @param then what the server does after it has sent that part
   */
  private SourceException faultAtDeadline(String part, RawServer.Script then) throws Exception {
    ManualClock clock = new ManualClock();
    CountDownLatch sent = new CountDownLatch(1);
    try (RawServer server =
        new RawServer(connection -> {
          RawServer.request(connection);
          RawServer.send(connection, part);
          sent.countDown();
          then.handle(connection);
        })) {
      MemberHttp member = member(server, LONG).on(clock);
      FutureTask<SourceException> call = new FutureTask<>(() -> fault(member));
      Thread caller = Thread.ofPlatform().start(call);
      sent.await();
      if (part.contains("\r\n\r\n")) {
        await("the client reads the body").until(() -> readsBody(caller));
      }

      assertThat(clock.advance(LONG.minusNanos(1))).as("timeouts before the deadline").isZero();
      assertThat(call).isNotDone();
      assertThat(clock.advance(Duration.ofNanos(1))).as("timeouts at the deadline").isOne();

      SourceException fault = call.get();
      assertThat(fault)
          .hasMessageStartingWith(server.http() + "/metrics: ")
          .hasMessageNotContainingAny("\n", "\r", "\u001b");
      await("the client closes the connection").until(() -> server.ended() == 1);
      return fault;
    }
  }

  private static boolean readsBody(Thread caller) {
    return Stream.of(caller.getStackTrace())
        .anyMatch(frame -> frame.getClassName().equals(ResponseBody.class.getName()));
  }

  private SourceException timeoutOf(String part, RawServer.Script then) throws Exception {
    SourceException fault = faultAtDeadline(part, then);
    assertThat(fault.kind()).as(part).isEqualTo(Kind.TIMEOUT);
    return fault;
  }

  /** This uses the system's clock. A slow machine can only delay the result. */
  @Test
  void timesOutWhenServerNeverResponds() throws Exception {
    long start = System.nanoTime();
    try (RawServer server = new RawServer(RawServer::linger)) {
      SourceException fault = fault(member(server, SHORT));

      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(SHORT);
      assertThat(fault.kind()).isEqualTo(Kind.TIMEOUT);
      assertThat(fault).hasMessageContaining("timed out after 300ms");
      await("the client closes the connection").until(() -> server.ended() == 1);
    }
  }

  @Test
  void givesUpWhenServerStallsMidResponse() throws Exception {
    for (String part :
        new String[] {
          "",
          "HTTP/1.1 2",
          "HTTP/1.1 200 OK\r\nContent-Le",
          "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n",
          "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n" + PAGE,
          "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n19\r\n" + PAGE,
          "HTTP/1.1 200 OK\r\n\r\n" + PAGE,
        }) {
      timeoutOf(part, RawServer::linger);
    }
    String notFound = "HTTP/1.1 404 Not Found\r\nContent-Length: 1000\r\n\r\nno";
    assertThat(faultAtDeadline(notFound, RawServer::linger).kind()).isEqualTo(Kind.NOT_ETCD);
  }

  @Test
  void timesOutWhenBodyArrivesTooSlowly() throws Exception {
    assertThat(timeoutOf("HTTP/1.1 200 OK\r\nContent-Length: 100000\r\n\r\n", MemberHttpTest::drip))
        .hasMessageContaining("timed out after 30s while reading");
  }

  @Test
  void timesOutWhenHeadersArriveTooSlowly() throws Exception {
    timeoutOf("HTTP/1.1 200 OK\r\nX: ", MemberHttpTest::drip);
  }

  private static void drip(Socket connection) throws IOException {
    connection.setSoTimeout(20);
    while (true) {
      RawServer.send(connection, "#");
      try {
        if (connection.getInputStream().read() < 0) {
          return;
        }
      } catch (java.net.SocketTimeoutException stillThere) {
        continue;
      }
    }
  }

  @Test
  void rejectsEndlessResponseAsTooLarge() throws Exception {
    try (RawServer server =
        new RawServer(connection -> {
          RawServer.request(connection);
          RawServer.send(connection, "HTTP/1.1 200 OK\r\n\r\n" + PAGE);
          while (true) {
            RawServer.send(connection, "# again\n".repeat(1000));
          }
        })) {
      assertThat(fault(member(server, LONG).on(new ManualClock())).kind())
          .isEqualTo(Kind.TOO_LARGE);
      await("the client closes the connection").until(() -> server.ended() == server.accepted());
    }
  }

  @Test
  void reportsConnectionLostMidResponse() throws Exception {
    for (String part :
        new String[] {
          "HTTP/1.1 200",
          "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n" + PAGE,
          "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n19\r\n" + PAGE,
        }) {
      SourceException fault =
          faultOf(
              connection -> {
                RawServer.request(connection);
                RawServer.send(connection, part);
              },
              LONG);
      assertThat(fault.kind()).as(part).isEqualTo(Kind.OTHER);
      assertThat(fault).hasMessageContaining("the connection was lost");
    }
  }

  @Test
  void suggestsHttpsWhenServerClosesWithoutResponse() throws Exception {
    SourceException fault = faultOf(RawServer::request, LONG);
    assertThat(fault.kind()).isEqualTo(Kind.OTHER);
    assertThat(fault).hasMessageEndingWith("If this port requires TLS, use https://");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SSH-2.0-OpenSSH_9.2p1\r\n\r\n",
        "\u0015\u0003\u0001\u0000\u0002\u0002\u0050\r\n\r\n",
        "HTTP/1.1 two hundred\r\n\r\n",
        "HTTP/1.1 000 OK\r\n\r\n",
        "HTTP/1.1 999 OK\r\n\r\n",
        "HTTP/2.0 200 OK\r\n\r\n",
        "HTTP/-1.1 200 OK\r\n\r\n",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
        "\u001b[2J\r\n\r\n"
      })
  void reportsNonHttpResponseAsNotEtcd(String response) throws Exception {
    SourceException fault =
        faultOf(
            connection -> {
              RawServer.request(connection);
              RawServer.send(connection, response);
            },
            LONG);
    assertThat(fault.kind()).isEqualTo(Kind.NOT_ETCD);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: -5\r\n",
        "Content-Length: many\r\n",
        "Content-Length: 5\r\nContent-Length: 6\r\n",
        "Transfer-Encoding: chunked\r\nX: y\r\n",
        "no colon here\r\n",
        ": nameless\r\n"
      })
  void reportsErrorForMalformedHeaders(String headers) throws Exception {
    SourceException fault =
        faultOf(
            connection -> {
              RawServer.request(connection);
              RawServer.send(connection, "HTTP/1.1 200 OK\r\n" + headers + "\r\nzz\r\n" + PAGE);
            },
            LONG);
    assertThat(fault).isNotNull();
  }

  // ---- Limits that the client enforces

  @ParameterizedTest
  @CsvSource({
    "'HTTP/1.1 200 OK~X: ', x",
    "HTTP/1.1 200 OK~, X: y~",
    "'', HTTP/1.1 100 Continue~~",
    "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~, 0",
    "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~0~, X: y~"
  })
  void rejectsResponseWithOverlongLineOrTooManyHeadersOrTrailers(String start, String repeated)
      throws Exception {
    SourceException fault =
        faultOf(
            connection -> {
              RawServer.request(connection);
              RawServer.send(connection, (start + repeated.repeat(9000)).replace("~", "\r\n"));
              RawServer.linger(connection);
            },
            LONG);
    assertThat(fault.kind()).isEqualTo(Kind.NOT_ETCD);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\nContent-Length: 9999\r\n\r\n" + PAGE})
  void stopsWhenInterrupted(String part) throws Exception {
    for (Thread.Builder kind : new Thread.Builder[] {Thread.ofPlatform(), Thread.ofVirtual()}) {
      AtomicReference<Throwable> thrown = new AtomicReference<>();
      CountDownLatch sent = new CountDownLatch(1);
      try (RawServer server =
          new RawServer(connection -> {
            RawServer.request(connection);
            RawServer.send(connection, part);
            sent.countDown();
            RawServer.linger(connection);
          })) {
        MemberHttp member = member(server, LONG).on(new ManualClock());
        Thread caller = kind.start(() -> thrown.set(catchThrowable(() -> member.metrics(PARSER))));
        sent.await();
        caller.interrupt();
        caller.join(Duration.ofSeconds(60));
        assertThat(caller.isAlive()).isFalse();
        assertThat(thrown.get()).isInstanceOf(InterruptedException.class);
        await("the client closes the connection").until(() -> server.ended() == 1);
      }
    }
  }

  @Test
  void leaksNoResourcesAfterThousandsOfFailures() throws Exception {
    try (RawServer server = new RawServer(MemberHttpTest::misbehave)) {
      URI refused = URI.create("http://127.0.0.1:" + FreePorts.one());
      MemberHttp bad = member(server, Duration.ofMillis(25));
      MemberHttp gone = member(refused, LONG);
      fail(bad, gone, 100);
      await("all connections are closed").until(() -> server.ended() == server.accepted());
      long descriptors = descriptors();
      int threads = Thread.activeCount();
      fail(bad, gone, 1500);
      await("all connections are closed").until(() -> server.ended() == server.accepted());
      await("all descriptors closed").until(() -> descriptors() <= descriptors + 8);
      assertThat(Thread.activeCount()).isLessThanOrEqualTo(threads + 16);
    }
  }

  private static void fail(MemberHttp bad, MemberHttp gone, int times) throws Exception {
    for (int i = 0; i < times; i++) {
      assertThat(fault(bad)).isNotNull();
      assertThat(fault(gone).kind()).isEqualTo(Kind.REFUSED);
    }
  }

  private static void misbehave(Socket connection) throws IOException {
    RawServer.request(connection);
    switch (connection.getPort() % 4) {
      case 0 -> RawServer.send(connection, "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n#");
      case 1 -> {
        RawServer.send(connection, "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n#");
        RawServer.linger(connection);
      }
      case 2 -> RawServer.send(connection, "HTTP/1.1 200 OK\r\n\r\n<html>\n");
      default -> RawServer.linger(connection);
    }
  }

  private static long descriptors() {
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      return open.count();
    } catch (IOException unexpected) {
      throw new java.io.UncheckedIOException(unexpected);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1:2379",
        "etcd:2379",
        "ftp://127.0.0.1",
        "http:///metrics",
        "http://127.0.0.1:2379/metrics",
        "http://127.0.0.1:2379?x",
        "http://127.0.0.1:2379#x",
        "http://root:secret@127.0.0.1:2379",
        "http://127.0.0.1:99999",
        "unix:///run/etcd.sock",
        "2379"
      })
  void rejectsInvalidEndpoint(String endpoint) {
    URI uri;
    try {
      uri = new URI(endpoint);
    } catch (java.net.URISyntaxException noUriAtAll) {
      return;
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> member(uri, LONG))
        .withMessageContaining("is not a valid URL such as https://10.0.0.1:2379")
        .withMessageNotContaining("secret");
  }

  @Test
  void acceptsCommonEndpointFormats() {
    for (String endpoint :
        new String[] {"http://127.0.0.1:2379/", "HTTPS://etcd-0.etcd:2379", "http://[::1]:2379"}) {
      assertThat(member(URI.create(endpoint), LONG)).isNotNull();
    }
  }

  @Test
  void rejectsZeroTimeout() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> member(URI.create("http://127.0.0.1:2379"), Duration.ZERO));
  }

  @Test
  void throwsSourceExceptionAfterClose() throws Exception {
    try (RawServer server = new RawServer(RawServer.answering("200 OK", "", PAGE))) {
      MemberHttp member = member(server, LONG);
      member.metrics(PARSER);
      member.close();
      assertThatThrownBy(() -> member.metrics(PARSER)).isInstanceOf(SourceException.class);
      await("its connection is closed").until(() -> server.ended() == 1);
    }
  }

  @Test
  void reconnectsWhenServerClosesPooledConnection() throws Exception {
    try (RawServer server =
        new RawServer(connection -> {
          RawServer.request(connection);
          RawServer.send(connection, "HTTP/1.1 200 OK\r\nContent-Length: 25\r\n\r\n" + PAGE);
          // Read the second request, but close the connection without responding.
          RawServer.request(connection);
        })) {
      MemberHttp member = member(server, LONG);
      for (int i = 0; i < 20; i++) {
        assertThat(member.metrics(PARSER).value("etcd_server_has_leader")).isEqualTo(1);
      }
      assertThat(server.accepted()).isEqualTo(20);
    }
  }
}
