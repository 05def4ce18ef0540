package io.etcdprobe.export.text.defrag;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.defrag.DefragMember;
import io.etcdprobe.core.defrag.DefragMember.Action;
import io.etcdprobe.core.defrag.DefragMember.PauseSource;
import io.etcdprobe.core.defrag.DefragPlanner;
import io.etcdprobe.core.defrag.DefragReport;
import io.etcdprobe.core.defrag.DefragReport.Compaction;
import io.etcdprobe.core.defrag.DefragReport.Nospace;
import io.etcdprobe.core.defrag.DefragReport.Outcome;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Formats the plan, the progress and the result of {@code defrag}. */
public final class DefragText {

  public static final String DISARMING = "Disarming the NOSPACE alarm and testing writes";

  private static final String COLUMNS = "%-9s %-10s %-8s %s";
  private static final Step CHECK = Step.run("See what is wrong", "sudo etcd-probe check");
  private static final Step AGAIN = Step.of("Then run this command again.");

  private DefragText() {}

  /** Returns the plan that the user is asked to confirm. */
  public static String plan(DefragReport plan, Style style) {
    StringBuilder text = new StringBuilder();
    Page page = new Page(text, style);
    page.beside(style.heading("PLAN"), "PLAN".length(), 2, intention(plan));
    planDetails(plan, page);
    return text.toString();
  }

  /** Returns the verdict, what was done, and the next step. */
  public static String result(DefragReport report, Style style) {
    StringBuilder text = new StringBuilder();
    Page page = new Page(text, style);
    page.verdict(report.status(), OneLine.of(headline(report)));
    if (report.outcome() == Outcome.DECLINED) {
      return text.toString();
    }
    if (report.outcome() == Outcome.PLANNED || report.outcome() == Outcome.UNCONFIRMED) {
      planDetails(report, page);
    } else if (style.verbose()
        || report.outcome() != Outcome.FINISHED
        || changes(report).isEmpty()) {
      table(report, page);
    } else {
      // The plan's table is still on the screen, and the headline has the sizes.
      page.blank();
    }
    page.footer("Next", next(report));
    return text.toString().stripTrailing() + "\n";
  }

  private static String headline(DefragReport report) {
    String member = report.member();
    String reason = report.reason();
    String stopped =
        switch (report.outcome()) {
          case PLANNED -> "Dry run. " + intention(report);
          case FINISHED -> "";
          case UNCONFIRMED ->
              "Nothing was changed, because there is no terminal to confirm the plan. "
                  + intention(report);
          case DECLINED -> "Canceled.";
          case UNREACHABLE ->
              "%s is not available (%s), so pausing a member is not safe."
                  .formatted(member, reason);
          case BUSY -> member + " is already defragmenting.";
          case CORRUPT -> "The CORRUPT alarm is raised, and a defragmentation cannot fix it.";
          case DISK_FULL -> diskFull(report);
          case UNSAFE -> "It is not safe to pause %s: %s.".formatted(member, reason);
          case INTERRUPTED -> "Interrupted.";
          case TIMED_OUT -> "The request to %s %s.".formatted(member, reason);
          case FAILED -> "A request to %s failed: %s.".formatted(member, reason);
        };
    return switch (report.outcome()) {
      case PLANNED, UNCONFIRMED -> stopped;
      case FINISHED -> finished(report);
      default ->
          stopped
              + " "
              + (changes(report).isEmpty() ? "Nothing was changed." : changes(report))
              + (report.nospace() == Nospace.RAISED ? " NOSPACE still blocks writes." : "");
    };
  }

  private static String diskFull(DefragReport report) {
    DefragMember member = where(report, each -> each.name().equals(report.member())).getFirst();
    return "%s has %s of free disk space, and the copy of its database needs about %s."
        .formatted(
            member.name(),
            bytes(Objects.requireNonNullElse(member.freeDiskBytes(), 0L)),
            bytes(member.afterBytes()));
  }

  private static String finished(DefragReport report) {
    String changes = changes(report);
    if (report.status() == Status.OK) {
      return report.nospace() == Nospace.DISARMED
          ? "Writes work again. " + changes
          : changes.isEmpty() ? "Nothing to do, because no file would shrink much." : changes;
    }
    if (!report.with(Action.UNCHECKED).isEmpty()) {
      return (report.nospace() == Nospace.RAISED ? "NOSPACE still blocks writes. " : "")
          + "Skipped "
          + names(report.with(Action.UNCHECKED))
          + ", whose free disk space cannot be seen from here. "
          + (changes.isEmpty() ? "Nothing was changed." : changes);
    }
    return (report.nospace() == Nospace.RAISED
            ? "NOSPACE still blocks writes, because "
            : report.nospace() == Nospace.DISARMED ? "Writes work again, but " : "")
        + full(report, "uses")
        + ". "
        + (changes.isEmpty() ? "Nothing was changed." : changes);
  }

