package io.etcdprobe.core.watch.member;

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
 * @param leaderId the ID of the member's leader, "0" if none; empty if there is a leader but its ID
 *     is unknown
 * @param state the Raft state: StateLeader, StateFollower, StateCandidate or StatePreCandidate
 * @param match on the leader, the last index known to be replicated to each member; empty on other
 *     members
 * @param timing the heartbeat interval and election timeout on the member's command line, or null
 *     if they are not set there
 * @param unsafe whether the command line has {@code --unsafe-no-fsync}, so that acknowledged writes
 *     are not synced to disk
 * @param walDir whether the command line has {@code --wal-dir}
 * @param serverSeconds the member's clock when it responded, in whole seconds since the epoch,
 *     rounded down; null if unknown
 * @param vote the member that it voted for in this term, "0" if none; empty if unknown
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
   * Returns the Raft state from a status response. That state dates from the last applied entry,
   * and lacks the followers' progress and the election timing.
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
   * Returns the Raft state from metrics, for use when there is no other source. Metrics show
   * whether the member leads and whether it has a leader, as last set by the Raft loop. The term is
   * 0, and the leader's ID is empty if another member leads.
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

  /** Returns a copy with the member's clock, in whole seconds since the epoch. */
  public RaftReading at(long seconds) {
    return new RaftReading(
        memberId, term, commit, applied, leaderId, state, match, timing, unsafe, walDir, seconds,
        vote);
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
