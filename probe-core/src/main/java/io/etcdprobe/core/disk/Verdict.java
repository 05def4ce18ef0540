package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.limit.Status;
import java.util.List;

/**
 * The judgement of a disk.
 *
 * @param status the worst status of the reasons
 * @param confidence the confidence of that status, 0 to 1: for a pass the lowest of all its bounds,
 *     else the highest of the bounds that led to it
 * @param summary the main reason, as a phrase without a final period
 * @param reasons one per bound that was judged, worst first
 */
public record Verdict(Status status, double confidence, String summary, List<Reason> reasons) {

  /** Copies the list. */
  public Verdict {
    reasons = List.copyOf(reasons);
  }
}
