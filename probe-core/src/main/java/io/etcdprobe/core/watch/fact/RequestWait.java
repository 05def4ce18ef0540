package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures how long a member has kept the probe's test requests waiting. The member's other clients
 * wait just as long. A member that refuses connections causes no wait, because clients immediately
 * try another member.
 */
public final class RequestWait {

  /**
   * The longest delay until the probe notices that requests are waiting. It takes up to 1s until
   * the next test write, and up to 1s more until the next evaluation.
   */
  private static final long UNSEEN_NANOS = 2 * Lookback.SECOND;

  /**
   * A tolerance that is subtracted from the wait thresholds. A check may be scheduled for the exact
   * moment when a wait reaches a threshold. Without the tolerance, that check could measure a
   * slightly shorter wait and report nothing.
   */
  private static final long JITTER_NANOS = Lookback.SECOND / 10;

  /**
   * A request that waits this long is critical. Kubernetes controllers lose their leases if their
   * requests wait too long. With this value, the finding appears after half of that time.
   */
  private static final long CRITICAL_NANOS =
      ClientDeadlines.RENEWAL_NANOS - UNSEEN_NANOS - JITTER_NANOS;

  /** The threshold for a warning. The Kubernetes objective for p99 write latency is one second. */
  private static final long WARNING_NANOS = Lookback.SECOND - JITTER_NANOS;

  private RequestWait() {}

  /**
   * Returns the severity of an ongoing wait, or {@code INFO} if there is no wait or only a short
   * one.
   */
  public static Severity severity(long nanos) {
    return nanos >= CRITICAL_NANOS
        ? Severity.CRITICAL
        : nanos >= WARNING_NANOS ? Severity.WARNING : Severity.INFO;
  }

  /**
   * Returns the severity of the wait through a member. One that keeps applying entries is slow and
   * does not hang, so its wait is critical only once a lease renewal would fail.
   */
  public static Severity severity(MemberFacts member, long now) {
    long nanos = member.waitNanos();
    boolean applies =
        Lookback.responses(member.member().raft(), now, Math.min(nanos, CRITICAL_NANOS)).stream()
                .map(RaftReading::applied)
                .distinct()
                .count()
            > 1;
    return applies
            && nanos >= CRITICAL_NANOS
            && nanos < ClientDeadlines.RENEWAL_NANOS - JITTER_NANOS
        ? Severity.WARNING
        : severity(nanos);
  }

  /**
   * Returns the requests that fail for a client that waits for a given time (decision 0090).
   *
   * <p>A timeout of the probe is not enough, because a late response still replaces it. Timeouts in
   * a row count once the first of them has had no response for the whole time.
   */
  public static List<ReadResult<Long>> failed(
      List<ReadResult<Long>> results, long now, long limitNanos) {
    List<ReadResult<Long>> failed = new ArrayList<>();
    boolean overdue = false;
    for (ReadResult<Long> each : results) {
      ReadError error = each.error();
      overdue = error != null && (overdue || now - each.startNanos() >= limitNanos);
      if (overdue
          || each.nanos() >= limitNanos
          || (error != null && error.kind() != ReadError.Kind.TIMEOUT)) {
        failed.add(each);
      }
    }
    return failed;
  }

  /**
   * Returns how long the latest requests of one kind have been open in nanoseconds, if they have
   * timed out in the probe but can still succeed. Otherwise, it returns 0.
   */
  public static long stillOpen(
      List<ReadResult<Long>> results, MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    long limit = ClientDeadlines.requestNanos(cluster.timing(member));
    int unanswered = Lookback.failures(results);
    List<ReadResult<Long>> latest = results.subList(results.size() - unanswered, results.size());
    return latest.isEmpty() || !failed(latest, now, limit).isEmpty()
        ? 0
        : now - latest.getFirst().startNanos();
  }

  /**
   * Returns how long test writes or linearizable reads through a member have been waiting, in
   * nanoseconds. Returns 0 if the probe itself was delayed. Also returns 0 for a learner, because a
   * learner does not serve these requests.
   */
  static long nanos(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    MemberWindow.CanaryResults canary = member.canary();
    long nanos =
        Math.max(
            nanos(canary.puts(), canary.putWaitingNanos(), now),
            nanos(canary.linearizable(), canary.linearizableWaitingNanos(), now));
    // The first requests also wait for the probe's own start, until one of any kind succeeds.
    nanos =
        Math.min(
            nanos,
            Stream.of(member.status(), canary.serializable(), canary.linearizable(), canary.puts())
                .flatMap(results -> results.stream().filter(ReadResult::ok).limit(1))
                .mapToLong(first -> now - first.endNanos())
                .max()
                .orElse(Math.max(0, nanos - Thresholds.SETTLING_NANOS)));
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

  /**
   * Returns the longest wait through each member in the last minute, in nanoseconds by name. A wait
   * goes on across timeouts until a request succeeds. Members without a measured wait are left out.
   */
  public static Map<String, Long> longest(Facts facts) {
    Map<String, Long> all = new HashMap<>();
    long now = facts.window().nowNanos();
    for (MemberWindow member : facts.window().members()) {
      long ended =
          Math.max(
              longest(member.canary().puts(), now), longest(member.canary().linearizable(), now));
      all.put(member.name(), Math.max(ended, facts.of(member).waitNanos()));
    }
    all.values().removeIf(nanos -> nanos == 0);
    return all;
  }

  private static long longest(List<ReadResult<Long>> results, long now) {
    long longest = 0;
    long waited = 0;
    for (ReadResult<Long> each : Lookback.within(results, now, Thresholds.LONG_WINDOW_NANOS)) {
      longest = each.ok() || waited(each) ? Math.max(longest, waited + each.nanos()) : longest;
      waited = waited(each) ? waited + each.nanos() : 0;
    }
    return longest;
  }

  /** Returns whether the request timed out, or the member could not get it committed. */
  public static boolean waited(ReadResult<Long> result) {
    ReadError error = result.error();
    return error != null
        && (error.kind() == ReadError.Kind.TIMEOUT || error.kind() == ReadError.Kind.UNAVAILABLE);
  }
}
