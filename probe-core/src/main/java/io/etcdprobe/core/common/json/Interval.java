package io.etcdprobe.core.common.json;

/**
 * An interval of numbers, in JSON an array of two.
 *
 * @param low its lower end
 * @param high its upper end; positive infinity, in JSON null, if the data do not bound it
 */
public record Interval(double low, double high) {

  /**
   * @throws IllegalArgumentException unless the ends are numbers in this order
   */
  public Interval {
    if (!(low <= high)) {
      throw new IllegalArgumentException("an interval from " + low + " to " + high);
    }
  }

  /** Whether the data bound it from above. */
  public boolean bounded() {
    return high != Double.POSITIVE_INFINITY;
  }
}
