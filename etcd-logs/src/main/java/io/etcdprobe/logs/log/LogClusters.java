package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.evidence.MemberDirectory;
import io.etcdprobe.core.incident.evidence.PeerNames;
import io.etcdprobe.logs.log.MemberLogs.Log;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects logs from more than one cluster, which cannot be analyzed together. Having no ID in
 * common is not enough to separate two logs, because that also happens with short excerpts from one
 * cluster. There must be evidence that the clusters differ.
 */
final class LogClusters {

  /** Clusters rarely have more members than this, so more IDs suggest a second cluster. */
  private static final int USUAL_MAX_MEMBERS = 5;

  /**
   * What one log shows about its cluster.
   *
   * @param id the cluster ID; empty if no line contains it
   * @param listsVoters whether a line lists all voting members
   * @param mismatch whether the member reported a peer with a different cluster ID
   * @param startedEmpty whether the member started without data, as in a new cluster
   * @param starts the times at which a process started, in nanoseconds since the epoch
   */
  record Facts(
      String id,
      boolean listsVoters,
      boolean mismatch,
      boolean startedEmpty,
      NavigableSet<Long> starts) {}

  /**
   * The logs of one cluster.
   *
   * @param memberIds the IDs of the members that wrote these logs or are mentioned in them
   */
  private record Cluster(List<Log> logs, Set<String> memberIds) {

    /** Returns the cluster ID, or an empty string if no log contains it. */
    String id() {
      return logs.stream().map(log -> log.cluster().id()).max(String::compareTo).orElse("");
    }

    private boolean listsVoters() {
      return logs.stream().anyMatch(log -> log.cluster().listsVoters());
    }

    private boolean sharesMembers(Cluster other) {
      return !Collections.disjoint(memberIds, other.memberIds);
    }

    private boolean overlaps(Cluster other) {
      return logs.stream().anyMatch(log -> other.logs.stream().anyMatch(log::overlaps));
    }
  }

  private LogClusters() {}

  /**
   * Checks that the logs are from one cluster.
   *
   * @throws UnsupportedInputException if they are from several
   */
  static void requireOne(List<Log> logs, PeerNames peers) {
    List<Log> sorted = logs.stream().sorted(Comparator.comparing(Log::key)).toList();
    List<Cluster> groups = connected(sorted, peers);
    for (Cluster one : groups) {
      // A third group can link two others, as when a cluster was restored twice.
      List<Cluster> linked = new ArrayList<>(List.of(one));
      for (int i = 0; i < linked.size(); i++) {
        Cluster next = linked.get(i);
        linked.addAll(
            groups.stream().filter(each -> !linked.contains(each) && related(next, each)).toList());
      }
      for (Cluster other : groups) {
        if (!linked.contains(other) && differ(one, other)) {
          throw refusal(one.logs.getFirst(), other.logs.getFirst());
        }
      }
    }
    for (Log one : sorted) {
      for (Log twin : sorted) {
        if (startedWhileRunning(twin, one)) {
          throw refusal(one, twin);
        }
      }
    }
  }

  private static UnsupportedInputException refusal(Log one, Log other) {
    String where =
        one.path().equals(other.path())
            ? one.path() + " has logs of"
            : one.path() + " and " + other.path() + " are from";
    return new UnsupportedInputException(
        where + " different etcd clusters. Pass the logs of one cluster at a time.");
  }

  /** Groups the logs that have a cluster ID or a member ID in common. */
  private static List<Cluster> connected(List<Log> logs, PeerNames peers) {
    List<Cluster> groups = new ArrayList<>();
    for (Log log : logs) {
      Set<String> ids = new HashSet<>(peers.mentionedIn(log.key()));
      ids.add(log.summary().id());
      ids.remove("");
      Cluster group = new Cluster(new ArrayList<>(List.of(log)), ids);
      if (group.memberIds.isEmpty() && group.id().isEmpty()) {
        continue;
      }
      for (Cluster earlier : List.copyOf(groups)) {
        boolean bothHaveIds = !earlier.id().isEmpty() && !group.id().isEmpty();
        if (bothHaveIds ? earlier.id().equals(group.id()) : earlier.sharesMembers(group)) {
          groups.remove(earlier);
          group.logs.addAll(0, earlier.logs);
          ids.addAll(earlier.memberIds);
        }
      }
      groups.add(group);
    }
    return groups;
  }

  /**
   * Returns whether two logs show the same member running twice, because two clusters were
   * bootstrapped with the same flags. This is the case if the member starts in {@code started}
   * while it keeps running in {@code running}. Two copies of one log do not count, because they
   * have the same start times.
   */
  private static boolean startedWhileRunning(Log started, Log running) {
    NavigableSet<Long> known = running.cluster().starts();
    return !started.summary().id().isEmpty()
        && started.summary().id().equals(running.summary().id())
        && started.summary().zoned()
        && running.summary().zoned()
        && started.cluster().starts().stream()
            .filter(at -> !known.contains(at) && known.lower(at) != null)
            .filter(at -> at < running.summary().time().toNanos())
            .anyMatch(
                at -> running.summary().absences().stream().noneMatch(gap -> gap.overlaps(at, at)));
  }

  /**
   * Returns whether there is enough evidence that two groups of logs come from different clusters.
   */
  private static boolean differ(Cluster one, Cluster other) {
    // Groups that share a member were separated because their cluster IDs differ.
    if (one.sharesMembers(other) || (!one.id().isEmpty() && !other.id().isEmpty())) {
      return true;
    }
    boolean severalEach = one.memberIds.size() > 1 && other.memberIds.size() > 1;
    return (severalEach && one.memberIds.size() + other.memberIds.size() > USUAL_MAX_MEMBERS)
        || lacks(one, other)
        || lacks(other, one);
  }

  /**
   * Returns whether the voter list of {@code cluster} shows that {@code other} is a different
   * cluster. The two have no members in common. Returns false if {@code other} is a single member
   * whose log covers a different period. That member may have joined later or left earlier.
   */
  private static boolean lacks(Cluster cluster, Cluster other) {
    return cluster.listsVoters() && (other.memberIds.size() > 1 || cluster.overlaps(other));
  }

  /**
   * Returns whether two clusters must be analyzed together. This is the case if one cluster
   * replaced the other, or if their members try to connect to each other.
   */
  private static boolean related(Cluster one, Cluster other) {
    boolean mismatch =
        Stream.concat(one.logs.stream(), other.logs.stream())
            .anyMatch(log -> log.cluster().mismatch());
    return (mismatch && (one.sharesMembers(other) || one.overlaps(other)))
        || replaces(one, other)
        || replaces(other, one);
  }

  /**
   * Returns whether the later cluster replaced the earlier one, as after a restore, which can
   * change all IDs. This is the case if a member started after the last log line of an earlier
   * member with the same name. A member that started without data was not restored, so it counts
   * only if it writes to the same log path as the earlier member.
   */
  private static boolean replaces(Cluster later, Cluster earlier) {
    boolean found = false;
    for (Log old : earlier.logs) {
      for (Log log : later.logs) {
        if (!log.name().isEmpty() && MemberDirectory.sameNode(log.name(), old.name())) {
          if (log.summary().time().fromNanos() < old.summary().time().toNanos()) {
            return false;
          }
          // Require a cluster ID, because a log contains one only if it includes the member's
          // start.
          found |=
              !log.cluster().id().isEmpty()
                  && (!log.cluster().startedEmpty() || log.path().equals(old.path()));
        }
      }
    }
    return found;
  }
}
