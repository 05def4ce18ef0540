package io.etcdprobe.export.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.SidecarReports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what a client on another machine gets. Another loopback address stands for that machine.
 */
class RemoteReaderTest {

  /** The bcrypt hash of "secret". */
  private static final String HASH = "$2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW";

  private final SidecarReport report = SidecarReports.critical();

  private static HttpResponse<String> get(HttpListener listener, String path, String... headers)
      throws IOException, InterruptedException {
    try (HttpClient client =
        HttpClient.newBuilder().localAddress(InetAddress.ofLiteral("127.0.0.7")).build()) {
      return client.send(
          Listeners.request(Listeners.url(listener, path), headers).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void showsNoAddressOrMeasurementOnAnyPage() throws Exception {
    try (HttpListener listener = Listeners.open(null, report)) {
      String endpoint = report.watch().members().getFirst().endpoint();
      String measured = report.watch().findings().getFirst().text();
      assertThat(Listeners.get(listener, "/api/v1/status").body()).contains(endpoint, measured);

      for (String path : HttpListener.paths()) {
        assertThat(get(listener, path).body())
            .as(path)
            .doesNotContain(endpoint, measured, "10.0.0.2:9579");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "status?inspect", "findings", "heatmap", "history"})
  void refusesTheDetails(String page) throws Exception {
    try (HttpListener listener = Listeners.open(null, report)) {
      assertThat(get(listener, "/api/v1/" + page).statusCode()).isEqualTo(403);
    }
  }

  @Test
  void givesTheStatusTheMemberAndTheCause() throws Exception {
    Finding lead = report.watch().findings().getFirst();
    try (HttpListener listener = Listeners.open(null, report)) {
      JsonNode summary = new ObjectMapper().readTree(get(listener, "/api/v1/summary").body());

      assertThat(summary.at("/status").asText()).isEqualTo("critical");
      assertThat(summary.at("/findings/0/member").asText()).isEqualTo(lead.member());
      assertThat(summary.at("/findings/0/cause").asText()).isEqualTo(lead.cause().key());
      assertThat(get(listener, "/").body())
          .contains("CRITICAL", lead.member() + ": " + lead.cause().text());
    }
  }

  @Test
  void keepsNamesAsText() throws Exception {
    try (HttpListener listener = Listeners.open(null, SidecarReports.named("<b>m1</b>"))) {
      assertThat(get(listener, "/").body()).contains("&lt;b&gt;m1").doesNotContain("<b>m1");
    }
  }

  @Test
  void givesEverythingAfterALogin(@TempDir Path scratch) throws Exception {
    Path config =
        Files.writeString(scratch.resolve("web.yml"), "basic_auth_users: {me: '" + HASH + "'}");
    try (HttpListener listener = Listeners.open(config, report)) {
      assertThat(
              get(listener, "/api/v1/history", "Authorization", "Basic bWU6c2VjcmV0").statusCode())
          .isEqualTo(200);
    }
  }
}
