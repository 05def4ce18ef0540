package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Changes of the leader, identified by term and leader. So each counts once, however many members
 * report it and however often a member's own counter restarts. The first leader seen is no change.
 * A leader that is elected again in a new term is a change, as the leadership was lost in between.
 *
 * <p>Terms never fall, but a cluster that is restored from a snapshot counts them anew. A leader of
 * an old term without a quorum loses its followers within the election timeout. So if the highest
 * term was not reported for longer than that, and a member still has a leader in a lower term, the
 * cluster is a new one.
 */
final class LeaderLog {

  private static final int KEPT = 1000;

  /** Longer than any election timeout. */
  private static final long FORGOTTEN_NANOS = ElectionTiming.MAX_ELECTION.plusSeconds(10).toNanos();

  private LeaderMoves moves = new LeaderMoves(KEPT);
  private final List<Long> changes = new ArrayList<>();
  private long term = -1;
  private long termAt;
  private String leader = "";
  private long count;

  /** Whether the leader has given up the leadership within its own term. */
  private boolean steppedDown;

  /**
   * Adds a member's report.
   *
   * @return whether this is a change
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

  /** Adds a member's metrics, which show whether it was asked to move the leadership. */
  synchronized void see(ReadResult<MetricsReading> metrics) {
    moves.see(metrics);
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

  /** Discards everything, as some of it was of another cluster. */
  synchronized void beginAnew() {
    changes.clear();
    moves = new LeaderMoves(KEPT);
    term = -1;
    leader = "";
    count = 0;
  }

  synchronized List<Long> changes() {
    return new ArrayList<>(changes);
  }

  /** Returns the times of those {@link #changes} that were planned moves. */
  synchronized List<Long> moves() {
    return moves.times();
  }

  synchronized long moveCount() {
    return moves.count();
  }

  synchronized long count() {
    return count;
  }

  /** The term of the last reported leader; 0 if there was none. */
  synchronized long term() {
    return Math.max(0, term);
  }

  /** The identifier of the last reported leader; empty if there was none. */
  synchronized String leader() {
    return leader;
  }
}
