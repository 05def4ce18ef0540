package io.etcdprobe.export.text.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.WatchReports;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkRowTest {
  private static PeersReport.Peer path(
      String name, @Nullable Long roundTripNanos, long lost, long gaps) {
    long silent = roundTripNanos == null ? 8_000_000_000L : 0;
    return new PeersReport.Peer(
        name, 4, roundTripNanos, 0, 9000, 900, 460, lost, gaps, null, silent, 0, 0, null, null);
  }

  @ParameterizedTest
  @CsvSource({
    "26000, 0, 0, OK",
    "26000, 4, 1, OK",
    "26000, 154, 0,",
    "26000, 1, 40,",
    "1000000000, 0, 0,",
    ", 0, 0,"
  })
  void isOkOnlyIfTheCurrentNumbersOfEveryLinkAre(
      @Nullable Long roundTripNanos, long lost, long gaps, @Nullable Status expected) {
    PeersReport peers =
        new PeersReport(
            "", List.of(path("m2", 26_000L, 0, 0), path("m3", roundTripNanos, lost, gaps)), null);

    assertThat(new NetworkRow(WatchReports.healthy().with(peers)).item().status())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"SLOW_REQUESTS,", "FOLLOWER_LAGGING,", "REQUESTS_FAIL,", "QUOTA, OK"})
  void isNotOkOnAFollowerIfTheLeadersLinkCouldExplainAFinding(
      Cause cause, @Nullable Status expected) {
    Finding finding =
        new Finding("m3", cause, Severity.WARNING, WatchReports.NOW, "", List.of(), List.of());
    WatchReport watch =
        WatchReports.report("m1", WatchReports.healthy().members(), List.of(finding));
    PeersReport peers =
        new PeersReport("", List.of(path("m1", 26_000L, 0, 0), path("m3", 26_000L, 0, 0)), null);

    assertThat(new NetworkRow(watch.with(peers)).item().status()).isEqualTo(expected);
  }
}
