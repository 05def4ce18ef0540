package io.etcdprobe.export.report;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.WorkloadFacts;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.export.html.Plot;
import io.etcdprobe.export.html.StallTable;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.disk.DiskCommandText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report chapter for a result of {@code etcd-probe disk}. */
public record DiskChapter(DiskReport report) implements Chapter {

  private static final int SHOWN_STALLS = 10;

  /**
   * The minimum number of samples for a percentile chart. Fewer samples are not enough to estimate
   * the 90th percentile, so the chart would be nearly empty.
   */
  private static final int MIN_CHART_SAMPLES = 30;

  /**
   * A table row that shows one reason for the verdict.
   *
   * @param chart a chart that compares the measured value with its limits, or null if nothing was
   *     measured
   * @param chartNumber the number of charts in this row and in the rows above it
   */
  public record ReasonRow(Status status, String text, @Nullable Plot chart, int chartNumber) {}

  /**
   * A chart of latency percentiles.
   *
   * @param id an ID that is unique within the chapter
   * @param name the plural name of the measured operation, such as "fsyncs"
   */
  public record Percentiles(String id, String name, LatencyProfile profile, Plot chart) {

    /**
     * Returns the highest percentile that can be estimated from the samples, such as {@code 99.9%}.
     */
    public String highest() {
      return PercentilePicture.percentile(PercentilePicture.nines(profile.count()));
    }
  }

  @Override
  public ResultSummary headline() {
    return ResultSummary.of(
        report.verdict().status(),
        "disk under",
        report.target().path(),
        Sentence.capital(report.verdict().summary()),
        report.start());
  }

  @Override
  public String template() {
    return "report/disk.jte";
  }

  /** Describes the workload in a few sentences. */
  public String workload() {
    WorkloadFacts load = report.workload();
    SequentialIops burst = report.backToBack();
    String how =
        switch (load.pattern()) {
          case ETCD -> "as etcd does: WAL appends, each followed by fdatasync";
          case FIO ->
              "as the well-known fio recipe does: small records, each made durable by"
                  + " fdatasync";
          case DSYNC -> "small records with O_DSYNC, so that each write is durable when it returns";
          case DIRECT -> "whole blocks with O_DIRECT and O_DSYNC, bypassing the page cache";
        };
    return "For "
        + LatencyText.span(Duration.ofNanos(load.measuredNanos()))
        + ", etcd-probe wrote to this disk "
        + how
        + (load.pattern() == WritePattern.ETCD ? ", and database commits at the same time. " : ". ")
        + (load.ratePerSecond() == null
            ? "It wrote back to back."
            : Quantity.rate(load.ratePerSecond())
                + " writes per second were scheduled, whether or not the disk kept up.")
        + (burst == null || load.ratePerSecond() == null
            ? ""
            : " At the end it wrote back to back for " + LatencyText.of(burst.nanos()) + ".")
        + (load.decided() ? " It ended when the verdict was certain." : "")
        + (load.interrupted() ? " It was interrupted." : "");
  }

  /** Returns the reasons for the verdict. */
  public List<ReasonRow> reasons() {
    List<ReasonRow> rows = new ArrayList<>();
    int charts = 0;
    for (Reason reason : report.verdict().reasons()) {
      Reason.Decision decision = measured(reason);
      Plot chart = null;
      if (decision != null) {
        chart = LimitStrip.plot(name(reason.bound()), decision, reason.bound().unit());
        charts++;
      }
      rows.add(new ReasonRow(reason.status(), reason.text(), chart, charts));
    }
    return rows;
  }

  /** Returns the warnings that do not affect the verdict. */
  public List<TargetWarning> notes() {
    return report.warnings().stream().filter(warning -> !warning.judged()).toList();
  }

  /**
   * Returns the measured value and the limits behind the given reason. Returns null if the reason
   * is not based on a measurement or if no samples were taken.
   */
  private static Reason.@Nullable Decision measured(Reason reason) {
    Reason.Decision decision = reason.decision();
    boolean p99 =
        reason.bound() == Bound.WAL_FSYNC_P99 || reason.bound() == Bound.BACKEND_COMMIT_P99;
    return decision == null
            || decision.samples() == 0
            || (p99 && !LatencyProfile.supports(decision.samples(), 0.99))
        ? null
        : decision;
  }

  /** Returns the display name of a limit, as used in charts and tables. */
  private static String name(Bound bound) {
    return switch (bound) {
      case WAL_FSYNC_P99 -> "fsync p99";
      case BACKEND_COMMIT_P99 -> "database commit p99";
      case SEQUENTIAL_IOPS -> "sequential writes/s";
      case STALL -> "longest stall";
      case IO_ERROR -> "I/O errors";
      case TARGET -> "file system";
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

  /**
   * Returns the percentile charts for fsyncs and commits, on a common scale. Omits a chart that has
   * too few samples.
   */
  public List<Percentiles> percentiles() {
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
            // The label of the warning (soft) limit is drawn below its line. To make room for the
            // label, extend the scale down to half of that limit.
            ofFsync == null ? 0 : ofFsync.limits().soft() / 2,
            ofFsync == null ? 0 : ofFsync.limits().hard(),
            ofCommit == null ? 0 : ofCommit.limits().hard());
    return Stream.of(
            percentiles("fsync", "fsyncs", fsync, ofFsync, scale),
            percentiles("commit", "database commits", commit, ofCommit, scale))
        .filter(chart -> chart.profile().count() >= MIN_CHART_SAMPLES)
        .toList();
  }

  private static Percentiles percentiles(
      String id,
      String name,
      LatencyProfile profile,
      Reason.@Nullable Decision decision,
      LatencyScale scale) {
    return new Percentiles(
        id, name, profile, PercentilePicture.plot(name, profile, decision, scale));
  }

  /**
   * Returns a table row for each measured step of a write, such as the fsync. Steps without samples
   * are omitted.
   */
  public List<PhaseRow> phases() {
    return Stream.of(Phase.values())
        .map(phase -> new PhaseRow(phase, report.latency(phase)))
        .filter(row -> !row.profile().isEmpty() && row.phase() != Phase.SEGMENT_CUT)
        .toList();
  }

  /** Draws the timeline chart of the run. The result must have a timeline. */
  public Plot timeline() {
    return TimePicture.plot(report);
  }

  /** Returns the longest stalls. */
  public StallTable stalls() {
    return new StallTable(report.longestStalls(SHOWN_STALLS), report.workload().timing());
  }

  /** Returns the caption for {@link #stalls}. */
  public String stallCaption() {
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

  /** Returns the command that repeats the measurement. */
  public String command() {
    return DiskCommandText.exact(report);
  }
}
