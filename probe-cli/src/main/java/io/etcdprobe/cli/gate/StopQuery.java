package io.etcdprobe.cli.gate;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopJudge;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.finding.Impairments;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * A query about whether one member can be stopped for a given purpose.
 *
 * @param member the member's name, ID or one of its URLs, or empty if it is not known yet
 */
record StopQuery(String member, StopPurpose purpose) {

  /**
   * Returns a preliminary answer to whether the member can be stopped. It uses the latest data in
   * the report, even if that data is old. {@link #confirm} gives the final answer.
   */
  StopAnswer estimate(WatchReport report) {
    return answer(
        report,
        (cluster, found) ->
            StopJudge.judge(report.time(), cluster, found, purpose, report.ranking()));
  }

  /**
   * Returns whether the member can be stopped, using only data that was read after {@code since}.
   * Also checks the cluster-wide lock for stopping a member.
   *
   * @param since the cutoff time. It must come from the same clock as the report's timestamp
   */
  StopAnswer confirm(WatchReport report, Instant since) {
    return answer(
        report,
        (cluster, found) ->
            StopJudge.confirm(report.time(), cluster, found, purpose, since, report.ranking()));
  }

  private StopAnswer answer(
      WatchReport report, BiFunction<ClusterAvailability, MemberAvailability, StopAnswer> judge) {
    ClusterAvailability cluster = report.availability();
    List<MemberAvailability> found = cluster == null ? List.of() : cluster.find(member);
    if (cluster != null && found.size() == 1) {
      ClusterAvailability full = Impairments.addTo(cluster, report.findings());
      return judge.apply(full, full.find(member).getFirst());
    }
    String listError = cluster == null ? "there are no readings yet" : cluster.listError();
    return StopAnswer.unknown(
        report.time(),
        member.isEmpty() ? "the sidecar's member" : member,
        purpose,
        listError != null
            ? listError
            : member.isEmpty()
                ? "none was found on its node. Name the member"
                : "no member has this name, but one that has just joined has no name yet");
  }

  /**
   * Checks that exactly one member in the report matches the given name, ID or URL.
   *
   * @throws UsageException if no member or several members match
   */
  void check(WatchReport report) throws UsageException {
    ClusterAvailability cluster = report.availability();
    if (cluster == null || cluster.listError() != null || member.isEmpty()) {
      return;
    }
    List<MemberAvailability> found = cluster.find(member);
    if (found.size() > 1) {
      throw new UsageException(
          "'%s' matches several members. Use one of %s".formatted(member, list(found)));
    }
    if (found.isEmpty() && !cluster.hasUnnamed()) {
      throw new UsageException(
          "'%s' is not a member. Use one of %s".formatted(member, list(cluster.members())));
    }
  }

  /** Lists the members by name, or by ID if names repeat. */
  private static String list(List<MemberAvailability> members) {
    boolean distinct =
        members.stream().map(MemberAvailability::name).distinct().count() == members.size();
    return members.stream()
        .map(each -> distinct ? each.name() : String.valueOf(each.id()))
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
