package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.Quantity;
import java.util.List;

/**
 * The view model of one member in {@code watch/members.jte}. No values are shown for a member that
 * does not respond, because its last values are out of date.
 */
public record MemberRow(MemberReport member, WatchReport report) {

  /** Returns the style of the member's own status. */
  public StatusStyle look() {
    return StatusStyle.of(report.of(member.name()).status());
  }

  /** Returns the member's role, or "not responding" if the member is unreachable. */
  public String role() {
    return member.reachable() ? member.role() : "not responding";
  }

  /** Returns the distinct errors of the latest requests to the member. */
  public List<String> errors() {
    return member.errors().values().stream().distinct().toList();
  }

  /**
   * Formats the member's latency for the given measurement, such as {@code put}. Returns "failed"
   * if the request for that measurement failed.
   */
  public String latency(String source) {
    if (!member.reachable()) {
      return Formats.UNKNOWN;
    }
    return failed(source) ? "failed" : Formats.latency(member.latency().get(source));
  }

  /**
   * Returns whether the given kind of request, such as {@code put}, failed on this member. Always
   * returns false for a learner or an unreachable member, because they are not expected to serve
   * the request.
   */
  public boolean failed(String source) {
    return member.reachable()
        && !member.role().equals("learner")
        && !source.equals(MemberReport.DISK)
        && member.errors().containsKey(source);
  }

  /** Formats the fsync p99. During a stall, the member's report has the stall's length instead. */
  public String fsync() {
    boolean stalls =
        member.reachable()
            && member.latency().containsKey(MemberReport.DISK)
            && report.findings().stream()
                .anyMatch(each ->
                    each.member().equals(member.name()) && each.cause() == Cause.DISK_STALL);
    return (stalls ? "stall of " : "") + latency(MemberReport.DISK);
  }

  /** Formats the size of the database. */
  public String databaseSize() {
    return !member.reachable() || member.dbBytes() == 0
        ? Formats.UNKNOWN
        : Quantity.bytes(member.dbBytes());
  }

  /** Formats the part of the database file that is in use, or returns "" if it is unknown. */
  public String databaseInUse() {
    Long inUse = report.dbInUseBytes(member);
    return inUse == null || inUse == 0 || !member.reachable()
        ? ""
        : Quantity.bytes(inUse) + " in use";
  }

  /** Returns whether both the size and the quota of the database are known. */
  public boolean quotaKnown() {
    return member.reachable() && member.dbBytes() != 0 && member.quotaBytes() > 0;
  }

  /** Returns the database's size as a fraction of its quota. */
  public double quotaUsed() {
    return (double) member.dbBytes() / member.quotaBytes();
  }
}
