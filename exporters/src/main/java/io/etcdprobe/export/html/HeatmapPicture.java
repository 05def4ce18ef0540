package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.watch.heatmap.FindingTimes;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.heatmap.Heatmap.Column;
import io.etcdprobe.core.watch.heatmap.HeatmapSummary;
import io.etcdprobe.export.html.Plot.Anchor;
import io.etcdprobe.export.html.Plot.Spot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Draws a heat map of fdatasync latency, with time on the x-axis and latency on the y-axis. A
 * cell's color shows the fraction of calls with that latency. Horizontal lines mark the heartbeat
 * interval and the latency that can trigger an election. Numbered flags mark findings.
 */
public final class HeatmapPicture {

  /** The maximum number of findings that the legend lists. It shows only a count for the rest. */
  private static final int LISTED_FINDINGS = 8;

  private static final int ROW = 14;

  /** The space above the cells, in pixels. It holds the numbers that mark findings. */
  private static final int TOP = 22;

  /**
   * The length of a short vertical line, in pixels. The line connects a finding's number to the
   * cells below the number.
   */
  private static final int FLAG = 6;

  /** The space below the cells for the time labels, in pixels. */
  private static final int AXIS = 20;

  /**
   * Two labels must be this many pixels apart vertically, so that they do not touch. {@code NUMBER}
   * is the minimum horizontal distance, in percent of the chart's width.
   */
  private static final int TEXT = 12;

  private static final double NUMBER = 2.5;

  /**
   * Maps the length of the time axis, in hours, to the interval between its labels. The heat map
   * uses the shortest axis that covers all data.
   */
  private static final Map<Integer, Duration> HOURS =
      new TreeMap<>(
          Map.of(
              1, Duration.ofMinutes(15),
              3, Duration.ofHours(1),
              6, Duration.ofHours(2),
              12, Duration.ofHours(3),
              24, Duration.ofHours(6)));

  /**
   * The thresholds for the color shades of a cell. Each threshold is a fraction of all fdatasync
   * calls in one column. A cell gets the next shade when its share of the calls reaches the next
   * threshold.
   */
  private static final double[] SHADES = {0.01, 0.1, 0.5};

  private final Heatmap map;
  private final List<FindingTimes> findings;
  private final int hours;
  private final Instant start;
  private final int columns;
  private final int bottomRow;
  private final int topRow;

  /** Lays out a heat map for {@code common/heatmap.jte}. */
  public HeatmapPicture(Heatmap map) {
    this.map = map;
    findings = FindingTimes.of(map);
    long interval = map.interval().toMillis();
    Instant end =
        Instant.ofEpochMilli((Math.floorDiv(map.time().toEpochMilli(), interval) + 1) * interval);
    Instant oldest = map.columns().isEmpty() ? map.time() : map.columns().getFirst().start();
    hours =
        HOURS.keySet().stream()
            .filter(spanHours -> !oldest.isBefore(end.minus(Duration.ofHours(spanHours))))
            .findFirst()
            .orElse((int) Heatmap.DAY.toHours());
    start = end.minus(Duration.ofHours(hours));
    columns = (int) Duration.ofHours(hours).dividedBy(map.interval());
    int risk = Math.min(row(map.timing().leadershipAtRiskNanos()) + 1, Heatmap.ROWS - 1);
    topRow = Math.max(risk, map.columns().stream().mapToInt(Column::slowestRow).max().orElse(0));
    bottomRow =
        Math.min(
            row(map.timing().heartbeatNanos()) - 1,
            map.columns().stream().mapToInt(HeatmapPicture::fastestRow).min().orElse(0));
  }

  private static int fastestRow(Column column) {
    int row = 0;
    while (column.counts().get(row) == 0) {
      row++;
    }
    return row;
  }

  /** Returns the index of the row that contains the given latency. */
  private static int row(long nanos) {
    return (int) Heatmap.BOUNDS.stream().filter(bound -> bound < nanos).count();
  }

  /** Returns the title, such as {@code fdatasync, last 24 hours}. */
  public String title() {
    return "fsync, last " + (hours == 1 ? "hour" : hours + " hours");
  }

  /** Returns the data that the picture shows. */
  public Heatmap map() {
    return map;
  }

  /** Returns the findings that the legend lists. */
  public List<FindingTimes> listedFindings() {
    return findings.stream().limit(LISTED_FINDINGS).toList();
  }

  /** Counts the findings that the legend omits. */
  public int omittedFindings() {
    return Math.max(0, findings.size() - LISTED_FINDINGS);
  }

  /** Draws the chart. */
  public Plot plot() {
    int bottom = TOP + (topRow - bottomRow + 1) * ROW;
    Plot plot = new Plot(title(), described(), bottom + AXIS);
    gaps(plot, bottom);
    plot.cells(TOP, bottom - TOP, columns, topRow - bottomRow + 1, runs());
    latencies(plot);
    times(plot, bottom);
    findings(plot);
    return plot;
  }

  private String described() {
    return "From "
        + HeatmapSummary.time(start)
        + " to "
        + HeatmapSummary.time(map.time())
        + " UTC. "
        + HeatmapSummary.of(map);
  }

  private double x(Instant moment) {
    double share =
        (double) Duration.between(start, moment).toMillis() / Duration.ofHours(hours).toMillis();
    return 100 * Math.clamp(share, 0, 1);
  }

