package io.etcdprobe.fsync.host.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SmallFileTest {

  @Test
  void readsAllDigitsOfAKernelSetting() throws IOException {
    Path setting = Path.of("/proc/sys/kernel/pid_max");

    assertThat(SmallFile.text(setting))
        .hasSizeGreaterThan(1)
        .isEqualTo(Files.readAllLines(setting).getFirst());
  }
}
