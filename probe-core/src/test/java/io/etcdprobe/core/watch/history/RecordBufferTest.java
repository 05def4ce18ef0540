package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordBufferTest {

  @Test
  void doesNotDateAWarningByTheNoteThatItGrewFrom() {
    Finding slow =
        new Finding(
            "m1", Cause.DISK_SLOW, Severity.WARNING, Instant.EPOCH, "slow", List.of(), List.of());
    Instant warned = Instant.ofEpochSecond(800);
    RecordBuffer buffer = new RecordBuffer(warned);

    for (Instant now : List.of(warned, warned.plusSeconds(60))) {
      buffer.add(WatchReport.unknown(now), List.of(slow), List.of(), List.of());
    }

    assertThat(buffer.record(true).findings())
        .singleElement()
        .returns(warned.minusSeconds(12), RecordedFinding::from)
        .returns(warned.plusSeconds(60), RecordedFinding::to);
  }
}
