package io.etcdprobe.examples.bench.verdict;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.Burst;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskEvidence;
import io.etcdprobe.core.disk.DiskJudge;
import io.etcdprobe.core.disk.EarlyBurst;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.Verdict;
import io.etcdprobe.core.disk.WriteCounter;
import io.etcdprobe.core.disk.forecast.StallHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code disk} on a synthetic disk. There are 150 proposals a second; those that have
 * arrived form a batch. A commit of two fdatasyncs begins 100 ms after the last commit's end. Four
 * times a second the run checks whether it may end. A burst of writes back to back follows, unless
 * the warm-up had one that showed headroom.
 */
final class SyntheticRun {

  static final DiskBounds BOUNDS = DiskBounds.defaults(ElectionTiming.DEFAULT);

  private static final double SECOND = 1e9;
  private static final double BETWEEN = SECOND / 150;

  /** After this time {@code disk} goes on only while a disk may still pass. */
  private static final double ENOUGH = 50 * SECOND;

  private static final double SETTLED = 20 * SECOND;
  private static final double LOOK = SECOND / 4;
  private static final int WRITE_BYTES = 2_372;
  private static final double BETWEEN_COMMITS = SECOND / 10;

  private final SyntheticDisk disk;
  private final boolean judged;
  private EarlyEnd early = new EarlyEnd(BOUNDS, true);
  private Histogram fsync = LatencyRecorder.emptyHistogram();
  private Histogram commits = LatencyRecorder.emptyHistogram();
  private final List<Stall> stalls = new ArrayList<>();
  private long settledWrites;
  private double settledSum;
  private long longestStall;
  private double commitDue = BETWEEN_COMMITS;
  private double now;
  private double arrival;
  private double begin;
  private boolean decided;
  private @Nullable SequentialIops rate;

  /**
   * @param judged whether to compute a verdict, and not only shares
   */
  SyntheticRun(SyntheticDisk disk, boolean judged) {
    this.disk = disk;
    this.judged = judged;
  }

  /**
   * Warms up as {@code disk} does.
   *
   * @param earlyBurst whether there is an early burst if the disk is quick enough for it
   */
  void warmUp(boolean earlyBurst) {
    run(SECOND, false);
    EarlyBurst burst = new EarlyBurst(BOUNDS);
    boolean quick = false;
    if (earlyBurst && EarlyBurst.isWorthwhile(fsync, BOUNDS)) {
      long nanos = areQuick(burst) ? write(burst) : 0;
      quick = nanos > 0 && burst.writesAreQuick(nanos);
      now += burst.restNanos(nanos);
    } else {
      run(2 * SECOND, false);
    }
    arrival = now;
    commitDue = now + BETWEEN_COMMITS;
    early = new EarlyEnd(BOUNDS, true);
    if (quick) {
      early.allowFewCommits(burst);
    }
    forget();
  }

  private boolean areQuick(EarlyBurst burst) {
    while (burst.wantsCommits()) {
      long took = disk.commitNanos(now);
      now += took;
      burst.commit(took);
    }
    return burst.commitsAreQuick();
  }

  private long write(EarlyBurst burst) {
    double began = now;
    double look = LOOK;
    for (long bytes = 0;
        now - began < Burst.MOST_NANOS && bytes < EarlyBurst.MOST_BYTES;
        bytes += WRITE_BYTES) {
      long took = disk.fsyncNanos(now);
      now += took;
      burst.end().durable(took);
      burst.writes().add((long) (now - began), took);
      if (now - began >= look) {
        look = now - began + LOOK;
        if (burst.due((long) (now - began))) {
          break;
        }
      }
    }
    long nanos = (long) (now - began);
    rate = burst.rate(nanos);
    return nanos;
  }

  /** Begins the measured time anew. The disk remains as it is. */
  void forget() {
    fsync = LatencyRecorder.emptyHistogram();
    commits = LatencyRecorder.emptyHistogram();
    stalls.clear();
    longestStall = 0;
    begin = now;
  }