  private static DefragMember fullest(DefragReport report) {
    return where(report, DefragMember::nearlyFull).stream()
        .max(Comparator.comparingDouble(each -> (double) each.finalBytes() / quota(each)))
        .orElseThrow();
  }

  private static long quota(DefragMember member) {
    return Objects.requireNonNull(member.quotaBytes());
  }

  private static String full(DefragReport report, String verb) {
    DefragMember member = fullest(report);
    return "%s %s %s of its %s quota"
        .formatted(member.name(), verb, bytes(member.finalBytes()), bytes(quota(member)));
  }

  /** Says what the run has changed. Returns an empty string if it has changed nothing. */
  private static String changes(DefragReport report) {
    List<String> done = new ArrayList<>();
    if (report.compaction() == Compaction.DONE) {
      done.add("discarded old revisions");
    }
    if (report.movedTo() != null) {
      done.add("moved the leadership to " + report.movedTo());
    }
    List<DefragMember> members = report.with(Action.DONE);
    if (!members.isEmpty()) {
      done.add(
          "defragmented %s (%s to %s, longest pause %s)"
              .formatted(
                  Plural.of(members.size(), "member"),
                  bytes(largest(members, DefragMember::beforeBytes)),
                  bytes(largest(members, DefragMember::afterBytes)),
                  ValueText.nanos((double) largest(members, DefragMember::pauseNanos))));
    }
    if (report.nospace() == Nospace.DISARMED) {
      done.add("disarmed NOSPACE");
    }
    List<String> sentences = new ArrayList<>();
    if (!done.isEmpty()) {
      sentences.add(sentence(done));
    }
    if (report.compaction() == Compaction.UNFINISHED) {
      sentences.add("etcd may still be discarding old revisions.");
    }
    for (DefragMember member : report.with(Action.UNFINISHED)) {
      sentences.add(
          member.name()
              + (report.outcome() == Outcome.FAILED
                  ? " did not confirm its defragmentation."
                  : " may still be defragmenting, because etcd cannot cancel that."));
    }
    return String.join(" ", sentences);
  }

  private static String intention(DefragReport plan) {
    List<String> steps = new ArrayList<>();
    boolean compacts = plan.compaction() == Compaction.PLANNED;
    if (compacts) {
      steps.add("discard old revisions");
    }
    if (!plan.with(Action.PLANNED).isEmpty()) {
      steps.add("defragment " + Plural.of(plan.with(Action.PLANNED).size(), "member"));
    }
    if (plan.nospace() == Nospace.RAISED) {
      steps.add(plan.disarms() ? "disarm NOSPACE" : "disarm NOSPACE if that frees enough");
    }
    return "This will " + WordList.of(steps) + ".";
  }

  private static void planDetails(DefragReport plan, Page page) {
    table(plan, page);
    List<DefragMember> planned = plan.with(Action.PLANNED);
    List<String> impact = new ArrayList<>();
    if (plan.compaction() == Compaction.PLANNED) {
      impact.add("Revisions before " + plan.revision() + " are discarded. Current keys are kept.");
    }
    if (!planned.isEmpty()) {
      impact.add(
          plan.members().size() - plan.with(Action.LEARNER).size() == 1
              ? "This is the only voting member, so etcd serves no requests during the pause."
              : "A paused member serves no requests.");
      if (plan.kubernetes()) {
        impact.add("Neither does an API server that uses only it.");
      }
    }
    if (planned.stream().anyMatch(DefragMember::riskyPause)) {
      impact.add("Requests can time out, and Kubernetes controllers can lose their leases.");
    }
    page.footer("Impact", String.join(" ", impact));
    page.footer("Note", String.join(" ", notes(plan, page.style().verbose())));
  }

