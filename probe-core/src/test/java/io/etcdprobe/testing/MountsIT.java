package io.etcdprobe.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountsIT {

  @Test
  void hidesEverythingExceptTheNeededDirectories(@TempDir Path system) throws Exception {
    Require.root();
    Require.programs("unshare");
    Path clone = Files.createDirectories(system.resolve("lib/Ann's clone"));
    Path kept = Files.createFile(clone.resolve("kept"));
    Files.createFile(system.resolve("lib/hidden"));
    String script =
        Mounts.over(system, "-t tmpfs none", List.of(system, clone, Path.of("/usr")))
            + " && find \"$0\" -type f";

    String visible =
        Programs.run(
            new ProcessBuilder("unshare", "--mount", "sh", "-c", script, system.toString()));

    assertThat(visible.lines()).containsExactly(kept.toString());
  }

  @Test
  void needsTheCloneAndTheJdk() throws Exception {
    assertThat(Mounts.needed())
        .contains(
            Path.of("..").toRealPath(), Path.of(System.getProperty("java.home")).toRealPath());
  }
}
