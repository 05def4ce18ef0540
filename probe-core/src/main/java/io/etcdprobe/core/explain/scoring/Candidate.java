package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.finding.Cause;
import java.util.List;

/**
 * One possible explanation of an incident, with its weight.
 *
 * @param share the fraction of the total weight of all explanations, from 0 to 1. The weights are
 *     set by hand, so this only ranks explanations and is never shown as a probability.
 */
record Candidate(String member, Cause cause, double share, List<Event> evidence) {

  /** The share at which an explanation outweighs all others combined. */
  static final double NAMED = 0.5;

  /** The share at which no more logs or metrics are requested. */
  static final double SURE = 0.8;
}
