package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchReport.Cluster;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Watch reports for logs: a line for each report, or a line for each change. Each line begins with
 * the time in UTC. Its keys are those of the JSON, so that grep finds them.
 */
public final class WatchLine {

  private WatchLine() {}

  /** The same line of one of many clusters: its name follows the time. */
  public static String of(String cluster, String line) {
    int blank = line.indexOf(' ');
    return line.substring(0, blank + 1)
        + Page.printable(cluster)
        + ": "
        + line.substring(blank + 1);
  }

  /** {@code 2026-01-02T03:04:05Z critical, leader m1: m2 disk-stall critical, m3 quota warning}. */
  public static String of(WatchReport report) {
    String findings =
        report.findings().stream()
            .map(finding ->
                finding.member() + " " + finding.cause().key() + " " + finding.severity().key())
            .collect(Collectors.joining(", "));
    String leader = report.cluster().leader();
    return line(
        report,
        report.status().key()
            + ", "
            + (leader.isEmpty() ? "no leader" : "leader " + leader)
            + unwatched(report)
            + ReachabilityText.disks(report)
            + (ReachabilityText.assumption(report).isEmpty() ? "" : ", timing assumed")
            + (findings.isEmpty() ? "" : ": " + findings));
  }

  private static String unwatched(WatchReport report) {
    return report.unwatched().isEmpty()
        ? ""
        : ", not watched "
            + report.unwatched().stream()
                .map(UnwatchedMember::name)
                .collect(Collectors.joining(", "));
  }

  /**
   * The changes, one line each: the leader, members, and findings that began, became worse or
   * better, ended, or have contributors now. Empty if nothing has changed.
   */
  public static List<String> changes(WatchReport before, WatchReport after) {
    List<String> changes = new ArrayList<>();
    sight(before, after, changes);
    leader(before, after, changes);
    members(before, after, changes);
    unwatched(before, after, changes);
    long moves = after.cluster().leaderMoves() - before.cluster().leaderMoves();
    if (moves > 0) {
      changes.add(
          Quantity.count(
              moves, "leader change was a planned move", "leader changes were planned moves"));
    }
    FindingEvent.between(before, after, null).forEach(event -> changes.add(change(event)));
    return changes.stream().map(change -> line(after, change)).toList();
  }

  private static void sight(WatchReport before, WatchReport after, List<String> changes) {
    boolean was = before.status() == WatchStatus.UNKNOWN;
    boolean is = after.status() == WatchStatus.UNKNOWN;
    if (is && !was) {
      changes.add("unknown: " + after.whyUnknown());
    } else if (was && !is) {
      changes.add(after.status().key() + ": members answer again");
    }
  }

  private static void leader(WatchReport before, WatchReport after, List<String> changes) {
    Cluster now = after.cluster();
    String last = before.cluster().leader();
    String was = last.isEmpty() ? "none" : last;
    long times = now.leaderChanges() - before.cluster().leaderChanges();
    if (!now.leader().equals(last)) {
      changes.add(
          "%s, was %s, term %s"
              .formatted(
                  now.leader().isEmpty() ? "no leader" : "leader " + now.leader(),
                  was,
                  now.term()));
    } else if (times > 0) {
      changes.add(
          "leader %s after %s, term %s"
              .formatted(was, Quantity.count(times, "change", "changes"), now.term()));
    }
  }

  private static void members(WatchReport before, WatchReport after, List<String> changes) {
    for (MemberReport member : after.members()) {
      if (before.members().stream().noneMatch(other -> same(member, other))) {
        changes.add("member " + member.name() + " came, " + member.endpoint());
      }
    }
    for (MemberReport member : before.members()) {
      if (after.members().stream().noneMatch(other -> same(member, other))) {
        changes.add("member " + member.name() + " went, " + member.endpoint());
      }
    }
  }

  private static void unwatched(WatchReport before, WatchReport after, List<String> changes) {
    for (UnwatchedMember missing : after.unwatched()) {
      if (!before.unwatched().contains(missing)) {
        changes.add("not watched " + missing.name() + ": " + missing.reason());
      }
    }
    for (UnwatchedMember missing : before.unwatched()) {
      if (after.unwatched().stream().noneMatch(other -> other.name().equals(missing.name()))) {
        changes.add("no longer unwatched " + missing.name());
      }
    }
  }

  /**
   * Compares identifiers. A member that has not answered yet has none; then address or name count.
   */
  private static boolean same(MemberReport one, MemberReport other) {
    if (one.id().isEmpty() || other.id().isEmpty()) {
      return one.endpoint().equals(other.endpoint()) || one.name().equals(other.name());
    }
    return one.id().equals(other.id());
  }

  private static String change(FindingEvent event) {
    Finding finding = event.finding();
    String what = finding.member() + " " + finding.cause().key();
    String severity = finding.severity().key();
    String now = event.event().key() + " " + what + " " + severity + ": " + finding.text();
    String impact =
        finding.impact().isEmpty() ? "" : "; impact: " + finding.impact().replaceFirst("\\.$", "");
    return switch (event.event()) {
      case BEGAN ->
          now + impact + (finding.advice().isEmpty() ? "" : "; advice: " + finding.advice());
      case WORSE, BETTER ->
          now + " (was " + Objects.requireNonNull(event.severityBefore()).key() + ")" + impact;
      case ATTRIBUTED -> now;
      case ENDED ->
          "ended %s, was %s, after %s"
              .formatted(what, severity, LatencyText.span(Duration.ofNanos(event.durationNanos())));
    };
  }

  private static String line(WatchReport report, String text) {
    return report.time().truncatedTo(ChronoUnit.SECONDS) + " " + Page.printable(text);
  }
}
