package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a sidecar tells anyone. All of it is also in its metrics.
 *
 * @param time the time of the sidecar's latest report, in UTC
 * @param status the cluster's status
 * @param member the etcd name of the sidecar's member
 * @param clusterId the cluster ID in lowercase hexadecimal
 * @param members the watched members
 * @param findings the findings, worst first
 * @param alerts the problems that have lasted long enough for an alert, the leading one first
 */
public record SidecarSummary(
    Instant time,
    Status status,
    @MaybeUnknown String member,
    @MaybeUnknown String clusterId,
    List<MemberState> members,
    List<FindingState> findings,
    List<AlertText> alerts) {

  /**
   * Whether a member responds.
   *
   * @param name the member's etcd name
   * @param reachable whether it responded recently
   * @param leader whether it is the leader
   */
  public record MemberState(String name, boolean reachable, boolean leader) {}

  /**
   * A finding without its measurements.
   *
   * @param member the member's etcd name, or {@code cluster}
   * @param cause the cause of the problem
   * @param severity how serious the problem is
   */
  public record FindingState(String member, Cause cause, Severity severity) {
    /** Returns a phrase such as {@code m1: disk slow}. */
    public String title() {
      return member + ": " + cause.text();
    }
  }

  /**
   * The words of an alert.
   *
   * @param member the member's etcd name, or {@code cluster}
   * @param headline the problem and its cause
   * @param impact what clients lose, and what was measured
   */
  public record AlertText(String member, String headline, String impact) {}

  /** Copies the lists. */
  public SidecarSummary {
    members = List.copyOf(members);
    findings = List.copyOf(findings);
    alerts = List.copyOf(alerts);
  }

  /** Returns the findings that need action, worst first. */
  public List<FindingState> warnings() {
    return findings.stream().filter(each -> each.severity() != Severity.INFO).toList();
  }

  /** Returns the alert about the present status, if one is due. */
  public Optional<AlertText> lead() {
    return alerts.stream().filter(_ -> status.atLeast(Status.WARNING)).findFirst();
  }

  /** Returns the reason for the status, without a final period. */
  public String headline() {
    return lead()
        .map(AlertText::headline)
        .or(() -> warnings().stream().findFirst().map(FindingState::title))
        .orElse(status == Status.OK ? "No problem found" : "The sidecar cannot confirm the status");
  }

  /** Returns how many members respond. */
  public long reached() {
    return members.stream().filter(MemberState::reachable).count();
  }

  /** Returns the part that is about the sidecar's own member. */
  public SidecarSummary local() {
    List<MemberState> own = members.stream().filter(each -> each.name().equals(member)).toList();
    List<FindingState> its =
        findings.stream().filter(each -> each.member().equals(member)).toList();
    boolean seen = status != Status.UNKNOWN && own.stream().anyMatch(MemberState::reachable);
    return new SidecarSummary(
        time,
        its.stream()
            .map(each -> each.severity().status())
            .reduce(seen ? Status.OK : Status.UNKNOWN, Status::worse),
        member,
        clusterId,
        own,
        its,
        alerts.stream().filter(each -> each.member().equals(member)).toList());
  }
}
