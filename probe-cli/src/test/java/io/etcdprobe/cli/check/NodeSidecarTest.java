package io.etcdprobe.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.testing.RecordBuilder;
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

  private static Optional<HealthyReport> parse(String build, Status status, int secondsLater)
      throws IOException {
    WatchReport watch =
        RecordBuilder.from(WatchReport.unknown(ASKED.plusSeconds(secondsLater)))
            .with("status", status)
            .build();
    HealthyReport report =
        new HealthyReport(
            HealthyReport.origin(build), "http://127.0.0.1:2379", "m1", watch, List.of());
    return NodeSidecar.parse(Json.mapper().writeValueAsBytes(report), ASKED);
  }

  @Test
  void acceptsOnlyANewOkFromTheSameBuild() throws IOException {
    assertThat(parse(Version.text(), Status.OK, 1)).isPresent();
    assertThat(parse(Version.text(), Status.OK, -1)).isEmpty();
    assertThat(parse(Version.text(), Status.WARNING, 1)).isEmpty();
    assertThat(parse("etcd-probe 0.0.9", Status.OK, 1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "[]", "{\"origin\":", "HTTP/1.1 400 Bad Request"})
  void ignoresAnotherResponse(String response) {
    assertThat(NodeSidecar.parse(response.getBytes(StandardCharsets.UTF_8), ASKED)).isEmpty();
  }
}
