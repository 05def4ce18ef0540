package io.etcdprobe.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Waits;
import io.etcdprobe.watch.history.HistoryStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SidecarFindingsIT {
  /** A real trend needs three minutes, so this test adds one to a real report. */
  @Test
  void checkReportsATrendThatOnlyTheSidecarHasSeen(@TempDir Path history) throws Exception {
    String endpoint = EtcdCluster.shared(EtcdBuild.onPath()).url(0);
    String[] check = {
      "check", "--endpoints=" + endpoint, "--timeout=30s", "--history=" + history, "--json"
    };
    WatchReport real =
        Json.mapper()
            .treeToValue(ProbeProcess.inside(check).json().path("watch"), WatchReport.class);
    WatchReport trend =
        real.withFindings(
            List.of(
                new Finding(
                    "m1",
                    Cause.DISK_FULL,
                    Severity.WARNING,
                    real.time(),
                    "it fills",
                    List.of(),
                    List.of())));
    Supplier<byte[]> response =
        () ->
            new NodeReport(
                    NodeReport.ORIGIN,
                    endpoint,
                    "m1",
                    RecordBuilder.from(trend).with("time", Instant.now()).build(),
                    false,
                    List.of(),
                    true,
                    false)
                .json();

    try (HistoryStore _ = new HistoryStore(history, InstantSource.system(), _ -> {}, response)) {
      Waits.await("the socket").until(() -> Files.exists(history.resolve("socket")));
      ProbeProcess.Result result = ProbeProcess.inside(check);

      assertThat(result.status()).isBetween(1, 2);
      assertThat(result.json().at("/watch/findings").findValuesAsText("cause"))
          .contains("disk-full");
    }
  }
}
