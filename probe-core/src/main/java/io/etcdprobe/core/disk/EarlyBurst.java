package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.limit.Status;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * A burst before the measured time: commits back to back, then the log's writes back to back. It
 * shows whether the disk is far within its limits. Then few commits at etcd's pace decide the rest
 * ({@link EarlyEnd#allowFewCommits}).
 *
 * <p>Back to back a disk is up to seven times as quick as when etcd writes to it, so no latency
 * passes here. But a disk that is slow even here, or after as many writes as etcd makes in half a
 * minute, is not far within its limits.
 *
 * <p>One thread adds commits. What was written may be added and looked at by any thread.
 */
public final class EarlyBurst {

  /** Number of commits back to back, enough to decide on their p99. */
  public static final int COMMITS = 1_000;

  /** A commit is slow if it takes this part of the limit of its p99. */
  private static final double SLOW = 0.25;

  /** With more slow commits than this, the disk is not far within its limits. */
  private static final int MOST_SLOW = 1;

  /**
   * No early burst writes more. It is more than {@link Burst#MOST_BYTES}, as the measured time will
   * be shorter: a credit of writes has to run out as in a long run.
   */
  public static final long MOST_BYTES = 48_000_000;

  /** In this time a disk finishes what the burst left behind. */
  private static final long REST_NANOS = 500_000_000;

  /** In this time a disk whose credit of writes ran out saves up enough for etcd's next ones. */
  private static final long REST_AFTER_FALL_NANOS = 5_000_000_000L;

  private final DiskBounds bounds;
  private final WriteCounter writes = new WriteCounter();
  private final EarlyEnd end;
  private final long[] commits = new long[COMMITS];
  private int committed;
  private int slow;

  public EarlyBurst(DiskBounds bounds) {
    this.bounds = bounds;
    this.end = new EarlyEnd(FewCommitsJudge.demanded(bounds), false, writes);
  }

  /**
   * Whether a disk may be far within its limits, by the fdatasyncs of a warm-up: half of them are
   * quick enough for the rate that it would need.
   *
   * @param warmup nanoseconds
   */
  public static boolean isWorthwhile(Histogram warmup, DiskBounds bounds) {
    return warmup.getTotalCount() > 0
        && warmup.getValueAtPercentile(50)
            <= 1e9 / FewCommitsJudge.demanded(bounds).sequentialIops().soft();
  }

  /** Adds a commit that took this many nanoseconds; {@value #COMMITS} at most. */
  public void commit(long nanos) {
    commits[committed++] = nanos;
    double limit = bounds.backendCommitP99().soft();
    slow += nanos >= limit ? MOST_SLOW + 1 : nanos >= SLOW * limit ? 1 : 0;
  }

  /**
   * Whether another commit may still show that commits are far within their limit. One that reached
   * the limit itself excludes that.
   */
  public boolean wantsCommits() {
    return committed < COMMITS && slow <= MOST_SLOW;
  }

  /** Whether all commits were made, and are far within their limit. */
  public boolean commitsAreQuick() {
    return committed == COMMITS && slow <= MOST_SLOW;
  }

  /** How long the commits took, nanoseconds. */
  long[] commits() {
    return commits;
  }

  /** Receives how long the fdatasyncs of the writes took. */
  public EarlyEnd end() {
    return end;
  }

  /** Receives the writes. */
  public WriteCounter writes() {
    return writes;
  }

  /**
   * Whether more writes would change nothing: the disk is far within its limits, or is not. If the
   * rate fell, it goes on until it is certain where the rate has settled.
   *
   * @param nanos since the first write began
   */
  public boolean due(long nanos) {
    return end.due(0, nanos)
        || (writes.rate(nanos).faster() == null
            && end.certain().values().stream().anyMatch(status -> status != Status.OK));
  }

  /**
   * Whether the writes are far within their limits, and none took as long as a slow commit.
   *
   * @param nanos since the first write began
   */
  public boolean writesAreQuick(long nanos) {
    end.due(0, nanos);
    return writes.rate(nanos).longestNanos() < bounds.backendCommitP99().soft()
        && end.certain()
            .equals(Map.of(Bound.WAL_FSYNC_P99, Status.OK, Bound.SEQUENTIAL_IOPS, Status.OK));
  }

  /**
   * How long the disk should rest before it is measured, nanoseconds.
   *
   * @param nanos since the first write began; 0 if there was none
   */
  public long restNanos(long nanos) {
    return nanos > 0 && writes.rate(nanos).faster() != null ? REST_AFTER_FALL_NANOS : REST_NANOS;
  }

  /**
   * How many writes a second the disk makes durable; null if another burst has to show it. A rate
   * near the limit may be beyond it some minutes later, so it does not pass here.
   *
   * @param nanos since the first write began
   */
  public @Nullable SequentialIops rate(long nanos) {
    SequentialIops rate = writes.rate(nanos);
    boolean passes =
        RateJudge.certain(rate, FewCommitsJudge.demanded(bounds).sequentialIops()) == Status.OK;
    boolean fails =
        Burst.isDecided(rate, bounds.sequentialIops())
            && RateJudge.certain(rate, bounds.sequentialIops()) != Status.OK;
    return passes || fails ? rate : null;
  }
}
