package io.etcdprobe.watch.explain.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.etcdprobe.watch.client.http.Keys;
import io.etcdprobe.watch.client.parse.SourceException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with TLS, whose keys are made by keytool. */
class PrometheusServerIT {

  private static PrometheusServer server(String url, Map<String, String> headers)
      throws NoSuchAlgorithmException {
    return new PrometheusServer(
        URI.create(url), SSLContext.getDefault(), headers, Duration.ofSeconds(20), Proxy.NO_PROXY);
  }

  private static void ask(HttpServer server, Map<String, String> headers, String expression)
      throws SourceException, NoSuchAlgorithmException {
    server("http://127.0.0.1:" + server.getAddress().getPort(), headers)
        .query(expression, 1_797_000_000_000_000_000L, new MetricsDump(Set.of()));
  }

  /** OpenShift signs its routes with a CA of its own. */
  @Test
  void shouldTrustTheGivenCaAndAskForItOtherwise(@TempDir Path directory) throws Exception {
    Keys keys = Keys.make(directory, "server", "ip:127.0.0.1");
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(keys.trusting(keys)));
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] body = "{\"data\":{\"result\":[]}}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    try {
      String url = "https://127.0.0.1:" + server.getAddress().getPort();
      PrometheusServer trusting =
          new PrometheusServer(
              URI.create(url),
              Keys.withoutKeys(keys),
              Map.of(),
              Duration.ofSeconds(20),
              Proxy.NO_PROXY);
      MetricsDump dump = new MetricsDump(Set.of());
      assertThat(trusting.query("up", 1_000_000_000L, dump).answered()).isTrue();
      assertThatThrownBy(() -> server(url, Map.of()).query("up", 1_000_000_000L, dump))
          .hasMessage(
              url
                  + ": the server's certificate is signed by an unknown CA. Pass the CA with"
                  + " --cacert");
    } finally {
      server.stop(0);
    }
  }

  private static void ask(String url, Proxy proxy)
      throws SourceException, NoSuchAlgorithmException {
    new PrometheusServer(
            URI.create(url), SSLContext.getDefault(), Map.of(), Duration.ofSeconds(20), proxy)
        .query("up", 1_000_000_000L, new MetricsDump(Set.of()));
  }
}
