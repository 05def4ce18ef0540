package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import org.jspecify.annotations.Nullable;

/**
 * The result for one criterion, with the data that it is based on.
 *
 * @param bound the criterion that was judged
 * @param status the outcome
 * @param text a one-sentence explanation
 * @param unit the unit of the numbers in the decision; empty if there are no numbers
 * @param source where the limit comes from
 * @param decision the numbers behind the result; null if the criterion has none
 */
public record Reason(
    Bound bound,
    Status status,
    String text,
    String unit,
    String source,
    @Nullable Decision decision) {

  /** Creates a reason with the unit and source of the given criterion. */
  public Reason(Bound bound, Status status, String text, @Nullable Decision decision) {
    this(bound, status, text, bound.unit(), bound.source(), decision);
  }

  /**
   * Returns whether a measured latency or write rate is worse than its soft limit. Returns false
   * for other kinds of result. With few samples, this method may return true while the status is
   * still unknown.
   */
  public boolean slow() {
    if (decision == null || decision.samples() == 0 || status == Status.OK) {
      return false;
    }
    return switch (bound) {
      case WAL_FSYNC_P99, BACKEND_COMMIT_P99 -> decision.measured() >= decision.limits().soft();
      case SEQUENTIAL_IOPS -> decision.measured() < decision.limits().soft();
      case STALL, IO_ERROR, TARGET -> false;
    };
  }

  /**
   * The numbers behind the result for one criterion. They use the unit of the enclosing {@link
   * Reason}.
   *
   * @param measured the measured value. With under 300 samples, a p99 is only one of the slowest
   * @param ci95 the 95% confidence interval; the upper end is null if the samples are not enough to
   *     find it
   * @param limits the limits that the value was compared with
   * @param confidence the confidence in the status, 0 to 1. If the status is unknown, this is the
   *     confidence that the value meets the soft limit
   * @param samples the number of samples
   * @param runLongerNanos how long a run would probably need to be to give a clear status, in
   *     nanoseconds; null if the status is already clear or the duration is unknown
   * @param decidable false if the value is so close to the limit that no run of reasonable length
   *     can give a clear status
   */
  public record Decision(
      double measured,
      Interval ci95,
      Limits limits,
      double confidence,
      long samples,
      @Nullable Long runLongerNanos,
      boolean decidable) {

    /**
     * A special run duration that means that no run is long enough. The measured value is so close
     * to the limit that no run of reasonable length can tell whether it is above or below.
     */
    static final long NEVER = Long.MAX_VALUE;

    /**
     * Creates a decision. The {@code runLongerNanos} argument also determines the value of {@code
     * decidable}.
     *
     * @param runLongerNanos the run duration needed for a verdict. Pass 0 if there is no duration
     *     to suggest, or {@link #NEVER} if no run can give a verdict
     */
    Decision(
        double measured,
        Interval ci95,
        Limits limits,
        double confidence,
        long samples,
        long runLongerNanos) {
      this(
          measured,
          ci95,
          limits,
          confidence,
          samples,
          runLongerNanos == 0 || runLongerNanos == NEVER ? null : (Long) runLongerNanos,
          runLongerNanos != NEVER);
    }

    /** Returns the lower end of the confidence interval. */
    public double low() {
      return ci95.low();
    }

    /**
     * Returns the upper end of the confidence interval, or positive infinity if the samples are not
     * enough to find it.
     */
    public double high() {
      return ci95.high();
    }
  }
}
