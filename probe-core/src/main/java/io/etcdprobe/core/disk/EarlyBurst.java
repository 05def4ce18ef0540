package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.limit.Status;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Runs a burst of back-to-back commits and then WAL writes before the measurement, to find out
 * whether the disk is well within its limits. If it is, a few commits at etcd's normal rate can
 * decide the verdict ({@link EarlyEnd#allowFewCommits}).
 *
 * <p>A disk is up to seven times faster back to back than under etcd's load, so the burst alone
 * never passes a latency check. However, a disk is not well within its limits if it is slow even in
 * the burst, or after as many writes as etcd makes in 30s.
 *
 * <p>Only one thread may add commits. Any thread may add and read writes.
 */
public final class EarlyBurst {

  /** The number of back-to-back commits, which is enough to judge their p99. */
  public static final int COMMITS = 1_000;

  /** A commit counts as slow if it takes at least this fraction of the p99 limit. */
  private static final double SLOW = 0.25;

  /** The maximum number of slow commits on a disk that is well within its limits. */
  private static final int MAX_SLOW_COMMITS = 1;

  /**
   * The maximum size of an early burst. It exceeds {@link Burst#MAX_BYTES} because the measurement
   * will be shorter, and the disk's burst credits must still run out as they would in a long run.
   */
  public static final long MAX_BYTES = 48_000_000;

  /** The pause that lets the disk finish the work left over from the burst. */
  private static final long REST_NANOS = 500_000_000;

  /**
   * The pause that lets a disk that ran out of burst credits earn enough for the next etcd writes.
   */
  private static final long REST_AFTER_FALL_NANOS = 5_000_000_000L;

  private final DiskBounds bounds;
  private final WriteCounter writes = new WriteCounter();
  private final EarlyEnd end;
  private final long[] commits = new long[COMMITS];
  private int committed;
  private int slow;

  public EarlyBurst(DiskBounds bounds) {
    this.bounds = bounds;
    this.end = new EarlyEnd(FewCommitsJudge.withSafetyMargin(bounds), false, writes);
  }

  /**
   * Returns whether the warm-up suggests that the disk may be well within its limits. The median
   * fdatasync must be fast enough for the required write rate.
   *
   * @param warmup the fdatasync latencies of the warm-up, in nanoseconds
   */
  public static boolean isWorthwhile(Histogram warmup, DiskBounds bounds) {
    return warmup.getTotalCount() > 0
        && warmup.getValueAtPercentile(50)
            <= 1e9 / FewCommitsJudge.withSafetyMargin(bounds).sequentialIops().soft();
  }

  /**
   * Records the latency of a commit, in nanoseconds. At most {@value #COMMITS} commits may be
   * recorded.
   */
  public void commit(long nanos) {
    commits[committed++] = nanos;
    double limit = bounds.backendCommitP99().soft();
    slow += nanos >= limit ? MAX_SLOW_COMMITS + 1 : nanos >= SLOW * limit ? 1 : 0;
  }

  /**
   * Returns whether more commits could still show that commit latency is well within its limit. A
   * single commit that reaches the limit rules this out.
   */
  public boolean wantsCommits() {
    return committed < COMMITS && slow <= MAX_SLOW_COMMITS;
  }

  /** Returns whether all commits are done and their latency is well within the limit. */
  public boolean commitsAreFast() {
    return committed == COMMITS && slow <= MAX_SLOW_COMMITS;
  }

  /** Returns the commit latencies in nanoseconds. */
  long[] commits() {
    return commits;
  }

  /** Returns the object that collects the fdatasync latencies of the burst. */
  public EarlyEnd end() {
    return end;
  }

  /** Returns the counter for the writes of the burst. */
  public WriteCounter writes() {
    return writes;
  }

  /**
   * Returns whether the burst can stop because it is clear whether the disk is well within its
   * limits. If the write rate has dropped, the burst continues until the new rate is known.
   *
   * @param nanos the time since the first write started
   */
  public boolean due(long nanos) {
    return end.due(0, nanos)
        || (writes.rate(nanos).faster() == null
            && end.certain().values().stream().anyMatch(status -> status != Status.OK));
  }

  /**
   * Returns whether the writes are well within their limits and each was faster than the soft limit
   * for commits.
   *
   * @param nanos the time since the first write started
   */
  public boolean writesAreFast(long nanos) {
    end.due(0, nanos);
    return writes.rate(nanos).longestNanos() < bounds.backendCommitP99().soft()
        && end.certain()
            .equals(Map.of(Bound.WAL_FSYNC_P99, Status.OK, Bound.SEQUENTIAL_IOPS, Status.OK));
  }

  /**
   * Returns how long the disk should stay idle before the measurement, in nanoseconds.
   *
   * @param nanos the time since the first write started, or 0 if there were no writes
   */
  public long restNanos(long nanos) {
    return nanos > 0 && writes.rate(nanos).faster() != null ? REST_AFTER_FALL_NANOS : REST_NANOS;
  }

  /**
   * Returns the rate of durable writes, or null if another burst must measure it. A rate close to
   * the limit does not pass here, because it may fall below the limit a few minutes later.
   *
   * @param nanos the time since the first write started
   */
  public @Nullable SequentialIops rate(long nanos) {
    SequentialIops rate = writes.rate(nanos);
    boolean passes =
        RateJudge.certain(rate, FewCommitsJudge.withSafetyMargin(bounds).sequentialIops())
            == Status.OK;
    boolean fails =
        Burst.isDecided(rate, bounds.sequentialIops())
            && RateJudge.certain(rate, bounds.sequentialIops()) != Status.OK;
    return passes || fails ? rate : null;
  }
}
