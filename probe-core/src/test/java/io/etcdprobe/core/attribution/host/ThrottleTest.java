package io.etcdprobe.core.attribution.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.finding.Contributor;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThrottleTest {

  private static final Layer DISK =
      new Layer(
          Layer.Kind.DISK,
          "vda",
          "vda",
          null,
          "254:0",
          0,
          false,
          null,
          Layer.Io.NONE,
          null,
          null,
          List.of(),
          null);

  @ParameterizedTest
  @CsvSource({
    "tar, backup.service, DISK_WRITES, 20e6, sudo systemctl set-property --runtime backup.service"
        + " IOWriteBandwidthMax=/dev/vda 10000K",
    "tar, backup.service, CPU, 1.8, sudo systemctl set-property --runtime backup.service"
        + " CPUQuota=90%",
    "tar, , DISK_READS, 20e6, echo 254:0 rbps=10000000 | sudo tee /cgroup/io.max",
    "tar, , CPU, 1.8, echo 90000 100000 | sudo tee /cgroup/cpu.max",
    "kube-apiserver, , CPU, 1.8,",
    "unpigz, containerd.service, DISK_WRITES, 20e6,"
  })
  void halvesALoadThatTheNodeDoesNotNeed(
      String process,
      @Nullable String unit,
      Contributor.Use use,
      double load,
      @Nullable String command) {
    Contributor source = new Contributor(use, process, 7, unit, null, null, load, null, null, null);

    assertThat(
            new Throttle(unit, "/cgroup", List.of(DISK))
                .step(source, load)
                .map(step -> String.join(" ", step.command())))
        .isEqualTo(Optional.ofNullable(command));
  }
}
