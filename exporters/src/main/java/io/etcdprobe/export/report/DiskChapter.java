package io.etcdprobe.export.report;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.TargetWarning;
import io.etcdprobe.core.disk.WorkloadFacts;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.core.disk.forecast.Forecast;
import io.etcdprobe.export.html.FactList;
import io.etcdprobe.export.html.Html;
import io.etcdprobe.export.html.StallTable;
import io.etcdprobe.export.html.StatusStyle;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.disk.DiskHeader;
import io.etcdprobe.export.text.disk.ForecastText;
import io.etcdprobe.export.text.disk.NoiseText;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A result of {@code etcd-probe disk}. */
final class DiskChapter implements Chapter {

  private static final int SHOWN_STALLS = 10;

  private final DiskReport report;

  private DiskChapter(DiskReport report) {
    this.report = report;
  }

  static Chapter read(ResultObject result) throws ResultException {
    return new DiskChapter(DocumentType.DISK.read(result));
  }

  @Override
  public Headline headline() {
    return Headline.of(
        report.verdict().status(),
        "disk under",
        report.target().path(),
        report.verdict().summary(),
        report.start());
  }

  @Override
  public void write(Html html, String id) {
    html.add("<p class='lead'>{}</p>", load(report));
    judgement(html, id);
    if (!report.latency(Phase.WAL_FSYNC).isEmpty()) {
      percentiles(html, id);
      time(html, id);
    }
    facts(html, id);
    again(html, id);
  }

  /** What was done, in a sentence or two. */
  private static String load(DiskReport report) {
    WorkloadFacts load = report.workload();
    SequentialIops burst = report.backToBack();
    String how =
        switch (load.pattern()) {
          case ETCD -> "as etcd does: records to its log, each made durable by fdatasync";
          case FIO ->
              "as the well-known fio recipe does: small records, each made durable by"
                  + " fdatasync";
          case DSYNC -> "small records with O_DSYNC, so that each write is durable when it returns";
          case DIRECT -> "whole blocks with O_DIRECT and O_DSYNC, past the page cache";
        };
    return "For "
        + Quantity.span(Duration.ofNanos(load.measuredNanos()))
        + ", etcd-probe wrote to this disk "
        + how
        + (load.pattern() == WritePattern.ETCD
            ? ", and the commits of its database beside them. "
            : ". ")
        + (load.ratePerSecond() == null
            ? "Each write began when the one before it was done."
            : Quantity.rate(load.ratePerSecond())
                + " writes a second were due, whether or not the disk kept up.")
        + (burst == null || load.ratePerSecond() == null
            ? ""
            : " At the end it wrote back to back for "
                + Quantity.span(Duration.ofNanos(burst.nanos()))
                + ".")
        + (load.decided() ? " It ended when the verdict was certain." : "")
        + (load.interrupted() ? " Somebody ended it early." : "");
  }

  private void judgement(Html html, String id) {
    html.add("<section aria-labelledby='{}-why'><h3 id='{}-why'>Why</h3>", id, id);
    html.add("<div class='card reasons'>\n");
    int strip = 0;
    for (Reason reason : report.verdict().reasons()) {
      StatusStyle look = StatusStyle.of(reason.status());
      html.add(
          "<div class='reason {}'><p><span class='badge'>{} {}</span> <bdi>{}</bdi></p>",
          look.style(),
          look.sign(),
          Headline.word(reason.status()),
          reason.text());
      Reason.Decision decision = measured(reason);
      if (decision != null) {
        new LimitStrip(html)
            .render(id + "-strip" + ++strip, name(reason.bound()), decision, reason.bound().unit());
      }
      html.add("</div>\n");
    }
    for (TargetWarning warning : report.warnings()) {
      if (!warning.judged()) {
        html.add("<div class='reason info'><p><span class='badge'>i Note</span> ");
        html.add("<bdi>{}</bdi></p></div>\n", warning.text());
      }
    }
    html.add(
        "</div><p class='muted note'>A dot is what was measured, the line through it its 95 %"
            + " interval. The interval decides.</p></section>\n");
  }

  /** The figures of a reason; null without any, or if they are zeros that stand for none. */
  private static Reason.@Nullable Decision measured(Reason reason) {
    Reason.Decision decision = reason.decision();
    return decision == null || decision.samples() == 0 ? null : decision;
  }

