package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.host.facts.MemberDisks;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The options of a disk measurement.
 *
 * @param directory the directory to write in. Symbolic links in its path are followed
 * @param pattern the write pattern
 * @param ratePerSecond proposals (writes) per second, or 0 to write as fast as possible. Proposals
 *     keep arriving at this rate even if the disk falls behind
 * @param sizeBytes the size of one write, 1 to {@link #MAX_SIZE}. For the etcd pattern, this is the
 *     payload of one proposal
 * @param durationNanos the maximum measurement duration, or 0 for no limit
 * @param enoughNanos the normal length of the run. After this time, the run continues only if an OK
 *     verdict is still possible. If the run must always continue, this equals {@code durationNanos}
 * @param count the maximum number of proposals, or 0 for no limit
 * @param warmupNanos the warm-up time before the measurement, 0 or more
 * @param full whether the run continues to the end even if the verdict is certain earlier
 * @param timing the cluster's heartbeat interval and election timeout
 * @param members the number of voting members in the cluster
 * @param bounds the thresholds for the verdict
 * @param burst whether a fixed-rate run ends with a short test that writes as fast as possible
 * @param saved whether the result is for others to read. The run then measures every number, even
 *     if the verdict is certain sooner
 */
public record DiskOptions(
    Path directory,
    WritePattern pattern,
    double ratePerSecond,
    int sizeBytes,
    long durationNanos,
    long enoughNanos,
    long count,
    long warmupNanos,
    boolean full,
    ElectionTiming timing,
    int members,
    DiskBounds bounds,
    boolean burst,
    boolean saved) {

  /** The default limit for the measurement, which only a disk close to a limit needs. */
  public static final Duration DURATION = Duration.ofSeconds(100);

  /** The default limit for the measurement of a disk that can no longer pass. */
  public static final Duration ENOUGH = Duration.ofSeconds(50);

  /** The default warm-up. */
  public static final Duration WARM_UP = Duration.ofSeconds(1);

  /**
   * The default maximum request size of etcd, 1.5 MiB (embed/config.go, DefaultMaxRequestBytes).
   */
  public static final int MAX_SIZE = 1_572_864;

  /** The default number of proposals per second. */
  public static final double DEFAULT_RATE = 150;

  /**
   * The default payload of a proposal, in bytes. The well-known fio command for testing etcd disks
   * uses the same size.
   */
  public static final int DEFAULT_SIZE = 2300;

  /**
   * Returns the options for etcd's write pattern at the default load. The run skips the
   * back-to-back writes, so it does not measure the maximum write rate.
   */
  public static DiskOptions paced(
      Path directory, Duration duration, Duration warmup, ElectionTiming timing) {
    long nanos = duration.toNanos();
    return new DiskOptions(
        directory,
        WritePattern.ETCD,
        DEFAULT_RATE,
        DEFAULT_SIZE,
        nanos,
        nanos,
        0,
        warmup.toNanos(),
        true,
        timing,
        3,
        DiskBounds.defaults(timing),
        false,
        false);
  }

  /**
   * Returns the options of the default test, which ends when its verdict is certain. It has no
   * writes at full speed if an etcd member uses the disk.
   *
   * @param longest the limit for the measurement
   */
  public static DiskOptions usual(Path directory, Duration longest, ElectionTiming timing) {
    return new DiskOptions(
        directory,
        WritePattern.ETCD,
        DEFAULT_RATE,
        DEFAULT_SIZE,
        longest.toNanos(),
        Math.min(longest.toNanos(), ENOUGH.toNanos()),
        0,
        WARM_UP.toNanos(),
        false,
        timing,
        3,
        DiskBounds.defaults(timing),
        !MemberDisks.SYSTEM.inUse(directory),
        false);
  }

  /**
   * Returns a copy of these options with {@code enoughNanos} as the maximum duration. Such a run is
   * not extended, even if an OK verdict is still possible.
   */
  DiskOptions shortened() {
    return new DiskOptions(
        directory,
        pattern,
        ratePerSecond,
        sizeBytes,
        enoughNanos,
        enoughNanos,
        count,
        warmupNanos,
        full,
        timing,
        members,
        bounds,
        burst,
        saved);
  }
}
