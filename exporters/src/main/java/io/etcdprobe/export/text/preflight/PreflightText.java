package io.etcdprobe.export.text.preflight;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.preflight.MeshGroups;
import io.etcdprobe.core.preflight.PairedDifference;
import io.etcdprobe.core.preflight.PathCheck;
import io.etcdprobe.core.preflight.PathResult;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A preflight as text: a matrix, then the problems, then the verdict as the last line. */
public final class PreflightText {

  private static final int STATUS_COLUMNS = 13;
  private static final int GAP = 2;

  private final PreflightReport report;
  private final Page page;

  private PreflightText(PreflightReport report, Page page) {
    this.report = report;
    this.page = page;
  }

  /**
   * Writes the report.
   *
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(PreflightReport report, Style style, Appendable out) {
    new PreflightText(report, new Page(out, style)).render();
  }

  private void render() {
    MeshGroups meshes = new MeshGroups(report.members());
    report.pairs().forEach(pair -> meshes.pair(pair.ends().from(), pair.ends().to()));
    meshes.all().stream().filter(mesh -> mesh.size() > 1).forEach(this::matrix);
    overlays();
    pairs();
    advice();
    verdict();
  }

  /** The matrix of all pairs: the worst status and the p99 of the round trip. */
  private void matrix(List<String> members) {
    page.heading("from each member (row) to each other one: p99 of the round trip");
    List<String> columns = columns(members);
    List<List<String>> cells = new ArrayList<>();
    List<List<Status>> statuses = new ArrayList<>();
    for (String from : members) {
      List<String> row = new ArrayList<>();
      List<Status> colours = new ArrayList<>();
      for (String column : columns) {
        PathResult pair = pair(from, column);
        row.add(pair == null ? "-" : cell(pair));
        colours.add(pair == null ? Status.PASS : pair.status());
      }
      cells.add(row);
      statuses.add(colours);
    }
    List<String> names = members.stream().map(this::shown).toList();
    int first = names.stream().mapToInt(TextWidth::of).max().orElse(0);
    int[] widths = new int[columns.size()];
    StringBuilder head = new StringBuilder("  " + " ".repeat(first));
    for (int c = 0; c < widths.length; c++) {
      String column = shown(columns.get(c));
      widths[c] = TextWidth.of(column);
      for (List<String> row : cells) {
        widths[c] = Math.max(widths[c], TextWidth.of(row.get(c)));
      }
      head.append(padded(column, widths[c]));
    }
    page.raw(page.style().faint(head.toString().stripTrailing()));
    for (int r = 0; r < cells.size(); r++) {
      StringBuilder line = new StringBuilder("  ").append(names.get(r));
      line.append(" ".repeat(first - TextWidth.of(names.get(r))));
      for (int c = 0; c < widths.length; c++) {
        String cell = page.style().plain(cells.get(r).get(c));
        line.append(" ".repeat(GAP))
            .append(page.style().status(statuses.get(r).get(c), cell))
            .append(" ".repeat(widths[c] - TextWidth.of(cell)));
      }
      page.raw(line.toString().stripTrailing());
    }
    page.blank();
  }

  /** An external name, without control characters. */
  private String shown(String name) {
    return page.style().plain(Page.printable(name));
  }

  private static String padded(String text, int width) {
    return " ".repeat(GAP) + text + " ".repeat(width - TextWidth.of(text));
  }

  /** The members, and further addresses as columns of their own. */
  private List<String> columns(List<String> members) {
    List<String> columns = new ArrayList<>();
    for (String member : members) {
      columns.add(member);
      report.pairs().stream()
          .filter(pair -> pair.ends().to().equals(member) && pair.ends().index() > 0)
          .map(pair -> label(pair))
          .distinct()
          .forEach(columns::add);
    }
    return columns;
  }

  private static String label(PathResult path) {
    return path.ends().to() + "/" + path.ends().address();
  }

  private @Nullable PathResult pair(String from, String column) {
    return report.pairs().stream()
        .filter(pair -> pair.ends().from().equals(from))
        .filter(pair ->
            pair.ends().index() == 0 ? pair.ends().to().equals(column) : label(pair).equals(column))
        .findFirst()
        .orElse(null);
  }

