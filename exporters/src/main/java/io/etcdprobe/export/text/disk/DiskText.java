package io.etcdprobe.export.text.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.storage.StackText;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.WorkloadFacts;
import io.etcdprobe.core.disk.forecast.Forecast;
import io.etcdprobe.export.text.LatencyChart;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.WaitText;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleFunction;

/** Prints the result of {@code disk}: the verdict, its reasons, and what to do next. */
public final class DiskText {

  private static final int SHOWN_STALLS = 10;
  private static final int SHOWN_NOTES = 2;
  private static final int STATUS_COLUMNS = 10;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

  private final DiskReport report;
  private final Page page;
  private final ZoneId zone;

  private DiskText(DiskReport report, Page page, ZoneId zone) {
    this.report = report;
    this.page = page;
    this.zone = zone;
  }

  /**
   * Writes the report.
   *
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(DiskReport report, Style style, Appendable out) {
    render(report, style, ZoneId.systemDefault(), out);
  }

  /**
   * Works like {@link #render(DiskReport, Style, Appendable)}, but prints times in the given zone.
   */
  public static void render(DiskReport report, Style style, ZoneId zone, Appendable out) {
    new DiskText(report, new Page(out, style), zone).render();
  }

  private void render() {
    page.verdict(report.verdict().status(), report.verdict().summary());
    page.blank();
    page.text(measured());
    page.blank();
    reasons();
    String fio = DiskCommandText.fioP99(report);
    if (!fio.isEmpty()) {
      faint("like fio", "p99 is " + fio + " at full speed, without etcd's pauses and commits");
    }
    notes();
    waits();
    if (page.style().verbose()) {
      details();
    }
    String impact = DiskAdvice.impact(report);
    List<Step> next = DiskAdvice.next(report);
    if (!impact.isEmpty() || !next.isEmpty()) {
      page.blank();
    }
    page.footer("Impact", impact);
    page.footer("Next", next);
  }

  private String measured() {
    TargetFacts target = report.target();
    WorkloadFacts load = report.workload();
    return "Measured %s (%s) for %s%s"
        .formatted(
            target.path(),
            target.stack() != null && target.stack().layered()
                ? new StackText(target.stack(), false).line()
                : target.fileSystem()
                    + (target.device() == null ? "" : " on " + target.device().name()),
            LatencyText.of(load.measuredNanos()),
            load.interrupted() && !hasWarning(TargetWarning.SPACE_TAKEN) ? ", interrupted" : "");
  }

  private boolean hasWarning(String code) {
    return report.warnings().stream().anyMatch(warning -> warning.code().equals(code));
  }

  private void reasons() {
    // A CRITICAL result stops the run early, before the other checks have a result. Hide those
    // UNKNOWN checks.
    boolean all = page.style().verbose() || report.verdict().status() != Status.CRITICAL;
    for (Reason reason : report.verdict().reasons()) {
      if (all || reason.status() != Status.UNKNOWN) {
        String word = reason.status().name();
        page.labelled(
            page.style().status(reason.status(), word),
            word.length(),
            reason.text(),
            STATUS_COLUMNS);
      }
    }
  }

  /**
   * Prints the warnings that do not affect the verdict. Without {@code -v}, prints only the last
   * few warnings. The last warnings come from the measurement itself, so they matter most.
   */
  private void notes() {
    List<TargetWarning> notes = report.warnings().stream().filter(each -> !each.judged()).toList();
    boolean verbose = page.style().verbose();
    for (TargetWarning note :
        notes.subList(verbose ? 0 : Math.max(0, notes.size() - SHOWN_NOTES), notes.size())) {
      faint("note", verbose ? StepText.line(note.text(), note.advice()) : note.text());
    }
  }

  /** Prints where the measured reason is. With {@code -v}, also prints how the waiting divides. */
  private void waits() {
    StallReason reason = report.reason();
    if (reason == null) {
      return;
    }
    WaitText waits = new WaitText(reason);
    if (page.style().verbose()) {
      faint("waits", waits.division());
      faint("where", waits.where());
    } else {
      faint("note", waits.limitNote());
    }
  }

  private void faint(String label, String text) {
    if (!text.isEmpty()) {
      page.labelled(page.style().faint(label), label.length(), text, STATUS_COLUMNS);
    }
  }

