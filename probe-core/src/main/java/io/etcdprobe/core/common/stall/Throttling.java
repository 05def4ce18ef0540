package io.etcdprobe.core.common.stall;

import io.etcdprobe.core.common.latency.LatencyText;
import java.time.Duration;

/**
 * How long a CPU limit has held a process up, as its cgroup has counted. The count has no dates.
 *
 * @param limit the limit and its owner
 * @param throttledNanos the time in which the cgroup was throttled
 * @param countedNanos the time in which the cgroup has run under the limit
 */
public record Throttling(WaitDetail limit, long throttledNanos, long countedNanos) {

  /**
   * Returns whether this is a second or more, and a tenth of the counted time. Rare throttling over
   * weeks says nothing about any one stall.
   */
  public boolean heavy() {
    return throttledNanos >= 1_000_000_000L && throttledNanos >= countedNanos / 10;
  }

  /** Returns a phrase such as {@code throttled for 28s of 53s by a CPU limit of 0.025 CPUs}. */
  public String text() {
    return "throttled for %s of %s by a CPU limit of %s"
        .formatted(
            LatencyText.span(Duration.ofNanos(throttledNanos)),
            LatencyText.span(Duration.ofNanos(countedNanos)),
            limit.limit());
  }
}
