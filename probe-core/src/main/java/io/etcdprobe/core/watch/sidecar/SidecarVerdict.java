package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import java.util.List;
import java.util.stream.Stream;

/**
 * A sidecar's latest report on its cluster, as read from its JSON.
 *
 * @param member the etcd name of the sidecar's local member; empty if it is unknown or the cluster
 *     is remote
 * @param watch the sidecar's latest report
 */
public record SidecarVerdict(String member, WatchReport watch) {

  /** Builds each finding's steps from its cause, because the report is not trusted for steps. */
  public SidecarVerdict {
    watch =
        watch.withFindings(
            watch.findings().stream().map(each -> each.withAdvice(Remedies.usual(each))).toList());
  }

  /**
   * Returns the part of the report that describes the sidecar's local member. That member's name is
   * unknown until its first response. Until then, if only one member is watched, it is assumed to
   * be the local member.
   */
  public WatchReport local() {
    boolean only = member.isEmpty() && watch.members().size() == 1;
    return watch.of(only ? watch.members().getFirst().name() : member);
  }

  /**
   * Returns whether the sidecar runs beside a member, and knows most of that member's cluster. The
   * others may just be joining or leaving.
   */
  public boolean watches(List<String> members, String beside) {
    long known =
        Stream.concat(
                watch.members().stream().map(MemberReport::name),
                watch.unwatched().stream().map(UnwatchedMember::name))
            .distinct()
            .filter(members::contains)
            .count();
    return (member.isEmpty() || member.equals(beside)) && Majority.reached(known, members.size());
  }
}
