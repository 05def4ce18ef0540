package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.canstop.MemberAvailability.Impairment;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds what slows a member down. Also determines whether writes would fail if that member were
 * needed for the quorum.
 *
 * <p>A leader steps down if a quorum does not respond within an election timeout (Raft's
 * CheckQuorum). A follower cannot respond while it waits for an fdatasync. So the limits for a
 * member's delays are fractions of the election timeout.
 *
 * <p>This class compares the measurements with these limits itself, because the diagnosis rules
 * take longer to report a problem.
 */
final class Impairments {

  /** The causes that can prevent a member from keeping up with the leader. */
  private static final Set<Cause> IMPAIRING =
      EnumSet.of(
          Cause.DISK_SLOW,
          Cause.DISK_STALL,
          Cause.DISK_FULL,
          Cause.CPU_STARVED,
          Cause.UNRESPONSIVE,
          Cause.NETWORK_SLOW,
          Cause.NETWORK_LOSS,
          Cause.NETWORK_MTU,
          Cause.SLOW_REQUESTS,
          Cause.RAFT_STUCK,
          Cause.CLIENT_LOAD,
          Cause.APPLY_BACKLOG,
          Cause.OPEN_FILES,
          Cause.OVERLOAD);

  private static final long FSYNC_WINDOW_NANOS = 30 * Lookback.SECOND;
  private static final long LAG_WINDOW_NANOS = 8 * Lookback.SECOND;

  private Impairments() {}

  /**
   * Returns the worst problem that slows a member down, such as a slow fdatasync or lagging behind
   * the leader. Returns null if none is known.
   *
   * @param member the data that the probe has read from the member; null if the member is not
   *     watched
   * @param findings the findings, most severe first
   */
  static @Nullable Impairment of(
      String id, @Nullable MemberWindow member, ClusterWindow cluster, List<Finding> findings) {
    String severe = member == null ? null : slowFsync(member, cluster);
    severe = severe != null ? severe : lag(id, cluster);
    severe = severe != null || member == null ? severe : slowRequests(member, cluster);
    if (severe != null) {
      return new Impairment(severe, true);
    }
    return findings.stream()
        .filter(finding -> member != null && finding.member().equals(member.name()))
        .filter(finding -> finding.severity() != Severity.INFO)
        .filter(finding -> IMPAIRING.contains(finding.cause()))
        .findFirst()
        .map(found -> new Impairment(found.cause().text(), found.severity() == Severity.CRITICAL))
        .orElse(null);
  }

  /**
   * Returns a description of a recent fdatasync that took at least half the election timeout, or
   * null if there is none. Half is already too long, because a follower's response to the leader
   * can wait for two fdatasyncs: the current one and the next one.
   */
  private static @Nullable String slowFsync(MemberWindow member, ClusterWindow cluster) {
    double limit = cluster.timing(member).election().toNanos() / 2e9;
    long now = cluster.nowNanos();
    double slowest =
        Lookback.slowSteps(member, EtcdMetric.WAL_FSYNC, now, FSYNC_WINDOW_NANOS, limit).stream()
            .mapToDouble(step -> Lookback.slowest(member, EtcdMetric.WAL_FSYNC, now, step))
            .max()
            .orElse(0);
    return slowest >= limit ? "fsync took " + ValueText.seconds(slowest) : null;
  }

  /**
   * Returns a description of a follower's lag if the lag could make the leader lose its leadership.
   * Otherwise returns null.
   *
   * <p>The lag comes from the leader, which tracks the progress of each follower. This data shows
   * every delay, whatever its cause. It also covers members that the probe cannot reach.
   */
  private static @Nullable String lag(String id, ClusterWindow cluster) {
    MemberWindow leader = cluster.leader().orElse(null);
    if (leader == null || leader.id().equals(id)) {
      return null;
    }
    List<ReadResult<RaftReading>> readings =
        Lookback.within(leader.raft(), cluster.nowNanos(), LAG_WINDOW_NANOS);
    long longest = 0;
    for (ReadResult<RaftReading> earlier : readings) {
      for (ReadResult<RaftReading> later : readings) {
        if (lacks(id, earlier.answer(), later.answer())) {
          longest = Math.max(longest, later.startNanos() - earlier.endNanos());
        }
      }
    }
    return longest >= cluster.timing(leader).leadershipAtRiskNanos()
        ? "it confirmed a write at least " + ValueText.nanos(longest) + " late"
        : null;
  }

  /**
   * Returns whether a member is lagging behind the leader. It compares two readings of the leader's
   * Raft state. The member lags if an entry was committed at the {@code earlier} reading, but had
   * still not reached the member at the {@code later} reading.
   */
  private static boolean lacks(
      String id, @Nullable RaftReading earlier, @Nullable RaftReading later) {
    return earlier != null
        && later != null
        && earlier.leads()
        && later.match().getOrDefault(id, Long.MAX_VALUE) < earlier.commit();
  }

  /**
   * Returns a description of a member's request latency if the member is much slower than the
   * fastest member. Otherwise returns null. A fixed limit would not work, because a slow leader
   * delays requests on all members.
   */
  private static @Nullable String slowRequests(MemberWindow member, ClusterWindow cluster) {
    long own = latency(member, cluster);
    long fastest =
        cluster.members().stream()
            .filter(other -> !other.learner())
            .mapToLong(other -> latency(other, cluster))
            .filter(nanos -> nanos > 0)
            .min()
            .orElse(0);
    return own - fastest >= cluster.timing(member).leadershipAtRiskNanos()
        ? "requests take " + ValueText.nanos(own)
        : null;
  }

  /**
   * Returns the median latency of a member's recent test requests in nanoseconds, or 0 if there are
   * none.
   */
  private static long latency(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    return Math.max(
        Lookback.median(Lookback.within(member.canary().puts(), now, LAG_WINDOW_NANOS)),
        Lookback.median(Lookback.within(member.canary().linearizable(), now, LAG_WINDOW_NANOS)));
  }
}
