package io.etcdprobe.core.attribution.keys;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds the items with the largest weights among any number of items, in bounded memory. A reported
 * weight is never too high. It is too low by at most {@link #error}, which is at most the sum of
 * all weights divided by the capacity.
 *
 * <p>This is the algorithm of Misra and Gries (Finding repeated elements, 1982) for items with
 * weights, which removes the smallest half at once (Anderson and others, A high-performance
 * algorithm for identifying frequent items in data streams, 2017). Use from one thread.
 */
final class HeavyHitters {

  private final int capacity;
  private final Map<String, Long> weights = new HashMap<>();
  private long error;

  /**
   * @param capacity how many items are kept for certain, 1 or more; twice as many for a time
   */
  HeavyHitters(int capacity) {
    this.capacity = capacity;
  }

  /**
   * Adds to an item's weight.
   *
   * @param weight 0 or more
   */
  void add(String item, long weight) {
    if (weight > 0) {
      weights.merge(item, weight, Long::sum);
      if (weights.size() > 2 * capacity) {
        removeSmallest();
      }
    }
  }

  /** Takes the weight of the largest item that must go from all items. */
  private void removeSmallest() {
    long[] sorted = weights.values().stream().mapToLong(Long::longValue).sorted().toArray();
    long removed = sorted[sorted.length - capacity - 1];
    weights.values().removeIf(weight -> weight <= removed);
    weights.replaceAll((item, weight) -> weight - removed);
    error += removed;
  }

  /** The items that are kept. */
  Set<String> items() {
    return weights.keySet();
  }

  /** An item's weight, or less by at most {@link #error}. */
  long weight(String item) {
    return weights.getOrDefault(item, 0L);
  }

  /** By how much a weight may be too low. */
  long error() {
    return error;
  }
}
