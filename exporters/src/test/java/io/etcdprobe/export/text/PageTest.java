package io.etcdprobe.export.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageTest {

  @Test
  void putsCommandsOnTheirOwnLines() {
    assertThat(footer(Step.run("Read the log", "journalctl -u etcd"), Step.of("Then restart.")))
        .isEqualTo("Next    Read the log:\n          journalctl -u etcd\n        Then restart.\n");
  }

  @Test
  void wrapsLongCommandWithoutChangingItsWords() {
    String command =
        "etcdctl --endpoints https://member-1.example.internal:2379 put 'a key with spaces' value";

    String text = footer(Step.run("Run", command));

    assertThat(text.lines()).hasSizeGreaterThan(2);
    assertThat(text.replaceAll(" \\\\\n +", " ")).contains(command);
    assertThat(text).contains("'a key with spaces'");
  }

  @Test
  void doesNotTurnTextIntoACommand() {
    assertThat(footer(Step.of("Stop a: `reboot`."))).isEqualTo("Next    Stop a: `reboot`.\n");
  }

  private static String footer(Step... steps) {
    StringBuilder out = new StringBuilder();
    new Page(out, new Style(false, true, 40)).footer("Next", List.of(steps));
    return out.toString();
  }
}
