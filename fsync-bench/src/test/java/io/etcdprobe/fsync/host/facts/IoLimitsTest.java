package io.etcdprobe.fsync.host.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.fsync.host.usage.Cgroup2Recording;
import io.etcdprobe.testing.MemoryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IoLimitsTest {

  @Test
  void findsSystemdIoLimitInRecordedCgroupFiles(@TempDir(factory = MemoryDirectory.class) Path root)
      throws IOException {
    try (Cgroup2Recording node = new Cgroup2Recording(root)) {
      node.skipTo("io-limit", 8);

      assertThat(IoLimits.of(node.hostCgroups, Cgroup2Recording.DISK))
          .containsExactly("/system.slice/limited.service");
      Path self = node.proc.resolve("self");
      assertThat(
              new Cgroups(self, node.sys.resolve("fs/cgroup")).writeLimits(Cgroup2Recording.DISK))
          .isEmpty();

      // Simulate a process that runs inside the systemd unit limited.service.
      Files.writeString(node.proc.resolve("self/cgroup"), "0::/system.slice/limited.service\n");
      assertThat(new Cgroups(self, node.hostCgroups).writeLimits(Cgroup2Recording.DISK))
          .singleElement()
          .satisfies(limit -> assertThat(limit.detail().limit()).isEqualTo("1 MB/s"))
          .satisfies(limit -> assertThat(limit.count()).isPositive());
    }
  }
}
