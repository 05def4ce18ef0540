package io.etcdprobe.export.text.top;

import io.etcdprobe.core.attribution.keys.DatabaseGrowth;
import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.MemberLoad;
import io.etcdprobe.core.attribution.keys.RaftTraffic;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.KeyGroup;
import io.etcdprobe.core.member.ClientLoad;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import io.etcdprobe.export.text.screen.Frame;
import io.etcdprobe.export.text.screen.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Formats the result of {@code top}. It shows the keys with the most writes, and then the load on
 * each member.
 */
public record TopText(TopReport report) implements View {

  /** The number of gRPC methods shown per member without {@code -v}. */
  private static final int METHODS = 3;

  /** The number of keys shown in the summary without {@code -v}. */
  private static final int KEYS = 6;

  /** On a page narrower than this, the key table has only its first two numeric columns. */
  private static final int NARROW = 64;

  /** Returns a screen that explains why the latest measurement failed. */
  public static View failure(String reason, Instant time) {
    return new View() {
      @Override
      public Frame frame(Style style) {
        return Frame.of(
            style,
            page -> page.verdict(Status.UNKNOWN, reason),
            page -> page.text("Trying again."),
            time);
      }

      @Override
      public String summary(Style style) {
        return String.join("\n", frame(style).head()) + "\n";
      }
    };
  }

  @Override
  public Frame frame(Style style) {
    return Frame.of(style, this::head, page -> body(page, Integer.MAX_VALUE), report.time());
  }

  @Override
  public String summary(Style style) {
    StringBuilder out = new StringBuilder();
    Page page = new Page(out, style);
    head(page);
    body(page, style.verbose() ? Integer.MAX_VALUE : KEYS);
    return out.toString();
  }

  private void head(Page page) {
    KeyActivity keys = report.keys();
    answer(page);
    page.indented(
        0,
        "Total: %s writes/s, %s deletes/s, %s (counted for %s at %s)"
            .formatted(
                rate(keys.putsPerSecond()),
                rate(keys.deletesPerSecond()),
                bytesPerSecond(keys.bytesPerSecond()),
                keys.watchedNanos() < 950_000_000
                    ? LatencyText.of(keys.watchedNanos())
                    : LatencyText.span(Duration.ofSeconds(Math.round(keys.watchedNanos() / 1e9))),
                host(report.endpoint())));
  }

  private void answer(Page page) {
    KeyActivity keys = report.keys();
    boolean byBytes = keys.bytesPerSecond() > 0;
    KeyGroup largest = keys.largest(byBytes).or(keys::largestWithPrefixes).orElse(null);
    if (largest != null) {
      String label = byBytes ? "Most written:" : "Most deleted:";
      String name = " " + largest.name();
      String share =
          byBytes
              ? " (" + percent(largest.bytesShare()) + " of bytes)"
              : " (" + percent(largest.changesShare()) + " of deletes)";
      boolean fits = TextWidth.of(label + name + share) <= page.style().width();
      page.prefixed(page.style().heading(label), label.length(), fits ? name + share : name);
    } else if (keys.droppedMessage()) {
      page.heading("The count is incomplete");
    } else if (keys.putsPerSecond() + keys.deletesPerSecond() == 0) {
      page.heading("No keys were written");
    } else {
      page.heading("Writes are spread over many keys");
    }
  }

  private void body(Page page, int limit) {
    notes(page);
    keys(page, limit);
    List<String> endpoints =
        Stream.concat(
                report.members().stream().map(MemberLoad::endpoint),
                report.databases().stream().map(DatabaseGrowth::endpoint))
            .distinct()
            .toList();
    if (!endpoints.isEmpty()) {
      page.blank();
    }
    endpoints.forEach(endpoint -> member(page, endpoint));
  }

  private void keys(Page page, int limit) {
    List<KeyGroup> groups = report.keys().groups();
    if (groups.isEmpty()) {
      return;
    }
    Style style = page.style();
    String titles = numbers(style, "BYTES", "WRITES/S", "DELETES/S", "AVG SIZE");
    page.blank();
    page.heading(titles + "  KEY");
    for (KeyGroup group : groups.subList(0, Math.min(limit, groups.size()))) {
      String numbers =
          numbers(
              style,
              percent(group.bytesShare()),
              rate(group.putsPerSecond()),
              rate(group.deletesPerSecond()),
              group.putsPerSecond() > 0 ? Quantity.bytes(Math.round(group.meanBytes())) : "-");
      String name = Page.printable(group.name());
      page.beside(
          numbers,
          numbers.length(),
          2,
          style.verbose() ? name : TextWidth.shortened(name, style.width() - numbers.length() - 2));
    }
    if (groups.size() > limit) {
      page.text("and " + (groups.size() - limit) + " more (-v shows all)");
    }
  }

  private static String numbers(
      Style style, String bytes, String writes, String deletes, String size) {
    return String.format(Locale.ROOT, "%5s  %8s", bytes, writes)
        + (style.width() < NARROW ? "" : String.format(Locale.ROOT, "  %9s  %8s", deletes, size));
  }

