package io.etcdprobe.core.check;

import io.etcdprobe.core.explain.Confidence;
import io.etcdprobe.core.explain.Incident;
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
    return worst.culprit().filter(culprit -> culprit.confidence() != Confidence.LOW).isPresent();
  }
}
