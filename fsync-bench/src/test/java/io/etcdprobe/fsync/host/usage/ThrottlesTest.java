package io.etcdprobe.fsync.host.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.host.Throttle;
import io.etcdprobe.fsync.host.facts.StackReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThrottlesTest {

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({
    "/system.slice/a.service, tar, ext4, 1",
    "/system.slice/a.service, tar, btrfs, 0",
    "/system.slice/a.service, etcd, ext4,",
    "/user.slice/user@1000.service/a.service, tar, ext4,"
  })
  void limitsNoCgroupThatWouldSlowEtcd(
      String group, String process, String fileSystem, @Nullable Integer disks) throws IOException {
    RecordedMachine.write(root.resolve("cgroup.controllers"), "io");
    RecordedMachine.write(Path.of(root + group, "cgroup.procs"), "9999999\n");
    RecordedMachine.write(root.resolve("9999999/comm"), process);
    RecordedMachine.write(root.resolve("class/block/vda/dev"), "254:0");

    Throttle found =
        new Throttles(root, root).of(group, StackReader.layoutOnly(root).read(fileSystem, "vda"));

    assertThat(Optional.ofNullable(found).map(each -> each.disks().size()))
        .isEqualTo(Optional.ofNullable(disks));
  }
}
