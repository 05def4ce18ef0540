package io.etcdprobe.fsync.host.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.sidecar.MemberMemory;
import io.etcdprobe.fsync.host.facts.Cgroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryReaderTest {

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({"9000000, 9000, true", "1000000, 9000, false", "9000000, 1000, false"})
  void leavesOutThePageCacheAndOffersSwapoffOnlyIfAllFits(
      long limit, long availableKib, boolean offered) throws IOException {
    Path process = Files.createDirectory(root.resolve("42"));
    Path group = Files.createDirectory(root.resolve("own"));
    Files.writeString(process.resolve("cgroup"), "0::/own\n");
    Files.writeString(process.resolve("status"), "VmSwap:\t600 kB\n");
    Files.writeString(
        root.resolve("meminfo"),
        "MemAvailable: " + availableKib + " kB\nSwapTotal: 1000 kB\nSwapFree: 400 kB\n");
    Files.writeString(group.resolve("memory.max"), Long.toString(limit));
    Files.writeString(group.resolve("memory.stat"), "anon 700000\nfile 290000\nshmem 1000\n");

    MemberMemory memory = new MemoryReader(new Cgroups(process, root)).read();

    assertThat(memory.limitBytes()).isEqualTo(limit);
    assertThat(memory.heldBytes()).isEqualTo(701_000);
    assertThat(memory.swap() != null).isEqualTo(offered);
  }
}
