package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.QuantileInterval;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stat.Autocorrelation;
import io.etcdprobe.core.common.stat.ShareEvidence;

/**
 * Counts the latencies that reach the soft and the hard limit, so that the p99 can be judged at any
 * time. This class is thread-safe, and adding a sample does not allocate.
 */
final class LimitTally {

  private static final ShareEvidence P99 = new ShareEvidence(0.01);
  private static final double WITHIN_LIMIT = -Math.log(QuantileInterval.ERROR_ABOVE);
  private static final double ABOVE_LIMIT = -Math.log(QuantileInterval.ERROR_BELOW);

  private final Limits limits;
  private final Autocorrelation soft = new Autocorrelation();
  private final Autocorrelation hard = new Autocorrelation();
  private long samples;
  private long reachedSoft;
  private long reachedHard;

  // The results of the last check of the samples: whether the p99 is known to be within, or above,
  // the soft limit and the hard limit.
  private boolean withinSoft;
  private boolean withinHard;
  private boolean beyondSoft;
  private boolean beyondHard;

  LimitTally(Limits limits) {
    this.limits = limits;
  }

  /**
   * Adds a latency.
   *
   * @param nanos 0 or more
   */
  synchronized void add(long nanos) {
    boolean reachesSoft = nanos >= limits.soft();
    boolean reachesHard = nanos >= limits.hard();
    samples++;
    reachedSoft += reachesSoft ? 1 : 0;
    reachedHard += reachesHard ? 1 : 0;
    soft.add(reachesSoft ? 1 : 0);
    hard.add(reachesHard ? 1 : 0);
  }

  /**
   * Returns how many consecutive samples count as one independent sample, 1 or more. Slow samples
   * that come in a group carry less information than separate slow samples.
   */
  synchronized double alike() {
    return Math.max(soft.time(), hard.time());
  }

  /**
   * Checks the samples so far to find out whether the p99 is within or above each latency limit.
   * The new result replaces earlier results, because a disk that was fast may slow down.
   *
   * @param canFail whether the result may be that the p99 is above a limit. If false, the p99 can
   *     only be found to be within a limit
   */
  void look(boolean canFail) {
    double n;
    double atSoft;
    double atHard;
    synchronized (this) {
      double alike = alike();
      n = samples / alike;
      atSoft = reachedSoft / alike;
      atHard = reachedHard / alike;
    }
    boolean isWithinSoft = P99.below(atSoft, n) >= WITHIN_LIMIT;
    boolean isWithinHard = P99.below(atHard, n) >= WITHIN_LIMIT;
    boolean isBeyondSoft = canFail && P99.above(atSoft, n) >= ABOVE_LIMIT;
    boolean isBeyondHard = canFail && P99.above(atHard, n) >= ABOVE_LIMIT;
    synchronized (this) {
      withinSoft = isWithinSoft;
      withinHard = isWithinHard;
      beyondSoft = isBeyondSoft;
      beyondHard = isBeyondHard;
    }
  }

  /**
   * Returns the status if only a failure needs proof. A limit is met once there are enough samples,
   * and at most one in 200 have reached it.
   */
  synchronized Status asSeen(int leastSamples) {
    if (beyondHard
        || samples < leastSamples
        || 200 * (beyondSoft ? reachedHard : reachedSoft) > samples) {
      return certain();
    }
    return beyondSoft ? Status.WARNING : Status.OK;
  }

  synchronized long samples() {
    return samples;
  }

  /** Returns whether the last evaluation concluded that the p99 is above the soft limit. */
  synchronized boolean isBeyondSoft() {
    return beyondSoft || beyondHard;
  }

  /**
   * Returns the status of the p99 from the last check of the samples. Returns UNKNOWN if more
   * samples could change the status.
   */
  synchronized Status certain() {
    if (beyondHard) {
      return Status.CRITICAL;
    }
    if (beyondSoft) {
      return withinHard ? Status.WARNING : Status.UNKNOWN;
    }
    return withinSoft ? Status.OK : Status.UNKNOWN;
  }
}
