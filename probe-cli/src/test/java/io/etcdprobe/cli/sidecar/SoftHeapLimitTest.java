package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoftHeapLimitTest {

  private long usedMib;

  @ParameterizedTest
  @CsvSource({"20, 35", "50, 57"})
  void collectsAtTheLimitOrWellAboveALargerLiveSet(long liveMib, long expectedMib) {
    List<Long> collectedAt = new ArrayList<>();
    SoftHeapLimit limit =
        new SoftHeapLimit(
            34 << 20,
            () -> usedMib << 20,
            () -> {
              collectedAt.add(usedMib);
              usedMib = liveMib;
            });

    for (int i = 0; i < 100; i++) {
      usedMib++;
      limit.enforce();
    }

    assertThat(collectedAt).startsWith(35L, expectedMib, expectedMib);
  }
}
