package io.etcdprobe.export.report;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.ClusterChecklist;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.FigureText;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.html.StatusStyle;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The report chapter for a result of {@code etcd-probe check} or a single report of {@code
 * etcd-probe watch}.
 */
public record CheckChapter(CheckReport result) implements Chapter {

  static Chapter read(ResultObject result) throws ResultException {
    return new CheckChapter(DocumentType.CHECK.read(result));
  }

  static Chapter readWatch(ResultObject result) throws ResultException {
    // A watch report does not record the etcd-probe version that wrote it.
    return new CheckChapter(
        new ClusterChecklist(DocumentType.WATCH.read(result)).report(Tool.version("watch"), ""));
  }

  @Override
  public Headline headline() {
    return new Headline(
        StatusStyle.of(result.status()),
        result.status().name(),
        "",
        result.headline(),
        result.subject(),
        result.time());
  }

  @Override
  public String template() {
    return "report/check.jte";
  }

  /** Returns the members sorted by name, or an empty list if the machine does not run etcd. */
  public List<MemberReport> members() {
    WatchReport watch = result.watch();
    return watch == null
        ? List.of()
        : watch.members().stream().sorted(Comparator.comparing(MemberReport::name)).toList();
  }

  /** Returns the findings whose advice is not already shown as the result's next step. */
  public List<Finding> otherFindings() {
    WatchReport watch = result.watch();
    return watch == null
        ? List.of()
        : watch.findings().stream().filter(found -> !found.advice().equals(result.next())).toList();
  }

  /** Returns the title of a finding, which names its member and cause. */
  public static String title(Finding finding) {
    return io.etcdprobe.core.finding.Headline.title(finding);
  }

  /** Returns a member's role, version, write latency, fsync p99 and database size. */
  public static List<String> cells(MemberReport member) {
    return List.of(
        member.reachable() ? member.role() : "not responding",
        member.version().isEmpty() ? "-" : member.version(),
        latency(member, "put"),
        latency(member, MemberReport.DISK),
        member.dbBytes() == 0 ? "-" : FigureText.bytes((double) member.dbBytes()));
  }

  private static String latency(MemberReport member, String source) {
    Long nanos = member.latency().get(source);
    return nanos == null ? "-" : FigureText.nanos((double) nanos);
  }

  @Override
  public void write(Markdown text) {
    text.table("Status", "Check", "Result");
    result
        .items()
        .forEach(item ->
            text.row(item.status().name(), item.topic().title(), Markdown.text(item.text())));
    if (!result.impact().isEmpty()) {
      text.paragraph("**Impact.** " + Markdown.text(result.impact()));
    }
    advice("Next", result.next(), text);
    if (!members().isEmpty()) {
      text.table("Member", "Role", "Version", "Write", "fsync p99", "Database");
      for (MemberReport member : members()) {
        text.row(
            Stream.concat(
                    Stream.of(Markdown.code(member.name())),
                    cells(member).stream().map(Markdown::text))
                .toArray(String[]::new));
      }
    }
    otherFindings()
        .forEach(found ->
            advice(title(found) + " (" + found.severity().key() + ")", found.advice(), text));
    text.paragraph("Made by etcd-probe " + Markdown.text(result.tool().version()) + ".");
  }

  private static void advice(String label, String advice, Markdown text) {
    if (advice.isEmpty()) {
      return;
    }
    String[] parts = advice.split("`", -1);
    text.paragraph(
        "**"
            + Markdown.text(label)
            + ".** "
            + IntStream.range(0, parts.length)
                .mapToObj(i -> i % 2 == 0 ? Markdown.text(parts[i]) : Markdown.code(parts[i]))
                .collect(Collectors.joining(" "))
                .strip());
  }
}
