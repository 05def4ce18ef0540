package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Nightly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the script that builds and then runs the lab and the benchmarks. */
@Nightly
class RunScriptIT {

  /**
   * A Maven stub that fails. Like the real Maven, it prints color codes even when its output is not
   * a terminal.
   */
  private static final String MAVEN =
      """
      #!/bin/sh
      [ "$1" != --version ] || { echo Apache Maven 3.9.9; exit; }
      printf '\\033[0m\\033[1;31mno such module\\033[m\\033[0m\\n'
      exit 1
      """;

  @ParameterizedTest
  @ValueSource(strings = {"scenario", "bench"})
  void reportsBuildFailureWithoutColorCodes(String argument, @TempDir Path clone) throws Exception {
    Path script = clone.resolve("lab/run");
    Files.createDirectories(script.getParent());
    Files.copy(Path.of("run"), script);
    Files.createDirectory(clone.resolve("build"));
    Files.copy(Path.of("../build/tools.sh"), clone.resolve("build/tools.sh"));
    Path programs = Files.createDirectory(clone.resolve("bin"));
    Path maven = Files.writeString(programs.resolve("mvn"), MAVEN);
    Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
    ProcessBuilder command =
        new ProcessBuilder("/bin/sh", script.toString(), argument).redirectErrorStream(true);
    command.environment().put("PATH", programs + ":" + System.getenv("PATH"));
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));

    Tool.Result result = Tool.run(command);

    assertThat(result.output())
        .isEqualTo("lab: building\nno such module\nlab: Maven could not build it\n");
    assertThat(result.status()).isEqualTo(3);
  }
}
