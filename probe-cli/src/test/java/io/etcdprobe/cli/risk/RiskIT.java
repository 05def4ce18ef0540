package io.etcdprobe.cli.risk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code risk} on a real cluster's counters. */
class RiskIT {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir Path directory;

  private static String endpoint() throws Exception {
    EtcdBuild.onPath().require();
    return "--endpoints=" + EtcdCluster.shared(EtcdBuild.onPath()).url(0);
  }

  @Test
  void readsTheCountersOfAllMembersFromOneEndpoint() throws Exception {
    Path page = directory.resolve("risk.html");

    Result result =
        ProbeProcess.inside(
            "risk", endpoint(), "--timeout=30s", "--format=json", "--output=" + page);

    JsonNode report = MAPPER.readTree(result.out());
    assertThat(report.path("source").asText()).as(result.text()).isEqualTo("counters");
    assertThat(report.path("status").asText()).isNotEqualTo("ok");
    assertThat(report.path("members"))
        .hasSize(3)
        .allMatch(each -> each.path("fsync_mean_ns").asLong() > 0);
    assertThat(page)
        .content()
        .contains(report.at("/members/2/name").asText(), "since they started");
  }

  @Test
  void doesNotCompareCounters() throws Exception {
    Result result = ProbeProcess.inside("risk", endpoint(), "--timeout=30s", "--changed-at=1m");

    assertThat(result.status()).isEqualTo(ExitStatus.UNKNOWN);
    assertThat(result.err()).hasLineCount(1).contains("counters have no times");
  }

  @ParameterizedTest
  @CsvSource({
    "--prometheus=127.0.0.1:1 --history=off, --history cannot be used with --prometheus",
    "--prometheus=127.0.0.1:1 --password=x, --password cannot be used with --prometheus",
    "--prometheus=127.0.0.1:1 --since=40d, more than 31 days",
    "--select=a, --select needs --prometheus",
    "--changed-at=8d, or an earlier --since",
    "--changed-at=2999-01-01, is not in the past",
    "--changed-at=soon, is not a time"
  })
  void refusesBadOptionsInOneLine(String options, String message) {
    Result result = ProbeProcess.inside(("risk " + options).split(" ", -1));

    assertThat(result.status()).isEqualTo(ExitStatus.UNKNOWN);
    assertThat(result.err()).contains(message);
    assertThat(result.out()).isEmpty();
  }
}
