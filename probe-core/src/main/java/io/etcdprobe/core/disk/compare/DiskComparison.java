package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.disk.DiskReport;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares runs of {@code disk}: each pair by each {@link ComparedQuantity}.
 *
 * <p>All intervals of a comparison hold together in 95 of 100 comparisons. For this, each of them
 * gets its part of the five percent (Bonferroni's inequality; Dunn, Journal of the American
 * Statistical Association 56, 1961, 52-64). So it does not matter which of the pairs the reader
 * looks at, and which run was the first.
 *
 * <p>Pure: equal results give equal comparisons.
 */
public final class DiskComparison {

  private static final double ERROR = 0.05;

  private DiskComparison() {}

  /**
   * Compares the runs.
   *
   * @param toolVersion version of etcd-probe
   * @param files where the results are from, one for each
   * @param reports two results or more
   * @throws IncomparableException if a comparison would be nonsense
   */
  public static Comparison of(String toolVersion, List<String> files, List<DiskReport> reports)
      throws IncomparableException {
    List<String> names = FileNames.of(files);
    List<String> notes = Comparability.notes(names, reports);
    List<RunFigures> figures = reports.stream().map(RunFigures::new).toList();
    List<Pair> pairs = pairs(names, figures);
    List<ComparedRun> runs = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      runs.add(
          ComparedRun.of(
              names.get(i),
              rank(i, pairs),
              Comparability.isBusy(reports.get(i)),
              figures.get(i).values(),
              reports.get(i)));
    }
    return new Comparison(
        Tool.version(toolVersion),
        Summary.of(runs, pairs),
        Comparison.notWorse(runs, pairs),
        runs,
        pairs,
        notes);
  }

  private static List<Pair> pairs(List<String> names, List<RunFigures> runs) {
    // Whether data is safe is no estimate. The intervals of bursts are so careful that they need no
    // part of the error.
    int estimates = ComparedQuantity.values().length - 2;
    double errorOfEach = ERROR / (runs.size() * (runs.size() - 1) / 2.0 * estimates);
    List<Pair> pairs = new ArrayList<>();
    for (int first = 0; first < runs.size(); first++) {
      for (int second = first + 1; second < runs.size(); second++) {
        List<Difference> differences = new ArrayList<>();
        for (ComparedQuantity figure : ComparedQuantity.values()) {
          Difference difference = runs.get(first).to(runs.get(second), figure, errorOfEach);
          if (difference != null) {
            differences.add(difference);
          }
        }
        pairs.add(Pair.of(names, first, second, differences));
      }
    }
    return pairs;
  }

  private static int rank(int run, List<Pair> pairs) {
    return 1 + (int) pairs.stream().filter(pair -> pair.loser() == run).count();
  }
}
