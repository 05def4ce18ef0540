package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import io.etcdprobe.export.text.screen.Frame;
import io.etcdprobe.export.text.screen.View;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the report on many clusters. It shows the most urgent problem, what to do about it, and a
 * row for each cluster.
 */
public record FleetText(FleetReport report) implements View {

  private static final String GAP = "  ";
  private static final int STATUS_WIDTH = "CRITICAL".length();
  private static final int UP_WIDTH = "10/10".length();

  /**
   * The summary stops adding healthy clusters when it has this many rows. Clusters with a problem
   * are always listed.
   */
  private static final int SUMMARY_ROWS = 8;

  private static final String HEADROOM = "HEADROOM";

  /** Returns a cluster's least headroom, such as "30%", or a dash if it is unknown. */
  public static String headroom(ClusterState cluster) {
    return cluster
        .leastHeadroom()
        .map(MemberReport::headroom)
        .map(ratio -> Math.round(100 * Math.max(0, ratio)) + "%")
        .orElse("-");
  }

  @Override
  public Frame frame(Style style) {
    int nameWidth = nameWidth(style);
    boolean headroom = showsHeadroom();
    return Frame.of(
        style,
        this::head,
        page -> report.clusters().forEach(cluster -> row(page, cluster, nameWidth, headroom)),
        report.time());
  }

  @Override
  public String summary(Style style) {
    StringBuilder out = new StringBuilder();
    Page page = new Page(out, style);
    head(page);
    int nameWidth = nameWidth(style);
    boolean headroom = showsHeadroom();
    int rows = 0;
    for (ClusterState cluster : report.clusters()) {
      boolean healthy = cluster.status() == Status.OK && cluster.error().isEmpty();
      if (!healthy || rows < SUMMARY_ROWS || style.verbose()) {
        row(page, cluster, nameWidth, headroom);
        rows++;
      }
    }
    int rest = report.clusters().size() - rows;
    if (rest > 0) {
      page.text("and " + Quantity.count(rest, "more healthy cluster", "more healthy clusters"));
    }
    return out.toString();
  }

  private void head(Page page) {
    if (report.clusters().isEmpty()) {
      page.verdict(report.status(), "No clusters are listed");
      return;
    }
    ClusterState first = report.clusters().getFirst();
    page.verdict(report.status(), reason(first));
    page.indented(0, counts());
    lead(first)
        .ifPresent(finding -> {
          page.blank();
          page.footer("Impact", FindingImpactText.of(finding));
          page.footer("Next", finding.advice());
        });
    page.blank();
    page.heading(
        String.join(
            GAP,
            TextWidth.padded("CLUSTER", nameWidth(page.style())),
            TextWidth.padded("STATUS", STATUS_WIDTH),
            TextWidth.padded("UP", UP_WIDTH),
            (showsHeadroom() ? HEADROOM + GAP : "") + "PROBLEM"));
  }

  /** Returns whether any headroom is known, which is rare after a short check. */
  private boolean showsHeadroom() {
    return report.clusters().stream().anyMatch(cluster -> cluster.leastHeadroom().isPresent());
  }

  private String reason(ClusterState first) {
    if (report.status() != Status.OK) {
      return "Cluster " + first.name() + ", " + title(first);
    }
    int count = report.clusters().size();
    return count == 1 ? first.name() + " is healthy" : "All " + count + " clusters are healthy";
  }

  private String counts() {
    return Quantity.count(report.clusters().size(), "cluster", "clusters")
        + " with "
        + Quantity.count(report.members(), "member", "members")
        + ": "
        + Stream.of(Status.CRITICAL, Status.WARNING, Status.UNKNOWN, Status.OK)
            .filter(status -> report.count(status) > 0)
            .map(status -> report.count(status) + " " + status.name())
            .collect(Collectors.joining(", "));
  }

  private static void row(Page page, ClusterState cluster, int nameWidth, boolean headroom) {
    Style style = page.style();
    WatchReport latest = cluster.report();
    String status = cluster.status().name();
    String cells =
        String.join(
            GAP,
            TextWidth.padded(name(cluster, style), nameWidth),
            style.status(cluster.status(), status) + " ".repeat(STATUS_WIDTH - status.length()),
            TextWidth.padded(
                latest == null ? "-" : latest.respondingCount() + "/" + latest.known(), UP_WIDTH));
    int width = nameWidth + STATUS_WIDTH + UP_WIDTH + 2 * GAP.length();
    if (headroom) {
      cells += GAP + TextWidth.padded(headroom(cluster), HEADROOM.length());
      width += GAP.length() + HEADROOM.length();
    }
    String problem = problem(cluster);
    // Never truncate a configuration error, because the user needs it to fix the problem.
    boolean onlyError = !problem.isEmpty() && problem.equals(cluster.error());
    if (onlyError || (style.verbose() && !problem.isEmpty())) {
      page.beside(cells, width, GAP.length(), problem);
    } else {
      String cut =
          TextWidth.cut(style.plain(Page.printable(problem)), style.width() - width - GAP.length());
      page.raw((cells + GAP + style.plain(cut)).stripTrailing());
    }
    if (!onlyError && !cluster.error().isEmpty()) {
      page.indented(GAP.length(), cluster.error());
    }
  }

  private static String problem(ClusterState cluster) {
    Finding lead = lead(cluster).orElse(null);
    if (lead != null) {
      // A row has little space. If it is known which process slows the member, show that process
      // instead of the measured values.
      String users = CulpritText.contributors(lead);
      return title(cluster)
          + (users.isEmpty() ? " - " + CulpritText.detail(lead) : ", while " + users);
    }
    if (!cluster.error().isEmpty()) {
      return cluster.error();
    }
    if (cluster.status() != Status.OK) {
      return title(cluster);
    }
    return cluster
        .leastHeadroom()
        .filter(_ -> cluster.lowHeadroom())
        .map(member ->
            "%s stalled for %s in the last day"
                .formatted(
                    member.name(),
                    ValueText.nanos(Objects.requireNonNull(member.longestStallNanos()))))
        .orElse("");
  }

  private static String title(ClusterState cluster) {
    WatchReport latest = cluster.report();
    if (latest == null) {
      return cluster.error().isEmpty() ? "not checked yet" : "can't be checked";
    }
    // A member's problem leads the findings, but an outage of the cluster matters more in a fleet.
    String title = Headline.of(latest).title();
    return latest.findings().stream()
        .filter(found -> found.member().equals(Finding.CLUSTER))
        .filter(found -> found.severity() == Severity.CRITICAL)
        .map(Headline::title)
        .findFirst()
        .filter(outage -> !outage.equals(title))
        .map(outage -> outage + ". " + title)
        .orElse(title);
  }

  private static Optional<Finding> lead(ClusterState cluster) {
    return Optional.ofNullable(cluster.report()).flatMap(latest -> Headline.of(latest).finding());
  }

  private int nameWidth(Style style) {
    return report.clusters().stream()
        .mapToInt(cluster -> TextWidth.of(name(cluster, style)))
        .reduce("CLUSTER".length(), Math::max);
  }

  private static String name(ClusterState cluster, Style style) {
    return style.plain(TextWidth.shortened(Page.printable(cluster.name()), style.width() / 4));
  }
}
