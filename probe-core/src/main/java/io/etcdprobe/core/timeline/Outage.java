package io.etcdprobe.core.timeline;

import java.time.Instant;
import java.util.List;

/**
 * A time in which the cluster had no quorum, or may have had none.
 *
 * @param proven whether the quorum was certainly lost. The times are then the first and the last
 *     moment with proof, and the outage may have been longer
 * @param missing the members that were down or unreachable, or may have been, sorted by name
 * @param witnesses the other members, sorted by name. Their logs can settle an unproven outage
 */
public record Outage(
    Instant from, Instant to, boolean proven, List<String> missing, List<String> witnesses) {

  /** Copies the lists. */
  public Outage {
    missing = List.copyOf(missing);
    witnesses = List.copyOf(witnesses);
  }

  /** Returns whether the outage has a moment in common with a time range. */
  public boolean overlaps(Instant start, Instant end) {
    return !from.isAfter(end) && !to.isBefore(start);
  }
}