  /**
   * Measures until a moment, or until the verdict is certain.
   *
   * @param nanos longest measured time
   */
  void measure(double nanos) {
    run(begin + nanos, true);
  }

  /**
   * Runs, or continues to run.
   *
   * @param nanos until when
   * @param untilCertain whether the run ends as soon as the verdict is certain
   */
  void run(double nanos, boolean untilCertain) {
    double look = now + LOOK;
    while (now < nanos) {
      now = Math.max(now, arrival);
      commitsUntil(now);
      long took = disk.fsyncNanos(now);
      arrival = Math.max(arrival + BETWEEN, Math.floor(now / BETWEEN + 1) * BETWEEN);
      now += took;
      durable(took);
      if (untilCertain && now >= look) {
        look = now + LOOK;
        if (early.due(longestStall, (long) (now - begin))) {
          decided = true;
          return;
        }
        if (now - begin >= ENOUGH && !early.mayPass(longestStall, rate)) {
          return;
        }
      }
    }
  }

  private void durable(long took) {
    fsync.recordValue(Math.clamp(took, 1, LatencyRecorder.MAX_NANOS));
    if (now > SETTLED) {
      settledWrites++;
      settledSum += took - disk.waitedNanos();
    }
    if (judged) {
      early.durable(took);
    }
    if (took > ElectionTiming.DEFAULT.heartbeatNanos()) {
      longestStall = Math.max(longestStall, took);
      stalls.add(new Stall(Instant.EPOCH, took, Phase.WAL_FSYNC, StallOrigin.DISK));
    }
  }

  private void commitsUntil(double time) {
    while (commitDue <= time) {
      long took = disk.commitNanos(commitDue);
      commits.recordValue(Math.clamp(took, 1, LatencyRecorder.MAX_NANOS));
      if (judged) {
        early.commit(took);
      }
      commitDue += took + BETWEEN_COMMITS;
    }
  }

  /** The writes back to back after the run, until the verdict on the rate is certain. */
  private SequentialIops burst() {
    WriteCounter writes = new WriteCounter();
    double began = now;
    double least = LOOK;
    for (long bytes = 0;
        now - began < Burst.MOST_NANOS && bytes < Burst.MOST_BYTES;
        bytes += WRITE_BYTES) {
      long took = disk.fsyncNanos(now);
      now += took;
      long at = (long) (now - began);
      writes.add(at, took);
      if (at >= least) {
        least = at + LOOK;
        SequentialIops rate = writes.rate(at);
        if (Burst.isDecided(rate, BOUNDS.sequentialIops())) {
          return rate;
        }
      }
    }
    return writes.rate((long) (now - began));
  }

  /** The verdict that {@code disk} gives. */
  Verdict verdict() {
    long measured = (long) (now - begin);
    Map<Bound, Status> certain = decided ? early.certain() : Map.of();
    return DiskJudge.judge(
        new DiskEvidence(
            LatencyProfile.watched(fsync, 0, early.fsyncAlike()),
            LatencyProfile.watched(commits, 0, early.commitAlike()),
            true,
            certain.containsValue(Status.CRITICAL) ? null : rate != null ? rate : burst(),
            true,
            stalls,
            StallHistory.NONE,
            measured,
            List.of(),
            null,
            certain),
        BOUNDS,
        ElectionTiming.DEFAULT,
        3);
  }

  /** How long it took so far, nanoseconds. */
  double nanos() {
    return now;
  }

  /** The share of fdatasyncs that took this long or longer. */
  double fsyncShare(double nanos) {
    return share(fsync, nanos);
  }

  /** The share of commits that took this long or longer. */
  double commitShare(double nanos) {
    return share(commits, nanos);
  }

  private static double share(Histogram histogram, double nanos) {
    return nanos > histogram.getMaxValue()
        ? 0
        : (double) histogram.getCountBetweenValues((long) nanos, LatencyRecorder.MAX_NANOS)
            / histogram.getTotalCount();
  }

  /** Durable writes per second, one after the other, when a credit of fast ones is spent. */
  double writesPerSecond() {
    return Math.min(disk.cap(), settledWrites * SECOND / settledSum);
  }
}
