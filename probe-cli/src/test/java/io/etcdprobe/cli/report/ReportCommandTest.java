package io.etcdprobe.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportCommandTest {

  @TempDir private Path scratch;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "|it is empty",
        "fdatasync: 1ms|it is not JSON",
        "[1, 2]|it does not contain a JSON object",
        "{\"schema\": \"etcd-probe/disk/v1\", \"tool\": {\"na|it is truncated",
        "{\"fio version\": \"fio-3.36\"}|it is not a result of etcd-probe. Pass a file saved",
        "{\"schema\": \"etcd-probe/top/v1\"}|a report does not show etcd-probe/top/v1. Pass a"
            + " file",
        "{\"schema\": \"etcd-probe/disk/v2\"}|a newer etcd-probe wrote it (etcd-probe/disk/v2, but",
        "{\"schema\": \"etcd-probe/disk/v1\"}|tool is missing"
      })
  void reportsInvalidFileInOneLine(String content, String line) throws Exception {
    Path file = scratch.resolve("result.json");
    Files.writeString(file, content == null ? "" : content);

    oneLine(file + ": " + line, file.toString());
  }

  @Test
  void reportsInvalidArgumentsInOneLine() {
    oneLine("/no/such does not exist", "/no/such");
    oneLine(scratch + " is a directory", scratch.toString());
    oneLine("missing FILE. Example: etcd-probe report");
    oneLine("--format: invalid value 'pdf'", "--format=pdf", "x.json");
  }

  private static void oneLine(String expected, String... arguments) {
    String[] words = new String[arguments.length + 1];
    words[0] = "report";
    System.arraycopy(arguments, 0, words, 1, arguments.length);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();

    int status =
        Main.run(
            words,
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));

    assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("etcd-probe: ").contains(expected);
    assertThat(err.toString(StandardCharsets.UTF_8).lines()).hasSize(1);
    assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
    assertThat(status).isEqualTo(3);
  }
}
