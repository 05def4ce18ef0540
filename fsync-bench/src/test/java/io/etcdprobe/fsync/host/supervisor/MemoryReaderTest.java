package io.etcdprobe.fsync.host.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.watch.sidecar.MemberMemory;
import io.etcdprobe.fsync.host.facts.Cgroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryReaderTest {

  @TempDir Path root;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling(""));
    Files.writeString(root.resolve(file), text);
  }

  private MemberMemory read(long limit, long availableKib) throws IOException {
    write("42/cgroup", "0::/own\n");
    write("42/status", "VmSwap:\t600 kB\n");
    write(
        "meminfo", "MemAvailable: " + availableKib + " kB\nSwapTotal: 1000 kB\nSwapFree: 400 kB\n");
    write("own/memory.max", Long.toString(limit));
    write("own/memory.stat", "anon 700000\nfile 290000\nshmem 1000\n");
    write("own/memory.swap.current", "614400");
    return new MemoryReader(new Cgroups(root.resolve("42"), root)).read();
  }

  private boolean offersSwapoff() throws IOException {
    List<Step> steps = Remedies.leaveSwap(Objects.requireNonNull(read(9_000_000, 9000).swap()));
    assertThat(steps).isNotEmpty();
    return steps.stream().anyMatch(step -> step.command().contains("swapoff"));
  }

  @ParameterizedTest
  @CsvSource({"9000000, 9000, true", "1000000, 9000, false", "9000000, 1000, false"})
  void leavesOutThePageCacheAndOffersSwapoffOnlyIfAllFits(
      long limit, long availableKib, boolean offered) throws IOException {
    MemberMemory memory = read(limit, availableKib);

    assertThat(memory.limitBytes()).isEqualTo(limit);
    assertThat(memory.heldBytes()).isEqualTo(701_000);
    assertThat(memory.swap() != null).isEqualTo(offered);
  }

  @ParameterizedTest
  @CsvSource({
    "memory.max, 900000, 100000, true",
    "memory.max, 550000, 100000, false",
    "memory.high, 550000, 100000, false",
    "memory.max, max, 100000, true",
    "memory.max, 500000, 0, true",
    "memory.max, 900000, '', false"
  })
  void offersSwapoffOnlyIfOtherCgroupsHaveRoomForTheirPart(
      String file, String limit, String swapped, boolean offered) throws IOException {
    write("cgroup.controllers", "memory");
    write("pods/api/" + file, limit);
    write("pods/api/memory.stat", "anon 500000\n");
    write("pods/api/memory.swap.current", swapped);

    assertThat(offersSwapoff()).isEqualTo(offered);
  }

  @ParameterizedTest
  @CsvSource({"900000, true", "550000, false"})
  void readsTheSwapOfOtherCgroupsInCgroupV1(String limit, boolean offered) throws IOException {
    write("memory/release_agent", "");
    write("memory/api/memory.limit_in_bytes", limit);
    write("memory/api/memory.stat", "total_rss 500000\ntotal_swap 100000\n");

    assertThat(offersSwapoff()).isEqualTo(offered);
  }

  @Test
  void offersNoSwapoffIfOnlyAContainersCgroupsAreVisible() throws IOException {
    write("cgroup.controllers", "memory");
    write("cgroup.events", "populated 1");

    assertThat(offersSwapoff()).isFalse();
  }
}
