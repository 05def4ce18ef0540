package io.etcdprobe.core.disk.compare;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The result of a comparison in one sentence. */
final class Summary {

  private final List<ComparedRun> runs;
  private final List<Pair> pairs;

  private Summary(List<ComparedRun> runs, List<Pair> pairs) {
    this.runs = runs;
    this.pairs = pairs;
  }

  static String of(List<ComparedRun> runs, List<Pair> pairs) {
    Summary summary = new Summary(runs, pairs);
    return (runs.size() == 2 ? summary.ofTwo() : summary.ofMany())
        + (pairs.stream().anyMatch(pair -> pair.isDoubtful(runs))
            ? "; but processors were busy, so the disk need not be the cause"
            : "");
  }

  /** The caveat for a run that is better only in medians. */
  private static String tail(Stream<Pair> won) {
    return won.anyMatch(Pair::leavesTailOpen)
        ? "; but the runs are too short to rule out an fdatasync p99 that is twice as long"
        : "";
  }

  private String ofTwo() {
    Pair pair = pairs.getFirst();
    if (pair.outcome() == ComparisonOutcome.NO_DIFFERENCE) {
      return "no difference shown between "
          + runs.get(0).name()
          + " and "
          + runs.get(1).name()
          + mayHide(pair);
    }
    return better(pair);
  }

  private String ofMany() {
    List<ComparedRun> best = runs.stream().filter(run -> run.rank() == 1).toList();
    if (best.isEmpty()) {
      return "no run is the best: each is worse than another one in something";
    }
    if (best.size() == runs.size()) {
      return "no difference shown between any of the " + runs.size() + " runs";
    }
    String names = best.stream().map(ComparedRun::name).collect(joining(" and "));
    return best.size() == 1
        ? names
            + " is the best of "
            + runs.size()
            + beatsAll(best.getFirst())
            + tail(beaten(best.getFirst()))
        : names + " are the best of " + runs.size() + "; no difference shown between them";
  }

  private String beatsAll(ComparedRun best) {
    long beaten = beaten(best).count();
    return beaten == runs.size() - 1
        ? ""
        : ", though no difference is shown to " + (runs.size() - 1 - beaten) + " of them";
  }

  /** The best run's pairs with those that are worse. */
  private Stream<Pair> beaten(ComparedRun best) {
    int place = runs.indexOf(best);
    return pairs.stream()
        .filter(pair -> pair.firstPlace() == place || pair.secondPlace() == place)
        .filter(pair -> pair.outcome() != ComparisonOutcome.NO_DIFFERENCE);
  }

  private String better(Pair pair) {
    boolean secondWins = pair.outcome() == ComparisonOutcome.BETTER;
    ComparedRun winner = runs.get(secondWins ? pair.secondPlace() : pair.firstPlace());
    ComparedRun loser = runs.get(secondWins ? pair.firstPlace() : pair.secondPlace());
    Difference decisive = pair.decisive().orElseThrow();
    String but =
        pair.differences().stream()
            .filter(difference -> difference.outcome() != ComparisonOutcome.NO_DIFFERENCE)
            .filter(difference -> difference.outcome() != pair.outcome())
            .map(difference -> difference.figure().label())
            .collect(joining(", "));
    return winner.name()
        + " is better than "
        + loser.name()
        + ": "
        + why(decisive, secondWins ? decisive.ratio() : decisive.ratio().inverse(), winner, loser)
        + (but.isEmpty() ? "" : "; but worse in " + but)
        + tail(Stream.of(pair));
  }

  private static String why(
      Difference decisive, Ratio ratio, ComparedRun winner, ComparedRun loser) {
    ComparedQuantity figure = decisive.figure();
    return figure == ComparedQuantity.UNSAFE
        ? loser.name() + " can lose what etcd confirmed"
        : figure.label()
            + " "
            + figure.text(Objects.requireNonNull(winner.figures().get(figure)))
            + " against "
            + figure.text(Objects.requireNonNull(loser.figures().get(figure)))
            + ", "
            + ratio.estimateText()
            + " times (95%: "
            + ratio.intervalText()
            + ")";
  }

  /** How large a difference may be all the same. */
  private static String mayHide(Pair pair) {
    return pair.differences().stream()
        .filter(difference -> difference.figure() == ComparedQuantity.WAL_FSYNC_P99)
        .map(difference ->
            difference.ratio().low() > 0 && Double.isFinite(difference.ratio().high())
                ? "; the second one's fdatasync p99 is "
                    + difference.ratio().intervalText()
                    + " times the first one's (95%)"
                : "; the runs are too short to show much: measure a minute or more with --full")
        .findFirst()
        .orElse("");
  }
}
