package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the guards on what a release is built from, and on what it installs. */
class ReleaseIT {

  @Test
  void workflowsPinEveryActionToACommit() throws Exception {
    for (String name : List.of("ci", "nightly", "release")) {
      assertThat(Files.readAllLines(Path.of("../.github/workflows", name + ".yml")))
          .filteredOn(line -> line.contains("uses: ") && !line.contains("uses: ./"))
          .isNotEmpty()
          .allMatch(line -> line.matches(".*@[0-9a-f]{40} # v[0-9.]+"));
    }
  }

  @ParameterizedTest
  @CsvSource({"debian:13-slim, PINNED, debian:13-slim", "PINNED, debian:12, debian:12"})
  void refusesReleaseWithAnImageThatHasNoDigest(
      String base, String container, String named, @TempDir Path directory) throws Exception {
    Tool.Result result = release(directory, "0.2.0", base, container, "25.0.99");

    assertThat(result.output()).hasLineCount(1).contains("imagetools inspect " + named);
    assertThat(result.status()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"25, 3", "25.0.3, 3", "25.0.100, 0"})
  void refusesReleaseWithAnOutdatedRuntime(String java, int status, @TempDir Path directory)
      throws Exception {
    Tool.Result result = release(directory, "0.2.0", "PINNED", "PINNED", java);

    assertThat(result.status()).as(result.output()).isEqualTo(status);
    assertThat(result.output().contains("has Java " + java + ",")).isEqualTo(status != 0);
  }

  /** Releases 0.2.0 of a project whose build only packs a runtime's version. */
  private static Tool.Result release(
      Path directory, String imageVersion, String base, String container, String java)
      throws Exception {
    Require.programs("git");
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "a release is made on x86-64");
    Files.copy(Path.of("../release"), directory.resolve("release"));
    String script =
        """
        cd "$0"
        mkdir -p examples/docker .github/workflows build
        printf '<artifactId>etcd-probe-parent<\\n<version>0.2.0</version>\\n<packaging>' >pom.xml
        printf '## 0.2.0\\nNotes\\n' >CHANGELOG.md
        printf 'ARG VERSION=%s\\nFROM %s AS a\\nFROM a\\n' "$1" "$2" >examples/docker/Dockerfile
        echo "    container: $3" >.github/workflows/release.yml
        echo '#!/bin/sh' | tee build/jdk build/krew-manifest >build/mvn
        cat >>build/mvn <<END
        mkdir -p probe-cli/target/a/runtime && cd probe-cli/target
        echo 'JAVA_VERSION="$4"' >a/runtime/release
        tar -czf a-x86-64.tar.gz a && tar -czf a-aarch64.tar.gz a && touch a.deb a.rpm a.cdx.json
        END
        chmod +x build/*
        git init -q . && git add . && git -c user.name=a -c user.email=a commit -qm a
        PATH=$PWD/build:$PATH ./release 0.2.0
        """;
    String pinned = "debian:13@sha256:" + "0".repeat(64);
    return Tool.run(
        "sh",
        "-c",
        script,
        directory.toString(),
        imageVersion,
        base.replace("PINNED", pinned),
        container.replace("PINNED", pinned),
        java);
  }

  @Test
  void replacesAnOldJdkDownloadAndKeepsItIfThatFails(@TempDir Path directory) throws Exception {
    Files.copy(Path.of("../build/jdk"), directory.resolve("jdk"));
    Files.writeString(
        directory.resolve("newer-debian.sh"),
        """
        work=$dir/work log=/dev/null
        reason() { echo offline; }
        fetch() {
          new=$work/unpacked/usr/lib/jvm/java-25-openjdk-any
          [ "$OFFERED" ] && mkdir -p $new/bin $new/lib/security && touch $new/lib/security/cacerts &&
            ln -s /bin/true $new/bin/java && echo $OFFERED >$new/release
        }
        """);
    String script =
        """
        cd "$0"
        get() { cat "$(OFFERED=$1 ./jdk "$PWD/downloads" 2>/dev/null)/release"; }
        age() { touch -d '40 days ago' downloads/*; }
        get first; get second; age; get third; age; get ''
        """;

    assertThat(Tool.run("sh", "-c", script, directory.toString()).output().lines())
        .containsExactly("first", "first", "third", "third");
  }

  @Test
  void rootsStatusServiceIsConfined() throws Exception {
    Require.programs("systemd-analyze");

    Tool.Result result =
        Tool.run(
            "systemd-analyze",
            "security",
            "--no-pager",
            "--offline=yes",
            "--threshold=30",
            "../examples/systemd/etcd-probe-dm-status.service");

    assertThat(result.status()).as(result.output()).isZero();
  }

  @Test
  void refusesReleaseWhenDockerfileHasDifferentVersion(@TempDir Path directory) throws Exception {
    Tool.Result result = release(directory, "0.1.0", "PINNED", "PINNED", "25.0.99");

    assertThat(result.output())
        .hasLineCount(1)
        .contains("examples/docker/Dockerfile", "write ARG VERSION=0.2.0");
    assertThat(result.status()).isEqualTo(3);
  }
}
