package io.etcdprobe.cli.canstop;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.StopAnswer;
import io.etcdprobe.core.availability.StopJudge;
import io.etcdprobe.core.availability.StopPurpose;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What is asked: may this member be stopped for this purpose?
 *
 * @param member its name, identifier or one of its URLs
 */
record Question(String member, StopPurpose purpose) {

  /** A member that has joined has a name in the cluster's list within this time. */
  private static final long NAMED_NANOS = 10_000_000_000L;

  /**
   * Answers from a report.
   *
   * @throws UsageException if the cluster has no such member, or several
   */
  StopAnswer answer(WatchReport report) throws UsageException {
    ClusterAvailability cluster = report.availability();
    List<MemberAvailability> found = cluster == null ? List.of() : cluster.find(member);
    if (found.size() == 1 && cluster != null) {
      return StopJudge.judge(report.time(), cluster, found.getFirst(), purpose);
    }
    // raft's status has the identifiers of the members, and only the list has their names.
    if (cluster == null
        || !cluster.complete()
        || cluster.members().stream().allMatch(each -> each.name().equals(each.id()))) {
      return StopAnswer.unknown(
          report.time(),
          member,
          purpose,
          "the cluster's list of members is not available: no endpoint answers, or the user may not"
              + " list members");
    }
    throw new UsageException(
        found.isEmpty()
            ? "'" + member + "' is no member; the cluster has " + names(cluster.members())
            : found.size() + " members are called " + member + "; give one of " + ids(found));
  }

  /**
   * Whether to ask again, as the member may be one that has only just joined: the cluster lists its
   * name later.
   *
   * @param waitedNanos since the first question, nanoseconds
   * @param patience how long the caller waits for a yes
   */
  boolean mayBeUnnamed(WatchReport report, long waitedNanos, Duration patience) {
    ClusterAvailability cluster = report.availability();
    return waitedNanos < Math.max(NAMED_NANOS, patience.toNanos())
        && cluster != null
        && cluster.hasUnnamed()
        && cluster.find(member).isEmpty();
  }

  private static String names(List<MemberAvailability> members) {
    return members.stream()
        .map(MemberAvailability::name)
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static String ids(List<MemberAvailability> members) {
    return members.stream()
        .map(member -> String.valueOf(member.id()))
        .collect(Collectors.joining(", "));
  }
}
