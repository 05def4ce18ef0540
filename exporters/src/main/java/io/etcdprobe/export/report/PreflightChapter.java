package io.etcdprobe.export.report;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.preflight.PathCheck;
import io.etcdprobe.core.preflight.PathResult;
import io.etcdprobe.core.preflight.PathTimingAdvice;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.export.html.Html;
import io.etcdprobe.export.html.StatusStyle;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import io.etcdprobe.export.text.preflight.PreflightText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A result of {@code etcd-probe preflight run}. */
final class PreflightChapter implements Chapter {

  private static final String NOBODY = "\u2013";

  private final PreflightReport result;

  private PreflightChapter(PreflightReport result) {
    this.result = result;
  }

  static Chapter read(ResultObject result) throws ResultException {
    return new PreflightChapter(DocumentType.PREFLIGHT.read(result));
  }

  @Override
  public Headline headline() {
    List<PathResult> deciding =
        result.pairs().stream().filter(path -> path.ends().index() == 0).toList();
    long alike = deciding.stream().filter(path -> path.status() == result.status()).count();
    return Headline.of(
        result.status(),
        "network between",
        String.join(", ", result.members()),
        Sentence.capital(
            PreflightText.summary(result.status(), alike, deciding.size(), result.complete())),
        result.start());
  }

  @Override
  public void write(Html html, String id) {
    if (!result.pairs().isEmpty()) {
      paths(html, id);
    }
    again(html, id);
  }

  private void paths(Html html, String id) {
    html.add(
        "<p class='lead'>Each member sent datagrams, small messages and large requests to each"
            + " other one, as etcd's members do.</p>");
    matrix(html, id);
    troubles(html, id);
    advice(html, id);
  }

  /** The members, and further addresses of a member as columns of their own. */
  private List<String> columns() {
    return result.members().stream()
        .flatMap(
            member ->
                Stream.concat(
                    Stream.of(member),
                    result.pairs().stream()
                        .filter(path -> path.ends().index() > 0 && path.ends().to().equals(member))
                        .map(PathResult::target)
                        .distinct()))
        .toList();
  }

  private void matrix(Html html, String id) {
    List<String> columns = columns();
    html.add("<section aria-labelledby='{}-paths'>", id);
    html.add("<h3 id='{}-paths'>Paths between the members</h3>", id);
    html.add("<div class='card wide'><table class='members'><thead><tr><th scope='col'>From</th>");
    for (String column : columns) {
      html.add("<th scope='col' class='number'>to <bdi>{}</bdi></th>", column);
    }
    html.add("</tr></thead><tbody>\n");
    for (String from : result.members()) {
      html.add("<tr><th scope='row'><bdi>{}</bdi></th>", from);
      for (String column : columns) {
        cell(html, from, column);
      }
      html.add("</tr>\n");
    }
    html.add(
        "</tbody></table></div><p class='muted note'>The time is the 99th percentile of the round"
            + " trip.</p></section>\n");
  }

  private void cell(Html html, String from, String column) {
    PathResult path = path(from, column).orElse(null);
    if (path == null) {
      html.add("<td class='number none'>{}</td>", NOBODY);
      return;
    }
    StatusStyle look = StatusStyle.of(path.status());
    html.add(
        "<td class='number' data-title='to {}'><span><span class='badge {}'>{} {}</span>"
            + "<span class='under'>{}</span></span></td>",
        column,
        look.style(),
        look.sign(),
        Headline.word(path.status()),
        path.p99Nanos() == null ? "no answer" : LatencyText.of(path.p99Nanos()));
  }

  private Optional<PathResult> path(String from, String column) {
    return result.pairs().stream()
        .filter(path -> path.ends().from().equals(from) && path.target().equals(column))
        .findFirst();
  }