  private void details() {
    page.blank();
    if (!report.latency(Phase.WAL_FSYNC).isEmpty()) {
      LatencyTable.render(report, page);
      page.blank();
      chart();
    }
    stalls();
    statistics();
    page.heading("Environment");
    page.labelled("file system", DiskHeader.fileSystem(report.target()));
    page.labelled("device", DiskHeader.device(report.target()));
    NoiseText.of(report.host()).forEach(page::labelled);
  }

  private void statistics() {
    page.heading("Statistics");
    for (Reason reason : report.verdict().reasons()) {
      Reason.Decision decision = reason.decision();
      if (decision != null && decision.samples() > 0 && reason.bound() != Bound.STALL) {
        page.labelled(label(reason.bound()), interval(reason.bound(), decision));
        page.labelled("", reason.source().replaceFirst("#.*", ""));
      }
    }
    if (report.verdict().status() != Status.UNKNOWN) {
      page.labelled("confidence", confidence(report.verdict().confidence()));
    }
    page.labelled("forecast", ForecastText.of(report));
    Forecast forecast = report.forecast();
    if (forecast != null && forecast.advice().changes()) {
      page.labelled("timing", ForecastText.timing(forecast));
    }
    page.blank();
  }

  private static String label(Bound bound) {
    return switch (bound) {
      case WAL_FSYNC_P99 -> "fsync p99";
      case BACKEND_COMMIT_P99 -> "commit p99";
      case SEQUENTIAL_IOPS -> "writes/s";
      case STALL, IO_ERROR, TARGET -> bound.key();
    };
  }

  private static String interval(Bound bound, Reason.Decision decision) {
    DoubleFunction<String> text =
        bound == Bound.SEQUENTIAL_IOPS
            ? value -> Long.toString(Math.round(value))
            : LatencyText::of;
    String range =
        Double.isFinite(decision.high())
            ? "95% interval " + text.apply(decision.low()) + " to " + text.apply(decision.high())
            : "no 95% interval";
    return "%s from %s; warning at %s, critical at %s"
        .formatted(
            range,
            Quantity.count(decision.samples(), "sample", "samples"),
            text.apply(decision.limits().soft()),
            text.apply(decision.limits().hard()));
  }

  private static String confidence(double confidence) {
    return confidence >= 0.9995
        ? "over 99.9%"
        : String.format(Locale.ROOT, "%.1f%%", Math.floor(confidence * 1000) / 10);
  }

  private void chart() {
    LatencyProfile fsync = report.latency(Phase.WAL_FSYNC);
    Map<Long, String> marks = new TreeMap<>();
    for (Reason reason : report.verdict().reasons()) {
      Reason.Decision decision = reason.decision();
      if (decision == null) {
        continue;
      }
      switch (reason.bound()) {
        case WAL_FSYNC_P99 -> marks.put((long) decision.limits().soft(), "p99 limit");
        case BACKEND_COMMIT_P99, SEQUENTIAL_IOPS, STALL, IO_ERROR, TARGET -> {}
      }
    }
    marks.putIfAbsent(report.workload().timing().heartbeatNanos(), "heartbeat interval");
    page.heading("fsync latency");
    LatencyChart.render(fsync, marks, page);
    page.blank();
  }

  private void stalls() {
    ElectionTiming timing = report.workload().timing();
    if (report.stallCount() == 0) {
      return;
    }
    page.heading(
        "Stalls over " + LatencyText.of(timing.heartbeatNanos()) + ": " + report.stallCount());
    List<Stall> longest = report.longestStalls(SHOWN_STALLS);
    for (Stall stall : longest) {
      page.labelled(
          TIME.format(stall.at().atZone(zone)),
          "%s in %s, %s"
              .formatted(LatencyText.of(stall.nanos()), stall.phase().label(), origin(stall)));
    }
    if (report.stallCount() > longest.size()) {
      page.labelled("", "and " + Plural.of(report.stallCount() - longest.size(), "shorter one"));
    }
    page.blank();
  }

  private static String origin(Stall stall) {
    return switch (stall.origin()) {
      case DISK -> "caused by the disk";
      case HOST -> "while the whole host paused";
      case PROBE -> "while etcd-probe itself paused";
    };
  }
}
