package io.etcdprobe.watch.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.client.parse.VerdictParserTest;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the client that reads reports from a sidecar's HTTP server. */
class SidecarHttpTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** A Date header with the same time as the sample report in {@link VerdictParserTest}. */
  private static final String THEN = "Date: Fri, 18 Dec 2026 19:00:00 GMT\r\n";

  private static final String MINUTES_LATER = "Date: Fri, 18 Dec 2026 19:05:00 GMT\r\n";

  private static SidecarVerdict fetchVerdict(Access access, URI address) throws Exception {
    return SidecarHttp.lastVerdict(
        Credentials.of(access),
        NameService.SYSTEM,
        address,
        TIMEOUT,
        SidecarHttp.MAX_REPORT_AGE,
        false);
  }

  @Test
  void returnsSidecarReportAndSendsBasicAuth() throws Exception {
    String page = VerdictParserTest.page();
    AtomicReference<String> request = new AtomicReference<>("");
    RawServer.Script script =
        connection -> {
          ByteArrayOutputStream head = new ByteArrayOutputStream();
          while (!head.toString(StandardCharsets.US_ASCII).endsWith("\r\n\r\n")) {
            head.write(connection.getInputStream().read());
          }
          request.set(head.toString(StandardCharsets.US_ASCII));
          RawServer.send(
              connection,
              "HTTP/1.1 200 OK\r\n"
                  + THEN
                  + "Content-Length: "
                  + page.getBytes(StandardCharsets.UTF_8).length
                  + "\r\n\r\n"
                  + page);
        };
    try (RawServer server = new RawServer(script)) {
      Access user = new Access(null, null, null, null, "Aladdin", "open sesame");

      assertThat(fetchVerdict(user, server.http()).member()).isEqualTo("m1");
      // The credentials are the example from RFC 7617.
      assertThat(request.get())
          .startsWith("GET /api/v1/status HTTP/1.1\r\n")
          .contains("\r\nAuthorization: Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==\r\n");

      assertThat(fetchVerdict(Access.PLAIN, server.http()).member()).isEqualTo("m1");
      assertThat(request.get()).doesNotContain("Authorization");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "401 Unauthorized|Pass --user and --password-file",
        "503 Service Unavailable|is still starting",
        "404 Not Found|is not an etcd-probe sidecar (status 404)",
        "400 Bad Request|bad request (400)",
        "200 OK|is not from an etcd-probe sidecar"
      })
  void explainsWhyNoSidecarReportIsAvailable(String status, String reason) throws Exception {
    try (RawServer server = new RawServer(RawServer.answering(status, "", "{}"))) {
      assertThat(
              catchThrowableOfType(
                  SourceException.class, () -> fetchVerdict(Access.PLAIN, server.http())))
          .hasMessageStartingWith(server.http().toString())
          .hasMessageContaining(reason)
          .hasMessageNotContainingAny("\n", "the member");
    }
  }

  @Test
  void rejectsSidecarReportThatIsTooOld() throws Exception {
    try (RawServer server =
        new RawServer(RawServer.answering("200 OK", MINUTES_LATER, VerdictParserTest.page()))) {
      assertThat(
              catchThrowableOfType(
                  SourceException.class, () -> fetchVerdict(Access.PLAIN, server.http())))
          .hasMessageContaining("the sidecar's last report is 300s old");
    }
  }

  @Test
  void reportsThatNoSidecarIsListening() {
    assertThat(
            catchThrowableOfType(
                SourceException.class,
                () -> fetchVerdict(Access.PLAIN, URI.create("http://127.0.0.1:1"))))
        .hasMessageStartingWith("http://127.0.0.1:1: no sidecar is listening");
  }
}
