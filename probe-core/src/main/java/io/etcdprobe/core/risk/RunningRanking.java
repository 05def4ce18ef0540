package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the members of a cluster that is being watched, once a minute. It leaves out what peers
 * have recorded, because its result chooses the next leader and opens tickets. Thread-safe.
 */
public final class RunningRanking {

  private static final Duration RENEWAL = Duration.ofMinutes(1);

  /** The result is never saved, so it needs no version. */
  private static final Tool TOOL = Tool.version("");

  private final Function<Instant, History> history;
  private @Nullable RiskReport latest;
  private List<?> cluster = List.of();

  /**
   * Creates a ranking.
   *
   * @param history returns the history until a time
   */
  public RunningRanking(Function<Instant, History> history) {
    this.history = history;
  }

  /** Returns the ranking of a report's members. */
  public synchronized RiskReport of(WatchReport report) {
    List<?> present = List.of(report.cluster().id(), report.memberNames(), report.memberTiming());
    if (latest == null
        || !present.equals(cluster)
        || Duration.between(latest.time(), report.time()).abs().compareTo(RENEWAL) >= 0) {
      String id = report.cluster().id();
      History own =
          id.isEmpty()
              ? History.empty(report.time())
              : history.apply(report.time()).at(report.time()).own().of(id);
      latest =
          RiskPolicy.rank(
              HistorySlots.of(own, report.memberNames(), report.memberTiming()), null, TOOL);
      cluster = present;
    }
    return latest;
  }

  /** Makes the next call rank again, because the history has gained older records. */
  public synchronized void renew() {
    latest = null;
  }

  /**
   * Returns a copy of a report whose members have their recurring stalls. A single voter holds no
   * elections, so its report is returned as it is.
   */
  public WatchReport addTo(WatchReport report) {
    if (report.cluster().size() == 1 || report.known() <= 1) {
      return report;
    }
    RiskReport ranking = of(report);
    return report.withMembers(report.members().stream().map(each -> addTo(each, ranking)).toList());
  }

  private static MemberReport addTo(MemberReport member, RiskReport ranking) {
    return ranking.members().stream()
        .filter(each -> each.name().equals(member.name()) && member.timing() != null)
        .filter(each -> each.stalls() != null || each.status() != Status.UNKNOWN)
        .findFirst()
        .map(each -> member.withStall(each.stalls() == null ? 0 : each.stalls().longestNanos()))
        .orElse(member);
  }
}
