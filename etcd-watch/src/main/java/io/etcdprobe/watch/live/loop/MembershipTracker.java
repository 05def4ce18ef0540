package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.Membership.NeverStarted;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the cluster's members, by its own list, else by the leader's followers, else by the
 * members found. It also tracks since when never started members have been listed. Not thread-safe.
 */
final class MembershipTracker {

  /**
   * By identifier: when a member was listed as never started for the first time, and for the last.
   */
  private final Map<String, Span> neverStarted = new HashMap<>();

  private record Span(long firstNanos, long lastNanos) {}

  /**
   * Adds the cluster's list.
   *
   * @param nanos when the answer came, monotonic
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
   * Returns the cluster's members.
   *
   * @param listed the cluster's list, empty if unknown
   * @param members the members found
   * @param now of the monotonic clock, nanoseconds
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

  /** The number of members to which the leader sends entries, itself included; 0 if unknown. */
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
