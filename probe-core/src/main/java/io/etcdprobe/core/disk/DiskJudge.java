package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.forecast.Forecast;
import io.etcdprobe.core.disk.forecast.StallForecaster;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Judges a disk on each criterion and then combines the results into a verdict. The same
 * measurements always give the same verdict.
 */
public final class DiskJudge {

  /**
   * CPU throttling can raise a p99 only if etcd-probe is throttled for at least this fraction of
   * the time. The value is 1%, because the slowest 1% of the samples determine the p99.
   */
  public static final double THROTTLED = 0.01;

  private static final String FSYNC = "fsync";
  private static final String COMMIT = "database commit";

  private DiskJudge() {}

  /**
   * Compares the results of a disk test with the limits and returns the verdict. Stalls are
   * compared with the heartbeat interval and the election timeout.
   *
   * @param members the number of voting members, 1 to {@value ElectionLaw#MAX_MEMBERS}
   */
  public static DiskVerdict judge(
      DiskEvidence evidence, DiskBounds bounds, ElectionTiming timing, int members) {
    List<Reason> reasons = reasons(evidence, bounds, timing, members);
    Status status = Status.OK;
    for (Reason reason : reasons) {
      status = status.worse(reason.status());
    }
    reasons.sort(Ranked.by(Reason::status).reversed().thenComparingInt(DiskJudge::urgency));
    return new DiskVerdict(status, confidence(status, reasons), summary(status, reasons), reasons);
  }

  /**
   * Returns a forecast of the stalls in one day and their effects, based on the observed stalls.
   * Returns null if nothing was measured.
   *
   * @param members the number of voting members, 1 to {@value ElectionLaw#MAX_MEMBERS}
   */
  public static @Nullable Forecast forecast(
      DiskEvidence evidence, ElectionTiming timing, int members) {
    return evidence.history().exposureNanos() > 0
        ? StallForecaster.of(evidence.history(), timing, members)
        : null;
  }

  private static List<Reason> reasons(
      DiskEvidence evidence, DiskBounds bounds, ElectionTiming timing, int members) {
    long measured = evidence.measuredNanos();
    List<Reason> reasons = new ArrayList<>();
    if (evidence.ioError() != null) {
      reasons.add(new Reason(Bound.IO_ERROR, Status.CRITICAL, evidence.ioError(), null));
    }
    reasons.add(
        QuantileCheck.judge(
            Bound.WAL_FSYNC_P99,
            FSYNC,
            evidence.walFsync(),
            bounds.walFsyncP99(),
            measured,
            evidence.certain(Bound.WAL_FSYNC_P99)));
    if (evidence.commits()) {
      reasons.add(
          QuantileCheck.judge(
              Bound.BACKEND_COMMIT_P99,
              COMMIT,
              evidence.backendCommit(),
              bounds.backendCommitP99(),
              measured,
              evidence.certain(Bound.BACKEND_COMMIT_P99)));
    }
    if (evidence.judgesWrites()) {
      reasons.add(
          RateCheck.judge(
              evidence.writes(),
              bounds.sequentialIops(),
              evidence.certain(Bound.SEQUENTIAL_IOPS),
              timing.heartbeatNanos()));
    }
    reasons.replaceAll(reason -> unlessThrottled(reason, evidence));
    Reason stalls = StallCheck.judge(evidence, bounds.stall(), timing, members);
    if (stalls.status() == Status.CRITICAL) {
      reasons.replaceAll(reason -> byMedian(reason, evidence));
    }
    reasons.add(stalls);
    for (String warning : evidence.targetWarnings()) {
      reasons.add(new Reason(Bound.TARGET, Status.WARNING, warning, null));
    }
    return reasons;
  }

  /**
   * Changes a warning or a failure to UNKNOWN if the disk may not be at fault. This is the case
   * when CPU throttling of etcd-probe could explain the result.
   */
  private static Reason unlessThrottled(Reason reason, DiskEvidence evidence) {
    Reason.Decision decision = reason.decision();
    double throttledFraction = evidence.throttled().getOrDefault(reason.bound(), 0.0);
    if (throttledFraction < THROTTLED
        || decision == null
        || decision.samples() == 0
        || reason.status() == Status.OK
        || isBadAnyway(reason, decision, throttledFraction, evidence)) {
      return reason;
    }
    return new Reason(
        reason.bound(),
        Status.UNKNOWN,
        "a CPU limit paused etcd-probe up to "
            + Math.round(100 * throttledFraction)
            + "% of the time, so the result may not be the disk's: "
            + reason.text(),
        new Reason.Decision(
            decision.measured(), decision.ci95(), decision.limits(), 0, decision.samples(), 0));
  }

