package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.QuantileInterval;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stat.Autocorrelation;
import io.etcdprobe.core.common.stat.ShareEvidence;
import java.util.Arrays;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Decides from few commits that their p99 is within its limit, on a disk that is far within all of
 * its limits. An {@link EarlyBurst} has to show first that it is. One commit that reached the limit
 * shows that it is not.
 *
 * <p>Three things have to hold at once:
 *
 * <ul>
 *   <li>Few of the commits at etcd's pace take an eighth of the limit. Long commits get rarer at
 *       least as fast as they get longer: if 1 % took the limit, 8 % would take an eighth of it.
 *       Some 60 commits exclude that. The same with a quarter takes some 160.
 *   <li>Where a disk is quick, and then slow for a moment, this is not so. Such moments show in the
 *       fdatasyncs of the log, of which there are many more. They have to be within their limit by
 *       a factor, and slow for {@link #SLOW_TIME} of the time at most.
 *   <li>Some disks may be slow at commits only. So the p99 of the commits back to back, as much
 *       longer as commits at etcd's pace are at the median, has to be within the limit. Both
 *       fdatasyncs of a commit may take the log's p99 besides, as what delays writes now and then
 *       is rare back to back.
 * </ul>
 *
 * <p>Adding allocates nothing. Any thread may call it.
 */
final class FewCommitsJudge {

  /**
   * A bound with headroom is within its limit by this factor. A run of some seconds cannot see that
   * a disk gets slower within minutes.
   */
  static final double FACTOR = 1.5;

  /** Largest part of the time in which an fdatasync would take longer than it should. */
  private static final double SLOW_TIME = 0.005;

  /** Most commits that are kept. With more of them the usual test decides. */
  private static final int MOST = 512;

  private static final ShareEvidence P99 = new ShareEvidence(0.01);

  /** A limit that is so many times smaller, and the probability of a wrong pass by it. */
  private record Part(int times, double error) {

    ShareEvidence test() {
      return new ShareEvidence(0.01 * times);
    }
  }

  private static final List<Part> PARTS = List.of(new Part(8, 0.008), new Part(4, 0.002));

  /** Probability of a wrong pass by few commits. */
  static final double ERROR = 0.01;

  private final Limits fsyncLimits;
  private final LimitTally fsync;
  private final Histogram fsyncNanos = LatencyRecorder.emptyHistogram();
  private final double commitLimit;
  private final long[] commits = new long[MOST];
  private int number;
  private boolean reached;
  private double slowNanos;

  FewCommitsJudge(DiskBounds bounds) {
    this.fsyncLimits = demanded(bounds).walFsyncP99();
    this.fsync = new LimitTally(fsyncLimits);
    this.commitLimit = bounds.backendCommitP99().soft();
  }

  /** The same bounds with stricter soft limits. */
  static DiskBounds demanded(DiskBounds bounds) {
    Limits fsync = bounds.walFsyncP99();
    Limits rate = bounds.sequentialIops();
    return new DiskBounds(
        new Limits(fsync.soft() / FACTOR, fsync.hard()),
        bounds.backendCommitP99(),
        new Limits(rate.soft() * FACTOR, rate.hard()),
        bounds.stall());
  }

  /** Adds an fdatasync of the log. */
  void durable(long nanos) {
    fsync.add(nanos);
    synchronized (this) {
      fsyncNanos.recordValue(Math.clamp(nanos, 1, LatencyRecorder.MAX_NANOS));
      slowNanos += Math.max(0, nanos - fsyncLimits.soft());
    }
  }

  /** Adds a commit at etcd's pace. */
  synchronized void commit(long nanos) {
    reached |= nanos >= commitLimit;
    if (number < MOST) {
      commits[number++] = nanos;
    }
  }

  /**
   * Whether the p99 of the commits is certainly within its soft limit.
   *
   * @param backToBack how long commits back to back took, nanoseconds
   * @param measuredNanos how long it has measured
   */
  boolean decides(long[] backToBack, long measuredNanos) {
    long[] paced;
    long fsyncP99;
    synchronized (this) {
      if (reached || number == 0 || number == MOST || slowNanos > SLOW_TIME * measuredNanos) {
        return false;
      }
      paced = Arrays.copyOf(commits, number);
      fsyncP99 = fsyncNanos.getValueAtPercentile(99);
    }
    fsync.look(false);
    double slower = Math.max(1, median(paced) / median(backToBack));
    return fsync.certain() == Status.OK
        && PARTS.stream()
            .anyMatch(part ->
                below(paced, commitLimit / part.times, part.test()) >= -Math.log(part.error))
        && below(backToBack, (commitLimit / FACTOR - 2 * fsyncP99) / slower, P99)
            >= -Math.log(ERROR);
  }

  /**
   * The evidence of few commits that their p99 is below a limit, on {@link ShareEvidence}'s scale.
   */
  static double evidence(LatencyProfile commits, double limit) {
    double most = 0;
    for (Part part : PARTS) {
      double reached = commits.countAtLeast((long) (limit / part.times)) / commits.alike();
      most = Math.max(most, part.test().below(reached, commits.count() / commits.alike()));
    }
    return most;
  }

  /** The upper end of the 95 % interval of p99 that few commits give, nanoseconds. */
  static double p99Below(LatencyProfile commits) {
    double least = Double.POSITIVE_INFINITY;
    for (Part part : PARTS) {
      QuantileInterval shorter =
          QuantileInterval.atAnyTime(commits.histogram(), 1 - 0.01 * part.times, commits.alike());
      least = Math.min(least, part.times * shorter.ends().high());
    }
    return least;
  }

  private static double below(long[] commits, double limit, ShareEvidence test) {
    Autocorrelation together = new Autocorrelation();
    int reached = 0;
    for (long nanos : commits) {
      reached += nanos >= limit ? 1 : 0;
      together.add(nanos >= limit ? 1 : 0);
    }
    double alike = together.time();
    return test.below(reached / alike, commits.length / alike);
  }

  private static double median(long[] nanos) {
    long[] sorted = nanos.clone();
    Arrays.sort(sorted);
    return Math.max(1, sorted[sorted.length / 2]);
  }
}
