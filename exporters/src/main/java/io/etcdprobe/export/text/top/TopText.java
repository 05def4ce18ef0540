package io.etcdprobe.export.text.top;

import io.etcdprobe.core.attribution.keys.DatabaseGrowth;
import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.KeyGroup;
import io.etcdprobe.core.attribution.keys.MemberLoad;
import io.etcdprobe.core.attribution.keys.RaftTraffic;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.watch.member.ClientLoad;
import io.etcdprobe.export.text.Quantity;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;

/**
 * Prints the written keys, the requests of each member, and the growth of each database. Names
 * stand at the end and are never cut, so that they can be copied.
 */
public final class TopText {

  /** Methods shown per member. The JSON has all of them. */
  private static final int METHODS = 3;

  private TopText() {}

  /** Prints the report. */
  public static void print(TopReport report, PrintStream out) {
    KeyActivity keys = report.keys();
    out.println(
        "%s, %s: %s writes/s, %s deletes/s, %s"
            .formatted(
                report.endpoint(),
                LatencyText.of(keys.watchedNanos()),
                LatencyText.significant(keys.putsPerSecond()),
                LatencyText.significant(keys.deletesPerSecond()),
                rate(keys.bytesPerSecond())));
    printNotes(report, out);
    if (!keys.groups().isEmpty()) {
      out.println();
      out.println(row("writes/s", "deletes/s", "mean size", "of bytes", "keys"));
    }
    for (KeyGroup group : keys.groups()) {
      out.println(
          row(
              LatencyText.significant(group.putsPerSecond()),
              LatencyText.significant(group.deletesPerSecond()),
              group.putsPerSecond() > 0 ? Quantity.bytes(Math.round(group.meanBytes())) : "-",
              Quantity.percent(group.bytesShare()),
              OneLine.of(group.name())));
    }
    printLoad(report.members(), out);
    if (!report.databases().isEmpty()) {
      out.println();
      out.println(row("in use", "quota", "growth", "full in", "database"));
    }
    for (DatabaseGrowth database : report.databases()) {
      Long quota = database.quotaBytes();
      Long left = database.untilQuotaNanos();
      out.println(
          row(
              Quantity.bytes(database.inUseBytes()),
              quota == null ? "none" : Quantity.bytes(quota),
              rate(database.growthBytesPerSecond()),
              left == null ? "-" : LatencyText.of(left),
              database.endpoint()));
    }
  }

  private static void printLoad(List<MemberLoad> members, PrintStream out) {
    if (!members.isEmpty()) {
      out.println();
      out.println(row("CPUs", "sent", "received", "watchers", "member and its requests"));
    }
    for (MemberLoad member : members) {
      ClientLoad load = member.load();
      out.println(
          row(
              known(load.cpus(), cpus -> String.format(Locale.ROOT, "%.2f", cpus)),
              known(load.sentBytesPerSecond(), TopText::rate),
              known(load.receivedBytesPerSecond(), TopText::rate),
              known(load.watchers(), watchers -> Long.toString(Math.round(watchers))),
              member.endpoint()));
      List<String> details = new ArrayList<>(load.busiestMethods(METHODS));
      if (load.watchEventsPerSecond() > 0) {
        details.add(LatencyText.significant(load.watchEventsPerSecond()) + " watch events/s");
      }
      if (load.slowWatchers() > 0) {
        details.add("watchers that are behind: " + Math.round(load.slowWatchers()));
      }
      details.forEach(detail -> out.println(row("", "", "", "", "  " + detail)));
    }
  }

  private static String known(double value, DoubleFunction<String> text) {
    return Double.isNaN(value) ? "-" : text.apply(value);
  }

  /** Prints what the rates leave out. */
  private static void printNotes(TopReport report, PrintStream out) {
    if (report.keys().droppedMessage()) {
      out.println(
          "Note: these rates are too low. Counting stopped at a message too large to read.");
      out.println("A bulk deletion can cause that. Run top again, or narrow it with --prefix.");
    }
    RaftTraffic raft = report.raft();
    if (raft != null && raft.v2WritesPerSecond() > 0) {
      out.println(
          "Note: %s more writes/s go to the v2 store, whose keys top can't see."
              .formatted(LatencyText.significant(raft.v2WritesPerSecond())));
    }
    if (raft != null && raft.mostlyUnseenBy(report.keys())) {
      out.println(
          "Note: Raft commits %s entries/s, and most of them change no watched key."
              .formatted(LatencyText.significant(raft.entriesPerSecond())));
      out.println("They can be leases, logins, failed transactions or keys outside --prefix.");
    }
  }

  private static String rate(double bytesPerSecond) {
    return (bytesPerSecond < 0 ? "-" : "")
        + Quantity.bytes(Math.round(Math.abs(bytesPerSecond)))
        + "/s";
  }

  private static String row(String first, String second, String third, String fourth, String name) {
    return String.format(
        Locale.ROOT, "%8s  %9s  %10s  %8s  %s", first, second, third, fourth, name);
  }
}
