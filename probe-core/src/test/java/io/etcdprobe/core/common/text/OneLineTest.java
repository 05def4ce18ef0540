package io.etcdprobe.core.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class OneLineTest {

  @Test
  void shouldKeepReadableTextAndReplaceTheRest() {
    assertThat(OneLine.of(" /data/Zoë  1 \r\n\t is gone\n")).isEqualTo("/data/Zoë  1 is gone");
    assertThat(OneLine.of("a\u001b[2Jb\u202ec\u0000\ud800")).isEqualTo("a?[2Jb?c??");
  }

  @Test
  void shouldCutByCharactersAsPeopleCountThem() {
    assertThat(OneLine.cut("\ud83d\ude00\ud83d\ude00\ud83d\ude00", 2))
        .isEqualTo("\ud83d\ude00\ud83d\ude00...");
    assertThat(OneLine.brief("x".repeat(160))).isEqualTo("x".repeat(160));
    assertThat(OneLine.brief("x".repeat(161))).isEqualTo("x".repeat(160) + "...");
  }

  @Property
  void shouldBeOneLineWithoutControlCharacters(@ForAll String text) {
    assertThat(OneLine.of(text)).doesNotContainPattern("[\\p{C}\\p{Zl}\\p{Zp}\\r\\n]");
    assertThat(OneLine.brief(text)).hasSizeLessThanOrEqualTo(2 * 160 + 3);
  }
}
