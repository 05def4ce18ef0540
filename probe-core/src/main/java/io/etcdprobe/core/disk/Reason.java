package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import org.jspecify.annotations.Nullable;

/**
 * The judgement of one bound, with everything that it is based on.
 *
 * @param bound what was judged
 * @param status the outcome
 * @param text one sentence for people
 * @param unit the unit of the numbers in the decision; empty where there are none
 * @param source where the limit comes from
 * @param decision the numbers; null where the bound has none
 */
public record Reason(
    Bound bound,
    Status status,
    String text,
    String unit,
    String source,
    @Nullable Decision decision) {

  /** The judgement of a bound, which has its unit and its source. */
  public Reason(Bound bound, Status status, String text, @Nullable Decision decision) {
    this(bound, status, text, bound.unit(), bound.source(), decision);
  }

  /**
   * Returns whether this is a latency or a write rate whose measured value is worse than the soft
   * limit. With few samples, that may be true although the status is unknown.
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
   * The numbers behind a reason, in its unit.
   *
   * @param measured the point estimate
   * @param ci95 its 95 % interval; the upper end is null if the samples do not bound it
   * @param limits the limits that the value was compared with
   * @param confidence how sure the status is, 0 to 1; for an unknown one, how sure the better
   *     status is
   * @param samples how many samples this is based on
   * @param runLongerNanos how long a run would probably decide it, nanoseconds; null if it is
   *     decided, or if that is not known
   * @param decidable false if the value is so near the limit that no reasonable run will decide
   */
  public record Decision(
      double measured,
      Interval ci95,
      Limits limits,
      double confidence,
      long samples,
      @Nullable Long runLongerNanos,
      boolean decidable) {

    /** The value is at the limit: no run of reasonable length shows on which side. */
    static final long NEVER = Long.MAX_VALUE;

    /**
     * @param runLongerNanos as above, but 0 for null, and {@link #NEVER} if it is not decidable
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

    /** The lower end of the interval. */
    public double low() {
      return ci95.low();
    }

    /** The upper end of the interval; positive infinity if the samples do not bound it. */
    public double high() {
      return ci95.high();
    }
  }
}
