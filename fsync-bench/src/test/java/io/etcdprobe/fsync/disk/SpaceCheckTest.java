package io.etcdprobe.fsync.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.pattern.wal.Wal;
import io.etcdprobe.fsync.posix.Volume;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how much free space a run requires. This includes the space that must stay free for an etcd
 * member on the same volume.
 */
class SpaceCheckTest {

  private static final double MB = 1e6;
  private static final long MIB = 1 << 20;
  private static final ElectionTiming TIMING = ElectionTiming.DEFAULT;

  @Test
  void needsTheDocumentedAmountOfSpace() {
    assertThat(Math.round(SpaceCheck.neededBytes(options(150, 100)) / MB)).isEqualTo(351);
    assertThat(Math.round(SpaceCheck.neededBytes(options(0, 60)) / MB)).isEqualTo(775);
  }

  /**
   * A 100s run needs 335 MiB, and 5% of the 10,000 MiB volume must stay free. With less free space,
   * the run must be shorter.
   */
  @Test
  void checksWhetherVolumeHasSpaceForFullDurationOfRun() {
    assertThat(SpaceCheck.hasRoom(options(150, 100), volume(10_000, 836))).isTrue();
    assertThat(SpaceCheck.hasRoom(options(150, 100), volume(10_000, 833))).isFalse();
    assertThat(SpaceCheck.hasRoom(options(150, 50), volume(10_000, 833))).isTrue();
  }

  @Test
  void leavesPartOfVolumeFreeForEtcd() throws Exception {
    DiskOptions usual = options(150, 60);

    // The run needs 294 MiB, and 5% of the 10,000 MiB volume must stay free.
    assertThat(SpaceCheck.segmentBytes(usual, volume(10_000, 796))).isEqualTo(Wal.SEGMENT_BYTES);
    assertThat(SpaceCheck.segmentBytes(usual, volume(10_000, 793))).isEqualTo(32_000_000);
    assertThatThrownBy(() -> SpaceCheck.segmentBytes(usual, volume(10_000, 560)))
        .isInstanceOf(ProbeException.class)
        .hasMessage(
            "/d has 560 MiB free, but the run needs 122 MiB and leaves 500 MiB for etcd. Free 63"
                + " MiB");
  }

  @Test
  void usesSmallerSegmentsOn256MibVolume() throws Exception {
    assertThat(SpaceCheck.segmentBytes(options(150, 60), volume(230, 214)))
        .isEqualTo(8 * (long) MB);
  }

  @Test
  void suggestsShorterRunOnlyIfVolumeHasSpaceForIt() {
    assertThatThrownBy(() -> SpaceCheck.segmentBytes(options(150, 3600), volume(10_000, 700)))
        .hasMessageEndingWith(" MiB or use --duration 50s");
    assertThatThrownBy(() -> SpaceCheck.segmentBytes(options(150, 3600), volume(230, 92)))
        .hasMessageEndingWith(" for etcd. Use a larger volume");
  }

  @ParameterizedTest
  @CsvSource({"2300, 4096", "100000, 640", "1500000, 42"})
  void limitsBatchSizeToOneWalSegment(int sizeBytes, int proposals) {
    assertThat(MeasuredLoop.largestBatch(1000, sizeBytes)).isEqualTo(proposals);
    assertThat((double) proposals * sizeBytes).isLessThanOrEqualTo(64 * MB);
  }

  private static Volume volume(long sizeMib, long freeMib) {
    return new Volume(sizeMib * MIB, freeMib * MIB, 1, 1, false);
  }

  private static DiskOptions options(double rate, long seconds) {
    return new DiskOptions(
        Path.of("/d"),
        WritePattern.ETCD,
        rate,
        2300,
        seconds * 1_000_000_000,
        seconds * 1_000_000_000,
        0,
        2_000_000_000,
        false,
        TIMING,
        3,
        DiskBounds.defaults(TIMING),
        true,
        false);
  }

  @Test
  void refusesARunThatCouldFillAThinPool() throws ProbeException {
    DiskOptions usual =
        DiskOptions.usual(Path.of("/data"), DiskOptions.DURATION, ElectionTiming.DEFAULT);

    SpaceCheck.checkLayers(usual, onPool(9L << 30));
    assertThatThrownBy(() -> SpaceCheck.checkLayers(usual, onPool(12L << 20)))
        .hasMessageContaining("thin pool");
  }

  private static TargetFacts onPool(long free) {
    long size = 10L << 30;
    Layer.Pool state = new Layer.Pool(size, new Layer.PoolUsage(size - free, 1, 2, false, false));
    Layer pool =
        new Layer(
            Layer.Kind.POOL,
            "dm-2",
            "vg/pool",
            null,
            "253:2",
            size,
            false,
            null,
            Layer.Io.NONE,
            state,
            null,
            List.of(),
            null);
    return new TargetFacts(
        "/data",
        "btrfs",
        "/data",
        "/dev/vg/etcd",
        List.of(),
        size,
        free,
        null,
        null,
        null,
        new StorageStack("btrfs", List.of(pool)));
  }
}
