package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.TargetWarning;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What holds back a disk that is steadily slow (decision 0076).
 *
 * @param kind what holds it back
 * @param value the device's writes or bytes per second at a cap, or else the time of one flush or
 *     one durable write in nanoseconds
 */
public record Bottleneck(Kind kind, double value) {

  /** A cap is named if writes in a row take this many times as long as writes after a rest. */
  private static final double THROTTLED = 1.5;

  /**
   * At a cap on throughput, the device writes no more than this many times the bytes if writes are
   * large.
   */
  private static final double SAME_BYTES = 1.5;

  /** As {@link #THROTTLED}, beside busy CPUs. They also delay the kernel's threads. */
  private static final double CLEARLY_THROTTLED = 2.5;

  /** The kinds, each of which has another fix. */
  public enum Kind implements Keyed {
    /** The device accepts only so many writes per second. */
    IOPS_CAP,
    /** The device accepts only so many bytes per second. */
    THROUGHPUT_CAP,
    /** Most of a durable write's time goes into flushing the device's cache. */
    SLOW_FLUSH,
    /** A durable write is slow even after a rest. */
    LATENCY
  }

  /**
   * Durable appends of one size, back to back.
   *
   * @param meanNanos the mean time of one append
   * @param typicalNanos the median time of one append, without its wait for a CPU
   * @param writesPerSecond the device's rate of writes, including those of the journal
   * @param bytesPerSecond the device's throughput
   */
  public record Series(
      double meanNanos, long typicalNanos, double writesPerSecond, double bytesPerSecond) {}

  /**
   * Tells the kinds apart. A cap refills while the disk rests, and only one on throughput depends
   * on the size.
   *
   * @param restedNanos the median time of a small append after a rest
   */
  public static Bottleneck of(Series small, Series large, long restedNanos) {
    if (large.bytesPerSecond < SAME_BYTES * small.bytesPerSecond) {
      return new Bottleneck(Kind.THROUGHPUT_CAP, large.bytesPerSecond);
    }
    return small.meanNanos >= THROTTLED * restedNanos
        ? new Bottleneck(Kind.IOPS_CAP, small.writesPerSecond)
        : new Bottleneck(Kind.LATENCY, small.meanNanos);
  }

  /**
   * Returns a cap that shows even beside busy CPUs. They raise the mean of any disk, so only the
   * typical write counts.
   *
   * @param restedNanos the median time of a small append after a rest
   */
  public static Optional<Bottleneck> despiteCpus(Series small, Series large, long restedNanos) {
    return Optional.of(of(small, large, restedNanos))
        .filter(found ->
            found.kind != Kind.LATENCY && small.typicalNanos >= CLEARLY_THROTTLED * restedNanos);
  }

  /** Returns slow flushes if the device's counters show them in a run, and otherwise null. */
  public static @Nullable Bottleneck ofFlushes(DiskReport report) {
    HostNoise.DeviceActivity device = report.host().device();
    LatencyProfile fsync = report.latency(Phase.WAL_FSYNC);
    if (device == null
        || report.besideBusyCpus()
        || device.flushes() == null
        || device.flushNanos() == null
        || device.flushes() == 0
        || 2 * device.flushNanos() < fsync.meanNanos() * fsync.count()) {
      return null;
    }
    return new Bottleneck(Kind.SLOW_FLUSH, (double) device.flushNanos() / device.flushes());
  }

  /**
   * Returns whether a disk is slow all the time, and nothing outside the device explains that. Busy
   * CPUs do not rule out a cap.
   */
  public static boolean isInQuestion(DiskReport report) {
    Reason main = report.verdict().reasons().getFirst();
    Reason.Decision decision = main.decision();
    StallReason reason = report.reason();
    boolean steady =
        report.verdict().reasons().stream()
                .anyMatch(each -> each.bound() == Bound.SEQUENTIAL_IOPS && each.slow())
            || report.latency(Phase.WAL_FSYNC).quantileNanos(0.5)
                >= DiskBounds.defaults(report.workload().timing()).walFsyncP99().soft();
    // On a disk that is slow throughout, a segment cut counts as a stall.
    boolean stalled =
        decision != null
            && main.bound() == Bound.STALL
            && decision.measured() > 20 * report.latency(Phase.WAL_FSYNC).quantileNanos(0.5);
    return steady
        && !stalled
        && decision != null
        && main.status().atLeast(Status.WARNING)
        && (reason == null
            || reason.kind() == WaitReason.DISK
            || reason.kind() == WaitReason.DEVICE
            || reason.kind() == WaitReason.CPU_WAIT)
        && report.neighbours().isEmpty()
        && report.warnings().stream()
            .map(TargetWarning::code)
            .noneMatch(TargetWarning.OUTSIDE_DEVICE::contains);
  }

  /** Returns a clause such as "disk is capped at about 900 IOPS". */
  public String text() {
    double rounded = new BigDecimal(value, new MathContext(2)).doubleValue();
    return switch (kind) {
      case IOPS_CAP -> "disk is capped at about " + Math.round(rounded) + " IOPS";
      case THROUGHPUT_CAP -> "disk is limited to about " + ValueText.bytes(rounded) + "/s";
      case SLOW_FLUSH -> "disk takes " + LatencyText.of(rounded) + " to flush its cache";
      case LATENCY -> "disk takes " + LatencyText.of(rounded) + " for each durable write";
    };
  }
}
