package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Keeps docs/reference/findings.md in sync with {@link Cause}. That page has one section for each
 * cause that a watch can find.
 */
class FindingsPageTest {

  private static final Path PAGE = Path.of("../docs/reference/findings.md");

  static Stream<Cause> causes() {
    return Cause.watched().stream();
  }

  @Test
  void hasOneSectionForEachCause() throws IOException {
    List<String> headings =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("### "))
            .map(line -> line.substring("### ".length()))
            .toList();

    assertThat(headings).containsExactlyInAnyOrderElementsOf(causes().map(Cause::key).toList());
  }

  @ParameterizedTest
  @MethodSource("causes")
  void linksEachCauseToTheRunbook(Cause cause) {
    assertThat(PAGE).content().contains("(../runbook.md#" + cause.key() + ")");
  }
}
