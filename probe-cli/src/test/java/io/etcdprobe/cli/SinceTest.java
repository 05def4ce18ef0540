package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that check and explain take the same names and values for the start of their period. */
class SinceTest {

  /** The check ran at 10:10 UTC, after an incident from 10:05:30 to 10:08:56. */
  @ParameterizedTest
  @CsvSource({
    "--since=5m, true",
    "--from=5m, true",
    "--since=10:05, true",
    "--from=2027-01-05T11:05+01:00, true",
    "--since=10s, false",
    "--from=10:10, false",
    "--since=2027-01-05T10:10, false"
  })
  void checkReportsAnIncidentOnlyAfterTheStart(String option, boolean reported) throws IOException {
    ProbeProcess.Result result =
        Samples.replayed("lab/trials/leader-disk/after.plugin", "kubectl", "check", option);

    assertThat(result.out()).startsWith(reported ? "WARNING  Leader lost" : "OK ");
  }

  @ParameterizedTest
  @CsvSource({
    "--since=2026-12-27T00:25, true",
    "--from=2026-12-27T00:25, true",
    "--since=2026-12-27T00:30, false",
    "--from=2026-12-27T00:30, false"
  })
  void explainReportsAnIncidentOnlyAfterTheStart(String option, boolean reported) {
    ProbeProcess.Result result =
        ProbeProcess.inside("explain", option, Samples.LOGS + "/kubernetes/leader-disk-hangs");

    assertThat(result.err()).isEmpty();
    assertThat(result.out().contains("m2: disk stalls")).as(result.out()).isEqualTo(reported);
  }
}
