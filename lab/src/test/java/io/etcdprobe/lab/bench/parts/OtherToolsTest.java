package io.etcdprobe.lab.bench.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.lab.bench.cloop.CFsyncLoop;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class OtherToolsTest {

  @Test
  void parsesFioJsonAfterLeadingMessages() throws IOException {
    String output =
        """
        fio: a remark
        {"jobs":[{"sync":{"lat_ns":{"max":554956,"mean":191015.5,"N":102,
          "percentile":{"50.000000":205824,"99.000000":309248}}}}]}
        """;

    assertThat(FioRecipe.parse(output))
        .isEqualTo(new FioRecipe.Syncs(102, 191015.5, 205824, 309248, 554956));
  }

  @Test
  void rejectsFioOutputWithoutSyncs() {
    assertThatThrownBy(() -> FioRecipe.parse("fio: no space")).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> FioRecipe.parse("{\"jobs\":[]}")).isInstanceOf(IOException.class);
  }

  @Test
  void parsesLatenciesPrintedByCProgram() throws IOException {
    ProbeResult result =
        CFsyncLoop.parse(new BufferedReader(new StringReader("elapsed 1000\n1 20 30\n3 40 50\n")));

    assertThat(result.periodNanos()).isEqualTo(500);
    assertThat(result.of(Phase.WAL_FSYNC).getMaxValue()).isEqualTo(40);
  }

  @Test
  void rejectsMalformedOutputOfCProgram() {
    for (String output : List.of("", "fsync_loop: no", "elapsed x", "elapsed 1\n1 2\n")) {
      assertThatThrownBy(() -> CFsyncLoop.parse(new BufferedReader(new StringReader(output))))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void probeResultSurvivesEncodingAndDecoding() throws IOException {
    ProbeResult result =
        CFsyncLoop.parse(new BufferedReader(new StringReader("elapsed 1000\n1 20 30\n")));

    assertThat(ProbeResult.decode(result.encoded().lines().toList())).isEqualTo(result);
  }

  @Test
  void decodingThrowsWithErrorMessageOfFailedDiskProbe() {
    assertThatThrownBy(() -> ProbeResult.decode(List.of("/d has no space left")))
        .hasMessageContaining("/d has no space left");
  }
}
