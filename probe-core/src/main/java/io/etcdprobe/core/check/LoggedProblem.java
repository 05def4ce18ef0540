package io.etcdprobe.core.check;

import io.etcdprobe.core.explain.Confidence;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.finding.Cause;
import java.time.Instant;

/**
 * The incidents in a member's log that have the same culprit and cause.
 *
 * @param count how often it happened. For a disk, each stall counts
 * @param first when the first incident began
 * @param last when the latest incident ended
 * @param elections the number of elections in these incidents
 * @param warning whether the problem did harm, and is recent or recurring
 * @param worst the worst of the incidents
 */
public record LoggedProblem(
    long count, Instant first, Instant last, int elections, boolean warning, Incident worst) {

  /** Returns whether the cause is known and more than a best guess. */
  public boolean sure() {
    return !oneSided()
        && worst.culprit().filter(culprit -> culprit.confidence() != Confidence.LOW).isPresent();
  }

  /**
   * Returns whether the log shows only that members lost contact. One member's log reads the same
   * whether its network failed or its peers hung.
   */
  public boolean oneSided() {
    return worst.culprit().filter(each -> each.cause() == Cause.NETWORK_PARTITION).isPresent();
  }
}
