package io.etcdprobe.cli.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.cli.Main;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Smoke;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code report} on the result of a real measurement. */
class ReportCommandIT {

  @TempDir private Path scratch;

  @Smoke
  @Test
  void rendersMeasurementAsHtmlAndMarkdown() throws Exception {
    Path result = scratch.resolve("node1.json");
    ProbeProcess.inside(
        "disk",
        "--count=50",
        "--warmup=0s",
        "--no-burst",
        "--output=" + result,
        scratch.toString());
    Path page = scratch.resolve("page.html");

    Result named = ProbeProcess.inside("report", "-o", page.toString(), result.toString());
    assertThat(named.err()).isEmpty();
    assertThat(named.out()).isEqualTo(page + "\n");
    assertThat(named.status()).isZero();
    assertThat(page).content().contains("node1.json", "disk under", "--count=50", "</html>");

    oneLine(page + " already exists", "-o", page.toString(), result.toString());

    Result printed =
        ProbeProcess.inside("report", "--format=markdown", "-o", "-", result.toString());
    assertThat(printed.out()).startsWith("### ").contains("--count=50").endsWith(".\n");
    assertThat(printed.status()).isZero();
  }

  @Test
  void reportsErrorWhenStandardOutputIsFull() throws Exception {
    assumeTrue(Files.exists(Path.of("/dev/full")), "needs /dev/full");
    Path result = scratch.resolve("node1.json");
    ProbeProcess.inside(
        "disk",
        "--count=23",
        "--warmup=0s",
        "--no-burst",
        "--output=" + result,
        scratch.toString());
    List<String> shell = List.of("sh", "-c", "exec \"$@\" > /dev/full", "sh");

    Result lost =
        ProbeProcess.start(scratch, shell, "report", "-o", "-", result.toString()).await();

    assertThat(lost.errLines())
        .containsExactly("etcd-probe: standard output is closed or full, so the report is lost");
    assertThat(lost.status()).isEqualTo(3);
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
