package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the cases of lab/stacks in a guest with Debian's kernel. */
@Nightly
class StacksIT {

  @TempDir Path directory;

  @Test
  void namesEachLayerAndItsStepsRestoreTheLatency() throws Exception {
    Require.root();
    Require.programs(
        "qemu-system-x86_64", "busybox", "lvm", "mdadm", "cryptsetup", "sfdisk", "fio", "jq");
    Path kernel = Path.of("../target/tools/kernel.deb");
    Require.that(Files.exists(kernel), "Debian's kernel for amd64 (run ./verify --nightly)");

    String output =
        Programs.run(
            new ProcessBuilder(
                "./run",
                "stacks",
                kernel.toString(),
                EtcdBuild.all().getLast().etcd().toString(),
                Tool.distribution().toString(),
                directory.resolve("out").toString()),
            Duration.ofHours(2));

    assertThat(output).contains("PASS forecast").doesNotContain("FAIL");
  }
}
