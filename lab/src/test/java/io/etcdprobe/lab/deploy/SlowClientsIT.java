package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.SilentEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the packaged sidecar handles slow HTTP clients that keep as many connections open as
 * they can. The sidecar runs with its normal heap size.
 */
class SlowClientsIT {

  /** The maximum number of connections that the sidecar's HTTP server keeps open at one time. */
  private static final int CONNECTIONS = 128;

  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private final int port = FreePorts.one();
  private final List<Socket> slowClients = new ArrayList<>();

  @Test
  void sidecarKeepsWorkingWhileSlowClientsHoldConnections(@TempDir Path directory)
      throws Exception {
    Require.programs("openssl");
    Path certificate = directory.resolve("tls.crt");
    Certificates.make("localhost", directory.resolve("tls.key"), certificate);
    SSLContext tls = trusting(certificate);
    Process sidecar = start(directory);
    try (HttpClient known = HttpClient.newBuilder().sslContext(tls).build()) {
      whileAlive(sidecar, "the first verdict").until(() -> judgedAfter(known, Instant.EPOCH));

      takeAllConnections(tls);

      Instant taken = Instant.now();
      whileAlive(sidecar, "a verdict for a known client").until(() -> judgedAfter(known, taken));
      takeAllConnections(tls);
      try (HttpClient late = HttpClient.newBuilder().sslContext(tls).build()) {
        Instant again = Instant.now();
        whileAlive(sidecar, "a verdict for a new client").until(() -> judgedAfter(late, again));
      }
    } finally {
      for (Socket slowClient : slowClients) {
        slowClient.close();
      }
      sidecar.destroy();
      sidecar.waitFor();
    }
  }

  private Process start(Path directory) throws IOException {
    Path web =
        Files.writeString(
            directory.resolve("web.yaml"),
            "tls_server_config: {cert_file: tls.crt, key_file: tls.key}\n");
    return new ProcessBuilder(
            Tool.distribution().resolve("bin/etcd-probe").toString(),
            "sidecar",
            "--listen=127.0.0.1:" + port,
            "--web-config=" + web,
            "--endpoints=" + SilentEndpoint.URL,
            "--probe-dir=" + Files.createDirectory(directory.resolve("probed")))
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .start();
  }

  /**
   * Opens the maximum number of connections. Half of the clients stop sending during the TLS
   * handshake. The other half stop in the middle of a long HTTP header.
   */
  private void takeAllConnections(SSLContext tls) throws IOException {
    SSLEngine engine = tls.createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    for (int i = 0; i < CONNECTIONS; i++) {
      try {
        Socket slowClient = new Socket(InetAddress.getLoopbackAddress(), port);
        slowClients.add(slowClient);
        if (i % 2 == 0) {
          slowClient.getOutputStream().write(hello.array(), 0, hello.position());
        } else {
          SSLSocket greeted =
              (SSLSocket) tls.getSocketFactory().createSocket(slowClient, "localhost", port, true);
          greeted.setSoTimeout((int) TIMEOUT.toMillis());
          greeted
              .getOutputStream()
              .write(
                  ("GET / HTTP/1.1\r\nX-Long: " + "a".repeat(15_000))
                      .getBytes(StandardCharsets.US_ASCII));
        }
      } catch (IOException refused) {
        // The server has reached its connection limit, which is the goal.
      }
    }
  }

  private boolean judgedAfter(HttpClient client, Instant time)
      throws IOException, InterruptedException {
    HttpResponse<String> status =
        client.send(
            HttpRequest.newBuilder(URI.create("https://localhost:" + port + "/api/v1/status"))
                .timeout(TIMEOUT)
                .build(),
            HttpResponse.BodyHandlers.ofString());
    return status.statusCode() == 200
        && Instant.parse(new ObjectMapper().readTree(status.body()).path("time").asText())
            .isAfter(time);
  }

  private static SSLContext trusting(Path certificate) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (InputStream in = Files.newInputStream(certificate)) {
      store.setCertificateEntry(
          "sidecar", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private static ConditionFactory whileAlive(Process sidecar, String what) {
    return await(what)
        .atMost(TIMEOUT)
        .failFast("the sidecar exited", () -> !sidecar.isAlive())
        .ignoreExceptionsInstanceOf(IOException.class);
  }
}
