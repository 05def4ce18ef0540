package io.etcdprobe.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ShellIT {

  @Test
  @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void timesOutEvenIfTheCommandNeverClosesItsOutput() {
    assertThatIOException()
        .isThrownBy(() -> Shell.run(Duration.ofMillis(100), "sleep", "20"))
        .withMessageContaining("timed out");
  }

  @Test
  void returnsAllOutputEvenIfItExceedsThePipeBuffer() throws IOException {
    assertThat(Shell.run("seq", "100000")).hasLineCount(100_000);
  }
}
