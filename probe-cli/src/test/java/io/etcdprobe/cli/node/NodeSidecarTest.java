package io.etcdprobe.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.finding.WatchReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSidecarTest {

  private static final Instant ASKED = Instant.parse("2026-06-01T12:00:00Z");

  private static Optional<NodeReport> parse(String build, int secondsLater) throws IOException {
    WatchReport watch = WatchReport.unknown(ASKED.plusSeconds(secondsLater));
    NodeReport report =
        new NodeReport(build, "http://127.0.0.1:2379", "m1", watch, true, List.of(), true, true);
    return NodeSidecar.parse(Json.mapper().writeValueAsBytes(report), ASKED);
  }

  @Test
  void acceptsOnlyANewReportFromTheSameBuild() throws IOException {
    assertThat(parse(NodeReport.ORIGIN, 1)).isPresent();
    assertThat(parse(NodeReport.ORIGIN, -1)).isEmpty();
    assertThat(parse("etcd-probe 0.0.9", 1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "[]", "{\"origin\":", "HTTP/1.1 400 Bad Request"})
  void ignoresAnotherResponse(String response) {
    assertThat(NodeSidecar.parse(response.getBytes(StandardCharsets.UTF_8), ASKED)).isEmpty();
  }
}
