package io.etcdprobe.export.text.top;

import io.etcdprobe.core.attribution.keys.KeyWrites;
import io.etcdprobe.core.attribution.keys.MemberLoad;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.member.ClientLoad;
import io.etcdprobe.core.watch.space.DatabaseSpace;
import io.etcdprobe.core.watch.space.StoredData;
import io.etcdprobe.core.watch.space.StoredGroup;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats the result of {@code top}: the use of the file, the largest prefixes, and the load. */
public record TopText(TopReport report) {

  /** The height of a 24-line screen, minus two lines for the prompt. */
  private static final int SCREEN_LINES = 22;

  private static final int MIN_GROUPS = 2;

  /**
   * Up to this size, free space and old revisions do not make the first line. New files have both.
   */
  private static final long SMALL_FILE_BYTES = 1_000_000;

  /** The number of written keys, and of methods per member, that are shown without {@code -v}. */
  private static final int SHOWN = 3;

  /** Returns the text, with as many prefixes as fit on one screen unless the style is verbose. */
  public String text(Style style) {
    int groups = report.stored().groups().size();
    while (!style.verbose()
        && groups > MIN_GROUPS
        && (groups > SCREEN_LINES || text(style, groups).lines().count() > SCREEN_LINES)) {
      groups--;
    }
    return text(style, groups);
  }

  private String text(Style style, int groups) {
    StringBuilder out = new StringBuilder();
    Page page = new Page(out, style);
    StoredData stored = report.stored();
    String answer = Page.printable(answer());
    Page.wrap(answer, style.width()).forEach(page::heading);
    DatabaseSpace database = report.database();
    if (database != null) {
      database(page, database);
    }
    if (stored.keys() > 0) {
      page.blank();
      table(page, stored.groups().subList(0, groups));
    }
    if (stored.estimated()) {
      page.text(
          "~ is an estimate from %d of %d keys. To read more, raise --scan-time."
              .formatted(stored.readKeys(), stored.keys()));
    }
    page.blank();
    writes(page);
    report.members().forEach(member -> load(page, member));
    if (!report.next().isEmpty()) {
      page.blank();
      page.footer("Next", report.next());
    }
    return out.toString();
  }

  private String answer() {
    StoredData stored = report.stored();
    DatabaseSpace database = report.database();
    String scope = report.prefix().isEmpty() ? "" : " under " + report.prefix();
    if (!stored.grouped()) {
      return "Too few keys were counted to find the largest prefix";
    }
    if (database != null
        && database.bytes() > SMALL_FILE_BYTES
        && database.liveBytes() != null
        && database.historyBytes() != null) {
      if (database.freeBytes() > Math.max(database.liveBytes(), database.historyBytes())) {
        return "Free space is the largest part of the database file";
      }
      if (database.historyBytes() > database.liveBytes()) {
        return "Old revisions are the largest part of the database file";
      }
    }
    return stored
        .largest()
        .map(group ->
            "Largest prefix: %s (%s%s of the live data%s)"
                .formatted(
                    group.name(), mark(stored.estimated()), percent(stored.share(group)), scope))
        .orElse(stored.keys() == 0 ? "No keys are stored" + scope : "No prefix stands out");
  }

  private void database(Page page, DatabaseSpace database) {
    Long quota = database.quotaBytes();
    page.text(
        "The database file at %s is %s%s."
            .formatted(
                host(report.endpoint()),
                Quantity.bytes(database.bytes()),
                quota == null
                    ? ""
                    : ", %s of its %s quota"
                        .formatted(
                            percent((double) database.bytes() / quota), Quantity.bytes(quota))));
    Long live = database.liveBytes();
    Long history = database.historyBytes();
    if (live == null || history == null) {
      part(
          page,
          "In use",
          Quantity.bytes(database.inUseBytes()),
          "all keys and their old revisions");
    } else {
      part(page, "Live data", "~" + Quantity.bytes(live), "the keys below, with page overhead");
      part(page, "Old revisions", "~" + Quantity.bytes(history), "freed by a compaction");
    }
    part(page, "Free", Quantity.bytes(database.freeBytes()), "removed by a defragmentation");
  }

  private static void part(Page page, String name, String size, String meaning) {
    String label = String.format(Locale.ROOT, "  %-13s %9s", name, size);
    page.beside(label, label.length(), 2, meaning);
  }

