package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the messages of {@code ./verify} when it cannot do its work. Stub scripts replace Maven and
 * the other helpers.
 */
class VerifyIT {

  private static final Path SOURCE = Path.of("..").toAbsolutePath().normalize();

  /** The system programs that {@code ./verify} needs before it starts Maven. */
  private static final List<String> PROGRAMS =
      List.of(
          "sh",
          "awk",
          "cat",
          "cp",
          "cut",
          "date",
          "df",
          "dirname",
          "env",
          "grep",
          "head",
          "id",
          "mkdir",
          "mktemp",
          "paste",
          "readlink",
          "rm",
          "sed",
          "sort",
          "tee",
          "tr");

  @TempDir Path directory;
  private Path clone;
  private Path path;

  @BeforeEach
  void layOut() throws Exception {
    clone = Files.createDirectories(directory.resolve("etcd-probe/build")).getParent();
    Files.copy(SOURCE.resolve("verify"), clone.resolve("verify"));
    path = Files.createDirectory(directory.resolve("bin"));
    for (String program : PROGRAMS) {
      String found = Tool.run("sh", "-c", "command -v " + program).output().strip();
      script(path.resolve(program), "exec " + found + " \"$@\"");
    }
    Files.writeString(clone.resolve("build/tools.sh"), "tools() { :; }\n");
    script(clone.resolve("build/newer-peers"), "");
    script(clone.resolve("build/unpack-test-tools"), "");
    script(clone.resolve("build/test-times"), "echo no times");
    Files.copy(
        SOURCE.resolve("build/install-test-tools"), clone.resolve("build/install-test-tools"));
    script(path.resolve("mvn"), "echo '[INFO] BUILD SUCCESS'");
  }

  @ParameterizedTest
  @CsvSource({"--nosuch", "--full now", "--nightly a b", "more"})
  void rejectsUnknownArguments(String arguments) throws Exception {
    refused("unknown arguments '" + arguments + "'. Usage: ", arguments.split(" ", -1));
  }

  @Test
  void reportsWhichDiskIsFull() throws Exception {
    Files.delete(path.resolve("df"));
    script(path.resolve("df"), "printf 'Filesystem\\nx 9 9 1048576 1%% /\\n'");

    refused(clone + " has 1024 MB free, but the build needs 2000 MB.");
  }

  @Test
  void reportsThatMavenCannotDownloadDependencies() throws Exception {
    script(
        path.resolve("mvn"),
        """
        echo '[ERROR] Plugin x could not be resolved: Could not transfer artifact a:b:pom:1 from/to central: no route'
        echo '[ERROR] Re-run Maven'
        exit 1\
        """);

    Tool.Result result = verify();

    assertThat(result.output().lines().toList())
        .last()
        .isEqualTo(
            "verify: Maven cannot download a dependency: Could not transfer"
                + " artifact a:b:pom:1 from/to central: no route");
    assertThat(result.output()).doesNotContain("Re-run");
    assertThat(result.status()).isEqualTo(3);
  }

  /** {@code ./verify} does not install the missing tools, and continues without them. */
  @Test
  void listsMissingToolsInOneLine() throws Exception {
    Tool.Result result = verify();

    assertThat(result.output().lines().filter(line -> line.contains("missing")))
        .singleElement()
        .asString()
        .startsWith("verify: missing prometheus ")
        .endsWith("To install them, run as root: build/install-test-tools");
    assertThat(result.output()).contains("BUILD SUCCESS");
    assertThat(result.status()).isZero();
  }

  @Test
  void showsProgressAndExitsWithMavensStatus() throws Exception {
    script(path.resolve("mvn"), "echo '[INFO] Tests run: 2'; echo '[ERROR] a test failed'; exit 7");

    Tool.Result result = verify();

    assertThat(result.output()).containsSubsequence("Tests run: 2", "a test failed", "verify.log");
    assertThat(result.status()).isEqualTo(7);
  }

  /** The nightly tier tells Maven to continue after a failure, so Maven itself succeeds. */
  @Test
  void failsIfOnlyTheSummaryHasAFailedTest() throws Exception {
    script(clone.resolve("build/install-test-tools"), "");
    script(clone.resolve("build/test-times"), "echo '0 passed, 1 failed, 0 skipped'; exit 1");

    Tool.Result result = verify("--nightly");

    assertThat(result.output()).containsSubsequence("BUILD SUCCESS", "1 failed", "verify.log");
    assertThat(result.status()).isEqualTo(1);
  }

  @Test
  void tellsThePeersApartInACloneWhoseNameBeginsWithEtcd() throws Exception {
    Path etcd = Files.createDirectories(clone.resolve("target/peers/etcd-3.5.30/bin"));
    Path prometheus = Files.createDirectories(clone.resolve("target/peers/prometheus-3.5.3/bin"));
    script(etcd.resolve("etcd"), "echo etcd Version: 3.5.30");
    script(prometheus.resolve("prometheus"), "echo prometheus, version 3.5.3");
    script(clone.resolve("build/install-test-tools"), "");

    assertThat(verify("--nightly").output()).contains("with etcd 3.5.30 and Prometheus 3.5.3");
  }

  private void refused(String reason, String... arguments) throws Exception {
    Tool.Result result = verify(arguments);

    assertThat(result.output()).startsWith("verify: " + reason).hasLineCount(1);
    assertThat(result.status()).isEqualTo(3);
  }

  private Tool.Result verify(String... arguments) throws Exception {
    ProcessBuilder command = new ProcessBuilder(clone.resolve("verify").toString());
    command.command().addAll(List.of(arguments));
    command.redirectErrorStream(true).environment().put("PATH", path.toString());
    command.environment().remove("ETCD_PROBE_ETCD_DIRS");
    command.environment().remove("ETCD_PROBE_PROMETHEUS_DIRS");
    return Tool.run(command);
  }

  private static void script(Path file, String text) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
