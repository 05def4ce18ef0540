package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Records leader changes. A change is identified by its term and leader. So it counts only once,
 * even if several members report it or a member's own counter resets. The first leader seen is not
 * a change. A reelection in a new term is a change, because the leadership was lost in between.
 *
 * <p>Terms never decrease, except when a cluster is restored from a snapshot. But a member with a
 * lower term may also just be following an outdated leader. Such a leader has no quorum, so it
 * loses its followers within the election timeout.
 *
 * <p>The cluster is therefore treated as restored only if two things are true. A member has a
 * leader in a lower term. And for longer than the election timeout, no member has reported the
 * highest term.
 */
final class LeaderLog {

  private static final int KEPT = 1000;

  /**
   * The time after which the highest known term is forgotten if no member reports it anymore. This
   * happens after a restore from a snapshot. The time is longer than any election timeout.
   */
  private static final long FORGOTTEN_NANOS = ElectionTiming.MAX_ELECTION.plusSeconds(10).toNanos();

  private LeaderMoves moves = new LeaderMoves(KEPT);
  private final List<Long> changes = new ArrayList<>();
  private long term = -1;
  private long termAt;
  private String leader = "";
  private long count;

  /** Whether the leader has stepped down within its own term. */
  private boolean steppedDown;

  /**
   * Records a member's Raft state.
   *
   * @return whether the state shows a new leader change
   */
  synchronized boolean see(RaftReading raft, long nanos) {
    String previous = leader;
    long previousTerm = term;
    boolean changed = changed(raft, nanos);
    if (changed && term == previousTerm + 1 && !steppedDown) {
      moves.consider(previous, leader, term, nanos);
    }
    if (term != previousTerm) {
      steppedDown = false;
    } else if (raft.term() == term && raft.memberId().equals(leader)) {
      steppedDown = !raft.leads();
    }
    moves.see(raft);
    return changed;
  }

  /** Records a member's metrics, which show whether it handled a MoveLeader request. */
  synchronized void see(ReadResult<MetricsReading> metrics) {
    moves.see(metrics);
  }

  /** Records a delay of a member or its disk. Call this before passing on the same response. */
  synchronized void heldUp(String member, long nanos) {
    moves.heldUp(member, nanos);
  }

  private boolean changed(RaftReading raft, long nanos) {
    if (raft.term() == term) {
      termAt = nanos;
    }
    boolean restored = raft.term() < term && nanos - termAt > FORGOTTEN_NANOS;
    if (!raft.hasLeader() || (raft.term() <= term && !restored)) {
      return false;
    }
    boolean first = leader.isEmpty();
    term = raft.term();
    termAt = nanos;
    leader = raft.leaderId();
    if (first) {
      return false;
    }
    count++;
    if (changes.size() == KEPT) {
      changes.removeFirst();
    }
    changes.add(nanos);
    return true;
  }

  /** Clears the log, because some of its entries came from another cluster. */
  synchronized void reset() {
    changes.clear();
    moves = new LeaderMoves(KEPT);
    term = -1;
    leader = "";
    count = 0;
  }

  synchronized List<Long> changes() {
    return new ArrayList<>(changes);
  }

  /** Returns the times of the {@link #changes} that were planned leadership transfers. */
  synchronized List<Long> moves() {
    return moves.times();
  }

  synchronized long moveCount() {
    return moves.count();
  }

  synchronized long count() {
    return count;
  }

  /** Returns the term of the last reported leader, or 0 if there has been none. */
  synchronized long term() {
    return Math.max(0, term);
  }

  /** Returns the ID of the last reported leader, or an empty string if there has been none. */
  synchronized String leader() {
    return leader;
  }
}