  private static String cell(PathResult pair) {
    return pair.status().key()
        + (!pair.udp().rtt().isEmpty()
            ? " " + LatencyText.of(pair.udp().rtt().quantileNanos(0.99))
            : "");
  }

  private void overlays() {
    boolean any = false;
    for (PathResult pair : report.pairs()) {
      PairedDifference over = pair.overFirstAddress();
      if (over != null) {
        if (!any) {
          page.heading("the second address against the first, datagram by datagram");
        }
        any = true;
        page.labelled(
            shown(pair.ends().from() + " to " + pair.ends().to()),
            "%s (95%%: %s to %s) over %s"
                .formatted(
                    signed(over.medianNanos()),
                    signed(over.lowNanos()),
                    signed(over.highNanos()),
                    pair.ends().address()));
      }
    }
    if (any) {
      page.text(
          "Only the first address counts for the verdict: give the one that etcd will use first. On"
              + " the host's network (kubeadm, k3s, RKE2, Talos, OpenShift) etcd's peers do not use"
              + " the pods' network.");
      page.blank();
    }
  }

  private static String signed(long nanos) {
    return (nanos < 0 ? "-" : "+") + LatencyText.of(Math.abs((double) nanos));
  }

  private void pairs() {
    // A problem of one member is the same for each pair with it, and is printed once.
    Map<List<PathCheck>, List<String>> alike = new LinkedHashMap<>();
    for (PathResult pair : report.pairs()) {
      alike
          .computeIfAbsent(
              pair.checks().stream().filter(check -> check.status() != Status.PASS).toList(),
              first -> new ArrayList<>())
          .add(heading(pair));
    }
    alike.remove(List.of());
    alike.forEach((shown, paths) -> {
      page.heading(shown(String.join(", ", paths)));
      shown.forEach(this::check);
      page.blank();
    });
  }

  private static String heading(PathResult path) {
    boolean named =
        path.ends().address().isEmpty() || path.ends().address().equals(path.ends().to());
    return path.ends().from()
        + " to "
        + path.ends().to()
        + (named ? "" : " (" + path.ends().address() + ")");
  }

  private void check(PathCheck check) {
    String status = check.status().key();
    page.labelled(
        page.style().status(check.status(), status),
        status.length(),
        check.name().key() + ": " + check.reason() + (check.waived() ? "; waived" : ""),
        STATUS_COLUMNS);
    if (check.advice() != null && !check.waived()) {
      page.indented(STATUS_COLUMNS + 2, check.advice());
    }
  }

  private void advice() {
    if (report.pairs().stream().noneMatch(pair -> pair.measured())) {
      return;
    }
    ElectionTiming advised = report.advice().timing();
    page.heading("timing");
    page.labelled(
        "etcd",
        (advised == null || !report.advice().changes()
                ? ""
                : "--heartbeat-interval=%s --election-timeout=%s on every member: "
                    .formatted(advised.heartbeat().toMillis(), advised.election().toMillis()))
            + report.advice().reason());
    page.blank();
  }

  private void verdict() {
    Status status = report.status();
    long alike = report.deciding().stream().filter(pair -> pair.status() == status).count();
    String word = status.key().toUpperCase(Locale.ROOT);
    page.begun(
        page.style().status(status, word),
        word.length(),
        "  " + summary(status, alike, report.deciding().size(), report.complete()));
  }

  /**
   * The verdict in words.
   *
   * @param paths how many paths have this status
   * @param all how many were probed
   * @param complete whether these are all that there are
   */
  public static String summary(Status status, long paths, int all, boolean complete) {
    String some = paths + " of " + all + " paths ";
    return switch (status) {
      case PASS -> "all paths carry etcd";
      case INCONCLUSIVE ->
          complete ? some + "could not be judged" : "stopped before all pairs were probed";
      case WARN ->
          some + (paths == 1 ? "has" : "have") + " a warning: check it before etcd runs there";
      case FAIL -> some + (paths == 1 ? "is" : "are") + " not fit for etcd";
    };
  }
}