  private static List<String> notes(DefragReport plan, boolean verbose) {
    List<String> notes = new ArrayList<>();
    List<DefragMember> planned = plan.with(Action.PLANNED);
    if (historyUnknown(plan)) {
      notes.add("The keys could not be counted, so sizes and pauses may be much smaller.");
    } else if (plan.members().stream().anyMatch(DefragMember::nearlyFull)) {
      notes.add("Afterward, " + full(plan, "would still use about") + ".");
    }
    if (verbose && !planned.isEmpty()) {
      notes.add(
          planned.stream().allMatch(each -> each.pauseSource() == PauseSource.EARLIER)
              ? "Pauses are estimated from earlier defragmentations."
              : "Pauses assume a copy rate of %s/s."
                  .formatted(ValueText.bytes(DefragPlanner.ASSUMED_RATE)));
    }
    List<DefragMember> unchecked =
        planned.stream().filter(each -> each.freeDiskBytes() == null).toList();
    if (!unchecked.isEmpty()) {
      notes.add(
          "Free disk space was not checked on %s (%s needed)."
              .formatted(names(unchecked), bytes(unchecked.getFirst().afterBytes())));
    }
    List<DefragMember> assumed = where(plan, DefragMember::quotaAssumed);
    if (!assumed.isEmpty() && plan.nospace() == Nospace.RAISED) {
      notes.add("The quota of " + names(assumed) + " could not be read, so it is assumed.");
    }
    return notes;
  }

  private static void table(DefragReport report, Page page) {
    page.blank();
    if (report.members().isEmpty()) {
      return;
    }
    int column =
        report.members().stream()
            .mapToInt(member -> TextWidth.of(label(member, page)) + 2)
            .reduce("member  ".length(), Math::max);
    String heading = COLUMNS.formatted("before", "after", "pause", "").stripTrailing();
    page.raw(page.style().faint("  member" + " ".repeat(column - "member".length()) + heading));
    for (DefragMember member : report.members()) {
      String name = label(member, page);
      page.raw("  " + name + " ".repeat(column - TextWidth.of(name)) + row(report, member));
    }
    page.blank();
  }

  private static String label(DefragMember member, Page page) {
    return page.style().plain(Page.printable(member.name()));
  }

  private static String row(DefragReport report, DefragMember member) {
    String before = bytes(member.beforeBytes());
    String after = bytes(member.afterBytes());
    String pause = pause(member);
    boolean ahead = report.outcome() == Outcome.PLANNED || report.outcome() == Outcome.UNCONFIRMED;
    String row =
        switch (member.action()) {
          case PLANNED ->
              ahead
                  ? COLUMNS.formatted(before, "~" + after, "~" + pause, gain(report, member))
                  : COLUMNS.formatted(before, "-", "-", "not started");
          case DONE -> COLUMNS.formatted(before, after, pause, "done");
          case UNFINISHED -> COLUMNS.formatted(before, "?", "?", "started");
          case SKIPPED ->
              COLUMNS.formatted(before, "-", "-", "skipped, would free ~" + freed(member));
          case UNCHECKED -> COLUMNS.formatted(before, "-", "-", "skipped, disk space unknown");
          case LEARNER -> COLUMNS.formatted(before, "-", "-", "skipped, a learner");
        };
    return row.stripTrailing();
  }

  private static String gain(DefragReport plan, DefragMember member) {
    return "frees ~"
        + freed(member)
        + (historyUnknown(plan) ? " and old revisions" : "")
        + (member.leader() && plan.members().size() - plan.with(Action.LEARNER).size() > 1
            ? ", leader"
            : "");
  }

  private static boolean historyUnknown(DefragReport plan) {
    return plan.compaction() == Compaction.PLANNED && plan.liveBytes() == null;
  }

  private static String freed(DefragMember member) {
    return bytes(member.beforeBytes() - member.afterBytes());
  }

  private static List<Step> next(DefragReport report) {
    return switch (report.outcome()) {
      case PLANNED ->
          report.status() == Status.OK
              ? List.of(Step.of("To run this plan, remove --dry-run."))
              : makeRoom(report);
      case UNCONFIRMED ->
          List.of(
              Step.of(
                  report.with(Action.PLANNED).stream()
                          .anyMatch(each -> each.freeDiskBytes() == null)
                      ? "If each member has the free disk space that it needs, add --yes"
                          + " --assume-space to run this plan."
                      : "To run this plan, add --yes."));
      case FINISHED -> report.status() == Status.OK ? prevention(report) : makeRoom(report);
      case DECLINED -> List.of();
      case BUSY -> List.of(Step.of("Let it finish, and do not restart it."), AGAIN);
      case CORRUPT -> List.of(Step.run("Find the member that differs", "sudo etcd-probe check"));
      case DISK_FULL ->
          List.of(
              Step.of(
                  "Free some disk space on " + Step.name(String.valueOf(report.member())) + "."),
              AGAIN);
      case UNREACHABLE, UNSAFE, FAILED -> List.of(CHECK, AGAIN);
      case INTERRUPTED, TIMED_OUT ->
          List.of(
              Step.of(
                  (report.with(Action.UNFINISHED).isEmpty()
                          ? ""
                          : "Do not restart " + names(report.with(Action.UNFINISHED)) + ". ")
                      + "To finish, run this command again."));
    };
  }

