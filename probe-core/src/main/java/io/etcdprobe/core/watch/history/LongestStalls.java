package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import java.time.Duration;
import java.util.Map;

/**
 * Each member's longest stall or fdatasync in the last day.
 *
 * @param nanos the durations in nanoseconds, by member name
 * @param watched how much of that day was watched
 */
public record LongestStalls(Map<String, Long> nanos, Duration watched) {

  /** A shorter watch can show that a member stalls, but not that it doesn't. */
  private static final Duration LEAST_WATCHED = Duration.ofMinutes(10);

  /** Copies the map. */
  public LongestStalls {
    nanos = Map.copyOf(nanos);
  }

  /** Returns the stalls in one cluster's history. */
  public static LongestStalls of(History history) {
    return new LongestStalls(history.longestStalls(), history.watched(Heatmap.DAY));
  }

  /**
   * Returns a copy of the report whose members have these stalls, unless they have longer ones. A
   * single voter holds no elections, so its report is returned as it is.
   */
  public WatchReport addTo(WatchReport report) {
    return report.cluster().size() == 1 || report.known() <= 1
        ? report
        : report.withMembers(report.members().stream().map(this::addTo).toList());
  }

  private MemberReport addTo(MemberReport member) {
    Long longest = nanos.get(member.name());
    if (longest == null || member.timing() == null) {
      return member;
    }
    boolean stall = longest >= member.timing().timing().lateHeartbeatNanos();
    return stall || watched.compareTo(LEAST_WATCHED) >= 0 ? member.withStall(longest) : member;
  }
}
