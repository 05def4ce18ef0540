package io.etcdprobe.core.common.latency;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencyTextTest {

  @ParameterizedTest
  @CsvSource({
    "0,0s",
    "1,1ns",
    "999.4,999ns",
    "999.6,1µs",
    "412345,412µs",
    "1234567,1.23ms",
    "10000000,10ms",
    "999600000,1s",
    "1200000000,1.2s",
    "60000000000,60s",
    "120000000000,2m",
    "10800000000000,3h"
  })
  void formatsWithThreeDigitsAndASuitableUnit(double nanos, String text) {
    assertThat(LatencyText.of(nanos)).isEqualTo(text);
  }

  @Property(tries = 500)
  void neverUsesMoreThanEightCharacters(
      @ForAll @LongRange(min = 0, max = LatencyRecorder.MAX_NANOS) long nanos) {
    assertThat(LatencyText.of(nanos))
        .hasSizeLessThanOrEqualTo(8)
        .matches("\\d+(\\.\\d+)?(ns|µs|ms|s)|\\d+[mhd](\\d+[smh])?");
  }
}
