package io.etcdprobe.core.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelLogTest {

  @ParameterizedTest
  @CsvSource({"FAILED, true", "DELAYED, true", "STOPPED, false"})
  void fixesTheDeviceBeforeANewMount(KernelMessage.Kind kind, boolean first) {
    KernelMessage line =
        new KernelMessage(Instant.EPOCH, kind, "error", 1, "it failed", "Grow it.");
    KernelLog log = new KernelLog("m1", List.of(line), null);
    Step mount = Step.of("Mount it again.").as(Step.Action.MOUNT_AGAIN);

    List<Step> steps = log.resolve(List.of(mount), line);

    assertThat(steps).endsWith(mount);
    assertThat(steps.getFirst().text().contains(line.fix())).isEqualTo(first);
    assertThat(log.resolve(steps, line)).isEqualTo(steps);
  }
}
