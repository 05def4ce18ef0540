package io.etcdprobe.fsync.host.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Steps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaidStateTest {

  @TempDir Path devices;

  private void write(String path, String text) throws IOException {
    Path file = devices.resolve(path);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text + "\n");
  }

  /**
   * Simulates a logical volume on a RAID array while the array is being checked. Debian runs such a
   * check on the first Sunday of each month.
   */
  @Test
  void reportsRunningCheckOfUnderlyingRaidArray() throws Exception {
    write("md0/md/sync_action", "check");
    write("md0/md/degraded", "0");
    Path slaves = Files.createDirectories(devices.resolve("dm-0/slaves"));
    Files.createSymbolicLink(slaves.resolve("md0"), devices.resolve("md0"));

    assertThat(RaidState.of(devices.resolve("dm-0")))
        .singleElement()
        .extracting(note -> note.text() + ". " + Steps.flat(note.advice()))
        .asString()
        .startsWith("md0 is busy (check), which slows writes");
  }

  @Test
  void reportsMissingRaidDisk() throws Exception {
    write("md0/md/sync_action", "idle");
    write("md0/md/degraded", "1");
    write("md1/md/sync_action", "idle");
    write("md1/md/degraded", "0");

    assertThat(RaidState.of(devices.resolve("md0")))
        .extracting(note -> note.text() + ". " + Steps.flat(note.advice()))
        .containsExactly(
            "md0 is missing 1 of its disks. Replace the failed disks: `cat /proc/mdstat`");
    assertThat(RaidState.of(devices.resolve("md1"))).isEmpty();
    assertThat(RaidState.of(devices.resolve("gone"))).isEmpty();
  }
}
