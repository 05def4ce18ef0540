package io.etcdprobe.core.check;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.explain.IncidentOrder;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.Risk;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What happened before a check began.
 *
 * @param status the verdict on the episodes. It is at most warning, because they are over. It is
 *     null if the sources cannot tell, and nothing has just happened
 * @param present the status of the present alone
 * @param from the start of the period that was asked for
 * @param coverage the sources that were read
 * @param times how many episodes have the member and the cause of the first one
 * @param over whether it has been quiet for clearly longer than between those episodes, and between
 *     the signs within them
 * @param episodes the episodes, the most important first
 * @param planned the planned restarts, oldest first
 * @param risks the members that the history shows to be at risk, the most urgent first
 */
public record PastReport(
    @Nullable Status status,
    Status present,
    Instant from,
    List<Coverage> coverage,
    int times,
    boolean over,
    List<Episode> episodes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Restart> planned,
    List<Risk> risks) {

  /** A possible outage or crash that ended within this time rules out OK. */
  private static final Duration JUST_NOW = Duration.ofMinutes(5);

  /** Trouble is over after this many times its longest gap, and never before {@link #QUIET}. */
  private static final int GAPS = 3;

  private static final Duration QUIET = Duration.ofSeconds(10);

  /** A source of the past. */
  public enum Source implements Keyed {
    HISTORY,
    LOG,
    COUNTERS
  }

  /**
   * The time that a source could see.
   *
   * @param source the source
   * @param length how long it saw, in nanoseconds. Counters go back to the latest start of a member
   */
  public record Coverage(Source source, Duration length) {}

  /** Copies the lists. */
  public PastReport {
    coverage = List.copyOf(coverage);
    episodes = List.copyOf(episodes);
    planned = List.copyOf(planned);
    risks = List.copyOf(risks);
  }

  /** Returns the status of an episode's row. An outage that goes on is as severe as the present. */
  public Status statusOf(Episode episode) {
    return episode.goesOn() && episode.outage()
        ? episode.status().worse(present)
        : episode.status();
  }

  /**
   * Orders the episodes, and takes the status from the first.
   *
   * @param blind whether the sources could not have shown trouble in the period
   */
  static PastReport of(
      Instant from,
      Instant now,
      List<Coverage> coverage,
      boolean blind,
      List<Episode> all,
      List<Restart> planned,
      List<Risk> risks) {
    List<Episode> episodes =
        IncidentOrder.of(
            all.stream().sorted(Episode.WORST_FIRST).toList(), Episode::incident, Episode::status);
    if (episodes.isEmpty()) {
      return new PastReport(
          blind ? null : Status.OK, Status.OK, from, coverage, 0, true, episodes, planned, risks);
    }
    Episode lead = episodes.getFirst();
    List<Episode> series = episodes.stream().filter(each -> each.repeats(lead)).toList();
    boolean untold =
        lead.status() == Status.UNKNOWN
            ? episodes.stream()
                .noneMatch(
                    each -> each.status() == Status.UNKNOWN && each.endsAfter(now.minus(JUST_NOW)))
            : lead.status() == Status.OK && blind;
    // Without a date, the quiet time is unknown.
    boolean over = lead.counted() != null ? lead.to() != null : isOver(series, now);
    return new PastReport(
        untold ? null : lead.status(),
        Status.OK,
        from,
        coverage,
        series.size(),
        over,
        episodes,
        planned,
        risks);
  }

  /** Returns a warning with a cause within five minutes of the first episode, if that has none. */
  public Optional<Episode> relatedCause() {
    Episode lead = episodes.getFirst();
    Instant from = lead.from();
    return episodes.stream()
        .filter(each -> lead.cause() == null && each.cause() != null && each.warns())
        .filter(each ->
            from != null
                && each.from() != null
                && Duration.between(from, each.from()).abs().compareTo(JUST_NOW) <= 0)
        .findFirst();
  }

  PastReport beside(Status now) {
    return new PastReport(status, now, from, coverage, times, over, episodes, planned, risks);
  }

  private static boolean isOver(List<Episode> series, Instant now) {
    long gap = 0;
    long end = 0;
    for (TimeRange sign :
        series.stream()
            .flatMap(each -> Objects.requireNonNull(each.incident()).signs())
            .sorted(Comparator.comparingLong(TimeRange::fromNanos))
            .toList()) {
      gap = end == 0 ? 0 : Math.max(gap, sign.fromNanos() - end);
      end = Math.max(end, sign.toNanos());
    }
    return MemberLog.instant(end).plusNanos(Math.max(GAPS * gap, QUIET.toNanos())).isBefore(now);
  }
}
