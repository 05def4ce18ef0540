package io.etcdprobe.logs.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests Prometheus data that has native histograms or no histograms. */
class NativeHistogramTest {

  private static final Path METRICS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "native");

  /** Explains the data of a server that gives this response. */
  private static Explanation explained(String response) {
    return ScriptedPrometheus.explain(
        1_797_840_690, List.of(), (query, seconds) -> new ScriptedPrometheus.Answer(200, response));
  }

  @Test
  void findsSlowDiskInNativeHistograms() throws IOException {
    Explanation explanation = explained(Files.readString(METRICS.resolve("query.json")));

    Culprit culprit = explanation.incidents().getFirst().culprit().orElseThrow();
    assertThat(culprit.member()).isEqualTo("127.0.0.1:12379");
    assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(explanation.sources().getFirst().problem()).isNull();
  }

  @Test
  void doesNotTreatMissingHistogramsAsFastDisk() throws IOException {
    Explanation explanation =
        explained(Files.readString(METRICS.resolve("query-without-histograms.json")));

    assertThat(explanation.status()).isEqualTo(Conclusion.OPEN);
    assertThat(explanation.incidents().getFirst().suspects())
        .extracting(Suspect::cause)
        .doesNotContain(Cause.CPU_STARVED);
    assertThat(explanation.sources().getFirst().problem())
        .startsWith("lacks etcd_disk_wal_fsync_duration_seconds, so disk latency is unknown");
  }

  /** Many late heartbeats indicate CPU starvation only if the disk is known to be fast. */
  @Test
  void hasLowConfidenceInCpuStarvationWhenDiskLatencyIsUnknown() throws IOException {
    String metrics = Files.readString(METRICS.resolve("query-without-histograms.json"));
    int from = metrics.indexOf("heartbeat_send_failures_total\",\"instance\":\"127.0.0.1:12379\"");
    int to = metrics.indexOf("]]}", from);
    String series = metrics.substring(from, to);
    // Set the number of late heartbeats to 90 from the time of the election, which is Unix time
    // 1797840717.
    String failures = series.replaceAll("(17978407(?:1[7-9]|[2-9]\\d)\\.\\d+),\"0\"", "$1,\"90\"");
    String late = metrics.replace(series, failures);
    assertThat(late).isNotEqualTo(metrics);

    Explanation explanation = explained(late);

    assertThat(explanation.incidents()).isNotEmpty();
    assertThat(explanation.incidents())
        .flatExtracting(incident -> incident.culprit().stream().toList())
        .filteredOn(culprit -> culprit.cause() == Cause.CPU_STARVED)
        .allSatisfy(culprit -> assertThat(culprit.alternative()).isNotNull());
    assertThat(explanation.incidents())
        .flatExtracting(Incident::suspects)
        .filteredOn(suspect -> suspect.cause() == Cause.CPU_STARVED)
        .allSatisfy(suspect ->
            assertThat(suspect.confidence()).isNotIn(Confidence.MEDIUM, Confidence.HIGH));
  }
}
