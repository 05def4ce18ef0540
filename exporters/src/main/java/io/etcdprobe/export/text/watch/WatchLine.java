package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Formats the changes between watch reports as log lines. Each line has the time in UTC, a label
 * and plain sentences. A line about a finding ends with the cause in brackets, such as {@code
 * [disk-slow]}. JSON and metrics use the same name for the cause.
 */
public final class WatchLine {

  private static final String INFO = "INFO";

  /**
   * One change between two reports.
   *
   * @param label the first word of the line. It is INFO, ENDED or a status such as WARNING
   * @param title a few words without a period
   * @param rest the text after the title in a log line
   * @param notable whether the live screen lists the change
   */
  record Change(String label, String title, String rest, boolean notable) {

    private static Change info(String title) {
      return new Change(INFO, title, ".", true);
    }

    String text() {
      return Page.printable(label + " " + title + rest);
    }

    /** Returns the priority of syslog(3). */
    int priority() {
      return switch (label) {
        case "CRITICAL" -> 2;
        case "WARNING" -> 4;
        case INFO -> 6;
        default -> 5;
      };
    }

    String paintedLabel(Style style) {
      return switch (label) {
        case INFO -> style.severity(Severity.INFO, label);
        case "ENDED" -> style.status(Status.OK, label);
        default -> style.status(Status.valueOf(label), label);
      };
    }
  }

  private WatchLine() {}

  /**
   * Returns a line for each change, or an empty list if nothing changed.
   *
   * @param before the previous report. If it is null, the lines show the verdict and all findings
   */
  public static List<String> changes(@Nullable WatchReport before, WatchReport after) {
    return (before == null ? first(after) : between(before, after))
        .stream()
            .map(change -> after.time().truncatedTo(ChronoUnit.SECONDS) + " " + change.text())
            .toList();
  }

  /** Works like {@link #changes}, with a priority in place of the time (sd-daemon(3)). */
  public static List<String> journal(@Nullable WatchReport before, WatchReport after) {
    return (before == null ? first(after) : between(before, after))
        .stream().map(change -> "<" + change.priority() + ">" + change.text()).toList();
  }

  private static List<Change> first(WatchReport report) {
    List<Change> changes = new ArrayList<>(List.of(verdict(report)));
    FindingEvent.between(null, report).forEach(event -> changes.add(finding(event)));
    Protection.between(null, report).forEach(event -> changes.add(protection(event)));
    return changes;
  }

  static List<Change> between(WatchReport before, WatchReport after) {
    List<Change> changes = new ArrayList<>();
    FindingEvent.between(before, after).forEach(event -> changes.add(finding(event)));
    Protection.between(before, after).forEach(event -> changes.add(protection(event)));
    leader(before.cluster(), after.cluster(), renamedLeader(before, after), changes);
    members(before, after, changes);
    unwatched(before, after, changes);
    // Print the overall status when it becomes OK, becomes UNKNOWN, or is no longer UNKNOWN. For
    // other changes, the line of the finding already shows WARNING or CRITICAL.
    if (after.status() != before.status()
        && (before.status() == Status.UNKNOWN
            || after.status() == Status.UNKNOWN
            || after.status() == Status.OK)) {
      changes.add(verdict(after));
    }
    return changes;
  }

  private static Change verdict(WatchReport report) {
    StringBuilder rest = new StringBuilder(". " + WatchText.overview(report) + ".");
    WatchText.gaps(report).forEach(gap -> rest.append(' ').append(gap));
    return new Change(
        report.status().name(),
        Headline.of(report).title(),
        rest.toString(),
        !report.provisional());
  }

  /**
   * Returns whether only the leader's display name changed. A leader is shown by its ID until the
   * member list has been read.
   */
  private static boolean renamedLeader(WatchReport before, WatchReport after) {
    return after.members().stream()
        .anyMatch(member ->
            member.name().equals(after.cluster().leader())
                && !member.id().isEmpty()
                && member.id().equals(before.cluster().leader()));
  }

