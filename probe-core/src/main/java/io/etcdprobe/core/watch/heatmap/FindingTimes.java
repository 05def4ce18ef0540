package io.etcdprobe.core.watch.heatmap;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The findings in a heat map that have the same member and cause.
 *
 * @param member the member's etcd name, or {@code cluster}
 * @param severity the severity of the worst finding
 * @param starts the start time of each finding, oldest first
 */
public record FindingTimes(String member, Cause cause, Severity severity, List<Instant> starts) {

  /** The maximum number of start times to list. The rest are only counted. */
  private static final int LISTED = 4;

  /** Groups the heat map's findings by member and cause, in order of first occurrence. */
  public static List<FindingTimes> of(Heatmap map) {
    return map.pastFindings().stream()
        .collect(
            Collectors.groupingBy(
                finding -> List.<Object>of(finding.member(), finding.cause()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(FindingTimes::of)
        .toList();
  }

  private static FindingTimes of(List<PastFinding> group) {
    PastFinding first = group.getFirst();
    return new FindingTimes(
        first.member(),
        first.cause(),
        group.stream().map(PastFinding::severity).max(Ranked.order()).orElse(first.severity()),
        group.stream().map(PastFinding::since).toList());
  }

  /**
   * Formats the start times in UTC, for example {@code at 13:31, 14:31, 15:31, 16:31 and 10 more
   * times}.
   */
  public String text() {
    int more = starts.size() - LISTED;
    return starts.stream()
            .limit(LISTED)
            .map(HeatmapSummary::time)
            .collect(Collectors.joining(", ", "at ", ""))
        + (more <= 0 ? "" : " and " + more + (more == 1 ? " more time" : " more times"));
  }
}
