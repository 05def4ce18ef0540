package io.etcdprobe.lab.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the history of leaders from the Raft status of all members.
 *
 * <p>A leadership ends in one of two ways. Either the leader reports that it is no longer the
 * leader, or a majority of members report a newer Raft term. The second rule is needed because a
 * leader that is cut off from the network does not notice the change. A newer term on a single
 * member is not enough. The next leadership starts when a member reports that it is the leader in a
 * newer term.
 */
public final class LeaderHistory {

  private final int majority;
  private final Map<String, RaftStatus> last = new HashMap<>();
  private final List<LeaderChange> changes = new ArrayList<>();
  private boolean led;
  private long overNanos;
  private @Nullable LeaderChange current;

  public LeaderHistory(int members) {
    majority = members / 2 + 1;
  }

  /** Records a member's Raft status and detects leader changes. */
  public synchronized void accept(String member, long atNanos, RaftStatus status) {
    last.put(member, status);
    LeaderChange now = current;
    if (led && now != null && over(now, member, status)) {
      led = false;
      overNanos = atNanos;
    }
    if (status.leads() && (now == null || status.term() > now.term())) {
      long over = now == null || led ? atNanos : overNanos;
      current =
          new LeaderChange(over, atNanos, now == null ? null : now.to(), member, status.term());
      changes.add(current);
      led = true;
    }
  }

  private boolean over(LeaderChange now, String member, RaftStatus status) {
    if (member.equals(now.to()) && !status.leads()) {
      return true;
    }
    return last.values().stream().filter(latest -> latest.term() > now.term()).count() >= majority;
  }

  /** Records that a member did not respond. The member may still be the leader. */
  public synchronized void silent(String member) {
    last.remove(member);
  }

  /** Returns the current leader, if there is one. */
  public synchronized Optional<String> leader() {
    return Optional.ofNullable(led && current != null ? current.to() : null);
  }

  /** Returns all leader changes in chronological order, including the first election. */
  public synchronized List<LeaderChange> changes() {
    return List.copyOf(changes);
  }
}
