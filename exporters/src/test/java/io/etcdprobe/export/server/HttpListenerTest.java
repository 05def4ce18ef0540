package io.etcdprobe.export.server;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.export.SidecarReports;
import io.etcdprobe.export.Weeks;
import io.etcdprobe.export.html.StatusPage;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpListenerTest {

  private static HttpListener listener;

  @BeforeAll
  static void open() throws ListenException {
    listener = Listeners.open(null, SidecarReports.critical());
  }

  @AfterAll
  static void close() {
    listener.close();
  }

  @Test
  void servesTheWeekWithoutHistograms() throws Exception {
    History served =
        Json.mapper().readValue(Listeners.get(listener, "/api/v1/history").body(), History.class);

    assertThat(served.records()).hasSameSizeAs(Weeks.full().records());
    assertThat(served.intervals())
        .isEqualTo(Weeks.full().intervals().stream().map(HistoryInterval::withoutCounts).toList());
  }

  @Test
  void servesMetricsInRequestedFormat() throws Exception {
    HttpResponse<String> plain = Listeners.get(listener, "/metrics");
    HttpResponse<String> open =
        Listeners.get(
            listener, "/metrics", "Accept", "application/openmetrics-text; version=1.0.0");

    assertThat(plain.statusCode()).isEqualTo(200);
    assertThat(header(plain, "content-type")).isEqualTo("text/plain; version=0.0.4; charset=utf-8");
    assertThat(plain.body()).contains("etcd_probe_status{status=\"critical\",} 1.0\n");
    assertThat(header(open, "content-type")).startsWith("application/openmetrics-text");
    assertThat(open.body()).endsWith("# EOF\n");
  }

  @Test
  void filtersMetricsByName() throws Exception {
    assertThat(
            Listeners.get(listener, "/metrics?name%5B%5D=etcd_probe_cluster_term").body().lines())
        .last()
        .isEqualTo("etcd_probe_cluster_term 7.0");
  }

  @Test
  void servesAllSeriesOfAHistogramThatIsRequestedByName() throws Exception {
    String name = "etcd_probe_disk_fsync_duration_seconds";

    String page = Listeners.get(listener, "/metrics?name%5B%5D=" + name).body();

    assertThat(page).contains(name + "_bucket{", name + "_count ", name + "_sum ");
    assertThat(page.lines()).allMatch(line -> line.contains(name));
  }

  @Test
  void ignoresMalformedAndUnknownMetricNames() throws Exception {
    HttpResponse<String> several =
        Listeners.get(listener, "/metrics?a&=&name%5B%5D=%25zz&name%5B%5D=etcd_probe_cluster_term");
    assertThat(several.statusCode()).isEqualTo(200);
    assertThat(several.body().lines()).last().isEqualTo("etcd_probe_cluster_term 7.0");
    assertThat(Listeners.get(listener, "/metrics?name%5B%5D=nothing").body()).isEmpty();
  }

  @Test
  void compressesResponseWhenClientAcceptsGzip() throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<InputStream> response =
          client.send(
              Listeners.request(Listeners.url(listener, "/metrics"), "Accept-Encoding", "gzip")
                  .build(),
              HttpResponse.BodyHandlers.ofInputStream());
      assertThat(response.headers().firstValue("content-encoding")).hasValue("gzip");
      try (InputStream in = new GZIPInputStream(response.body())) {
        assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
            .contains("etcd_probe_build_info{");
      }
    }
  }

  @Test
  void servesStatusPageWithStrictSecurityHeaders() throws Exception {
    HttpResponse<String> page = Listeners.get(listener, "/");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(header(page, "content-type")).isEqualTo("text/html; charset=utf-8");
    assertThat(header(page, "content-security-policy"))
        .isEqualTo(StatusPage.CONTENT_SECURITY_POLICY);
    assertThat(header(page, "x-content-type-options")).isEqualTo("nosniff");
    assertThat(header(page, "cache-control")).isEqualTo("no-store");
    assertThat(page.body()).startsWith("<!DOCTYPE html>").contains("on <bdi>m2</bdi>");
  }

  @ParameterizedTest
  @CsvSource({
    "/api/v1/status, 200, etcd-probe/sidecar/v1",
    "/api/v1/findings, 200, etcd-probe/findings/v1",
    "/-/healthy, 200, healthy",
    "/-/ready, 200, ready",
    "/metricsx, 404, not found",
    "/metrics/, 404, not found",
    "/favicon.ico, 404, not found",
    "/api/v1/, 404, not found"
  })
  void returnsExpectedResponseForEachPath(String path, int status, String text) throws Exception {
    HttpResponse<String> response = Listeners.get(listener, path);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS", "TRACE"})
  void rejectsMethodsOtherThanGetAndHead(String method) throws Exception {
    String answer =
        raw(
            method
                + " /metrics HTTP/1.1\r\n"
                + "Host: localhost\r\n"
                + "Content-Length: 0\r\n"
                + "Connection: close\r\n\r\n");

    assertThat(answer).startsWith("HTTP/1.1 405").containsIgnoringCase("\r\nAllow: GET, HEAD\r\n");
  }

  @Test
  void sendsContentLengthWithoutBodyForHeadRequest() throws Exception {
    String answer = raw("HEAD / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");

    assertThat(answer).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n").doesNotContain("<html");
    assertThat(answer.toLowerCase(Locale.ROOT)).containsPattern("content-length: [1-9]\\d{3,}\r\n");
  }

  @Test
  void isNotReadyBeforeFirstReport() throws Exception {
    try (HttpListener early = Listeners.open(null, null)) {
      assertThat(Listeners.get(early, "/-/ready").statusCode()).isEqualTo(503);
      assertThat(Listeners.get(early, "/api/v1/status").statusCode()).isEqualTo(503);
      assertThat(Listeners.get(early, "/-/healthy").statusCode()).isEqualTo(200);
      assertThat(Listeners.get(early, "/metrics").statusCode()).isEqualTo(200);
      assertThat(Listeners.get(early, "/").body()).contains("Waiting for the first report");
    }
  }

  @Test
  void reportsPortInUse() {
    int port = listener.address().getPort();

    assertThatThrownBy(() -> start("127.0.0.1", port))
        .isInstanceOf(ListenException.class)
        .hasMessage(
            "cannot listen on 127.0.0.1:"
                + port
                + ": the port is in use. Find the program with ss -ltnp 'sport = :"
                + port
                + "'")
        .as("a port conflict is retried")
        .matches(taken -> ((ListenException) taken).retryable());
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.1, cannot listen on 192.0.2.1:0: this machine has no such address",
    "no-such-host.invalid, cannot listen on no-such-host.invalid:0: unknown host"
  })
  void reportsInvalidListenAddress(String host, String message) {
    assertThatThrownBy(() -> start(host, 0))
        .isInstanceOf(ListenException.class)
        .hasMessage(message)
        .as("retried, because the address may appear later during boot")
        .matches(missing -> ((ListenException) missing).retryable());
  }

  @Test
  void stillServesRequestsWhileItDisconnectsIdleAndSlowClients() throws Exception {
    List<Socket> others = new ArrayList<>();
    // The first request loads classes, which must not use up the time that the server gives a
    // client.
    assertThat(Listeners.get(listener, "/metrics").statusCode()).isEqualTo(200);
    try {
      for (int i = 0; i < 100; i++) {
        Socket other = new Socket(InetAddress.getLoopbackAddress(), listener.address().getPort());
        other.setSoTimeout(60_000);
        others.add(other);
        if (i % 2 == 0) {
          other.getOutputStream().write("GET /metrics HT".getBytes(StandardCharsets.US_ASCII));
        }
      }

      try (Socket slow = connectAndSend(listener, "GET /metrics HT");
          Socket whole =
              connectAndSend(listener, "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
        assertThat(whole.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
        slow.getOutputStream()
            .write("TP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(slow.getInputStream().read())
            .as("the response did not wait until the slow clients were disconnected")
            .isEqualTo('H');
      }
      assertThat(platformThreads()).isLessThanOrEqualTo(3);
      assertThat(others.get(0).getInputStream().read())
          .as("a client that sent half a request")
          .isEqualTo(-1);
      assertThat(others.get(1).getInputStream().read())
          .as("a client that sent nothing")
          .isEqualTo(-1);
    } finally {
      for (Socket other : others) {
        other.close();
      }
    }
  }

  /** Counts the listener's platform threads, excluding the JDK's two timer threads. */
  private static long platformThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread ->
            thread.getName().startsWith("etcd-probe-http")
                || thread.getName().equals("HTTP-Dispatcher"))
        .peek(thread -> assertThat(thread.isDaemon()).as(thread.getName()).isTrue())
        .count();
  }

  @Test
  void limitsConnectionsAndRecoversAfterFlood() throws Exception {
    try (HttpListener flooded = Listeners.open(null, SidecarReports.healthy())) {
      List<Socket> flood = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), flooded.address().getPort());
        socket.setSoTimeout(60_000);
        flood.add(socket);
      }
      try (Socket last =
          connectAndSend(flooded, "GET /-/healthy HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
        assertThat(closedByServer(last)).as("a connection over the limit is closed").isTrue();
      }
      for (Socket socket : flood) {
        socket.close();
      }
      await("a response after the flood").until(() -> answers(flooded));
    }
  }

  private static boolean answers(HttpListener listener) throws InterruptedException {
    try {
      return Listeners.get(listener, "/-/healthy").statusCode() == 200;
    } catch (IOException refused) {
      return false;
    }
  }

  @Test
  void respondsWhileOtherClientsDoNotReadTheirResponses() throws Exception {
    List<Socket> others = new ArrayList<>();
    try {
      byte[] requests =
          "GET /api/v1/status HTTP/1.1\r\nHost: localhost\r\n\r\n"
              .repeat(400)
              .getBytes(StandardCharsets.US_ASCII);
      for (int i = 0; i < 8; i++) {
        Socket other = new Socket();
        other.setReceiveBufferSize(4096);
        other.connect(listener.address());
        others.add(other);
        other.getOutputStream().write(requests);
      }

      assertThat(Listeners.get(listener, "/metrics").statusCode()).isEqualTo(200);
    } finally {
      for (Socket other : others) {
        other.close();
      }
    }
  }

  /**
   * Starts a listener with the given limits. The limit on idle connections is an exception. The
   * first server in the JVM sets that limit for all tests.
   */
  private static HttpListener limited(ServerLimits limits) throws ListenException {
    return HttpListener.start(
        new ListenOptions("127.0.0.1", 0, null),
        WebConfigReloader.of(null),
        new SidecarPages(
            new SidecarMetrics(ElectionTiming.DEFAULT),
            SidecarReports::healthy,
            Weeks::full,
            Map::of,
            ClusterHistory::new,
            () -> {},
            Map::of),
        limits);
  }

  private static Socket connectAndSend(HttpListener listener, String text) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.address().getPort());
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  @Test
  void abortsOldestIncompleteRequestToServeANewOne() throws Exception {
    try (HttpListener small = limited(new ServerLimits(2, 32, 1 << 20));
        Socket oldest = connectAndSend(small, "GET /metrics HT");
        Socket newest = connectAndSend(small, "GET /metrics HT");
        // Keep this socket open. The server would handle the close like another incoming request.
        Socket whole = connectAndSend(small, "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
      assertThat(whole.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");

      assertThat(closedByServer(oldest)).as("the oldest connection is closed").isTrue();
      newest
          .getOutputStream()
          .write("TP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      assertThat(newest.getInputStream().read())
          .as("the newest connection is served")
          .isEqualTo('H');
    }
  }

  /**
   * Returns whether the server closed the connection. A TCP reset also counts, because the client
   * gets a reset if the server closes the connection without reading the request.
   */
  private static boolean closedByServer(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() == -1;
    } catch (SocketException reset) {
      return true;
    }
  }

  @Test
  void limitsMemoryUsedByResponsesThatClientsDoNotRead() throws Exception {
    try (HttpListener small = limited(new ServerLimits(8, 32, 1))) {
      try (NeverReading _ = new NeverReading(small.address())) {
        await("a request is rejected")
            .until(() -> Listeners.get(small, "/metrics").statusCode() == 503);
      }
      await("a request is served")
          .until(() -> Listeners.get(small, "/metrics").statusCode() == 200);
    }
  }

  /** A client that keeps sending requests and never reads a response. */
  private static final class NeverReading implements AutoCloseable {

    // Many requests are needed to block the server's writes, because the kernel first buffers a few
    // megabytes of responses.
    private static final byte[] REQUESTS =
        "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n"
            .repeat(400)
            .getBytes(StandardCharsets.US_ASCII);

    private final InetSocketAddress server;
    private volatile boolean ended;
    private volatile Socket socket = new Socket();

    NeverReading(InetSocketAddress server) {
      this.server = server;
      Thread.startVirtualThread(this::ask);
    }

    /**
     * Sends requests until this object is closed. The server closes the connection if it is busy
     * sending another response. This method then reconnects.
     */
    private void ask() {
      while (!ended) {
        try (Socket next = new Socket()) {
          socket = next;
          next.setReceiveBufferSize(4096);
          next.connect(server);
          while (!ended) {
            next.getOutputStream().write(REQUESTS);
          }
        } catch (IOException refused) {
          // Reconnect unless the test has finished.
        }
      }
    }

    @Override
    public void close() throws IOException {
      ended = true;
      socket.close();
    }
  }

  @Test
  void rejectsOversizedHeaders() throws Exception {
    String answer =
        raw("GET / HTTP/1.1\r\nHost: localhost\r\nX-Long: " + "a".repeat(100_000) + "\r\n\r\n");

    assertThat(answer).doesNotContain("200 OK");
  }

  @Test
  void doesNotLookUpClientHostNames() throws Exception {
    InetAddress client = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});

    assertThat(client.getHostName()).isEqualTo("127.0.0.1");
    assertThat(InetAddress.getByName("localhost").isLoopbackAddress()).isTrue();
  }

  @Test
  void releasesPortWhenClosed() throws Exception {
    HttpListener first = Listeners.open(null, null);
    int port = first.address().getPort();
    first.close();

    start("127.0.0.1", port).close();
  }

  private static HttpListener start(String host, int port) throws ListenException {
    return HttpListener.start(
        new ListenOptions(host, port, null),
        new SidecarMetrics(ElectionTiming.DEFAULT),
        () -> null,
        Weeks::full,
        Map::of,
        ClusterHistory::new,
        () -> {},
        Map::of);
  }

  private static String raw(String request) throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), listener.address().getPort())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException reset) {
      return String.valueOf(reset.getMessage());
    }
  }

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:9579, 200",
    "127.0.0.1, 200",
    "[::1]:80, 200",
    "example.org, 421",
    "localhost.example.org, 421"
  })
  void acceptsOnlyLocalHostNamesOnLoopback(String host, int status) throws Exception {
    assertThat(raw("GET /-/healthy HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n"))
        .startsWith("HTTP/1.1 " + status);
  }
}
