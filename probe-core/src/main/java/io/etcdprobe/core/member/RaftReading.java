package io.etcdprobe.core.member;

import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's live Raft state ({@code /debug/vars}). It is current even while the Raft loop is
 * blocked on the disk and the metrics are frozen.
 *
 * @param memberId the member's ID, in lower-case hexadecimal
 * @param term the current term
 * @param commit the last committed index
 * @param applied the last applied index
 * @param leaderId the ID of the member's leader. It is "0" if there is no leader, and empty if
 *     there is a leader with an unknown ID
 * @param state the Raft state: StateLeader, StateFollower, StateCandidate or StatePreCandidate
 * @param match maps each member to the last index that is known to be replicated to it. Only the
 *     leader has this data, so the map is empty on other members
 * @param timing the heartbeat interval and election timeout on the member's command line, or null
 *     if they are not set there
 * @param unsafe whether the command line has {@code --unsafe-no-fsync}. With this flag,
 *     acknowledged writes are not synced to disk
 * @param walDir whether the command line has {@code --wal-dir}
 * @param serverSeconds the time on the member's clock when it responded, in seconds since the
 *     epoch, rounded down; null if unknown
 * @param vote the member that received this member's vote in this term. It is "0" if this member
 *     has not voted, and empty if unknown
 */
public record RaftReading(
    String memberId,
    long term,
    long commit,
    long applied,
    String leaderId,
    String state,
    Map<String, Long> match,
    @Nullable ElectionTiming timing,
    boolean unsafe,
    boolean walDir,
    @Nullable Long serverSeconds,
    String vote) {

  public RaftReading {
    match = Map.copyOf(match);
  }

  /** Creates a reading without {@code --wal-dir}, and with an unknown clock and vote. */
  public RaftReading(
      String memberId,
      long term,
      long commit,
      long applied,
      String leaderId,
      String state,
      Map<String, Long> match,
      @Nullable ElectionTiming timing,
      boolean unsafe) {
    this(memberId, term, commit, applied, leaderId, state, match, timing, unsafe, false, null, "");
  }

  /**
   * Returns the Raft state from a status response. The values are only as recent as the last
   * applied entry. They don't include the followers' progress, the heartbeat interval or the
   * election timeout.
   */
  public static RaftReading of(StatusReading status) {
    boolean leads = status.leaderId().equals(status.memberId());
    return new RaftReading(
        status.memberId(),
        status.term(),
        status.raftIndex(),
        status.appliedIndex(),
        status.leaderId(),
        leads ? "StateLeader" : "StateFollower",
        Map.of(),
        null,
        false);
  }

  /**
   * Returns the Raft state from a member's metrics. This is the fallback when the state cannot be
   * read in any other way.
   *
   * <p>The metrics show whether the member is the leader and whether it has a leader. These values
   * change only when the Raft loop updates them. The term in the result is always 0. The leader's
   * ID is empty if another member is the leader.
   */
  public static RaftReading of(MetricsReading metrics) {
    boolean leads = metrics.value(EtcdMetric.IS_LEADER) == 1;
    boolean led = leads || metrics.value(EtcdMetric.HAS_LEADER) == 1;
    return new RaftReading(
        metrics.memberId(),
        0,
        index(metrics.value(EtcdMetric.PROPOSALS_COMMITTED)),
        index(metrics.value(EtcdMetric.PROPOSALS_APPLIED)),
        leads ? metrics.memberId() : led ? "" : "0",
        leads ? "StateLeader" : "StateFollower",
        Map.of(),
        null,
        false);
  }

  private static long index(double value) {
    return value > 0 ? (long) value : 0;
  }

  /**
   * Returns a copy that includes the time on the member's clock, in whole seconds since the epoch.
   */
  public RaftReading at(long seconds) {
    return new RaftReading(
        memberId, term, commit, applied, leaderId, state, match, timing, unsafe, walDir, seconds,
        vote);
  }

  /**
   * Returns the last committed index that all members have confirmed. Only the leader knows of a
   * member that is behind, so on other members this is the commit index.
   */
  public long replicated() {
    return match.values().stream().reduce(commit, Math::min);
  }

  /** Returns whether the member is the leader. */
  public boolean leads() {
    return state.equals("StateLeader");
  }

  /** Returns whether the member has a leader. */
  public boolean hasLeader() {
    return !leaderId.equals("0");
  }
}
