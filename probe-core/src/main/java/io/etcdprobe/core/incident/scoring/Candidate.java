package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.Event;
import java.util.List;

/**
 * One possible explanation of an incident, with its weight.
 *
 * @param share the fraction of the total weight of all explanations, from 0 to 1. The weights are
 *     set by hand, so this only ranks explanations and is never shown as a probability.
 */
record Candidate(String member, Cause cause, double share, List<Event> evidence) {

  /**
   * The fraction of the total weight that an explanation needs to be reported as a cause. With this
   * fraction, it outweighs all other explanations combined.
   */
  static final double NAMED = 0.5;

  /**
   * If the top explanation has at least this fraction of the total weight, the user is not asked
   * for more logs or metrics.
   */
  static final double SURE = 0.8;
}
