package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Judges how many durable writes the disk completes per second, one after the other, by the
 * confidence interval of what was measured so. Latencies of paced writes do not show it: below its
 * cap, a disk with a cap on writes is as quick as one without.
 */
final class RateJudge {

  private static final int FEW = 30;

  private RateJudge() {}

  /**
   * @param rate null if nothing was written back to back
   * @param certain what was certain while it was measured; inconclusive if nothing was, or nobody
   *     looked
   * @param heartbeatNanos the cluster's heartbeat interval: a longer write is reported
   */
  static Reason judge(
      @Nullable SequentialIops rate, Limits limits, Status certain, long heartbeatNanos) {
    if (rate == null || rate.writes() == 0) {
      return new Reason(
          Bound.SEQUENTIAL_IOPS,
          Status.UNKNOWN,
          "the run ended before it measured the write rate",
          new Reason.Decision(0, new Interval(0, Double.POSITIVE_INFINITY), limits, 0, 0, 0));
    }
    Status status = certain == Status.UNKNOWN ? status(rate, limits) : certain;
    Reason.Decision decision =
        new Reason.Decision(
            rate.perSecond(),
            rate.ci95(),
            limits,
            sure(status, rate, limits),
            rate.writes(),
            status == Status.UNKNOWN ? runLonger(rate, limits) : 0);
    return new Reason(
        Bound.SEQUENTIAL_IOPS, status, text(status, decision, rate, heartbeatNanos), decision);
  }

  /** A disk that let no write through hangs, which is judged as a stall. */
  private static Status status(SequentialIops rate, Limits limits) {
    if (rate.writes() == 0) {
      return Status.UNKNOWN;
    }
    if (rate.high() < limits.hard()) {
      return Status.CRITICAL;
    }
    if (rate.high() < limits.soft()) {
      return Status.WARNING;
    }
    return rate.low() >= limits.soft() ? Status.OK : Status.UNKNOWN;
  }

  /** The status that more writes will hardly change: a warning could still become a failure. */
  static Status certain(SequentialIops rate, Limits limits) {
    Status status = status(rate, limits);
    return status == Status.WARNING && rate.low() < limits.hard() ? Status.UNKNOWN : status;
  }

  private static double sure(Status status, SequentialIops rate, Limits limits) {
    double sure = rate.sure(status == Status.CRITICAL ? limits.hard() : limits.soft());
    return status == Status.UNKNOWN && rate.perSecond() < limits.soft() ? 1 - sure : sure;
  }

  /** How long a run would decide it: the interval narrows with the square root of the time. */
  private static long runLonger(SequentialIops rate, Limits limits) {
    double half = rate.high() - rate.perSecond();
    double least = Math.max(2 * Burst.MOST_NANOS, 2.0 * rate.nanos());
    if (!Double.isFinite(half) || rate.writes() < FEW) {
      return (long) least;
    }
    double distance = Math.max(Math.abs(limits.soft() - rate.perSecond()), 1e-3);
    double nanos = Math.max(least, Math.pow(half / distance, 2) * 4 / 3 * rate.nanos());
    return nanos > 24 * 3600e9 ? Reason.Decision.NEVER : (long) nanos;
  }

  private static String text(
      Status status, Reason.Decision decision, SequentialIops rate, long heartbeatNanos) {
    String soft = count(decision.limits().soft());
    SequentialIops.Faster faster = rate.faster();
    return count(decision.measured())
        + " sequential writes/s"
        + switch (status) {
          case OK, WARNING -> " (a busy cluster needs " + soft + ")";
          case CRITICAL -> " (etcd needs at least " + count(decision.limits().hard()) + ")";
          case UNKNOWN -> ", too uncertain to compare with the minimum of " + soft;
        }
        + (faster == null
            ? ""
            : ", down from "
                + count(faster.perSecond())
                + " in the first "
                + LatencyText.of(faster.nanos()))
        + (rate.longestNanos() > heartbeatNanos
            ? "; the slowest took " + LatencyText.of(rate.longestNanos())
            : "");
  }

  private static String count(double perSecond) {
    return String.format(Locale.ROOT, perSecond < 10 ? "%.1f" : "%.0f", perSecond);
  }
}
