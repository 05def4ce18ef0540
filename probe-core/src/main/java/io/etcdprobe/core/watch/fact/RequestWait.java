package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;

/**
 * Measures how long a member has kept the test requests waiting, as it does with those of its other
 * clients. A member that refuses connections keeps nobody waiting, because clients move on at once.
 */
public final class RequestWait {

  /**
   * A wait is seen up to two seconds late: one until the next test write, one until it is judged.
   */
  private static final long UNSEEN_NANOS = 2 * Lookback.SECOND;

  /** An evaluation that is due at a limit may measure slightly less than the limit. */
  private static final long JITTER_NANOS = Lookback.SECOND / 10;

  /** The wait that is critical, so that it is reported halfway to the loss of a lease. */
  private static final long CRITICAL_NANOS =
      ClientDeadlines.LEASE_NANOS / 2 - UNSEEN_NANOS - JITTER_NANOS;

  /** The wait that is a warning. Kubernetes' objective for the p99 of its writes is one second. */
  private static final long WARNING_NANOS = Lookback.SECOND - JITTER_NANOS;

  private RequestWait() {}

  /**
   * Returns the severity of a wait that is still going on; {@code INFO} for a short one or none.
   */
  public static Severity severity(long nanos) {
    return nanos >= CRITICAL_NANOS
        ? Severity.CRITICAL
        : nanos >= WARNING_NANOS ? Severity.WARNING : Severity.INFO;
  }

  /**
   * Returns for how long no test write, or no linearizable read, has succeeded through a member, in
   * nanoseconds. It is 0 for a learner, which serves neither, and if the probe itself was late.
   */
  static long nanos(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    MemberWindow.CanaryResults canary = member.canary();
    long nanos =
        Math.max(
            nanos(canary.puts(), canary.putWaitingNanos(), now),
            nanos(canary.linearizable(), canary.linearizableWaitingNanos(), now));
    return member.learner() || ProbeLateness.of(cluster).explains(now - nanos, now, nanos)
        ? 0
        : nanos;
  }

  private static long nanos(List<ReadResult<Long>> results, long inProgressNanos, long now) {
    long failing = 0;
    if (!results.isEmpty() && now - results.getLast().endNanos() <= Thresholds.FRESH_NANOS) {
      for (int i = results.size() - 1; i >= 0 && waited(results.get(i)); i--) {
        failing = results.getLast().endNanos() - results.get(i).startNanos();
      }
    }
    return failing + inProgressNanos;
  }

  /** Returns whether the request timed out, or the member could not get it committed. */
  private static boolean waited(ReadResult<Long> result) {
    ReadError error = result.error();
    return error != null
        && (error.kind() == ReadError.Kind.TIMEOUT || error.kind() == ReadError.Kind.UNAVAILABLE);
  }
}
