package io.etcdprobe.core.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.storage.TargetWarning;
import java.util.List;
import org.junit.jupiter.api.Test;

class FileSystemStateTest {

  private static final long GB = 1_000_000_000;

  private static List<String> codes(
      String type, String option, long free, boolean fastCommits, String... limited) {
    return new FileSystemState(type, List.of("rw", option), free, fastCommits, List.of(limited))
        .warnings().stream().map(TargetWarning::code).toList();
  }

  @Test
  void warnsAboutSynchronousDiscardOnBtrfs() {
    assertThat(codes("btrfs", "discard", GB, false)).containsExactly("btrfs-discard");
    assertThat(codes("btrfs", "discard=async", GB, false)).isEmpty();
    assertThat(codes("ext4", "discard", GB, false)).isEmpty();
    assertThat(codes("xfs", "discard", GB, false)).isEmpty();
  }

  @Test
  void warnsAboutCgroupIoLimitsOnBtrfs() {
    assertThat(codes("btrfs", "ssd", GB, false, "/backup")).containsExactly("btrfs-io-limit");
    assertThat(codes("xfs", "ssd", GB, false, "/backup")).isEmpty();
  }

  @Test
  void warnsWhenExt4HasNoRoomForAnotherWalSegment() {
    assertThat(codes("ext4", "relatime", 63_999_999, false)).containsExactly("ext4-segment");
    assertThat(codes("ext4", "relatime", 64_000_000, false)).isEmpty();
    assertThat(codes("xfs", "relatime", 1, false)).isEmpty();
  }

  @Test
  void notesExt4FastCommitsWithoutChangingTheStatus() {
    assertThat(new FileSystemState("ext4", List.of(), GB, true, List.of()).warnings())
        .singleElement()
        .satisfies(warning -> {
          assertThat(warning.code()).isEqualTo("ext4-fast-commit");
          assertThat(warning.judged()).isFalse();
        });
  }
}