  private void member(Page page, String endpoint) {
    List<String> facts = new ArrayList<>();
    for (DatabaseGrowth database : report.databases()) {
      if (database.endpoint().equals(endpoint)) {
        facts.add(database(database));
      }
    }
    List<String> traffic = new ArrayList<>();
    for (MemberLoad member : report.members()) {
      if (member.endpoint().equals(endpoint)) {
        if (!Double.isNaN(member.load().cpus())) {
          facts.add(String.format(Locale.ROOT, "%.2f CPUs", member.load().cpus()));
        }
        traffic.addAll(traffic(member.load(), page.style().verbose()));
      }
    }
    String name =
        page.style()
            .plain(TextWidth.shortened(Page.printable(host(endpoint)), page.style().width() - 1));
    page.prefixed(page.style().heading(name), TextWidth.of(name), "  " + String.join(", ", facts));
    if (!traffic.isEmpty()) {
      page.indented(2, String.join(", ", traffic));
    }
  }

  private static String database(DatabaseGrowth database) {
    Long quota = database.quotaBytes();
    double growth = database.growthBytesPerSecond();
    return "database "
        + Quantity.bytes(database.inUseBytes())
        + (quota == null ? "" : " of " + Quantity.bytes(quota))
        + (Math.abs(growth) < 1
            ? ""
            : " (" + (growth < 0 ? "-" : "+") + bytesPerSecond(growth) + ")");
  }

  private static List<String> traffic(ClientLoad load, boolean verbose) {
    List<String> parts = new ArrayList<>();
    // Always list the Authenticate request first, even if its rate is low, because each call makes
    // etcd compute a bcrypt hash.
    load.requestsPerSecond().entrySet().stream()
        .sorted(
            Comparator.comparing(
                    (Map.Entry<String, Double> method) -> !method.getKey().equals("Authenticate"))
                .thenComparingDouble(method -> -method.getValue()))
        .limit(verbose ? Long.MAX_VALUE : METHODS)
        .forEach(method -> parts.add(rate(method.getValue()) + " " + method.getKey() + "/s"));
    if (load.sentBytesPerSecond() > 0) {
      parts.add("sends " + bytesPerSecond(load.sentBytesPerSecond()));
    }
    if (verbose && load.receivedBytesPerSecond() > 0) {
      parts.add("receives " + bytesPerSecond(load.receivedBytesPerSecond()));
    }
    if (load.watchers() > 0) {
      parts.add(
          Quantity.count(Math.round(load.watchers()), "watcher", "watchers")
              + (load.slowWatchers() > 0
                  ? " (" + Math.round(load.slowWatchers()) + " behind)"
                  : ""));
    }
    if (verbose && load.watchEventsPerSecond() > 0) {
      parts.add(rate(load.watchEventsPerSecond()) + " watch events/s");
    }
    return parts;
  }

  /**
   * Writes when the database will reach its quota. Also writes notes about writes that are missing
   * from the displayed rates.
   */
  private void notes(Page page) {
    report.databases().stream()
        .flatMap(database -> Stream.ofNullable(database.untilQuotaNanos()))
        .min(Long::compare)
        .ifPresent(nanos ->
            page.verdict(
                Status.WARNING,
                "At this rate the database reaches its quota in " + LatencyText.of(nanos) + "."));
    if (report.keys().droppedMessage()) {
      page.footer(
          "Note",
          "These rates are too low, because counting stopped at a message too large to read. A"
              + " bulk deletion can cause that. Run top again, or narrow it with --prefix.");
    }
    RaftTraffic raft = report.raft();
    if (raft != null && raft.v2WritesPerSecond() > 0) {
      page.footer(
          "Note",
          rate(raft.v2WritesPerSecond())
              + " more writes/s go to the v2 store, whose keys top can't see.");
    }
    if (raft != null && raft.mostlyUnseenBy(report.keys())) {
      page.footer(
          "Note",
          "Raft commits "
              + rate(raft.entriesPerSecond())
              + " entries/s, and most of them change no watched key. They can be leases, logins,"
              + " failed transactions or keys outside --prefix.");
    }
  }

  static String host(String endpoint) {
    return endpoint.replaceFirst("^https?://", "");
  }

  /** Formats a rate. A rate below 10 has one decimal place, and a higher rate has none. */
  private static String rate(double perSecond) {
    if (perSecond > 0 && perSecond < 0.05) {
      return "<0.1";
    }
    return String.format(Locale.ROOT, perSecond < 9.95 ? "%.1f" : "%.0f", perSecond)
        .replaceFirst("\\.0$", "");
  }

  static String percent(double share) {
    return share > 0 && share < 0.005 ? "<1%" : Math.round(100 * share) + "%";
  }

  private static String bytesPerSecond(double bytes) {
    return Quantity.bytes(Math.round(Math.abs(bytes))) + "/s";
  }
}