  /**
   * Returns whether a metric violates its limit regardless of CPU throttling. To decide this, it
   * subtracts all the time that etcd-probe was throttled.
   */
  private static boolean isBadAnyway(
      Reason reason, Reason.Decision decision, double throttledFraction, DiskEvidence evidence) {
    if (reason.status() == Status.UNKNOWN) {
      return false;
    }
    Limits limits = decision.limits();
    double limit = reason.status() == Status.CRITICAL ? limits.hard() : limits.soft();
    double lostNanos = throttledFraction * evidence.measuredNanos();
    return switch (reason.bound()) {
      case WAL_FSYNC_P99 -> excessNanos(evidence.walFsync(), limit) > lostNanos;
      case BACKEND_COMMIT_P99 -> excessNanos(evidence.backendCommit(), limit) > lostNanos;
      case SEQUENTIAL_IOPS -> decision.high() < limit * (1 - throttledFraction);
      case STALL, IO_ERROR, TARGET -> false;
    };
  }

  /**
   * Estimates how much faster all operations together would have to be for their p99 to meet the
   * limit, in nanoseconds. The true value is at least this large.
   *
   * <p>50% of the operations took at least the median, but only 1% may exceed the limit. So 49% of
   * the operations must each save at least the median minus the limit. These savings add up because
   * the operations run one after another.
   */
  private static double excessNanos(LatencyProfile profile, double limit) {
    return (0.5 - 0.01) * profile.count() * (profile.quantileNanos(0.5) - limit);
  }

  /**
   * Returns the sort order of a problem. I/O errors come first, then stalls, then all other
   * problems.
   */
  private static int urgency(Reason reason) {
    if (!reason.status().atLeast(Status.WARNING)) {
      return 0;
    }
    return switch (reason.bound()) {
      case IO_ERROR -> 0;
      case STALL -> 1;
      case WAL_FSYNC_P99, BACKEND_COMMIT_P99, SEQUENTIAL_IOPS, TARGET -> 2;
    };
  }

  private static double confidence(Status status, List<Reason> reasons) {
    double least = 1;
    double greatest = 0;
    for (Reason reason : reasons) {
      double sure = reason.decision() == null ? 1 : reason.decision().confidence();
      // A pass does not rest on the commits.
      if (reason.status() == status
          && (status != Status.OK || reason.bound() != Bound.BACKEND_COMMIT_P99)) {
        least = Math.min(least, sure);
        greatest = Math.max(greatest, sure);
      }
    }
    return switch (status) {
      case OK, UNKNOWN -> least;
      case WARNING, CRITICAL -> greatest;
    };
  }

  /**
   * Changes an UNKNOWN p99 to CRITICAL if even the median reaches the hard limit. This is needed
   * for a very slow disk. A critical stall ends its run early, when there are still too few samples
   * for a confidence interval. The overall verdict does not change, because the stall has already
   * made it critical.
   */
  private static Reason byMedian(Reason reason, DiskEvidence evidence) {
    Reason.Decision decision = reason.decision();
    boolean fsync = reason.bound() == Bound.WAL_FSYNC_P99;
    LatencyProfile profile = fsync ? evidence.walFsync() : evidence.backendCommit();
    if (decision == null
        || reason.status() != Status.UNKNOWN
        || !(fsync || reason.bound() == Bound.BACKEND_COMMIT_P99)
        || evidence.throttled().getOrDefault(reason.bound(), 0.0) >= THROTTLED
        || profile.count() < 2
        || profile.quantileNanos(0.5) < decision.limits().hard()) {
      return reason;
    }
    return new Reason(
        reason.bound(),
        Status.CRITICAL,
        QuantileCheck.text(fsync ? FSYNC : COMMIT, Status.CRITICAL, decision, profile),
        new Reason.Decision(
            decision.measured(), decision.ci95(), decision.limits(), 0, decision.samples(), 0));
  }

  private static String summary(Status status, List<Reason> reasons) {
    Reason first = reasons.getFirst();
    if (status == Status.OK) {
      return "disk is fast enough for etcd: " + first.text();
    }
    if (status == Status.UNKNOWN || !first.slow()) {
      return first.text();
    }
    return (status == Status.CRITICAL ? "disk is too slow for etcd: " : "disk is slow: ")
        + first.text();
  }
}
