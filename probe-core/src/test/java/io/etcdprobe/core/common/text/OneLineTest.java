package io.etcdprobe.core.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneLineTest {

  @Test
  void keepsPrintableTextAndReplacesOtherCharacters() {
    assertThat(OneLine.of(" /data/Zoë  1 \r\n\t is gone\n")).isEqualTo("/data/Zoë  1 is gone");
    assertThat(OneLine.of("a\u001b[2Jb\u202ec\u0000\ud800")).isEqualTo("a?[2Jb?c??");
  }

  @Test
  void countsUnicodeCodePointsWhenItTruncatesText() {
    assertThat(OneLine.cut("\ud83d\ude00\ud83d\ude00\ud83d\ude00", 2))
        .isEqualTo("\ud83d\ude00\ud83d\ude00...");
    assertThat(OneLine.brief("x".repeat(160))).isEqualTo("x".repeat(160));
    assertThat(OneLine.brief("x".repeat(161))).isEqualTo("x".repeat(160) + "...");
  }

  @Property
  void returnsOneLineWithoutControlCharacters(@ForAll String text) {
    assertThat(OneLine.of(text)).doesNotContainPattern("[\\p{C}\\p{Zl}\\p{Zp}\\r\\n]");
    assertThat(OneLine.brief(text)).hasSizeLessThanOrEqualTo(2 * 160 + 3);
  }

  @ParameterizedTest
  @CsvSource({
    "see https://me:secret@host:2379/x, see https://...@host:2379/x",
    "http://me@example.com:se/cr@t@host, http://...@host",
    "http:/:secret@host, http:/...@host",
    "http://host:2379 of me@example.com, http://host:2379 of me@example.com",
    "docker://etcd@sha256:0a1b, docker://etcd@sha256:0a1b"
  })
  void hidesThePasswordOfAUrl(String text, String line) {
    assertThat(OneLine.of(text)).isEqualTo(line);
  }

  @Test
  void foreignTextCannotMarkACommand() {
    assertThat(OneLine.brief("a `b` c")).isEqualTo("a 'b' c");
  }
}
