package io.etcdprobe.core.common.limit;

import java.util.Comparator;
import java.util.function.Function;

/**
 * A value on a scale. The rank is explicit, so that moving an enum constant changes no result.
 *
 * @param <T> the scale
 */
public interface Ranked<T extends Ranked<T>> {

  /** Returns the position on the scale. Each scale says what a higher rank means. */
  int rank();

  /** Returns whether this value ranks as high as the other, or higher. */
  default boolean atLeast(T other) {
    return rank() >= other.rank();
  }

  /** Returns whether this value ranks higher than the other. */
  default boolean above(T other) {
    return rank() > other.rank();
  }

  /** Orders values from the lowest rank to the highest. */
  static <R extends Ranked<R>> Comparator<R> order() {
    return Comparator.comparingInt(Ranked::rank);
  }

  /** Orders items by one of their values, from the lowest rank to the highest. */
  static <I> Comparator<I> by(Function<? super I, ? extends Ranked<?>> value) {
    return Comparator.comparingInt(item -> value.apply(item).rank());
  }
}
