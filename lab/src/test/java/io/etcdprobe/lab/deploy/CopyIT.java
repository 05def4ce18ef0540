package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Nightly;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests an etcd-probe installation whose JVM startup caches (.aot files) are stale after a copy or
 * an upgrade.
 */
@Nightly
class CopyIT {

  private static final String COMPLAINT = "startup cache ";

  @Test
  void warnsAboutJvmStartupCacheWhenCopyingChangedFileTimestamps(@TempDir Path directory)
      throws Exception {
    Path distribution = Tool.distribution();
    Path faithful = copied("-a", distribution, directory.resolve("faithful"));
    Path careless = copied("-r", distribution, directory.resolve("careless"));

    assertThat(output(faithful, directory))
        .contains("ended with 0")
        // If the file sidecar.args has an invalid line, the JVM prints a "CompileCommand" error
        // to standard output. That error would mix with the sidecar's own output.
        .doesNotContain(COMPLAINT, "CompileCommand");
    assertThat(output(careless, directory))
        .contains(
            "ended with 0",
            COMPLAINT + careless.resolve("lib/classes.aot"),
            "To rebuild it, run: " + careless.resolve("lib/make-cache"));
  }

  @Test
  void unpackingReplacesJvmStartupCachesOfOlderBuild(@TempDir Path directory) throws Exception {
    Path distribution = Tool.distribution();

    Tool.Result result =
        Tool.run(
            "sh",
            "-euc",
            """
            mkdir -p "$2/lib"
            echo "from an older build" >"$2/lib/classes.aot"
            tar -xzf "$1" -C "${2%/*}"
            cat "$2"/lib/*.aot
            "$2/bin/etcd-probe" --version
            """,
            "sh",
            ImageIT.archive(distribution).toString(),
            directory.resolve(distribution.getFileName()).toString());

    // Unpacking replaced the old JVM startup caches with empty files. The JVM prints no warning
    // about an empty cache file, so the output has only one line.
    assertThat(result.output()).startsWith("etcd-probe 0.2.0").hasLineCount(1);
    assertThat(result.status()).isZero();
  }

  private static Path copied(String how, Path distribution, Path to) throws Exception {
    Files.createDirectory(to);
    Files.createSymbolicLink(to.resolve("runtime"), distribution.resolve("runtime"));
    Tool.Result copy =
        Tool.run(
            "cp",
            how,
            distribution.resolve("bin").toString(),
            distribution.resolve("lib").toString(),
            to.toString());
    assertThat(copy.status()).as(copy.output()).isZero();
    return to.toRealPath();
  }

  private static String output(Path home, Path directory) throws Exception {
    Path probed = Files.createTempDirectory(directory, "probed");
    return Tool.run(
            "sh",
            "-c",
            Tool.untilItProbes(
                """
                "$1" sidecar --listen=127.0.0.1:0 --endpoints=$endpoint --probe-dir="$2" >"$3" 2>&1 &
                """),
            "sh",
            home.resolve("bin/etcd-probe").toString(),
            probed.toString(),
            probed.resolveSibling(probed.getFileName() + ".log").toString())
        .output();
  }
}
