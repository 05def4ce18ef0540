package io.etcdprobe.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the size and exit status of the default output of {@code explain}. */
class ExplainOutputIT {

  private static final Path FIXTURES =
      Path.of("../etcd-logs/src/test/resources/io/etcdprobe/logs/log").toAbsolutePath();

  private static final List<String> STATUS_WORDS = List.of("OK", "WARNING", "CRITICAL", "UNKNOWN");

  /** Matches the directories with several clusters, including the root, and the exports. */
  private static final Pattern REFUSED =
      Pattern.compile(
          "|faults|moves|one-log|reports|exports/(.*\\.(xml|yaml|txt)|otlp.*|prometheus.*)|native/query.*");

  @TempDir Path scratch;

  /**
   * Runs {@code explain} on each fixture file and on each fixture directory. Some directories
   * contain the logs of many clusters. They are refused in one line, and so are some exports.
   */
  @Test
  void outputFitsOneScreenAndPrintedStatusMatchesExitCodeForEveryFixture() throws IOException {
    List<Path> inputs;
    try (Stream<Path> all = Files.walk(FIXTURES)) {
      inputs = all.filter(path -> !path.toString().matches(".*/(answer|truth)\\.txt")).toList();
    }

    assertThat(inputs).hasSizeGreaterThan(100);
    for (Path input : inputs) {
      Result result = ProbeProcess.inside("explain", input.toString());

      if (REFUSED.matcher(FIXTURES.relativize(input).toString()).matches()) {
        assertThat(result.status()).as("%s", input).isEqualTo(3);
        assertThat(result.errLines())
            .singleElement()
            .asString()
            .containsAnyOf("different etcd clusters", "cannot be read", "--prometheus");
        assertThat(result.out()).isEmpty();
        continue;
      }
      assertThat(result.out())
          .as("%s: %s", input, result.err())
          .startsWith(STATUS_WORDS.get(result.status()) + "  ")
          .doesNotContainPattern("\\d% sure|no election|(\\d\\d:\\d\\d:\\d\\d) to \\1");
      assertThat(result.out().lines())
          .as("%s", input)
          .hasSizeLessThan(24)
          .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }
  }

  @Test
  void keepsItsExitStatusWhenThePipeIsClosed() throws Exception {
    Result result = inShell("set -o pipefail; \"$@\" | true");

    assertThat(result.err()).isEmpty();
    assertThat(result.status()).isEqualTo(2);
  }

  @Test
  void failsWhenOutputCannotBeWrittenToAFullDevice() throws Exception {
    Result result = inShell("exec \"$@\" > /dev/full");

    assertThat(result.err()).contains("standard output is closed or full");
    assertThat(result.status()).isEqualTo(3);
  }

  private Result inShell(String script) throws Exception {
    List<String> shell = List.of("bash", "-c", script, "bash");
    return ProbeProcess.start(scratch, shell, "explain", FIXTURES.resolve("3.5.30").toString())
        .await();
  }
}
