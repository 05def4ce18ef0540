package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Explanation.Blame;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.explain.evidence.SourceFacts;
import io.etcdprobe.core.explain.evidence.UnreadMember;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;

/**
 * An explanation as text: the known members, the incidents, and their culprits as the last line.
 */
public final class ExplainText {

  /** Incidents that are described at length; of more only the line is shown. */
  private static final int AT_LENGTH = 3;

  private static final int LINES_OF_INCIDENTS = 20;

  /** As wide as the labels of a page. */
  private static final int LABEL_COLUMNS = 15;

  private final Explanation explanation;
  private final Page page;
  private final TimeText times;
  private final IncidentText incident;

  private ExplainText(Explanation explanation, Page page, ZoneId zone) {
    this.explanation = explanation;
    this.page = page;
    this.times = new TimeText(zone);
    this.incident = new IncidentText(explanation, page, times);
  }

  /**
   * Writes an explanation.
   *
   * @param zone of the times in the output
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(Explanation explanation, Style style, ZoneId zone, Appendable out) {
    new ExplainText(explanation, new Page(out, style), zone).render();
  }

  private void render() {
    page.verdict(IncidentSummary.status(explanation), IncidentSummary.headline(explanation));
    page.blank();
    sources();
    if (page.style().verbose()) {
      members();
    }
    totals();
    incidents();
    List<Incident> worst = explanation.incidents().stream().sorted(Incident.WORST_FIRST).toList();
    worst.stream()
        .limit(AT_LENGTH)
        .sorted(Comparator.comparingLong((Incident each) -> each.time().fromNanos()))
        .forEach(incident::write);
    if (worst.size() > AT_LENGTH) {
      page.text(
          "The "
              + AT_LENGTH
              + " worst incidents are shown in detail. Select others with --from and --to, or get"
              + " all with --format json.");
      page.blank();
    }
    explanation
        .unseen()
        .ifPresent(unseen -> {
          page.text(unseen);
          page.blank();
        });
    if (!page.style().verbose()) {
      page.text("Add -v for the timeline and the sources that were read.");
    }
  }

  private void sources() {
    boolean verbose = page.style().verbose();
    if (!verbose && !hasCaveats()) {
      return;
    }
    page.heading(verbose ? "what was read" : "problems with the input");
    long logs = explanation.sources().stream().filter(SourceFacts::useful).count();
    for (SourceFacts source : explanation.sources()) {
      if ((verbose && logs <= LINES_OF_INCIDENTS) || source.problem() != null) {
        page.labelled(source.kind().key(), source(source));
      }
    }
    if (verbose && logs > LINES_OF_INCIDENTS) {
      page.labelled("", Quantity.count(logs, "source", "sources") + " in all");
    }
    if (explanation.zoneAssumed()) {
      page.labelled(
          "note",
          "some lines have no time zone, so "
              + times.zone()
              + " was assumed (change it with --timezone)");
    }
    if (!explanation.electionsKnown() && !explanation.members().isEmpty()) {
      page.labelled("note", "elections are unknown because the logs have no info-level lines");
    }
    if (explanation.dropped() > 0) {
      page.labelled(
          "note",
          Quantity.count(explanation.dropped(), "line was", "lines were")
              + " skipped because the input names too many members for one cluster");
    }
    page.blank();
  }

  private static String source(SourceFacts source) {
    String read =
        switch (source.kind()) {
          case LOG ->
              source.understood() == 0
                  ? ": no etcd messages in " + Quantity.count(source.lines(), "line", "lines")
                  : ": " + Quantity.count(source.understood(), "line", "lines") + " from etcd";
          case METRICS -> ": " + Quantity.count(source.lines(), "scrape", "scrapes");
          case OTHER -> "";
        };
    return source.name()
        + read
        + (source.problem() == null ? "" : (read.isEmpty() ? " " : "; ") + source.problem());
  }

  private void members() {
    if (explanation.members().isEmpty()) {
      return;
    }
    page.heading("members");
    for (MemberCoverage member : explanation.members()) {
      String name = TextWidth.shortened(page.style().plain(Page.printable(member.member())), 30);
      page.labelled(
          page.style().faint(name),
          TextWidth.of(name),
          times.span(member.time()) + "; " + known(member),
          Math.max(LABEL_COLUMNS, TextWidth.of(name) + 1));
    }
    for (UnreadMember other : explanation.others()) {
      page.labelled(
          other.name(),
          "no logs or metrics" + (other.address() == null ? "" : "; " + other.address()));
    }
    page.labelled(
        "timing",
        "heartbeat interval %s, election timeout %s%s"
            .formatted(
                LatencyText.of(explanation.timing().heartbeatNanos()),
                LatencyText.of(explanation.timing().election().toNanos()),
                explanation.timingKnown() ? "" : " (assumed, not in the sources)"));
    page.blank();
  }

  private static String known(MemberCoverage member) {
    if (member.metrics() == null) {
      return "log";
    }
    return (member.log() == null ? "" : "log, ")
        + (member.metrics().time().nanos() == 0
            ? "metrics, one scrape"
            : "metrics every " + LatencyText.of(member.metrics().stepNanos()));
  }

  private void totals() {
    if (explanation.totals().isEmpty()) {
      return;
    }
    page.heading("since etcd started");
    for (ProcessTotals totals : explanation.totals()) {
      page.labelled(
          totals.member(),
          totals.text()
              + (totals.since() == null
                  ? ""
                  : ", since " + times.day(totals.since().getEpochSecond() * 1_000_000_000L)));
    }
    page.text("  A single scrape does not show when this happened.");
    page.blank();
  }

  private void incidents() {
    List<Incident> all = explanation.incidents();
    if (all.size() < 2) {
      return;
    }
    page.heading(all.size() + " incidents");
    List<Incident> shown = all.subList(Math.max(0, all.size() - LINES_OF_INCIDENTS), all.size());
    if (shown.size() < all.size()) {
      page.text("  the last " + shown.size() + ":");
    }
    for (Incident each : shown) {
      String when = times.day(each.time().fromNanos());
      page.labelled(
          page.style().faint(when),
          when.length(),
          (each.time().nanos() == 0 ? "" : LatencyText.of(each.time().nanos()) + ", ")
              + IncidentSummary.impact(explanation, each)
              + ": "
              + each.culprit().map(IncidentSummary::culprit).orElse("cause unknown"),
          when.length() + 1);
    }
    page.blank();
    if (explanation.blames().size() > 1 || shown.size() < all.size()) {
      page.heading("incidents by member");
      for (Blame blame : explanation.blames()) {
        page.labelled(
            "",
            0,
            blame.member()
                + ": "
                + Quantity.count(blame.incidents(), "incident", "incidents")
                + (explanation.electionsKnown()
                    ? " with " + Quantity.count(blame.elections(), "election", "elections")
                    : "")
                + ", mostly "
                + blame.why(),
            0);
      }
      page.blank();
    }
  }

  /** Returns whether something about the input limits the result, so that it is always shown. */
  private boolean hasCaveats() {
    return explanation.sources().stream().anyMatch(source -> source.problem() != null)
        || explanation.zoneAssumed()
        || (!explanation.electionsKnown() && !explanation.members().isEmpty())
        || explanation.dropped() > 0;
  }
}
