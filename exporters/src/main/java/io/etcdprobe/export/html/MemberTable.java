package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.Quantity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The members, riskiest first. On a narrow screen each becomes a card. */
final class MemberTable {

  private static final String UNKNOWN = "\u2013";

  private static final List<String> FIGURES =
      List.of("Put", "Read", "fsync p99", "Database", "Losses a day");

  private final Html html;

  private MemberTable(Html html) {
    this.html = html;
  }

  /**
   * Writes the table.
   *
   * @param beside the name of the local member; empty without one
   */
  static void render(Html html, WatchReport report, String beside) {
    if (!report.members().isEmpty() || !report.unwatched().isEmpty()) {
      new MemberTable(html).render(report, beside);
    }
  }

  private void render(WatchReport report, String beside) {
    html.add(
        "<section aria-labelledby='members'><h2 id='members'>Members</h2>\n"
            + "<div class='card'><table class='members'><thead><tr><th scope='col'>Member</th>"
            + "<th scope='col'>Role</th>");
    FIGURES.forEach(title -> html.add("<th scope='col' class='number'>{}</th>", title));
    html.add("</tr></thead><tbody>\n");
    report.members().forEach(member -> row(member, report, beside));
    report.unwatched().forEach(this::row);
    html.add(
        "</tbody></table></div><p class='muted note'>Losses a day: leaderships that the member's"
            + " stalls are expected to cost, by its role and the redundancy left.</p></section>\n");
  }

  private void row(MemberReport member, WatchReport report, String beside) {
    StatusStyle look = look(member, report);
    html.add("<tr><th scope='row'><span class='dot {}'>{}</span>", look.style(), look.word());
    html.add("<bdi>{}</bdi>", member.name());
    if (!beside.isEmpty() && member.name().equals(beside)) {
      html.add(" <span class='tag'>local</span>");
    }
    html.add("<span class='under'><bdi>{}</bdi></span>", member.endpoint());
    String remark = remark(member);
    if (!remark.isEmpty()) {
      html.add("<span class='under remark'><bdi>{}</bdi></span>", remark);
    }
    html.add(
        "</th><td class='word' data-title='Role'><span><bdi>{}</bdi>",
        member.reachable() ? member.role() : "unreachable");
    if (!member.version().isEmpty()) {
      html.add("<span class='under'><bdi>{}</bdi></span>", member.version());
    }
    html.add("</span></td>");
    cell("Put", latency(member, "put"));
    cell("Read", latency(member, "linearizable-read"));
    cell("fsync p99", latency(member, "fsync-p99"));
    database(member);
    cell("Losses a day", Quantity.perDay(member.risk()).replace("-", UNKNOWN));
    html.add("</tr>\n");
  }

  /** The row of a member that is not watched, or of an address in front of members. */
  private void row(UnwatchedMember missing) {
    StatusStyle look = StatusStyle.UNKNOWN;
    html.add("<tr><th scope='row'><span class='dot {}'>{}</span>", look.style(), look.word());
    html.add("<bdi>{}</bdi>", missing.name());
    html.add("<span class='under remark'><bdi>{}</bdi></span></th>", missing.reason());
    html.add("<td class='word' data-title='Role'><span>not watched</span></td>");
    FIGURES.forEach(title -> cell(title, UNKNOWN));
    html.add("</tr>\n");
  }

  private static StatusStyle look(MemberReport member, WatchReport report) {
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

  private static String remark(MemberReport member) {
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

  private void cell(String title, String text) {
    html.add("<td class='number' data-title='{}'><span>{}</span></td>", title, text);
  }

  private static String latency(MemberReport member, String source) {
    Long nanos = member.latency().get(source);
    return nanos == null ? UNKNOWN : LatencyText.of(nanos);
  }

  private void database(MemberReport member) {
    html.add("<td class='number' data-title='Database'><span>");
    html.add("{}", member.dbBytes() == 0 ? UNKNOWN : Quantity.bytes(member.dbBytes()));
    if (member.dbBytes() != 0 && member.quotaBytes() > 0) {
      double ratio = (double) member.dbBytes() / member.quotaBytes();
      html.add(
          "<span class='under'>{} of {}</span>",
          Quantity.percent(ratio),
          Quantity.bytes(member.quotaBytes()));
      RatioBar.render(html, ratio, "share of the quota in use");
    }
    html.add("</span></td>");
  }
}
