package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.incident.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests logs from public bug reports. Each case has two files. {@code truth.txt} gives the source
 * of the report and the real cause. {@code answer.txt} gives the expected result.
 */
class ReportedIncidentsTest {

  private static final Path REPORTS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "reports");

  private static final Set<String> METADATA_FILES = Set.of("truth.txt", "answer.txt");

  static List<String> reports() throws IOException {
    try (Stream<Path> directories = Files.list(REPORTS)) {
      return directories
          .map(directory -> String.valueOf(directory.getFileName()))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("reports")
  void matchesExpectedResultForEachPublicReport(String report) throws IOException {
    Path directory = REPORTS.resolve(report);
    List<Path> lines;
    try (Stream<Path> files = Files.list(directory)) {
      lines =
          files
              .filter(file -> !METADATA_FILES.contains(String.valueOf(file.getFileName())))
              .sorted()
              .toList();
    }

    assertThat(Answer.of(lines))
        .isEqualTo(Files.readString(directory.resolve("answer.txt")).strip());
    Explanation full = Answer.explained(lines);
    Explanation bare = Answer.read(lines).explain("test", false);
    assertThat(bare.verdict() == Status.OK)
        .as("OK without any cause")
        .isEqualTo(full.verdict() == Status.OK);
  }
}
