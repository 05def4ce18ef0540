package io.etcdprobe.lab.bench.figures;

import io.etcdprobe.lab.report.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/**
 * Builds a table of latency ratios. Each ratio is a program's latency divided by the baseline's
 * latency. The table has one row for each round of a program.
 *
 * <p>Summary rows follow for each program. They show the median ratio and, if there are enough
 * rounds, its 95% confidence interval. They also show the ratio that results when the samples of
 * all rounds are combined.
 */
public final class RatioTable {

  /** The ratios and latencies of one program and of the baseline, over all rounds. */
  private static final class Series {
    final List<double[]> ratios = new ArrayList<>();
    final Histogram ours;
    final Histogram theirs;

    Series(Histogram ours, Histogram theirs) {
      this.ours = ours.copy();
      this.theirs = theirs.copy();
      this.ours.reset();
      this.theirs.reset();
    }
  }

  private final String title;
  private final String base;
  private final LatencyStatistic[] metrics;
  private final List<Object[]> rows = new ArrayList<>();
  private final Map<String, Series> series = new LinkedHashMap<>();

  /**
   * Creates an empty table.
   *
   * @param base the name of the baseline that all programs are compared with
   */
  public RatioTable(String title, String base, LatencyStatistic... metrics) {
    this.title = title;
    this.base = base;
    this.metrics = metrics.clone();
  }

  /** Adds the latencies of one program and of the baseline for one round. */
  public void add(int round, String program, Histogram ours, Histogram theirs) {
    Series all = series.computeIfAbsent(program, first -> new Series(ours, theirs));
    all.ours.add(ours);
    all.theirs.add(theirs);
    double[] ratios = ratios(ours, theirs);
    all.ratios.add(ratios);
    rows.add(row(Integer.toString(round), program, ratios));
  }

  private double[] ratios(Histogram ours, Histogram theirs) {
    double[] ratios = new double[metrics.length];
    for (int i = 0; i < metrics.length; i++) {
      ratios[i] = RatioMedian.of(metrics[i].of(ours), metrics[i].of(theirs));
    }
    return ratios;
  }

  /**
   * Returns a program's median ratio to the baseline. The median is taken over all rounds. The
   * result has one median for each statistic, in column order.
   */
  double[] medians(String program) {
    return each(program, RatioMedian::median);
  }

  private double[] each(String program, ToDoubleFunction<double[]> summary) {
    List<double[]> rounds = series.containsKey(program) ? series.get(program).ratios : List.of();
    double[] summaries = new double[metrics.length];
    for (int i = 0; i < metrics.length; i++) {
      int metric = i;
      summaries[i] =
          summary.applyAsDouble(rounds.stream().mapToDouble(ratios -> ratios[metric]).toArray());
    }
    return summaries;
  }

  public Table table() {
    List<String> columns = new ArrayList<>(List.of("round", "program / " + base));
    for (LatencyStatistic metric : metrics) {
      columns.add(metric.label());
    }
    Table table = new Table(title, columns.toArray(String[]::new));
    rows.forEach(table::row);
    series.forEach((program, all) -> table.row(row("median", program, medians(program))));
    series.forEach((program, all) -> interval(table, program));
    series.forEach(
        (program, all) -> table.row(row("pooled", program, ratios(all.ours, all.theirs))));
    return table;
  }

  private void interval(Table table, String program) {
    double[] least = each(program, rounds -> RatioMedian.intervalOfMedian(rounds)[0]);
    if (!Double.isNaN(least[0])) {
      table.row(row("at least", program, least));
      table.row(
          row(
              "at most",
              program,
              each(program, rounds -> RatioMedian.intervalOfMedian(rounds)[1])));
    }
  }

  private static Object[] row(String round, String program, double[] ratios) {
    Object[] row = new Object[2 + ratios.length];
    row[0] = round;
    row[1] = program;
    for (int i = 0; i < ratios.length; i++) {
      row[2 + i] = ratios[i];
    }
    return row;
  }
}
