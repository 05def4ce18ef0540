package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sidecar's latest report on its cluster, as read from its JSON.
 *
 * @param member the etcd name of the sidecar's local member; empty if it is unknown or the cluster
 *     is remote
 * @param watch the sidecar's latest report. With a summary, it has only the time
 * @param summary what the sidecar gave instead of its report, because we are on another machine and
 *     have no login; otherwise null
 */
public record SidecarVerdict(String member, WatchReport watch, @Nullable SidecarSummary summary) {

  /** Builds each finding's steps from its cause, because the report is not trusted for steps. */
  public SidecarVerdict {
    watch =
        watch.withFindings(
            watch.findings().stream().map(each -> each.withAdvice(Remedies.usual(each))).toList());
  }

  /** Takes a full report. */
  public SidecarVerdict(String member, WatchReport watch) {
    this(member, watch, null);
  }

  /** Takes a summary. */
  public SidecarVerdict(SidecarSummary summary) {
    this(summary.member(), WatchReport.unknown(summary.time()), summary);
  }

  /** Returns the cluster's ID, or an empty string if it is unknown. */
  public String clusterId() {
    return summary == null ? watch.cluster().id() : summary.clusterId();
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
                summary == null
                    ? watch.members().stream().map(MemberReport::name)
                    : summary.members().stream().map(SidecarSummary.MemberState::name),
                watch.unwatched().stream().map(UnwatchedMember::name))
            .distinct()
            .filter(members::contains)
            .count();
    return (member.isEmpty() || member.equals(beside)) && Majority.reached(known, members.size());
  }
}
