package io.etcdprobe.export;

import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.compare.Comparison;
import io.etcdprobe.core.disk.compare.DiskComparison;
import io.etcdprobe.core.disk.compare.IncomparableException;
import io.etcdprobe.testing.RecordBuilder;
import java.util.List;

/** Comparisons of the disks in {@link Reports}. */
public final class Comparisons {

  private Comparisons() {}

  /** A healthy disk, and the same path on one that stalls. */
  public static Comparison stalling() {
    return of(
        List.of("runs/before.json", "runs/after.json"), Reports.healthy(), Reports.stalling());
  }

  /** Three disks, the last of which has control characters in its names. */
  public static Comparison three() {
    return of(
        List.of("a.json", "b.json", "c\u001b[2J\u202e.json"),
        Reports.stalling(),
        Reports.named("/other"),
        Reports.hostile());
  }

  /** The same two disks from these files. */
  public static Comparison named(String first, String second) {
    return of(List.of(first, second), Reports.healthy(), Reports.stalling());
  }

  private static Comparison of(List<String> files, DiskReport... reports) {
    try {
      return DiskComparison.of("0.1.0", files, List.of(reports));
    } catch (IncomparableException refused) {
      throw new AssertionError(refused);
    }
  }

  /** Two runs of the same disk that are too short to compare. */
  public static Comparison tooShort() {
    DiskReport first = Reports.hopeless();
    DiskReport second =
        RecordBuilder.from(first).with("start", first.start().plusSeconds(60)).build();
    return of(List.of("before.json", "after.json"), first, second);
  }

  /** A fast disk, and one that is too slow to complete more than two calls. */
  public static Comparison hopeless() {
    return of(List.of("fast.json", "slow.json"), Reports.tooShort(), Reports.hopeless());
  }
}
