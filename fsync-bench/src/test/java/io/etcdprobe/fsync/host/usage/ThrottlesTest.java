package io.etcdprobe.fsync.host.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.host.Throttle;
import io.etcdprobe.fsync.host.facts.StackReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ThrottlesTest {

  @TempDir Path root;

  private static final String GROUP = "/system.slice/a.service";

  @BeforeEach
  void runTarInAService() throws IOException {
    write("cgroup.controllers", "io");
    write(GROUP + "/cgroup.procs", "9999999\n");
    write("9999999/comm", "tar");
    write("class/block/vda/dev", "254:0");
  }

  private void write(String file, String text) throws IOException {
    RecordedMachine.write(Path.of(root + "/" + file), text);
  }

  private @Nullable Throttle find(String group, String fileSystem) {
    return new Throttles(root, root)
        .of(group, StackReader.layoutOnly(root).read(fileSystem, "vda"));
  }

  @ParameterizedTest
  @CsvSource({
    "gzip, true",
    "etcd, false",
    "kube-apiserver, false",
    "haproxy, false",
    "keepalived, false",
    "multipathd, false",
    "iscsid, false"
  })
  void limitsNoCgroupWithAProcessThatTheNodeNeeds(String second, boolean offered)
      throws IOException {
    write(GROUP + "/cgroup.procs", "9999999\n9999998\n");
    write("9999998/comm", second);

    assertThat(find(GROUP, "xfs") != null).isEqualTo(offered);
  }

  /** hidepid hides the first one. cgroup v2 lists a process of another PID namespace as 0. */
  @ParameterizedTest
  @ValueSource(strings = {"9999998", "0"})
  void limitsNoCgroupWithAnUnreadableProcess(String pid) throws IOException {
    write(GROUP + "/cgroup.procs", "9999999\n" + pid + "\n");

    assertThat(find(GROUP, "xfs")).isNull();
  }

  @Test
  void limitsNeitherAParentNorAUsersOwnCgroup() throws IOException {
    String own = "/user.slice/user@1000.service/a.service";
    write(own + "/cgroup.procs", "9999999\n");
    write(GROUP + "/child/cgroup.procs", "9999998\n");

    assertThat(find(own, "xfs")).isNull();
    assertThat(find(GROUP, "xfs")).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "4026531836, cgroup.procs, true",
    "4026532999, cgroup.procs, false",
    "4026531836, child/cgroup.procs, false"
  })
  void limitsACgroupV1OnlyIfItListsAllProcesses(String namespace, String cpuFile, boolean offered)
      throws IOException {
    Files.delete(root.resolve("cgroup.controllers"));
    write("systemd" + GROUP + "/cgroup.procs", "9999999\n");
    write("cpu" + GROUP + "/" + cpuFile, "9999999\n");
    Files.createSymbolicLink(
        Files.createDirectories(root.resolve("self/ns")).resolve("pid"),
        Path.of("pid:[" + namespace + "]"));

    assertThat(find(GROUP, "xfs") != null).isEqualTo(offered);
  }

  @ParameterizedTest
  @CsvSource({
    "xfs, '', 1",
    "ext4, dioread_nolock delalloc data=ordered, 1",
    "ext4, nodioread_nolock delalloc data=ordered, 0",
    "ext4, dioread_nolock nodelalloc data=ordered, 0",
    "ext4, dioread_nolock delalloc data=journal, 0",
    "ext4, '', 0",
    "btrfs, '', 0",
    "f2fs, '', 0"
  })
  void limitsIoOnlyIfEtcdWouldNotWaitForTheLimitedWrites(
      String fileSystem, String options, int disks) throws IOException {
    write("fs/ext4/vda/options", options.replace(' ', '\n'));

    assertThat(Objects.requireNonNull(find(GROUP, fileSystem)).disks()).hasSize(disks);
  }
}
