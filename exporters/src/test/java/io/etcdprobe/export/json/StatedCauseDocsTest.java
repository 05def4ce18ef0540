package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each cause that only logs tell of is in the documents, with what to do. */
class StatedCauseDocsTest {

  private static List<Cause> stated() {
    return Stream.of(Cause.values()).filter(cause -> !Cause.watched().contains(cause)).toList();
  }

  @Test
  void shouldExplainEachInTheDocuments() throws IOException {
    String explain = Files.readString(Path.of("../docs/reference/explain.md"));
    String runbook = Files.readString(Path.of("../docs/runbook.md"));

    for (Cause cause : stated()) {
      assertThat(explain)
          .contains("| [`" + cause.key() + "`](../runbook.md#" + cause.key() + ") |");
      assertThat(runbook).contains("\n### " + cause.key() + "\n");
    }
  }
}
