package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Keeps docs/reference/findings.md in sync with {@link Cause}. That page has one section for each
 * cause. A section starts with handwritten text about when the cause is reported. This test
 * generates the rest of the section.
 */
class FindingsPageTest {

  private static final Path PAGE = Path.of("../docs/reference/findings.md");
  private static final int WIDTH = 120;

  /** Matches a word. A command in backticks counts as one word, so it stays on one line. */
  private static final Pattern WORD = Pattern.compile("(?:`[^`]*`|\\S)+");

  @Test
  void hasOneSectionForEachCause() throws IOException {
    List<String> headings =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("### "))
            .map(line -> line.substring("### ".length()))
            .toList();

    assertThat(headings)
        .containsExactlyInAnyOrderElementsOf(Stream.of(Cause.values()).map(Cause::key).toList());
  }

  @ParameterizedTest
  @EnumSource(Cause.class)
  void pageShowsUpToDateDescriptionAndAdviceForEachCause(Cause cause) throws IOException {
    Generated.assertPart(
        PAGE,
        cause.key() + ", made by FindingsPageTest",
        bullet("Shown as: " + cause.text())
            + bullet("What to do: " + StepText.line(cause.advice("the member")))
            + bullet("[Runbook](../runbook.md#" + cause.key() + ")"));
  }

  private static String bullet(String text) {
    StringBuilder lines = new StringBuilder("-");
    int lineStart = 0;
    for (String word : WORD.matcher(text).results().map(MatchResult::group).toList()) {
      if (lines.length() - lineStart + 1 + word.length() > WIDTH) {
        lineStart = lines.length() + 1;
        lines.append("\n ");
      }
      lines.append(' ').append(word);
    }
    return lines.append('\n').toString();
  }
}
