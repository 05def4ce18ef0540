package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.QuantileInterval;
import io.etcdprobe.core.common.limit.Status;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Follows a measurement and decides when it may end, because more of it would not change the
 * verdict. {@link #due} may be called at any time and any number of times, because its tests allow
 * that. The whole verdict is wrong in at most five of a hundred runs ({@link
 * QuantileInterval#ERROR_ABOVE}, {@link QuantileInterval#ERROR_BELOW}).
 *
 * <p>One bound that is surely beyond its hard limit ends the measurement. Otherwise every bound
 * must be decided: surely within its soft limit, or surely between the two limits.
 *
 * <p>A stall that was seen counts. A minute cannot decide whether a stall will come, so {@link
 * #due} does not wait for one.
 *
 * <p>Adding allocates nothing. Any thread may call it.
 */
public final class EarlyEnd {

  /** The fewest samples with which a p99 can pass, if all of them are within the limit. */
  public static final int FEWEST = 382;

  /** No shorter measurement calls a bound broken, except for a stall that it saw. */
  public static final long LEAST_TO_FAIL_NANOS = 2_000_000_000L;

  /** No shorter measurement ends early because it passes. */
  public static final long LEAST_TO_PASS_NANOS = 5_000_000_000L;

  /**
   * A commit of bbolt begins 100 ms after the end of the last one (etcd: backend.go), and takes
   * some time itself.
   */
  private static final double COMMITS_PER_SECOND = 9;

  private final DiskBounds bounds;
  private final boolean commits;
  private final LimitTally fsync;
  private final LimitTally commit;
  private final @Nullable WriteCounter writes;
  private final FewCommitsJudge headroom;
  private volatile @Nullable EarlyBurst burst;
  private boolean fewCommitsDecide;
  private Status rate = Status.UNKNOWN;

  /**
   * Follows a paced measurement. How many writes a second the disk makes durable is then left to
   * the {@link Burst} after it.
   *
   * @param commits whether the pattern has bbolt's commits
   */
  public EarlyEnd(DiskBounds bounds, boolean commits) {
    this(bounds, commits, null);
  }

  /**
   * @param commits whether the pattern has bbolt's commits
   * @param writes counts the writes if they are made back to back; null if they are paced
   */
  public EarlyEnd(DiskBounds bounds, boolean commits, @Nullable WriteCounter writes) {
    this.bounds = bounds;
    this.commits = commits;
    this.writes = writes;
    this.fsync = new LimitTally(bounds.walFsyncP99());
    this.commit = new LimitTally(bounds.backendCommitP99());
    this.headroom = new FewCommitsJudge(bounds);
  }

  /**
   * Lets few commits decide, on a disk that is far within its limits.
   *
   * @param burst showed that it is
   */
  public void allowFewCommits(EarlyBurst burst) {
    this.burst = burst;
  }

  /**
   * Returns the shortest time in which {@value #FEWEST} samples of each kind are taken,
   * nanoseconds; 0 if only the disk's speed limits it.
   *
   * @param writesPerSecond rate of arrival, 0 for as fast as they complete
   * @param commits whether the pattern has bbolt's commits
   */
  public static long samplesNanos(double writesPerSecond, boolean commits) {
    double slowest = writesPerSecond == 0 ? Double.POSITIVE_INFINITY : writesPerSecond;
    slowest = commits ? Math.min(slowest, COMMITS_PER_SECOND) : slowest;
    return (long) Math.ceil(FEWEST * 1e9 / slowest);
  }

  /** Adds a write that was made durable by a call that took this many nanoseconds. */
  public void durable(long fsyncNanos) {
    fsync.add(fsyncNanos);
    headroom.durable(fsyncNanos);
  }

  /** Adds a commit of bbolt that took this many nanoseconds. */
  public void commit(long nanos) {
    commit.add(nanos);
    headroom.commit(nanos);
  }

  /** How many neighbouring fdatasyncs count as one independent one, 1 or more. */
  public double fsyncAlike() {
    return fsync.alike();
  }

  /** How many neighbouring commits count as one independent one, 1 or more. */
  public double commitAlike() {
    return commit.alike();
  }

  /**
   * Looks at what was measured so far and returns whether the measurement may end.
   *
   * @param longestStallNanos the longest stall that etcd-probe did not cause itself, 0 if there is
   *     none
   * @param measuredNanos how long it has measured. No bound is called broken before {@link
   *     #LEAST_TO_FAIL_NANOS}, and no disk passes before {@link #LEAST_TO_PASS_NANOS}: neighbouring
   *     samples resemble each other, and a moment proves little however many they are
   */
  public boolean due(long longestStallNanos, long measuredNanos) {
    return due(longestStallNanos, measuredNanos, 0);
  }

  /**
   * The same after a warm-up in which a bound was already surely beyond its hard limit.
   *
   * @param brokenBeforeNanos how long that warm-up took, 0 if it was no such one. It counts as time
   *     for {@link #LEAST_TO_FAIL_NANOS}; its samples do not count
   */
  public boolean due(long longestStallNanos, long measuredNanos, long brokenBeforeNanos) {
    look(measuredNanos + brokenBeforeNanos >= LEAST_TO_FAIL_NANOS, measuredNanos);
    Map<Bound, Status> certain = certain();
    return longestStallNanos >= bounds.stall().hard()
        || certain.containsValue(Status.CRITICAL)
        || (certain.size() == bounds() && measuredNanos >= LEAST_TO_PASS_NANOS);
  }

  /**
   * Whether the disk may still pass, by the last look: no bound is certainly beyond its soft limit.
   *
   * @param longestStallNanos as for {@link #due}
   * @param burst how many writes a second a burst showed; null if none did
   */
  public synchronized boolean mayPass(long longestStallNanos, @Nullable SequentialIops burst) {
    return (burst == null || RateJudge.certain(burst, bounds.sequentialIops()) == Status.OK)
        && longestStallNanos < bounds.stall().soft()
        && !fsync.isBeyondSoft()
        && !commit.isBeyondSoft()
        && (rate == Status.OK || rate == Status.UNKNOWN);
  }

  /** How many bounds have to be decided. */
  private int bounds() {
    return 1 + (commits ? 1 : 0) + (writes == null ? 0 : 1);
  }

  /** Returns whether a latency is surely beyond its hard limit. */
  public boolean fails() {
    look(true, 0);
    return certain().containsValue(Status.CRITICAL);
  }

  /** What was certain at the last look: pass, warn or fail. A bound that was open is missing. */
  public synchronized Map<Bound, Status> certain() {
    Map<Bound, Status> certain = new EnumMap<>(Bound.class);
    certain.put(Bound.WAL_FSYNC_P99, fsync.certain());
    if (commits) {
      Status decided = commit.certain();
      certain.put(
          Bound.BACKEND_COMMIT_P99,
          decided == Status.UNKNOWN && fewCommitsDecide ? Status.OK : decided);
    }
    certain.put(Bound.SEQUENTIAL_IOPS, rate);
    certain.values().removeIf(status -> status == Status.UNKNOWN);
    return certain;
  }

  private void look(boolean blames, long measuredNanos) {
    fsync.look(blames);
    EarlyBurst shown = burst;
    commit.look(
        blames, shown == null ? EvidenceThresholds.OF_KEPT : EvidenceThresholds.OF_KEPT_BESIDE_FEW);
    boolean few = shown != null && headroom.decides(shown.commits(), measuredNanos);
    Status now =
        writes == null
            ? Status.UNKNOWN
            : RateJudge.certain(writes.rate(measuredNanos), bounds.sequentialIops());
    synchronized (this) {
      fewCommitsDecide = few;
      rate = blames || now == Status.OK ? now : Status.UNKNOWN;
    }
  }
}
