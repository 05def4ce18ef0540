package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.QuantileInterval;
import io.etcdprobe.core.common.limit.Status;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a disk measurement can stop because more samples would not change the verdict. The
 * statistical tests stay valid however often {@link #canStop} is called. Those tests are wrong in
 * at most 5% of runs ({@link QuantileInterval#ERROR_ABOVE}, {@link QuantileInterval#ERROR_BELOW}).
 *
 * <p>Each metric has a soft limit (warning) and a hard limit (failure). The measurement stops as
 * soon as one metric is known to violate its hard limit. Otherwise, it stops when every metric is
 * known to be either within its soft limit or between the two limits.
 *
 * <p>Commits are the exception. They need proof to fail a disk, but not to pass it.
 *
 * <p>Observed stalls count toward the verdict, but {@link #canStop} does not wait for a stall,
 * because a one-minute run cannot predict whether a stall will occur.
 *
 * <p>This class is thread-safe, and adding a sample does not allocate.
 */
public final class EarlyEnd {

  /**
   * The minimum number of samples needed to show that a p99 is within its limit. If any sample
   * exceeds the limit, more samples are needed.
   */
  public static final int MIN_SAMPLES = 382;

  /** The fewest commits of a pass. Proving their p99 would take 40s (decision 0076). */
  public static final int MIN_COMMITS = 40;

  /**
   * The minimum measurement time before a run can stop early because a metric violates its limit. A
   * stall is reported without waiting for this time.
   */
  public static final long MIN_NANOS_TO_FAIL = 2_000_000_000L;

  /** The minimum measurement time before a run can stop early with a pass. */
  public static final long MIN_NANOS_TO_PASS = 5_000_000_000L;

  /**
   * The approximate commit rate of etcd. A bbolt commit starts 100ms after the previous one ends
   * (backend.go in etcd) and takes some time itself.
   */
  private static final double COMMITS_PER_SECOND = 9;

  /** The CPUs are busy if a sleeping thread is overdue for this fraction of the time. */
  private static final double BUSY = 0.05;

  private final DiskBounds bounds;
  private final boolean commits;
  private final LimitTally fsync;
  private final LimitTally commit;
  private final @Nullable WriteCounter writes;
  private Status ofCommits = Status.UNKNOWN;
  private Status rate = Status.UNKNOWN;

  /**
   * Creates an instance for a rate-limited measurement. Such a measurement cannot show the disk's
   * maximum write rate. Back-to-back writes measure that rate afterward ({@link Burst}).
   *
   * @param commits whether the write pattern includes bbolt commits
   */
  public EarlyEnd(DiskBounds bounds, boolean commits) {
    this(bounds, commits, null);
  }

  /**
   * Creates an instance for rate-limited or back-to-back writes.
   *
   * @param commits whether the write pattern includes bbolt commits
   * @param writes the counter for back-to-back writes, or null if the writes are rate-limited
   */
  public EarlyEnd(DiskBounds bounds, boolean commits, @Nullable WriteCounter writes) {
    this.bounds = bounds;
    this.commits = commits;
    this.writes = writes;
    this.fsync = new LimitTally(bounds.walFsyncP99());
    this.commit = new LimitTally(bounds.backendCommitP99());
  }

  /**
   * Returns the minimum time needed to collect {@value #MIN_SAMPLES} fdatasync samples, in
   * nanoseconds. If there are commits, the time also covers that many commits. Returns 0 if the
   * time depends only on the speed of the disk.
   *
   * @param writesPerSecond the write rate, or 0 for back-to-back writes
   * @param commits whether the write pattern includes bbolt commits
   */
  public static long samplesNanos(double writesPerSecond, boolean commits) {
    double slowest = writesPerSecond == 0 ? Double.POSITIVE_INFINITY : writesPerSecond;
    slowest = commits ? Math.min(slowest, COMMITS_PER_SECOND) : slowest;
    return (long) Math.ceil(MIN_SAMPLES * 1e9 / slowest);
  }

  /**
   * Returns whether a disk that cannot pass is not worth measuring further. More samples would only
   * tell a warning from a failure, and beside busy CPUs the slowest ones are not the disk's.
   *
   * @param lateRatio the fraction of the time in which a sleeping thread was overdue, 0 to 1
   */
  public static boolean isTooBusy(long measuredNanos, double lateRatio) {
    return measuredNanos >= MIN_NANOS_TO_PASS && lateRatio >= BUSY;
  }

  /** Records the latency of the call that made a write durable, in nanoseconds. */
  public void durable(long fsyncNanos) {
    fsync.add(fsyncNanos);
  }

  /** Records the latency of a bbolt commit, in nanoseconds. */
  public void commit(long nanos) {
    commit.add(nanos);
  }

  /**
   * Returns how many consecutive fdatasync calls carry as much information as one independent
   * sample, 1 or more. The number is high when consecutive calls have similar latencies.
   */
  public double fsyncAlike() {
    return fsync.alike();
  }

  /**
   * Returns how many consecutive commits carry as much information as one independent sample, 1 or
   * more. The number is high when consecutive commits have similar latencies.
   */
  public double commitAlike() {
    return commit.alike();
  }

  /**
   * Evaluates the samples so far and returns whether the measurement can stop.
   *
   * @param longestStallNanos the longest stall, or 0 if there was none. Stalls that etcd-probe
   *     caused itself do not count
   * @param measuredNanos the measurement time so far. A disk can fail a p99 or rate limit only
   *     after {@link #MIN_NANOS_TO_FAIL}, and can pass only after {@link #MIN_NANOS_TO_PASS}.
   *     Consecutive samples are similar to each other, so a short period proves little even with
   *     many samples
   */
  public boolean canStop(long longestStallNanos, long measuredNanos) {
    return canStop(longestStallNanos, measuredNanos, 0);
  }

  /**
   * Returns whether the measurement can stop. If the warm-up already violated a hard limit, the
   * measurement can fail sooner.
   *
   * @param brokenBeforeNanos the duration of the warm-up if it violated a hard limit, otherwise 0.
   *     This time counts toward {@link #MIN_NANOS_TO_FAIL}, but the warm-up's samples are not used
   */
  public boolean canStop(long longestStallNanos, long measuredNanos, long brokenBeforeNanos) {
    evaluate(measuredNanos + brokenBeforeNanos >= MIN_NANOS_TO_FAIL, measuredNanos);
    Map<Bound, Status> certain = certain();
    return longestStallNanos >= bounds.stall().hard()
        || certain.containsValue(Status.CRITICAL)
        || (certain.size() == bounds() && measuredNanos >= MIN_NANOS_TO_PASS);
  }

  /**
   * Returns whether the disk can still get an OK verdict. It cannot if the last evaluation of the
   * samples found a clear violation of a soft limit.
   *
   * @param longestStallNanos see {@link #canStop}
   */
  public synchronized boolean mayPass(long longestStallNanos) {
    return longestStallNanos < bounds.stall().soft()
        && !fsync.isBeyondSoft()
        && !commit.isBeyondSoft()
        && (rate == Status.OK || rate == Status.UNKNOWN);
  }

  /**
   * Returns how many metrics the measurement has to judge. The fsync p99 always counts. The commit
   * p99 and the write rate count if they are measured.
   */
  private int bounds() {
    return 1 + (commits ? 1 : 0) + (writes == null ? 0 : 1);
  }

  /** Returns whether there are enough samples to give each p99 with its confidence interval. */
  public boolean hasPercentiles() {
    return fsync.samples() >= MIN_SAMPLES && (!commits || commit.samples() >= MIN_SAMPLES);
  }

  /** Returns whether a latency is known to exceed its hard limit. */
  public boolean fails() {
    evaluate(true, 0);
    return certain().containsValue(Status.CRITICAL);
  }

  /**
   * Returns the status of each criterion, as of the last evaluation of the samples. A criterion is
   * omitted if it needs more samples before its status is certain.
   */
  public synchronized Map<Bound, Status> certain() {
    Map<Bound, Status> certain = new EnumMap<>(Bound.class);
    certain.put(Bound.WAL_FSYNC_P99, fsync.certain());
    certain.put(Bound.BACKEND_COMMIT_P99, ofCommits);
    certain.put(Bound.SEQUENTIAL_IOPS, rate);
    certain.values().removeIf(status -> status == Status.UNKNOWN);
    return certain;
  }

  private void evaluate(boolean canFail, long measuredNanos) {
    fsync.look(canFail);
    commit.look(canFail);
    Status now =
        writes == null
            ? Status.UNKNOWN
            : RateCheck.certain(writes.rate(measuredNanos), bounds.sequentialIops());
    synchronized (this) {
      ofCommits = commit.asSeen(MIN_COMMITS);
      rate = canFail || now == Status.OK ? now : Status.UNKNOWN;
    }
  }
}
