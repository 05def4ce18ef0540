package io.etcdprobe.core.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class HostNoiseTest {

  private static TargetWarning waitedWith(double steal) {
    return RecordBuilder.of(HostNoise.class)
        .with("stealRatio", steal)
        .build()
        .cpuContention(760_000_000);
  }

  @Test
  void advisesAnotherHostIfWritesWaitedForACpuDuringSteal() {
    TargetWarning warning = waitedWith(0.3);

    assertThat(warning.text()).endsWith("760ms in total for a CPU, and CPU steal was 30%");
    assertThat(warning.advice())
        .map(Step::text)
        .singleElement()
        .asString()
        .startsWith("Move this VM");
  }

  @Test
  void advisesLookingForBusyProcessesIfThereWasLittleSteal() {
    assertThat(waitedWith(0.02).advice())
        .map(Step::text)
        .containsExactly("Find what keeps the CPUs busy");
  }
}