  private static void leader(
      WatchReport.Cluster before,
      WatchReport.Cluster after,
      boolean renamed,
      List<Change> changes) {
    String was = before.leader().isEmpty() ? "" : "was " + before.leader() + ", ";
    String detail = " (" + was + "term " + after.term() + ")";
    long times = after.leaderChanges() - before.leaderChanges();
    if (!renamed && !after.leader().equals(before.leader())) {
      changes.add(
          Change.info(
              (after.leader().isEmpty() ? "No known leader" : after.leader() + " is now the leader")
                  + detail));
    } else if (times > 0) {
      changes.add(
          Change.info(
              "%s after %s (term %d)"
                  .formatted(
                      after.leader().isEmpty()
                          ? "No known leader"
                          : after.leader() + " is the leader again",
                      Quantity.count(times, "leader change", "leader changes"),
                      after.term())));
    }
    long moves = after.leaderMoves() - before.leaderMoves();
    if (moves > 0) {
      changes.add(
          Change.info(
              Quantity.count(
                  moves, "leader change was a planned move", "leader changes were planned moves")));
    }
  }

  private static void members(WatchReport before, WatchReport after, List<Change> changes) {
    for (MemberReport member : after.members()) {
      if (before.members().stream().noneMatch(other -> same(member, other))) {
        changes.add(Change.info("Now watching " + member.name() + " at " + member.endpoint()));
      }
    }
    for (MemberReport member : before.members()) {
      if (after.members().stream().noneMatch(other -> same(member, other))) {
        changes.add(
            Change.info("No longer watching " + member.name() + " at " + member.endpoint()));
      }
    }
  }

  private static void unwatched(WatchReport before, WatchReport after, List<Change> changes) {
    for (UnwatchedMember member : after.unwatched()) {
      if (!before.unwatched().contains(member)) {
        changes.add(Change.info(member.name() + " is not watched: " + member.reason()));
      }
    }
    for (UnwatchedMember member : before.unwatched()) {
      if (after.unwatched().stream().noneMatch(other -> other.name().equals(member.name()))
          && after.members().stream().noneMatch(other -> other.name().equals(member.name()))) {
        changes.add(Change.info(member.name() + " is no longer listed"));
      }
    }
  }

  /**
   * Returns whether two reports describe the same member. Compares the member IDs. A member that
   * has not responded yet has no ID, so its endpoint and name are compared instead.
   */
  private static boolean same(MemberReport one, MemberReport other) {
    if (one.id().isEmpty() || other.id().isEmpty()) {
      return one.endpoint().equals(other.endpoint()) || one.name().equals(other.name());
    }
    return one.id().equals(other.id());
  }

  private static Change finding(FindingEvent event) {
    Finding finding = event.finding();
    String label = finding.severity().name();
    String title = Headline.title(finding);
    String text = " - " + CulpritText.detail(finding) + ".";
    String impact = sentence("Impact", FindingImpactText.of(finding));
    String next = sentence("Next", StepText.line(finding.advice()));
    String key = " [" + finding.cause().key() + "]";
    boolean notable = finding.severity() != Severity.INFO;
    return switch (event.event()) {
      case BEGAN -> new Change(label, title, text + impact + next + key, notable);
      case WORSE, BETTER ->
          new Change(
              label,
              title + " (was " + Objects.requireNonNull(event.severityBefore()).key() + ")",
              // Print the advice again if the finding got worse, because the advice often changes
              // too. For example, a slow disk may start to hang.
              text + impact + (event.event() == FindingEvent.Kind.WORSE ? next : "") + key,
              true);
      case ATTRIBUTED -> new Change(label, title + " (update)", text + key, false);
      case ENDED ->
          new Change(
              "ENDED",
              "%s (was %s, lasted %s)"
                  .formatted(
                      title,
                      finding.severity().key(),
                      LatencyText.span(Duration.ofNanos(event.durationNanos()))),
              "." + key,
              notable);
    };
  }

  /**
   * Converts a {@code --protect} event, such as a leadership move, to a {@link Change} for the log.
   * The full-screen view leaves it out of the list of changes, because the latest {@code --protect}
   * event has its own line there.
   */
  private static Change protection(ProtectionEvent event) {
    boolean bad =
        event.event() == ProtectionEvent.Kind.FAILED
            || event.event() == ProtectionEvent.Kind.DID_NOT_HELP;
    return new Change(
        bad ? Status.WARNING.name() : INFO,
        "Protection",
        " - %s [%s, %s]".formatted(event.text(), event.event().key(), event.reason().key()),
        false);
  }

  private static String sentence(String label, String text) {
    return text.isEmpty() ? "" : " " + label + ": " + text;
  }
}