  /** What a bound is about, in the words of the pictures. */
  private static String name(Bound bound) {
    return switch (bound) {
      case WAL_FSYNC_P99 -> "99 % of fdatasyncs take at most";
      case BACKEND_COMMIT_P99 -> "99 % of database commits take at most";
      case SEQUENTIAL_IOPS -> "durable writes a second";
      case STALL -> "longest stall";
      case IO_ERROR -> "errors of the disk";
      case TARGET -> "kind of disk";
    };
  }

  private Reason.@Nullable Decision decision(Bound bound) {
    return report.verdict().reasons().stream()
        .filter(reason -> reason.bound() == bound)
        .map(Reason::decision)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private void percentiles(Html html, String id) {
    LatencyProfile fsync = report.latency(Phase.WAL_FSYNC);
    LatencyProfile commit = report.latency(Phase.BACKEND_COMMIT);
    Reason.Decision ofFsync = decision(Bound.WAL_FSYNC_P99);
    Reason.Decision ofCommit = decision(Bound.BACKEND_COMMIT_P99);
    LatencyScale scale =
        PercentilePicture.scale(
            fsync.minNanos(),
            fsync.maxNanos(),
            commit.minNanos(),
            commit.maxNanos(),
            ofFsync == null ? 0 : ofFsync.limits().hard(),
            ofCommit == null ? 0 : ofCommit.limits().hard());
    html.add("<section aria-labelledby='{}-slow'>", id);
    html.add("<h3 id='{}-slow'>How slow the slow ones are</h3>", id);
    html.add("<div class='card'><div class='columns'>\n");
    percentile(html, id + "-fsync", "fdatasyncs", fsync, ofFsync, scale);
    if (!commit.isEmpty()) {
      percentile(html, id + "-commit", "database commits", commit, ofCommit, scale);
    }
    html.add("</div>");
    PhaseTable.render(html, report);
    html.add("</div></section>\n");
  }

  private static void percentile(
      Html html,
      String id,
      String name,
      LatencyProfile profile,
      Reason.@Nullable Decision decision,
      LatencyScale scale) {
    html.add("<figure><h4>{}</h4>", name);
    new PercentilePicture(html).render(id, name, profile, decision, scale);
    html.add(
        "<figcaption>Half took at most {}, the longest (circle) {}. {} the curve up to {}."
            + "</figcaption></figure>\n",
        LatencyText.of(profile.quantileNanos(0.5)),
        LatencyText.of(profile.maxNanos()),
        Quantity.count(profile.count(), "sample carries", "samples carry"),
        PercentilePicture.percentile(PercentilePicture.nines(profile.count())));
  }

  private void time(Html html, String id) {
    html.add("<section aria-labelledby='{}-time'><h3 id='{}-time'>Over time</h3>", id, id);
    html.add("<div class='card'>\n");
    if (report.timeline().points().isEmpty()) {
      html.add(
          "<p class='quiet'>This result has no time line: the version of etcd-probe that made it"
              + " kept none.</p>");
    } else {
      html.add("<figure>");
      TimePicture.render(html, id + "-run", report);
      html.add(
          "<figcaption>Time since the start of the measurement. For latencies, each grid line is"
              + " ten times the one below it. What happened at the same time stands one below the"
              + " other.</figcaption></figure>\n");
    }
    if (!report.stalls().isEmpty()) {
      StallTable.render(
          html, stallCaption(), report.longestStalls(SHOWN_STALLS), report.workload().timing());
    }
    html.add("</div></section>\n");
  }

  private String stallCaption() {
    String heartbeat = LatencyText.of(report.workload().timing().heartbeatNanos());
    return report.stallCount() <= SHOWN_STALLS
        ? "Stalls longer than the heartbeat interval of " + heartbeat
        : "The longest "
            + SHOWN_STALLS
            + " of "
            + report.stallCount()
            + " stalls longer than the heartbeat interval of "
            + heartbeat;
  }

  private void facts(Html html, String id) {
    String neighbours = NoiseText.advice(report);
    if (neighbours != null) {
      html.add("<p><bdi>{}</bdi></p>", Sentence.of(neighbours));
    }
    Forecast forecast = report.forecast();
    if (forecast != null) {
      html.add("<section aria-labelledby='{}-day'><h3 id='{}-day'>What a day brings</h3>", id, id);
      html.add(
          "<div class='card'><p>{}</p>",
          Sentence.of(ForecastText.of(forecast, report.workload().timing())));
      String advice = ForecastText.advice(forecast);
      if (advice != null) {
        html.add("<p><strong>Give etcd </strong><bdi>{}</bdi></p>", Sentence.of(advice));
      }
      html.add("</div></section>\n");
    }
    html.add("<div class='pair'>");
    FactList facts = new FactList(html, "h3");
    facts.begin(id + "-disk", "The disk");
    facts.add("Directory", report.target().path());
    facts.add("File system", DiskHeader.fileSystem(report.target()));
    facts.add("Device", DiskHeader.device(report.target()));
    if (report.workload().like() != null) {
      facts.add("Written as", DiskHeader.like(report.workload().like()));
    }
    facts.end(null);
    facts.begin(id + "-noise", "Meanwhile on the machine");
    NoiseText.of(report.host()).forEach((name, text) -> facts.add(Sentence.capital(name), text));
    facts.end(null);
    html.add("</div>\n");
  }

  private void again(Html html, String id) {
    html.add("<section aria-labelledby='{}-again'>", id);
    html.add("<h3 id='{}-again'>Measure it again</h3><div class='card'>", id);
    CommandText.render(html, CommandText.of(report));
    html.add(
        "<p class='muted'>Made by etcd-probe {} on Linux {}, started {} after {} of warm-up.</p>"
            + "</div></section>\n",
        report.tool().version(),
        report.host().kernel(),
        report.start().toString(),
        LatencyText.of(report.workload().warmupNanos()));
  }

  @Override
  public void write(Markdown text) {
    text.paragraph(load(report));
    text.table("", "judged", "measured (95 %)", "warns from", "fails from");
    for (Reason reason : report.verdict().reasons()) {
      row(text, reason);
    }
    for (TargetWarning warning : report.warnings()) {
      if (!warning.judged()) {
        text.item("note: " + Markdown.text(warning.text()));
      }
    }
    if (!report.stalls().isEmpty()) {
      Stall longest = report.longestStalls(1).getFirst();
      text.item(
          Quantity.count(report.stallCount(), "stall", "stalls")
              + " longer than the heartbeat interval; the longest took "
              + LatencyText.of(longest.nanos())
              + " at "
              + longest.at()
              + ", and the "
              + StallTable.whose(longest.origin())
              + " stood still");
    }
    String neighbours = NoiseText.advice(report);
    if (neighbours != null) {
      text.item(Markdown.text(neighbours));
    }
    Forecast forecast = report.forecast();
    if (forecast != null) {
      text.item(Markdown.text(ForecastText.of(forecast, report.workload().timing())));
      String advice = ForecastText.advice(forecast);
      if (advice != null) {
        text.item("give etcd " + Markdown.text(advice));
      }
    }
    text.item("disk: " + Markdown.code(DiskHeader.device(report.target())));
    text.item("file system: " + Markdown.code(DiskHeader.fileSystem(report.target())));
    text.item(
        "etcd-probe "
            + Markdown.text(report.tool().version())
            + ", Linux "
            + Markdown.text(report.host().kernel())
            + "; measure it again:");
    text.block(CommandText.of(report));
  }

  private static void row(Markdown text, Reason reason) {
    String status = StatusStyle.of(reason.status()).sign() + " " + reason.status().key();
    Reason.Decision decision = measured(reason);
    if (decision == null) {
      text.row(status, Markdown.text(reason.text()), "", "", "");
      return;
    }
    String unit = reason.bound().unit();
    text.row(
        status,
        name(reason.bound()),
        LimitStrip.of(decision.measured(), unit)
            + (decision.low() == decision.high()
                ? ""
                : " ("
                    + LimitStrip.of(decision.low(), unit)
                    + " to "
                    + LimitStrip.of(decision.high(), unit)
                    + ")"),
        LimitStrip.of(decision.limits().soft(), unit),
        LimitStrip.of(decision.limits().hard(), unit));
  }
}
