package io.etcdprobe.core.common.limit;

/**
 * The soft and the hard limit of one bound: beyond soft is a warning, beyond hard a failure.
 *
 * <p>For latencies (nanoseconds), beyond means at or above the limit. For rates (operations per
 * second), it means below the limit.
 *
 * @param soft beyond it: a warning
 * @param hard beyond it: a failure
 */
public record Limits(double soft, double hard) {

  /**
   * @throws IllegalArgumentException if a limit is not a finite number of 0 or more
   */
  public Limits {
    if (!(soft >= 0 && hard >= 0 && Double.isFinite(soft) && Double.isFinite(hard))) {
      throw new IllegalArgumentException(
          "limits are finite and not negative, not " + soft + " and " + hard);
    }
  }

  /** Returns the status of a value of which more is worse. */
  public Status judge(double value) {
    return value >= hard ? Status.CRITICAL : value >= soft ? Status.WARNING : Status.OK;
  }
}
