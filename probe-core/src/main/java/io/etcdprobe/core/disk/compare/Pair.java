package io.etcdprobe.core.disk.compare;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Two runs against each other.
 *
 * @param first name of the first run
 * @param second name of the second run
 * @param firstPlace place of the first run among the runs, from 0
 * @param secondPlace place of the second run, after the first
 * @param outcome how the second run compares with the first
 * @param decidedBy the most important figure in which they really differ; null if there is none
 * @param differences one for each figure that both runs have, the most important first
 */
public record Pair(
    String first,
    String second,
    int firstPlace,
    int secondPlace,
    ComparisonOutcome outcome,
    @Nullable ComparedQuantity decidedBy,
    List<Difference> differences) {

  /** If a p99 may be as many times as long, "better" and "not worse" would mean little. */
  private static final double MUCH = 2;

  /** Copies the list. */
  public Pair {
    differences = List.copyOf(differences);
  }

  static Pair of(List<String> names, int first, int second, List<Difference> differences) {
    Difference decisive = decisive(differences).orElse(null);
    return new Pair(
        names.get(first),
        names.get(second),
        first,
        second,
        decisive == null ? ComparisonOutcome.NO_DIFFERENCE : decisive.outcome(),
        decisive == null ? null : decisive.figure(),
        differences);
  }

  /** The most important figure in which they really differ; empty if there is none. */
  Optional<Difference> decisive() {
    return decisive(differences);
  }

  private static Optional<Difference> decisive(List<Difference> differences) {
    return differences.stream()
        .filter(difference -> difference.outcome() != ComparisonOutcome.NO_DIFFERENCE)
        .findFirst();
  }

  /** Returns whether busy CPUs, and not its disk, may have made the worse run slower. */
  boolean isDoubtful(List<ComparedRun> runs) {
    return loser() >= 0 && runs.get(loser()).hostBusy() && decidedBy != ComparedQuantity.UNSAFE;
  }

  /**
   * Whether the better run, or the second one if none is better, may have an fdatasync p99 that is
   * twice as long as the other's. It does not matter if the p99 or something more important
   * decides.
   */
  boolean leavesTailOpen() {
    if (decidedBy != null && decidedBy.compareTo(ComparedQuantity.WAL_FSYNC_P99) <= 0) {
      return false;
    }
    return differences.stream()
        .filter(difference -> difference.figure() == ComparedQuantity.WAL_FSYNC_P99)
        .map(Difference::ratio)
        .map(ratio -> outcome() == ComparisonOutcome.WORSE ? ratio.inverse() : ratio)
        .noneMatch(ratio -> ratio.high() < MUCH);
  }

  /** The place of the run that is worse; -1 if none is. */
  int loser() {
    return switch (outcome()) {
      case BETTER -> firstPlace;
      case NO_DIFFERENCE -> -1;
      case WORSE -> secondPlace;
    };
  }
}
