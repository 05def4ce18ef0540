package io.etcdprobe.examples.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command in a clone, which builds the distribution first. Here a script plays Maven. */
class CloneIT {

  /** An unused user id. */
  private static final int USER = 61_234;

  private static final String MAVEN =
      """
      #!/bin/sh
      [ "$1" != --version ] || exec echo Apache Maven 3.8.7
      mkdir -p probe-core/target/classes probe-cli/target/dist/current/bin
      printf '#!/bin/sh\\necho started\\n' >probe-cli/target/dist/current/bin/etcd-probe
      chmod +x probe-cli/target/dist/current/bin/etcd-probe
      touch probe-cli/target/dist/built
      """;

  @TempDir Path directory;
  private Path clone;

  @BeforeEach
  void copyTheCommand() throws IOException {
    clone = Files.createDirectory(directory.resolve("a clone"));
    Files.copy(Path.of("../etcd-probe"), clone.resolve("etcd-probe"));
    Path tools = Files.createDirectory(clone.resolve("build")).resolve("tools.sh");
    Files.copy(Path.of("../build/tools.sh"), tools);
    Files.createDirectory(clone.resolve("probe-core"));
    Path maven = Files.createDirectory(directory.resolve("bin")).resolve("mvn");
    Files.writeString(maven, MAVEN);
    assertThat(maven.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void shouldSayInOneLineThatItCannotWriteWhereItBuilds() throws Exception {
    Path lock = Files.createDirectories(clone.resolve("probe-cli/target/.build-lock"));

    Tool.Result result = start();

    assertThat(result.output())
        .startsWith("etcd-probe: cannot build")
        .contains(lock.toString())
        .hasLineCount(1);
    assertThat(result.status()).isEqualTo(3);
  }

  @Test
  void shouldGiveWhatRootHasBuiltToTheOwnerOfTheClone() throws Exception {
    Require.root();
    Files.setAttribute(clone, "unix:uid", USER);

    Tool.Result result = start();

    assertThat(result.output()).endsWith("started\n");
    assertThat(result.status()).isZero();
    for (String built :
        new String[] {
          "probe-core/target/classes",
          "probe-cli/target",
          "probe-cli/target/.build-lock",
          "probe-cli/target/build.log",
          "probe-cli/target/dist/current/bin/etcd-probe"
        }) {
      assertThat(Files.getAttribute(clone.resolve(built), "unix:uid")).as(built).isEqualTo(USER);
    }
  }

  private Tool.Result start() throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(clone.resolve("etcd-probe").toString()).redirectErrorStream(true);
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command
        .environment()
        .merge("PATH", directory.resolve("bin").toString(), (path, bin) -> bin + ":" + path);
    return Tool.run(command);
  }
}
