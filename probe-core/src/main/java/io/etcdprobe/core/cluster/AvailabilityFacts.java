package io.etcdprobe.core.cluster;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.sidecar.HostReading;
import io.etcdprobe.core.window.ClusterWindow;
import io.etcdprobe.core.window.Lookback;
import io.etcdprobe.core.window.MemberWindow;
import io.etcdprobe.core.window.RaisedAlarms;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives from a window what matters if a member is to be stopped. */
final class AvailabilityFacts {

  /** Findings after which a member may not keep up, or not lead. */
  private static final Set<Cause> IMPAIRING =
      EnumSet.of(
          Cause.DISK_SLOW,
          Cause.DISK_STALL,
          Cause.DISK_FULL,
          Cause.CPU_STARVED,
          Cause.NETWORK_SLOW,
          Cause.NETWORK_LOSS,
          Cause.NETWORK_MTU,
          Cause.SLOW_REQUESTS,
          Cause.RAFT_STUCK,
          Cause.OVERLOAD);

  private final ClusterWindow window;
  private final List<Finding> findings;
  private final String leader;

  private AvailabilityFacts(ClusterWindow window, List<Finding> findings) {
    this.window = window;
    this.findings = findings;
    this.leader = window.leaderId();
  }

  /**
   * The facts of a window.
   *
   * @param listed the members as the cluster lists them; empty if not known
   * @param findings of this window
   */
  static ClusterAvailability of(
      ClusterWindow window, List<MemberInfo> listed, List<Finding> findings) {
    AvailabilityFacts facts = new AvailabilityFacts(window, findings);
    List<MemberAvailability> members = new ArrayList<>();
    for (MemberInfo info : listed) {
      members.add(
          facts.member(
              info,
              window.members().stream()
                  .filter(member -> member.id().equals(info.id()))
                  .findFirst()
                  .orElse(null)));
    }
    if (listed.isEmpty()) {
      window.members().forEach(member -> members.add(facts.member(unlisted(member), member)));
    }
    return new ClusterAvailability(
        window.membership().known()
            && members.size() == window.voters() + window.membership().learners(),
        members,
        facts.alarmsSeen(),
        List.copyOf(RaisedAlarms.of(window).keySet()));
  }

  private static MemberInfo unlisted(MemberWindow member) {
    return new MemberInfo(
        member.id(), member.name(), List.of(member.endpoint()), List.of(), member.learner());
  }

  /** The status names alarms too, and a write that is accepted rules them out. */
  private boolean alarmsSeen() {
    return window.members().stream()
        .anyMatch(
            member ->
                Lookback.last(member.status()) != null
                    || Lookback.fresh(member.canary().puts(), window.nowNanos()) != null);
  }

  private MemberAvailability member(MemberInfo info, @Nullable MemberWindow member) {
    StatusReading status = member == null ? null : Lookback.last(member.status());
    HostReading host = member == null ? null : Lookback.last(member.local().host());
    return new MemberAvailability(
        member == null ? info.displayName() : member.name(),
        info.id().isEmpty() ? null : info.id(),
        Stream.concat(
                Stream.concat(info.clientUrls().stream(), info.peerUrls().stream()),
                Stream.ofNullable(member).map(MemberWindow::endpoint))
            .distinct()
            .toList(),
        info.learner(),
        !leader.isEmpty() && leader.equals(info.id()),
        ServingCheck.of(info, member, window),
        member == null ? null : impairment(member),
        status == null || status.version().isEmpty() ? null : status.version(),
        status == null || status.downgradeTo().isEmpty() ? null : status.downgradeTo(),
        member == null ? null : inUse(member, status),
        host == null ? null : (Long) host.volume().freeBytes());
  }

  private @Nullable String impairment(MemberWindow member) {
    return findings.stream()
        .filter(
            finding ->
                finding.member().equals(member.name())
                    && finding.severity() != Severity.INFO
                    && IMPAIRING.contains(finding.cause()))
        .findFirst()
        .map(finding -> finding.cause().text())
        .orElse(null);
  }

  private static @Nullable Long inUse(MemberWindow member, @Nullable StatusReading status) {
    MetricsReading metrics = Lookback.last(member.metrics());
    double bytes = metrics == null ? Double.NaN : metrics.value(EtcdMetric.DB_IN_USE);
    return bytes > 0
        ? (Long) (long) bytes
        : status != null && status.dbInUseBytes() > 0 ? (Long) status.dbInUseBytes() : null;
  }
}