  private void table(Page page, List<StoredGroup> shown) {
    StoredData stored = report.stored();
    page.heading(numbers("SHARE", "SIZE", "KEYS") + "  PREFIX");
    rows(page, shown, null, "");
    List<StoredGroup> top = stored.below(null).stream().filter(shown::contains).toList();
    long keys = stored.keys() - top.stream().mapToLong(StoredGroup::keys).sum();
    long bytes = stored.bytes() - top.stream().mapToLong(StoredGroup::bytes).sum();
    if (keys > 0) {
      boolean more = top.size() < stored.below(null).size();
      String name = more ? "other keys (see -v)" : "other keys";
      row(page, new StoredGroup(name, null, keys, true, bytes, stored.estimated()), "");
    }
  }

  private void rows(
      Page page, List<StoredGroup> shown, @Nullable StoredGroup parent, String indent) {
    for (StoredGroup group : report.stored().below(parent)) {
      if (shown.contains(group)) {
        row(page, group, indent);
        rows(page, shown, group, indent + "  ");
      }
    }
  }

  private void row(Page page, StoredGroup group, String indent) {
    String numbers =
        numbers(
                percent(report.stored().share(group)),
                mark(group.estimated()) + Quantity.bytes(group.bytes()),
                (group.allCounted() ? "" : ">=") + group.keys())
            + indent;
    row(page, numbers, group.name());
  }

  private static void row(Page page, String numbers, String key) {
    String name = Page.printable(key);
    int columns = page.style().width() - numbers.length() - 2;
    page.beside(
        numbers,
        numbers.length(),
        2,
        page.style().verbose() ? name : TextWidth.shortened(name, columns));
  }

  private void writes(Page page) {
    KeyWrites writes = report.writes();
    if (writes.revisions() == 0) {
      page.text("No key was written for " + LatencyText.of(writes.periodNanos()) + ".");
      return;
    }
    String rate = LatencyText.significant(writes.perSecond(writes.revisions()));
    if (writes.groups().isEmpty()) {
      page.text("The cluster has " + rate + " writes/s.");
    } else {
      String scope = report.prefix().isEmpty() ? "" : " UNDER THIS PREFIX";
      page.heading("WRITES/S  MOST WRITTEN" + scope + " (the cluster has " + rate + " writes/s)");
    }
    writes.groups().stream()
        .limit(page.style().verbose() ? Long.MAX_VALUE : SHOWN)
        .forEach(group ->
            row(
                page,
                "%8s".formatted(LatencyText.significant(writes.perSecond(group.puts()))),
                group.name() + (writes.isRemainder(group) ? " (other keys)" : "")));
    if (writes.groups().stream().mapToLong(KeyWrites.Group::puts).sum()
        < writes.revisions() / 2.0) {
      page.text(
          !writes.complete()
              ? "Not all keys were searched. To search more, raise --scan-time."
              : writes.puts() >= writes.revisions() / 2.0
                  ? "Most writes are spread over many prefixes."
                  : report.prefix().isEmpty()
                      ? "Most writes deleted keys, or went to keys that are deleted again."
                      : (writes.puts() == 0 ? "No write" : "Less than half of the writes")
                          + " went to a key that is stored under this prefix.");
    }
  }

  private static void load(Page page, MemberLoad member) {
    ClientLoad load = member.load();
    List<String> parts =
        new ArrayList<>(load.busiestMethods(page.style().verbose() ? Integer.MAX_VALUE : SHOWN));
    if (load.sentBytesPerSecond() > 0) {
      parts.add("sends " + Quantity.bytes(Math.round(load.sentBytesPerSecond())) + "/s");
    }
    if (load.watchers() > 0) {
      parts.add(
          Quantity.count(Math.round(load.watchers()), "watcher", "watchers")
              + (load.slowWatchers() > 0
                  ? " (" + Math.round(load.slowWatchers()) + " behind)"
                  : ""));
    }
    if (!parts.isEmpty()) {
      page.text(
          Page.printable(host(member.endpoint())) + " serves " + String.join(", ", parts) + ".");
    }
  }

  private static String host(String endpoint) {
    return endpoint.replaceFirst("^https?://", "");
  }

  private static String percent(double share) {
    return share > 0 && share < 0.005 ? "<1%" : Math.round(100 * share) + "%";
  }

  private static String numbers(String share, String size, String keys) {
    return String.format(Locale.ROOT, "%5s %9s %9s", share, size, keys);
  }

  private static String mark(boolean estimated) {
    return estimated ? "~" : "";
  }
}
