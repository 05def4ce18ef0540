package io.etcdprobe.core.check;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.incident.CountedProblem;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.Verdict;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Restart;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What happened before a check began.
 *
 * @param status the verdict on what has ended. It is at most warning. It is null if the sources
 *     cannot tell, and nothing has just happened
 * @param present the status of the present alone
 * @param from the start of the period that was asked for
 * @param coverage the sources that were read
 * @param times how many incidents have the member and the cause of the first one
 * @param over whether it has been quiet for clearly longer than between those incidents, and
 *     between the signs within them
 * @param ongoing the incidents that go on, if their past says more than the findings do
 * @param incidents the incidents that have ended and are recent or recurring, the leading one first
 * @param notes the other incidents that have ended, which need no action
 * @param counts what the members have counted and no incident accounts for, the worst first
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
    List<Incident> ongoing,
    List<Incident> incidents,
    List<Incident> notes,
    List<CountedProblem> counts,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Restart> planned,
    List<Risk> risks) {

  /** Incidents that begin within this time of each other may have one cause. */
  private static final Duration RELATED = Duration.ofMinutes(5);

  /** Trouble is over after this many times its longest gap, and never before {@link #QUIET}. */
  private static final int GAPS = 3;

  private static final Duration QUIET = Duration.ofSeconds(10);

  /**
   * A member at risk. {@code etcd-probe risk} has the details.
   *
   * @param member the member's name
   */
  public record Risk(String member) {}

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
    ongoing = List.copyOf(ongoing);
    incidents = List.copyOf(incidents);
    notes = List.copyOf(notes);
    counts = List.copyOf(counts);
    planned = List.copyOf(planned);
    risks = List.copyOf(risks);
  }

  /** Returns the incidents that have ended and deserve a warning. */
  public List<Incident> warnings() {
    return incidents.stream().filter(each -> each.statusAfterward() == Status.WARNING).toList();
  }

  /**
   * Returns the incident that the result is about if nothing is wrong now. It is empty if a count
   * is worse, because an incident that may have been planned work only makes the result unknown.
   */
  public Optional<Incident> first() {
    boolean counted = counts.stream().anyMatch(each -> each.status() == Status.WARNING);
    return (counted ? warnings() : incidents).stream().findFirst();
  }

  /** Returns a warning with a cause within five minutes of the first incident, if that has none. */
  public Optional<Incident> relatedCause() {
    return first()
        .filter(lead -> lead.cause() == null)
        .flatMap(lead ->
            warnings().stream()
                .filter(each -> each.cause() != null)
                .filter(each ->
                    Duration.between(lead.time().from(), each.time().from())
                            .abs()
                            .compareTo(RELATED)
                        <= 0)
                .findFirst());
  }

  PastReport beside(Status now) {
    return new PastReport(
        status, now, from, coverage, times, over, ongoing, incidents, notes, counts, planned,
        risks);
  }

  /**
   * Returns a copy with the status, the number of times and whether it is over.
   *
   * @param blind whether the sources could not have shown trouble in the period
   */
  PastReport judged(Instant now, boolean blind) {
    Status judged = Verdict.ofPast(incidents, counts, blind, now);
    Incident lead = first().orElse(null);
    List<Incident> series =
        Stream.concat(incidents.stream(), notes.stream())
            .filter(each -> lead != null && each.repeats(lead))
            .toList();
    return new PastReport(
        judged,
        present,
        from,
        coverage,
        series.size(),
        // A count has no date, so the quiet time is unknown.
        lead == null ? judged != Status.WARNING : isOver(series, now),
        ongoing,
        incidents,
        notes,
        counts,
        planned,
        risks);
  }

  private static boolean isOver(List<Incident> series, Instant now) {
    long gap = 0;
    long end = 0;
    for (TimeRange sign :
        series.stream()
            .flatMap(Incident::signs)
            .sorted(Comparator.comparingLong(TimeRange::fromNanos))
            .toList()) {
      gap = end == 0 ? 0 : Math.max(gap, sign.fromNanos() - end);
      end = Math.max(end, sign.toNanos());
    }
    return MemberLog.instant(end).plusNanos(Math.max(GAPS * gap, QUIET.toNanos())).isBefore(now);
  }
}
