package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the part of the package version that tells builds apart and puts them in order. */
class BuildIdIT {

  /** Makes a repository with one commit from 2020, and the files of a package. */
  private static final String PROJECT =
      """
      set -eu
      script=$(realpath ../probe-cli/src/packages/build-id) root=$0/root
      mkdir -p "$root/usr/lib/etcd-probe/runtime" "$0/clone/probe-cli/src/packages"
      cd "$0/clone"
      id() { "$script" "${1:-.}" "$root"; }
      java() { echo "JAVA_VERSION=\\"$1\\"" >"$root/usr/lib/etcd-probe/runtime/release"; }
      commit() {
        git add .
        GIT_COMMITTER_DATE=$1 git -c user.name=a -c user.email=a -c commit.gpgsign=false commit -q --allow-empty -m a
      }
      java 25
      touch CHANGELOG.md probe-cli/pom.xml probe-cli/src/packages/postinst
      git init -q . 2>/dev/null
      commit 2020-01-02T03:04:05Z
      """;

  private static final String LATER_AND_LATER =
      """
      id
      java 25.0.9; id
      java 25.0.10; id
      java 25; commit 2020-01-02T03:04:06Z; id
      echo uncommitted >CHANGELOG.md; id
      commit 2090-01-01T00:00:00Z; id
      """;

  @Test
  void isTheSameForACloneAShallowCloneAndASourceArchive(@TempDir Path directory) throws Exception {
    List<String> ids =
        ids(
            directory,
            """
            commit 2021-01-02T05:04:05+02:00
            TZ=XYZ-9 id
            git clone -q --depth 1 "file://$PWD" ../shallow; id ../shallow
            # The archive is unpacked inside a repository with later changes, and has build output.
            mkdir -p unpacked/target; git archive HEAD | tar -x -C unpacked; touch unpacked/target/new
            id unpacked
            """);

    assertThat(ids).hasSize(3).containsOnly(ids.getFirst());
    assertThat(ids.getFirst()).startsWith("20210102030405+java25+h");
  }

  @Test
  void differsWheneverThePackageDiffers(@TempDir Path directory) throws Exception {
    List<String> ids =
        ids(
            directory,
            """
            id
            echo a >"$root/file"; id
            echo b >"$root/file"; id
            chmod +x "$root/file"; id
            ln -s a "$root/link"; id
            ln -sf b "$root/link"; id
            echo a >probe-cli/src/packages/postinst; commit 2020-01-02T03:04:05Z; id
            """);

    assertThat(ids).hasSize(7).doesNotHaveDuplicates().allMatch(id -> id.startsWith("2020"));
  }

  @Test
  void dpkgSeesEachLaterBuildAsAnUpgrade(@TempDir Path directory) throws Exception {
    Require.programs("dpkg");
    List<String> ids = ids(directory, LATER_AND_LATER);

    assertThat(ids).hasSize(6);
    String older = "0.1.0";
    for (String id : ids) {
      String newer = "0.2.0+" + id;
      assertThat(Tool.run("dpkg", "--compare-versions", older, "lt", newer))
          .as("%s before %s", older, newer)
          .isEqualTo(new Tool.Result(0, ""));
      older = newer;
    }
  }

  @Nightly
  @Test
  void rpmSeesEachLaterBuildAsAnUpgrade(@TempDir Path directory) throws Exception {
    Require.programs("rpm");
    List<String> ids = ids(directory, LATER_AND_LATER);

    assertThat(ids).hasSize(6);
    String older = "0.1.0-1";
    for (String id : ids) {
      String newer = "0.2.0-" + id;
      String comparison = "%%{lua:print(rpm.vercmp('%s', '%s'))}".formatted(older, newer);
      assertThat(Tool.run("rpm", "--eval", comparison).output())
          .as("%s before %s", older, newer)
          .isEqualToIgnoringNewLines("-1");
      older = newer;
    }
  }

  private static List<String> ids(Path directory, String steps) throws Exception {
    Require.programs("git");
    Tool.Result result = Tool.run("sh", "-c", PROJECT + steps, directory.toString());
    assertThat(result.status()).as(result.output()).isZero();
    return result.output().lines().toList();
  }
}
