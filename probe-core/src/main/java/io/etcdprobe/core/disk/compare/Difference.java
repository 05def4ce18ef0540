package io.etcdprobe.core.disk.compare;

/**
 * One figure of two runs.
 *
 * @param figure what was compared
 * @param ratio second / first, with an interval that allows for all intervals of the comparison;
 *     without any value for {@link ComparedQuantity#UNSAFE}
 * @param outcome how the second run compares with the first
 */
public record Difference(ComparedQuantity figure, Ratio ratio, ComparisonOutcome outcome) {

  /** Nobody chooses a disk for less, and the same disk differs as much from day to day. */
  static final double NEGLIGIBLE = 1.05;

  /** A burst takes seconds, and the same disk differs as much from one minute to the next. */
  private static final double NEGLIGIBLE_IN_BURST = 1.5;

  /**
   * A difference is real if the whole interval is on one side of 1, and not only within 5 % of it;
   * for a burst, not within a factor of 1.5.
   */
  static Difference of(ComparedQuantity figure, Ratio ratio) {
    double negligible = figure == ComparedQuantity.BURST_WRITE ? NEGLIGIBLE_IN_BURST : NEGLIGIBLE;
    return new Difference(
        figure,
        ratio,
        ratio.low() > negligible
            ? ComparisonOutcome.WORSE
            : ratio.high() < 1 / negligible
                ? ComparisonOutcome.BETTER
                : ComparisonOutcome.NO_DIFFERENCE);
  }

  /** The difference in whether data is safe, which needs no statistics. */
  static Difference ofFact(boolean first, boolean second) {
    return new Difference(
        ComparedQuantity.UNSAFE,
        Ratio.UNKNOWN,
        first == second
            ? ComparisonOutcome.NO_DIFFERENCE
            : second ? ComparisonOutcome.WORSE : ComparisonOutcome.BETTER);
  }
}