  private static List<Step> makeRoom(DefragReport report) {
    List<DefragMember> unchecked = report.with(Action.UNCHECKED);
    if (!unchecked.isEmpty()) {
      return List.of(
          Step.of(
              "Run this command on %s too. Or, if each has %s of free disk space, add --assume-space."
                  .formatted(
                      names(unchecked), bytes(largest(unchecked, DefragMember::afterBytes)))));
    }
    DefragMember fullest = fullest(report);
    if (fullest.action() == Action.LEARNER
        && !report.disarms()
        && where(report, each -> !each.fits()).equals(report.with(Action.LEARNER))) {
      return List.of(
          Step.of(
              "etcd cannot defragment a learner. Promote or remove "
                  + Step.name(fullest.name())
                  + "."),
          AGAIN);
    }
    if (fullest.action() == Action.SKIPPED && fullest.afterBytes() < 0.9 * fullest.beforeBytes()) {
      return List.of(
          Step.of(
              Step.name(fullest.name())
                  + " was not in the plan, but can shrink. Run this command again."));
    }
    return report.history()
        ? List.of(
            Step.run(
                "Old revisions still take space. To discard them",
                "sudo etcd-probe defrag --compact"))
        : List.of(
            Step.run("Current keys fill the database. See which ones", "sudo etcd-probe top"),
            Step.of("Delete some keys, or raise --quota-backend-bytes."),
            AGAIN);
  }

  private static List<Step> prevention(DefragReport report) {
    List<Step> steps = new ArrayList<>();
    if (report.history()) {
      steps.add(Step.of("To free more, discard the old revisions with --compact."));
    }
    if (changes(report).isEmpty()) {
      return steps;
    }
    if (report.compaction() == Compaction.DONE) {
      steps.add(
          report.kubernetes()
              ? Step.run(
                  "Kubernetes compacts every 5 minutes. If old revisions pile up again, find the"
                      + " writer",
                  "sudo etcd-probe top")
              : Remedies.autoCompact());
    }

    return steps;
  }

  /** Returns the progress line of the compaction. */
  public static String compacting(DefragReport report) {
    return "Discarding the revisions before " + report.revision();
  }

  /** Returns the progress line while can-stop checks a member. */
  public static String checking(DefragReport report, DefragMember member) {
    return turn(report, member) + "checking that a pause is safe";
  }

  /** Returns the progress line while can-stop does not say yes. */
  public static String waiting(DefragReport report, DefragMember member, String reason) {
    return turn(report, member) + "waiting: " + reason;
  }

  /** Returns the progress line during a member's pause. */
  public static String defragmenting(DefragReport report, DefragMember member) {
    return turn(report, member)
        + "defragmenting for about "
        + pause(member)
        + (member.riskyPause() ? ", which puts leases at risk" : "");
  }

  /** Returns the progress line after a member's pause. The report does not count it as done yet. */
  public static String defragmented(DefragReport report, DefragMember member) {
    return turn(report, member)
        + "%s to %s in %s"
            .formatted(bytes(member.beforeBytes()), bytes(member.afterBytes()), pause(member));
  }

  /** Returns the warning that the hold could not be released. */
  public static String holdStays(String error) {
    return "warning: the hold stays until it expires, because " + error;
  }

  private static String turn(DefragReport report, DefragMember member) {
    int done = report.with(Action.DONE).size();
    int all = done + report.with(Action.UNFINISHED).size() + report.with(Action.PLANNED).size();
    return "[%d/%d] %s: ".formatted(done + 1, all, member.name());
  }

  private static List<DefragMember> where(DefragReport report, Predicate<DefragMember> wanted) {
    return report.members().stream().filter(wanted).toList();
  }

  private static long largest(List<DefragMember> members, ToLongFunction<DefragMember> value) {
    return members.stream().mapToLong(value).max().orElseThrow();
  }

  private static String names(List<DefragMember> members) {
    return members.size() > 3
        ? members.size() + " members"
        : String.join(", ", members.stream().map(DefragMember::name).map(Step::name).toList());
  }

  private static String sentence(List<String> parts) {
    String text = WordList.of(parts);
    return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
  }

  private static String pause(DefragMember member) {
    return ValueText.nanos((double) member.pauseNanos());
  }

  private static String bytes(long bytes) {
    return ValueText.bytes((double) bytes);
  }
}
