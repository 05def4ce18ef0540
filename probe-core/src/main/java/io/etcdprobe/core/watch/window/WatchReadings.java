package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.member.MemberInfo;
import java.util.List;
import java.util.Objects;

/**
 * All inputs for one evaluation of the rules. A recording (trace) is a sequence of these records.
 *
 * @param window the members' recent responses, which the rules evaluate
 * @param listed the cluster's member list; empty if not known yet
 * @param unwatched the parts of the cluster that are not watched, each with the reason
 * @param term the latest Raft term; 0 if none was seen
 * @param leaderChanges the number of leader changes since the probe started watching
 * @param leaderMoves how many of the leader changes were requested with move-leader
 * @param awaited the members whose first requests have not finished. It includes {@code cluster} if
 *     the watch has only just started
 */
public record WatchReadings(
    ClusterWindow window,
    List<MemberInfo> listed,
    List<UnwatchedMember> unwatched,
    long term,
    long leaderChanges,
    long leaderMoves,
    List<String> awaited) {

  public WatchReadings {
    Objects.requireNonNull(window);
    listed = List.copyOf(listed);
    awaited = List.copyOf(awaited);
    unwatched = List.copyOf(unwatched);
  }
}
