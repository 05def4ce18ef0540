package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which leader changes were planned moves (leadership transfers). This class is not
 * thread-safe.
 *
 * <p>A change is a move only if two conditions are both met.
 *
 * <p>First, the previous leader voted for the new leader in the very next term, and was not seen to
 * step down before that. A leader ignores vote requests, except during a transfer (raft.go, Step,
 * campaignTransfer). The vote alone is not enough, because a leader also votes after it has lost
 * its quorum or restarted.
 *
 * <p>Second, the previous leader completed a MoveLeader request at the time of the change. The
 * request alone is not enough, because it can succeed without a transfer. It succeeds if its target
 * is already the leader. It also succeeds if its target wins an ordinary election while the
 * leader's disk hangs (server.go, MoveLeader).
 *
 * <p>The new leader can also win with the other votes, and its first entry can overtake its vote
 * request. The previous leader then follows without voting (findings/move-without-vote.sh). So does
 * a leader that was replaced while it hung. A missing vote is therefore accepted only if that
 * member was not held up, and no longer led when its request was counted.
 *
 * <p>A leader that shuts down also transfers its leadership, but neither condition can be observed
 * then.
 */
final class LeaderMoves {

  /** A leader change from one term to the next. */
  private record Change(String from, String to, long term, long nanos) {}

  /**
   * Holds how many MoveLeader requests an etcd process had completed, according to one metrics
   * response. Also holds the time at which those metrics were requested.
   */
  private record Counter(double processStart, double requests, long nanos) {}

  /** A change that the previous leader has accepted, with its vote or without any. */
  private record Accepted(Change change, boolean voted) {}

  /** A MoveLeader request that was completed between two monotonic times. */
  private record Request(String member, long fromNanos, long toNanos, boolean followsAfter) {

    /**
     * Returns whether this request could have caused the change. Allows some tolerance, because
     * changes are detected by polling.
     */
    boolean matches(Change change) {
      return member.equals(change.from)
          && fromNanos - change.nanos <= Lookback.POLL_NANOS
          && change.nanos - toNanos <= Lookback.POLL_NANOS;
    }
  }

  private final int kept;
  private final Map<String, Counter> counters = new HashMap<>();

  private final List<Change> awaitingVote = new ArrayList<>();
  private final Map<String, Long> heldUpAt = new HashMap<>();
  private final List<Accepted> awaitingRequest = new ArrayList<>();
  private final List<Request> requests = new ArrayList<>();
  private final List<Long> times = new ArrayList<>();
  private long count;

  /**
   * Creates a tracker for planned leadership transfers. It keeps at most {@code kept} entries in
   * each of its lists: leader changes, MoveLeader requests and confirmed transfers.
   */
  LeaderMoves(int kept) {
    this.kept = kept;
  }

  /**
   * Records a leader change that may be a planned transfer. Call this only if the term increased by
   * exactly one and the previous leader had not stepped down.
   */
  void consider(String from, String to, long term, long nanos) {
    if (!from.equals(to)) {
      add(awaitingVote, new Change(from, to, term, nanos));
    }
  }

  /**
   * Checks whether this Raft state shows that the previous leader voted for the new leader. That
   * vote is one sign of a planned leadership transfer.
   */
  void see(RaftReading raft) {
    for (Change change : List.copyOf(awaitingVote)) {
      if (change.from.equals(raft.memberId()) && raft.term() >= change.term) {
        awaitingVote.remove(change);
        boolean voted = raft.vote().equals(change.to);
        if (raft.term() == change.term && (voted || raft.vote().equals("0"))) {
          add(awaitingRequest, new Accepted(change, voted));
          match();
        }
      }
    }
  }

  /** Checks a member's metrics for newly completed MoveLeader requests. */
  void see(ReadResult<MetricsReading> result) {
    MetricsReading page = result.answer();
    if (page == null) {
      return;
    }
    Counter now =
        new Counter(
            page.value(EtcdMetric.PROCESS_START),
            page.values().getOrDefault(EtcdMetric.LEADER_MOVES, 0.0),
            result.startNanos());
    Counter before = counters.put(page.memberId(), now);
    if (before != null && Double.compare(before.processStart, now.processStart) == 0) {
      boolean follows = page.value(EtcdMetric.IS_LEADER) == 0;
      for (int i = 0; i < Math.min(kept, now.requests - before.requests); i++) {
        add(requests, new Request(page.memberId(), before.nanos, result.endNanos(), follows));
      }
      match();
    }
  }

  /** Records that a member or its disk was held up until a monotonic time. */
  void heldUp(String member, long nanos) {
    heldUpAt.put(member, nanos);
  }

  private boolean wasHeldUp(Change change) {
    Long nanos = heldUpAt.get(change.from);
    return nanos != null && change.nanos - nanos <= Lookback.POLL_NANOS;
  }

  /**
   * Pairs leader changes with MoveLeader requests. Each request is paired with at most one change.
   */
  private void match() {
    for (Accepted accepted : List.copyOf(awaitingRequest)) {
      Change change = accepted.change;
      Request request =
          requests.stream()
              .filter(each -> each.matches(change))
              .filter(each -> accepted.voted || (each.followsAfter && !wasHeldUp(change)))
              .findFirst()
              .orElse(null);
      if (request != null) {
        requests.remove(request);
        awaitingRequest.remove(accepted);
        add(times, change.nanos);
        count++;
      }
    }
  }

  private <T> void add(List<T> list, T element) {
    if (list.size() == kept) {
      list.removeFirst();
    }
    list.add(element);
  }

  /**
   * Returns the times of the latest planned leadership transfers. These are the times that were
   * passed to {@link #consider}.
   */
  List<Long> times() {
    return List.copyOf(times);
  }

  /** Returns the total number of planned leadership transfers. */
  long count() {
    return count;
  }
}
