package io.etcdprobe.export.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.export.text.StepText;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RunbookTest {

  private static final String PAGE = Runbook.bundled().render();

  @ParameterizedTest
  @EnumSource(Cause.class)
  void hasAnEntryWithACommandForEachCause(Cause cause) {
    assertThat(entry(cause.key())).contains("<pre>");
  }

  @ParameterizedTest
  @EnumSource(Cause.class)
  void adviceRefersToAProcedureInsteadOfRepeatingPartsOfIt(Cause cause) {
    String advice = StepText.line(cause.advice("m1"));

    assertThat(advice).doesNotContain("member add", "snapshot restore");
    Pattern.compile("\"([^\"]+)\" in docs/runbook.md")
        .matcher(advice)
        .results()
        .forEach(
            title -> assertThat(entry(new Runbook.Heading(3, title.group(1)).id())).isNotEmpty());
  }

  @Test
  void listsAllStepsToRecoverFromNospaceAlarm() {
    assertThat(entry("alarm"))
        .containsSubsequence(
            "database space exceeded", "etcdctl compact", "defrag", "etcdctl alarm disarm");
  }

  @Test
  void hasNoBrokenInternalLinks() {
    Pattern.compile("href=\"#([^\"]+)\"")
        .matcher(PAGE)
        .results()
        .forEach(link -> assertThat(entry(link.group(1))).isNotEmpty());
    // The status page links to these two entries.
    assertThat(entry("etcdprobeblind") + entry("etcdprobeprotectionsuspended")).isNotEmpty();
  }

  @Test
  void convertsAllMarkdownToHtml() {
    assertThat(PAGE.substring(PAGE.indexOf("<main")))
        .doesNotContain("`", "](", "**", "<p>|", "<p>1. ", "&lt;!--");
  }

  private static String entry(String id) {
    int start = PAGE.indexOf(" id=\"" + id + "\">");
    assertThat(start).as("the heading %s in docs/runbook.md", id).isPositive();
    int end = PAGE.indexOf("<h", start);
    return PAGE.substring(start, end < 0 ? PAGE.length() : end);
  }
}
