package io.etcdprobe.fsync.host.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.fsync.host.facts.Cgroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LimitOwnersTest {

  @TempDir Path root;

  private Path group(String name, long bytes) throws IOException {
    Path group =
        Files.createDirectories(
            root.resolve(name.replace("UID", "a".repeat(32)).replace("ID", "b".repeat(64))));
    Files.writeString(group.resolve("cgroup.procs"), "1");
    Files.writeString(group.resolve("memory.stat"), "anon " + bytes + "\nshmem 0\n");
    return group;
  }

  private @Nullable LimitOwner owner(String own, String file) throws IOException {
    Path group = group(own, 30);
    Files.writeString(root.resolve("cgroup"), "0::/" + root.relativize(group));
    return new LimitOwners(new Cgroups(root, root))
        .of(new WaitDetail(group.resolve(file).normalize().toString(), "1", "max"));
  }

  @ParameterizedTest
  @CsvSource({
    "kubepods/podUID/ID, cpu.max, POD",
    "kubepods/podUID/ID, ../memory.max, POD",
    "kubepods/podUID/ID, ../../memory.max, SHARED",
    "kubepods/podUID/ID, io.max,",
    "etcd.slice/etcd.service, ../cpu.max, UNIT",
    "kubepods.slice/etcd.scope, ../cpu.max, SHARED",
    "system.slice, cpu.max, SHARED",
    "system.slice/docker-ID.scope, cpu.max, DOCKER",
    "user.slice/user@1000.service/docker-ID.scope, cpu.max, OTHER",
    "machine.slice/libpod-ID.scope, cpu.max, OTHER",
    "user.slice/user@1000.service/app.slice/etcd.service, cpu.max, OTHER",
    "etcd, ../cpu.max, OTHER",
    "etcd, cpu.max,"
  })
  void findsTheOwner(String own, String file, LimitOwner.@Nullable Kind kind) throws IOException {
    assertThat(Optional.ofNullable(owner(own, file)).map(LimitOwner::kind))
        .isEqualTo(Optional.ofNullable(kind));
  }

  @Test
  void namesWhatHoldsSharedMemory() throws IOException {
    group("system.slice/photos.service", 370);
    group("system.slice/small.service", 1);

    assertThat(owner("system.slice/etcd.service", "../memory.max"))
        .isEqualTo(LimitOwner.of(LimitOwner.Kind.SHARED, "photos.service"));
  }
}