  /**
   * Returns the y coordinate of a latency. The scale is logarithmic, so the latency doubles with
   * each row.
   */
  private double y(double nanos) {
    double rows = 1 + Math.log(nanos / Heatmap.BOUNDS.getFirst()) / Math.log(2);
    return TOP + Math.clamp(topRow + 1 - rows, 0, topRow - bottomRow + 1) * ROW;
  }

  private int number(Column column) {
    return (int) Duration.between(start, column.start()).dividedBy(map.interval());
  }

  private void gaps(Plot plot, int bottom) {
    int next = 0;
    for (Column column : map.columns()) {
      gap(plot, next, number(column), bottom);
      next = number(column) + 1;
    }
    gap(plot, next, columns, bottom);
  }

  private void gap(Plot plot, int from, int to, int bottom) {
    if (to > from) {
      double wide = 100.0 / columns;
      plot.box("gap", new Spot(from * wide, TOP), (to - from) * wide, bottom - TOP);
    }
  }

  /**
   * Returns the SVG path data for each color. Adjacent cells of the same color are merged into one
   * line to keep the page small.
   */
  private Map<String, String> runs() {
    Map<String, StringBuilder> runs = new TreeMap<>();
    for (int row = bottomRow; row <= topRow; row++) {
      String style = "";
      int from = 0;
      int next = 0;
      for (Column column : map.columns()) {
        int number = number(column);
        String now = style(column, row);
        if (!now.equals(style) || number != next) {
          run(runs, style, row, from, next);
          from = number;
        }
        style = now;
        next = number + 1;
      }
      run(runs, style, row, from, next);
    }
    Map<String, String> data = new TreeMap<>();
    runs.forEach((style, path) -> data.put(style, path.toString()));
    return data;
  }

  private void run(Map<String, StringBuilder> runs, String style, int row, int from, int to) {
    if (!style.isEmpty()) {
      runs.computeIfAbsent(style, first -> new StringBuilder())
          .append('M')
          .append(from)
          .append(' ')
          .append(topRow - row)
          .append('h')
          .append(to - from);
    }
  }

  /**
   * Returns the CSS class for a cell's color, or an empty string if the cell has no fdatasync
   * calls.
   */
  private String style(Column column, int row) {
    if (column.counts().get(row) == 0) {
      return "";
    }
    if (map.longer(column, row, map.timing().heartbeatNanos())) {
      return map.longer(column, row, map.timing().leadershipAtRiskNanos()) ? "risk" : "late";
    }
    double share = column.counts().get(row) / column.total();
    int shade = 0;
    while (shade < SHADES.length && share >= SHADES[shade]) {
      shade++;
    }
    return "s" + shade;
  }

  private void latencies(Plot plot) {
    double late = y(map.timing().heartbeatNanos());
    double risk = y(map.timing().leadershipAtRiskNanos());
    for (double nanos = 1e5; nanos <= 1e10; nanos *= 10) {
      double y = y(nanos);
      boolean within = y > TOP && y < TOP + (topRow - bottomRow + 1) * ROW;
      if (within && Math.min(Math.abs(y - late), Math.abs(y - risk)) >= TEXT) {
        plot.across("grid", y);
        plot.text("tick", new Spot(0, y + 4), Anchor.END, LatencyText.of(nanos));
      }
    }
    limit(plot, late, "warning", "heartbeat interval", map.timing().heartbeatNanos());
    limit(plot, risk, "critical", "can trigger an election", map.timing().leadershipAtRiskNanos());
  }

  private static void limit(Plot plot, double y, String look, String name, long nanos) {
    plot.across("limit " + look, y);
    plot.text("name " + look, new Spot(0, y + 4), Anchor.END, LatencyText.of(nanos));
    plot.text("name " + look, new Spot(0, y - 3), Anchor.START, name);
  }

  private void times(Plot plot, int bottom) {
    plot.across("base", bottom);
    long step = HOURS.getOrDefault(hours, Duration.ofHours(6)).toMillis();
    long first = Math.ceilDiv(start.toEpochMilli(), step) * step;
    Instant end = start.plus(Duration.ofHours(hours));
    for (long millis = first; millis <= end.toEpochMilli(); millis += step) {
      double x = x(Instant.ofEpochMilli(millis));
      Anchor anchor = x < 6 ? Anchor.START : x > 94 ? Anchor.END : Anchor.MIDDLE;
      plot.line("grid", new Spot(x, TOP), new Spot(x, bottom + 4));
      plot.text(
          "tick",
          new Spot(x, bottom + 15),
          anchor,
          HeatmapSummary.time(Instant.ofEpochMilli(millis)));
    }
  }

  private void findings(Plot plot) {
    List<Double> numbered = new ArrayList<>();
    for (int i = 0; i < findings.size(); i++) {
      String look = StatusStyle.of(findings.get(i).severity()).style();
      for (Instant since : findings.get(i).starts()) {
        double x = x(since);
        plot.line("flag " + look, new Spot(x, TOP - FLAG), new Spot(x, TOP));
        if (numbered.stream().noneMatch(other -> Math.abs(other - x) < NUMBER)) {
          plot.text(
              "name " + look, new Spot(x, TOP - FLAG - 3), Anchor.MIDDLE, Integer.toString(i + 1));
          numbered.add(x);
        }
      }
    }
  }
}
