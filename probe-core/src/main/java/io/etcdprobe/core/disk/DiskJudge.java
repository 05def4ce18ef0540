package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.forecast.Forecast;
import io.etcdprobe.core.disk.forecast.StallForecaster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Judges a disk: first every bound by itself, then the verdict. Pure: equal evidence gives an equal
 * verdict.
 */
public final class DiskJudge {

  /** From here on throttling can raise a p99, which one in a hundred samples reaches. */
  public static final double THROTTLED = 0.01;

  private DiskJudge() {}

  /**
   * Judges the evidence by the bounds. Stalls are judged in the units of the timing.
   *
   * @param members voting members of the cluster, 1 to {@value ElectionLaw#MOST_MEMBERS}
   */
  public static Verdict judge(
      DiskEvidence evidence, DiskBounds bounds, ElectionTiming timing, int members) {
    List<Reason> reasons = reasons(evidence, bounds, timing, members);
    Status status = Status.PASS;
    for (Reason reason : reasons) {
      status = status.worse(reason.status());
    }
    reasons.sort(
        Comparator.comparing(Reason::status).reversed().thenComparingInt(DiskJudge::urgency));
    return new Verdict(
        status, confidence(status, reasons), summary(status, reasons, evidence, bounds), reasons);
  }

  /**
   * What the stalls mean for a day; null if nothing was measured.
   *
   * @param members voting members of the cluster, 1 to {@value ElectionLaw#MOST_MEMBERS}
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
      reasons.add(
          new Reason(
              Bound.IO_ERROR,
              Status.FAIL,
              evidence.ioError() + ": etcd ends itself on such an error; replace the disk",
              null));
    }
    reasons.add(
        QuantileJudge.judge(
            Bound.WAL_FSYNC_P99,
            "fdatasync",
            evidence.walFsync(),
            bounds.walFsyncP99(),
            measured,
            evidence.certain(Bound.WAL_FSYNC_P99)));
    if (evidence.commits()) {
      reasons.add(
          QuantileJudge.judge(
              Bound.BACKEND_COMMIT_P99,
              "bbolt commit",
              evidence.backendCommit(),
              bounds.backendCommitP99(),
              measured,
              evidence.certain(Bound.BACKEND_COMMIT_P99)));
    }
    if (evidence.judgesWrites()) {
      reasons.add(
          RateJudge.judge(
              evidence.writes(),
              bounds.sequentialIops(),
              evidence.certain(Bound.SEQUENTIAL_IOPS),
              timing.heartbeatNanos()));
    }
    reasons.replaceAll(reason -> unlessThrottled(reason, evidence));
    reasons.add(StallJudge.judge(evidence, bounds.stall(), timing, members));
    for (String warning : evidence.targetWarnings()) {
      reasons.add(new Reason(Bound.TARGET, Status.WARN, warning, null));
    }
    return reasons;
  }

  /** A figure that is bad is no evidence against the disk if etcd-probe stood still itself. */
  private static Reason unlessThrottled(Reason reason, DiskEvidence evidence) {
    Reason.Decision decision = reason.decision();
    double part = evidence.throttled().getOrDefault(reason.bound(), 0.0);
    if (part < THROTTLED
        || decision == null
        || decision.samples() == 0
        || reason.status() == Status.PASS
        || isBadAnyway(reason, decision, part, evidence)) {
      return reason;
    }
    return new Reason(
        reason.bound(),
        Status.INCONCLUSIVE,
        reason.text()
            + "; but for up to "
            + Math.round(100 * part)
            + "% of the time etcd-probe stood still, as its control group had no processor time"
            + " left: raise that limit (cpu.max, a container's CPU limit) and measure again",
        new Reason.Decision(
            decision.measured(), decision.ci95(), decision.limits(), 0, decision.samples(), 0));
  }

  /** Whether a figure is certainly bad even if the disk is to blame for none of the lost time. */
  private static boolean isBadAnyway(
      Reason reason, Reason.Decision decision, double part, DiskEvidence evidence) {
    if (reason.status() == Status.INCONCLUSIVE) {
      return false;
    }
    Limits limits = decision.limits();
    double limit = reason.status() == Status.FAIL ? limits.hard() : limits.soft();
    double lostNanos = part * evidence.measuredNanos();
    return switch (reason.bound()) {
      case WAL_FSYNC_P99 -> excessNanos(evidence.walFsync(), limit) > lostNanos;
      case BACKEND_COMMIT_P99 -> excessNanos(evidence.backendCommit(), limit) > lostNanos;
      case SEQUENTIAL_IOPS -> decision.high() < limit * (1 - part);
      case STALL, IO_ERROR, TARGET -> false;
    };
  }

  /**
   * How much time at least would have to be taken off, nanoseconds, before all but one in a hundred
   * are within a limit. They come one after the other, and half of them took the median or more.
   */
  private static double excessNanos(LatencyProfile profile, double limit) {
    return (0.5 - 0.01) * profile.count() * (profile.quantileNanos(0.5) - limit);
  }

  /**
   * The order of bad news, the most costly first: an error, then a stall, then what is only slow.
   */
  private static int urgency(Reason reason) {
    if (reason.status().compareTo(Status.WARN) < 0) {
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
      if (reason.status() == status) {
        least = Math.min(least, sure);
        greatest = Math.max(greatest, sure);
      }
    }
    return switch (status) {
      case PASS, INCONCLUSIVE -> least;
      case WARN, FAIL -> greatest;
    };
  }

  private static String summary(
      Status status, List<Reason> reasons, DiskEvidence evidence, DiskBounds bounds) {
    if (status != Status.PASS) {
      String first = reasons.getFirst().text();
      long more = reasons.stream().filter(reason -> reason.status() == status).count() - 1;
      return first + (more == 0 ? "" : ", and " + more + " more");
    }
    double p99 = evidence.walFsync().quantileNanos(0.99);
    double times = bounds.walFsyncP99().soft() / Math.max(1, p99);
    return "etcd will see an fdatasync p99 of "
        + LatencyText.of(p99)
        + " here, "
        + String.format(Locale.ROOT, times < 10 ? "%.1f" : "%.0f", times)
        + " times below the bound of "
        + LatencyText.of(bounds.walFsyncP99().soft())
        + (evidence.stalls().isEmpty()
            ? ", and it was not stalled once in "
            : ", and no stall of the disk or the host reached the limit of "
                + LatencyText.of(bounds.stall().soft())
                + " in ")
        + LatencyText.of(evidence.measuredNanos())
        + (evidence.judgesWrites() ? "" : "; a cap on writes would not show without the burst");
  }
}
