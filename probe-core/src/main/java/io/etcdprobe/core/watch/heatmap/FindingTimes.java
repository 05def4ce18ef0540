package io.etcdprobe.core.watch.heatmap;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The findings of a heat map with one member and one cause.
 *
 * @param member the member's etcd name, or {@code cluster}
 * @param severity of the worst of them
 * @param starts when each began, oldest first
 */
public record FindingTimes(String member, Cause cause, Severity severity, List<Instant> starts) {

  /** Times that are listed; the rest is counted. */
  private static final int LISTED = 4;

  /** Returns them in the order in which they began first. */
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
        group.stream()
            .map(PastFinding::severity)
            .max(Comparator.naturalOrder())
            .orElse(first.severity()),
        group.stream().map(PastFinding::since).toList());
  }

  /** When they began, UTC: {@code at 13:31, 14:31, 15:31, 16:31 and 10 more times}. */
  public String text() {
    int more = starts.size() - LISTED;
    return starts.stream()
            .limit(LISTED)
            .map(HeatmapSummary::time)
            .collect(Collectors.joining(", ", "at ", ""))
        + (more <= 0 ? "" : " and " + more + (more == 1 ? " more time" : " more times"));
  }
}
