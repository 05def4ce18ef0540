package io.etcdprobe.core.watch.member;

import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The live state of a member's raft machine ({@code /debug/vars}). It is current even while the
 * raft loop is stuck in the disk and the metrics are frozen.
 *
 * @param memberId lower-case hexadecimal
 * @param term current term
 * @param commit last committed index
 * @param applied last applied index
 * @param leaderId the leader it follows, "0" if none; empty if there is a leader but its identifier
 *     is unknown
 * @param state as raft names it: StateLeader, StateFollower, StateCandidate, StatePreCandidate
 * @param match on the leader, the last index known to be on each member; empty elsewhere
 * @param timing the timing in its command line, or null if it has none there
 * @param unsafe whether its command line has {@code --unsafe-no-fsync}: confirmed writes are then
 *     not on its disk
 * @param walDir whether its command line has {@code --wal-dir}
 * @param serverSeconds the member's clock when it responded, whole seconds since the epoch, rounded
 *     down; null if unknown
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

  /** Takes a copy of the map. */
  public RaftReading {
    match = Map.copyOf(match);
  }

  /** The state of a member that is not known to run with {@code --wal-dir}. */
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
   * The raft state of a status. It dates from the last applied entry, and lacks the followers'
   * progress and the timing.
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
   * The raft state of a metrics page, if there is no other source: whether the member leads and
   * whether it has a leader, as set by the raft loop. The term is unknown and 0; another leader's
   * identifier is unknown and empty.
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

  /** Returns the same state with the member's clock, in whole seconds since the epoch. */
  public RaftReading at(long seconds) {
    return new RaftReading(
        memberId, term, commit, applied, leaderId, state, match, timing, unsafe, walDir, seconds,
        vote);
  }

  /** Whether it leads. */
  public boolean leads() {
    return state.equals("StateLeader");
  }

  /** Whether it has a leader. */
  public boolean hasLeader() {
    return !leaderId.equals("0");
  }
}
