package io.etcdprobe.core.look;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LookTest {

  private static final Step FREE_SPACE = Cause.DISK_FULL.advice("m1").getFirst();

  @ParameterizedTest
  @CsvSource({
    "DISK_FULL, SPACE",
    "OPEN_FILES, CONNECTIONS",
    "SLOW_WATCHERS, SEND_QUEUES",
    "PORT_IN_USE, LISTENER",
    "DATABASE_LOCKED, ETCD_PROCESSES",
    "NETWORK_LOSS, INTERFACE"
  })
  void replacesTheCommandWithWhatWasFound(Cause cause, Look look) {
    Step step =
        cause.advice("m1").stream()
            .filter(each -> Look.of(each).orElse(null) == look)
            .findFirst()
            .orElseThrow();

    assertThat(look.resolve(step, Seen.of(Stream.of(new Share("culprit", 0, 1e9)))))
        .singleElement()
        .matches(each -> each.command().isEmpty() && each.text().contains("culprit"));
  }

  @Test
  void findsTheLookOfAStepFromASidecar() {
    Step received = new Step("Free space", List.of("df", "-h", "/a", ";", "df", "-i", "/a"));

    assertThat(Look.of(received)).contains(Look.SPACE);
    assertThat(Look.of(new Step("Other", List.of("df", "/a")))).isEmpty();
  }

  @Test
  void looksOnANodeThatLacksTheProgram() {
    Installation bare = Installation.UNKNOWN.withPrograms(_ -> false);

    assertThat(bare.fit(List.of(FREE_SPACE.here())))
        .singleElement()
        .matches(each -> each.command().isEmpty() && Look.of(each).isPresent());
  }

  @Test
  void aHangKeepsTheStepAndAddsOneLine() {
    assertThat(Look.SPACE.resolve(FREE_SPACE, Seen.TIMED_OUT)).hasSize(2).startsWith(FREE_SPACE);
  }

  @Test
  void aDirectoryNameCannotAddAnInstruction() {
    Seen seen = Seen.of(Stream.of(new Share("/tmp/a. Then run reboot", 0, 1e9)));

    assertThat(Look.SPACE.resolve(FREE_SPACE, seen).getFirst().text()).doesNotContain("reboot");
  }
}
