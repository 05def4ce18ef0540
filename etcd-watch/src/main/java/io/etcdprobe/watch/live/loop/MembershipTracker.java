package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.Membership.NeverStarted;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines which members the cluster has. It uses the member list if that is available. The
 * second choice is the leader's list of followers, and the last choice is the watched members.
 *
 * <p>If a member was added but never started, this class also tracks how long that member has been
 * in the list. This class is not thread-safe.
 */
final class MembershipTracker {

  /**
   * Tracks the members that were added to the cluster but never started. Maps a member ID to the
   * first and last time that the member list showed this state.
   */
  private final Map<String, Span> neverStarted = new HashMap<>();

  private record Span(long firstNanos, long lastNanos) {}

  /**
   * Records a member list.
   *
   * @param nanos the monotonic time at which the list was received
   */
  void see(List<MemberInfo> listed, long nanos) {
    Map<String, Span> now = new HashMap<>();
    for (MemberInfo member : listed) {
      if (member.neverStarted()) {
        Span before = neverStarted.get(member.id());
        now.put(member.id(), new Span(before == null ? nanos : before.firstNanos, nanos));
      }
    }
    neverStarted.clear();
    neverStarted.putAll(now);
  }

  /**
   * Returns the cluster's membership.
   *
   * @param listed the member list, or an empty list if it is unknown
   * @param members the watched members
   * @param now the monotonic time, in nanoseconds
   */
  Membership membership(List<MemberInfo> listed, List<MemberWindow> members, long now) {
    if (!listed.isEmpty()) {
      int voters = (int) listed.stream().filter(member -> !member.learner()).count();
      return new Membership(
          voters, listed.size() - voters, true, unwatched(listed, members), neverStarted(listed));
    }
    int learners = (int) members.stream().filter(MemberWindow::learner).count();
    int sentTo = sentTo(members, now);
    return sentTo > learners
        ? new Membership(sentTo - learners, learners, true, List.of(), List.of())
        : new Membership(members.size() - learners, learners, false, List.of(), List.of());
  }

  private static List<MemberInfo> unwatched(List<MemberInfo> listed, List<MemberWindow> members) {
    return listed.stream()
        .filter(member -> !member.neverStarted())
        .filter(member -> members.stream().noneMatch(known -> known.id().equals(member.id())))
        .toList();
  }

  private List<NeverStarted> neverStarted(List<MemberInfo> listed) {
    List<NeverStarted> members = new ArrayList<>();
    for (MemberInfo member : listed) {
      Span span = neverStarted.get(member.id());
      if (span != null) {
        members.add(new NeverStarted(member, span.lastNanos - span.firstNanos));
      }
    }
    return members;
  }

  /**
   * Returns the cluster size as the leader sees it, or 0 if the size is unknown. The size counts
   * the leader and all members that it replicates to.
   */
  private static int sentTo(List<MemberWindow> members, long now) {
    for (MemberWindow member : members) {
      RaftReading raft = Lookback.fresh(member.raft(), now);
      if (raft != null && raft.leads() && !raft.match().isEmpty()) {
        return raft.match().size();
      }
    }
    return 0;
  }
}
