package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.Quantity;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The view model of one member in {@code watch/members.jte}. */
public record MemberRow(MemberReport member, WatchReport report) {

  /** Returns the style of the member's worst finding. */
  public StatusStyle look() {
    @Nullable Severity worst =
        report.findings().stream()
            .filter(finding -> finding.member().equals(member.name()))
            .map(Finding::severity)
            .max(Severity::compareTo)
            .orElse(null);
    if (worst != null) {
      return StatusStyle.of(worst);
    }
    return member.reachable() ? StatusStyle.GOOD : StatusStyle.UNKNOWN;
  }

  /** Returns the member's note and its failed readings, or an empty string. */
  public String remark() {
    Map<String, TreeSet<String>> sources = new TreeMap<>();
    member
        .troubles()
        .forEach(
            (source, why) -> sources.computeIfAbsent(why, absent -> new TreeSet<>()).add(source));
    String troubles =
        sources.entrySet().stream()
            .map(same -> "no " + String.join(", ", same.getValue()) + ": " + same.getKey())
            .collect(Collectors.joining("; "));
    String note = member.note() == null ? "" : member.note();
    return note + (note.isEmpty() || troubles.isEmpty() ? "" : "; ") + troubles;
  }

  /** Formats the latency of a source, such as {@code put}. */
  public String latency(String source) {
    return Formats.latency(member.latency().get(source));
  }

  /** Formats the size of the database. */
  public String databaseSize() {
    return member.dbBytes() == 0 ? Formats.UNKNOWN : Quantity.bytes(member.dbBytes());
  }

  /** Returns whether both the size and the quota of the database are known. */
  public boolean quotaKnown() {
    return member.dbBytes() != 0 && member.quotaBytes() > 0;
  }

  /** Returns the database's size as a fraction of its quota. */
  public double quotaUsed() {
    return (double) member.dbBytes() / member.quotaBytes();
  }
}
