package io.etcdprobe.core.watch.alert;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a sidecar knows at one time.
 *
 * @param now the time on the monotonic clock, which the timeline uses too
 * @param local the name of this node's member; empty if there is none
 * @param timeline the harm of about the last 20s
 */
record Moment(Instant now, WatchReport report, String local, Timeline timeline) {

  /** No node reboots in less time. */
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private static final Set<Cause> ABSENCES =
      Set.of(
          Cause.MEMBER_DOWN,
          Cause.NOT_SERVING,
          Cause.NOT_STARTED,
          Cause.NOT_REACHABLE,
          Cause.DEFRAGMENTATION);

  /** What a healthy member can show because of another one. */
  private static final Set<Cause> EFFECTS =
      Set.of(
          Cause.FOLLOWER_LAGGING,
          Cause.NETWORK_LOSS,
          Cause.NETWORK_SLOW,
          Cause.OVERLOAD,
          Cause.REQUESTS_FAIL,
          Cause.SLOW_REQUESTS);

  /** Returns the findings that need action, worst first. */
  Stream<Finding> warnings() {
    return report.findings().stream().filter(each -> each.severity() != Severity.INFO);
  }

  /**
   * Returns whether a member may be restarting or defragmenting. From another node, a reboot can
   * look like a hang or a partition, so only the member's own sidecar tells them apart.
   */
  boolean away(String member) {
    return report.findings().stream()
            .anyMatch(each -> each.member().equals(member) && ABSENCES.contains(each.cause()))
        || (!member.equals(local) && silent(member));
  }

  /**
   * Returns whether a member has replicated for too long without serving us to be in a restart, so
   * that its client port is blocked.
   */
  boolean portBlocked(String member) {
    return warnings()
        .filter(each -> each.member().equals(member))
        .anyMatch(each -> Measure.REACHED_BY_PEERS.of(each.evidence()) > 0);
  }

  private boolean silent(String member) {
    return report.members().stream()
            .anyMatch(each -> each.name().equals(member) && !each.reachable())
        && timeline.harms().stream()
            .filter(each -> each.members().equals(List.of(member)))
            .anyMatch(each -> each.length().compareTo(PAUSE) >= 0);
  }

  /** Returns whether a finding may only be the effect of another member's problem. */
  static boolean mayBeEffect(Finding finding) {
    return finding.member().equals(Finding.CLUSTER) || EFFECTS.contains(finding.cause());
  }

  /** Returns whether something that was last seen at a time goes on. Polls have gaps. */
  boolean goesOn(Instant seen) {
    return !passed(Timeline.GAP, seen);
  }

  /** Returns whether at least a duration has passed since a time. */
  boolean passed(Duration least, Instant since) {
    return !since.plus(least).isAfter(now);
  }

  /** Returns the report with only some of its warnings. */
  WatchReport only(Predicate<Finding> belongs) {
    return report.judgedAgain(warnings().filter(belongs).toList(), List.of());
  }
}
