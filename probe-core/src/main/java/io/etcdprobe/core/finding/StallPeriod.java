package io.etcdprobe.core.finding;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A period in which a member was stalled. The stall may have had gaps of up to a few seconds.
 *
 * @param from the earliest possible start, in UTC
 * @param to the end, in UTC. If the stall continues, this is the time of the latest measurement
 * @param seenFrom the earliest time at which the readings prove the stall, in UTC. It is after the
 *     start if slow calls were counted between two polls. Null if the start is exact
 */
public record StallPeriod(Instant from, Instant to, @Nullable Instant seenFrom) {

  /** Creates a period whose start is exact. */
  public StallPeriod(Instant from, Instant to) {
    this(from, to, null);
  }

  /** Returns the start to report. It is within the period. */
  public Instant began() {
    return seenFrom == null || seenFrom.isBefore(from) || seenFrom.isAfter(to) ? from : seenFrom;
  }
}
