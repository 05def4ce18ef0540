package io.etcdprobe.export.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PageTest {

  @Test
  void putsCommandsOnTheirOwnLines() {
    assertThat(footer("Read the log: `journalctl -u etcd`. Then restart."))
        .isEqualTo("Next    Read the log:\n          journalctl -u etcd\n        Then restart.\n");
  }

  @Test
  void wrapsLongCommandWithoutChangingItsWords() {
    String command =
        "etcdctl --endpoints https://member-1.example.internal:2379 put 'a key with spaces' value";

    String text = footer("`" + command + "`");

    assertThat(text.lines()).hasSizeGreaterThan(1);
    assertThat(text.replaceAll(" \\\\\n +", " ")).contains(command);
    assertThat(text).contains("'a key with spaces'");
  }

  private static String footer(String text) {
    StringBuilder out = new StringBuilder();
    new Page(out, new Style(false, true, 40)).footer("Next", text);
    return out.toString();
  }
}
