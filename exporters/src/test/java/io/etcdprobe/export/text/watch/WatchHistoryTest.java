package io.etcdprobe.export.text.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchHistoryTest {

  @Test
  void listsAProblemOnceThatAlsoEndsAnUnknownStatus() {
    WatchReport unknown = WatchReport.unknown(Instant.EPOCH);
    Finding stall =
        new Finding(
            "m1", Cause.DISK_STALL, Severity.CRITICAL, Instant.EPOCH, "", List.of(), List.of());
    WatchReport critical = unknown.judgedAgain(List.of(stall), List.of());

    assertThat(WatchLine.between(unknown, critical)).hasSize(2);
    assertThat(WatchHistory.EMPTY.with(unknown).with(critical).events()).hasSize(1);
  }
}
