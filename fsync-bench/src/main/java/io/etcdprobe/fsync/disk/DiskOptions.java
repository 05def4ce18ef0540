package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.CopiedLoad;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.WritePattern;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What to measure and how.
 *
 * @param directory the directory to write in; symbolic links on the way to it are followed
 * @param pattern how to write
 * @param ratePerSecond proposals (writes) per second, open loop; 0 for as fast as they complete
 * @param sizeBytes payload of one proposal (etcd) or bytes of one write, 1 to {@link #MAX_SIZE}
 * @param durationNanos longest measured time; 0 for no limit
 * @param enoughNanos after this time the run goes on only while the disk may still pass; as long as
 *     {@code durationNanos} if it always goes on
 * @param count most proposals; 0 for no limit
 * @param warmupNanos time before the measured time, 0 or more
 * @param full whether the run goes to its end even if the verdict is certain earlier
 * @param timing the cluster's timing
 * @param members voting members of the cluster
 * @param bounds limits of the verdict
 * @param like the load of a live member that the run copies; null without one
 * @param burst whether a paced run ends with writes back to back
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
    @Nullable CopiedLoad like,
    boolean burst) {

  /** etcd's largest request: 1.5 MiB (embed/config.go, DefaultMaxRequestBytes). */
  public static final int MAX_SIZE = 1_572_864;

  /** The default number of proposals per second. */
  public static final double DEFAULT_RATE = 150;

  /** The default payload of a proposal, in bytes, as in the well-known fio recipe. */
  public static final int DEFAULT_SIZE = 2300;

  /** Returns the options for etcd's write pattern at the default load, without a burst. */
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
        null,
        false);
  }

  /** The same options for {@code enoughNanos} at most. */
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
        like,
        burst);
  }
}
