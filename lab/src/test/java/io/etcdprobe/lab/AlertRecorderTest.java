package io.etcdprobe.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.score.ClientImpact.Alert;
import org.junit.jupiter.api.Test;

class AlertRecorderTest {

  @Test
  void recordsWhenAlertWasFirstPendingAndFirstFiring() throws Exception {
    String series =
        "{\"metric\": {\"alertname\": \"Down\", \"severity\": \"critical\", \"alertstate\":"
            + " \"%s\"}, \"values\": [[%s, \"1\"]]}";
    String matrix =
        "[%s, %s, %s]"
            .formatted(
                series.formatted("firing", 990),
                series.formatted("pending", 935),
                series.formatted("pending", 930.5));

    assertThat(
            AlertRecorder.firsts(new ObjectMapper().readTree(matrix), 1_000_000, 100_000_000_000L))
        .containsExactly(
            new Alert(30_500_000_000L, "pending", "critical", "Down"),
            new Alert(90_000_000_000L, "firing", "critical", "Down"));
  }
}
