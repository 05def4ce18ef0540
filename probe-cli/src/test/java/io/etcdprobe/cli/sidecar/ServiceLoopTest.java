package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceLoopTest {
  @Test
  void reloadsOnceAndSurvivesAnUnexpectedException() throws InterruptedException {
    List<String> lines = new ArrayList<>();
    List<Boolean> reloads = new ArrayList<>();
    ServiceLoop loop = new ServiceLoop();

    loop.run(
        reload -> {
          reloads.add(reload);
          switch (reloads.size()) {
            case 1 -> loop.requestReload();
            case 2 -> throw new IllegalStateException("scripted");
            default -> loop.requestStop();
          }
        },
        () -> 0,
        new NoticeLog(lines::add, () -> Instant.EPOCH, () -> 0));

    assertThat(reloads).containsExactly(false, true, false);
    assertThat(lines).hasSize(2);
    assertThat(lines.getFirst()).contains("internal error", "scripted");
    assertThat(lines.getLast()).contains("shutting down");
  }
}