  private void troubles(Html html, String id) {
    List<PathResult> open = result.pairs().stream().filter(path -> !path.open().isEmpty()).toList();
    if (open.isEmpty()) {
      return;
    }
    html.add("<section aria-labelledby='{}-wrong'>", id);
    html.add("<h3 id='{}-wrong'>What is wrong and what to do</h3>\n", id);
    for (PathResult path : open) {
      html.add(
          "<div class='card finding {}'><h4><bdi>{}</bdi> to <bdi>{}</bdi></h4>",
          StatusStyle.of(path.status()).style(),
          path.ends().from(),
          path.target());
      path.open().forEach(check -> check(html, check));
      html.add("</div>\n");
    }
    html.add("</section>\n");
  }

  private static void check(Html html, PathCheck check) {
    StatusStyle look = StatusStyle.of(check.status());
    html.add(
        "<p><span class='badge {}'>{} {}</span> <bdi>{}</bdi>{}</p>",
        look.style(),
        look.sign(),
        check.name().key(),
        check.reason(),
        check.waived() ? "; this does not count here." : ".");
    if (check.advice() != null && !check.waived()) {
      html.add("<p class='advice'><strong>What to do: </strong>");
      html.add("<bdi>{}</bdi>.</p>", check.advice());
    }
  }

  private void advice(Html html, String id) {
    html.add("<section aria-labelledby='{}-timing'>", id);
    html.add("<h3 id='{}-timing'>Times for etcd</h3><div class='card'>", id);
    ElectionTiming advised = result.advice().timing();
    if (advised != null) {
      CommandText.render(html, flags(advised));
    }
    html.add("<p><bdi>{}</bdi></p>", Sentence.of(sentence(result.advice())));
    html.add("</div></section>\n");
  }

  private void again(Html html, String id) {
    html.add("<section aria-labelledby='{}-again'>", id);
    html.add("<h3 id='{}-again'>Measure it again</h3><div class='card'>", id);
    CommandText.render(html, CommandText.of(result));
    html.add(
        "<p class='muted'>First start etcd-probe preflight listen on each member. Made by"
            + " etcd-probe {} for {}, started {}.</p></div></section>\n",
        result.tool().version(),
        flags(result.timing()),
        result.start().toString());
  }

  private static String sentence(PathTimingAdvice advice) {
    return advice.timing() == null || !advice.changes()
        ? advice.reason()
        : "Give every member these: " + advice.reason();
  }

  private static String flags(ElectionTiming timing) {
    return "--heartbeat-interval="
        + timing.heartbeat().toMillis()
        + " --election-timeout="
        + timing.election().toMillis();
  }

  @Override
  public void write(Markdown text) {
    List<String> columns = columns();
    text.table(
        Stream.concat(
                Stream.of("from"), columns.stream().map(column -> "to " + Markdown.code(column)))
            .toArray(String[]::new));
    for (String from : result.members()) {
      text.row(
          Stream.concat(
                  Stream.of(Markdown.code(from)),
                  columns.stream().map(column -> cell(from, column)))
              .toArray(String[]::new));
    }
    for (PathResult path : result.pairs()) {
      for (PathCheck check : path.open()) {
        text.item(item(path, check));
      }
    }
    PathTimingAdvice advice = result.advice();
    if (advice.changes()) {
      text.item(
          (advice.timing() == null ? "" : Markdown.code(flags(advice.timing())) + ": ")
              + Markdown.text(advice.reason()));
    }
    text.item("etcd-probe " + Markdown.text(result.tool().version()) + "; measure it again:");
    text.block(CommandText.of(result));
  }

  private String cell(String from, String column) {
    return path(from, column)
        .map(
            path ->
                StatusStyle.of(path.status()).sign()
                    + " "
                    + path.status().key()
                    + (path.p99Nanos() == null ? "" : " " + LatencyText.of(path.p99Nanos())))
        .orElse(NOBODY);
  }

  private static String item(PathResult path, PathCheck check) {
    return "**"
        + check.status().key()
        + "** "
        + Markdown.code(path.ends().from())
        + " to "
        + Markdown.code(path.target())
        + ", "
        + check.name().key()
        + ": "
        + Markdown.text(check.reason())
        + (check.waived()
            ? "; waived"
            : check.advice() == null ? "" : ". What to do: " + Markdown.text(check.advice()));
  }
}
