package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.TimeRange;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The logs and metrics available for a member, and the time ranges that they cover.
 *
 * @param member the member's name
 * @param id the member ID in lowercase hexadecimal; null if unknown
 * @param log the time from the first to the last log line; null if there is no log
 * @param metrics the member's scrapes; null if there are none
 * @param absences the periods in which the member's process was not running, according to its log
 */
public record MemberCoverage(
    String member,
    @Nullable String id,
    @Nullable TimeRange log,
    @Nullable Scrapes metrics,
    List<TimeRange> absences) {

  /**
   * The placeholder name for a line that does not identify its member, in a log that mixes several
   * members.
   */
  public static final String UNKNOWN = "unknown member";

  /**
   * The placeholder name for a member that cannot be identified. It is used if this member is the
   * only one with a log.
   */
  public static final String THIS = "this member";

  /**
   * A log is assumed to cover this much time after its last line, because etcd logs nothing while
   * it is idle.
   */
  private static final long QUIET_NANOS = 3_600_000_000_000L;

  /**
   * The scrapes of one member.
   *
   * @param time the time from the first to the last scrape
   * @param stepNanos the usual scrape interval, in nanoseconds
   * @param disk whether the scrapes include the fdatasync histogram, which some Prometheus servers
   *     drop
   */
  public record Scrapes(TimeRange time, long stepNanos, boolean disk) {

    private static @Nullable Scrapes both(@Nullable Scrapes one, @Nullable Scrapes other) {
      return one == null || other == null
          ? one == null ? other : one
          : new Scrapes(
              one.time.and(other.time),
              Math.max(one.stepNanos, other.stepNanos),
              one.disk || other.disk);
    }
  }

  /** Copies the list. */
  public MemberCoverage {
    absences = List.copyOf(absences);
  }

  /** Creates the coverage for a member that has only a log. */
  public static MemberCoverage ofLog(String member, @Nullable String id, long from, long to) {
    return new MemberCoverage(member, id, new TimeRange(from, to), null, List.of());
  }

  /** Creates the coverage for a member that has only metrics. */
  public static MemberCoverage ofMetrics(
      String member, @Nullable String id, long from, long to, long step) {
    return new MemberCoverage(
        member, id, null, new Scrapes(new TimeRange(from, to), step, true), List.of());
  }

  /**
   * Returns the members, and adds the placeholder member {@link #UNKNOWN} if any event belongs to
   * it. The placeholder is treated as having both logs and metrics, because more input would not
   * say more about it.
   */
  public static List<MemberCoverage> withUnknown(List<MemberCoverage> members, List<Event> events) {
    LongSummaryStatistics times =
        events.stream()
            .filter(event -> event.member().equals(UNKNOWN))
            .mapToLong(Event::fromNanos)
            .summaryStatistics();
    if (times.getCount() == 0) {
      return members;
    }
    TimeRange time = new TimeRange(times.getMin(), times.getMax());
    MemberCoverage unknown =
        new MemberCoverage(UNKNOWN, null, time, new Scrapes(time, QUIET_NANOS, true), List.of());
    return Stream.concat(members.stream(), Stream.of(unknown)).toList();
  }

  /** Returns a copy with the periods in which the member's process was not running. */
  public MemberCoverage absent(List<TimeRange> times) {
    return new MemberCoverage(member, id, log, metrics, times);
  }

  /** Returns a copy whose metrics are marked as lacking the fdatasync histogram. */
  public MemberCoverage withoutDisk() {
    return metrics == null
        ? this
        : new MemberCoverage(
            member, id, log, new Scrapes(metrics.time, metrics.stepNanos, false), absences);
  }

  /** Merges this coverage with another one for the same member. */
  public MemberCoverage and(MemberCoverage other) {
    return new MemberCoverage(
        member,
        id == null ? other.id : id,
        log == null || other.log == null ? log == null ? other.log : log : log.and(other.log),
        Scrapes.both(metrics, other.metrics),
        Stream.concat(absences.stream(), other.absences.stream()).toList());
  }

  /** Returns a copy limited to the given time range. */
  public MemberCoverage between(long from, long to) {
    return new MemberCoverage(
        member,
        id,
        log == null ? null : log.between(from, to),
        metrics == null
            ? null
            : new Scrapes(metrics.time.between(from, to), metrics.stepNanos, metrics.disk),
        absences);
  }

  /** Returns the total time range that the log and metrics cover. */
  public TimeRange time() {
    return Stream.concat(Stream.ofNullable(log), Stream.ofNullable(metrics).map(Scrapes::time))
        .reduce(TimeRange::and)
        .orElseThrow();
  }

  /**
   * Returns whether the member's log covers the given time. The log may end up to an hour before
   * that time, because etcd logs nothing while it is idle.
   */
  public boolean logs(long at) {
    return log != null && log.fromNanos() <= at && at - QUIET_NANOS <= log.toNanos();
  }

  /** Returns whether the member's log has a line at or after the given time. */
  public boolean logsAfter(long at) {
    return log != null && log.toNanos() >= at;
  }

  /** Returns whether the member's log covers the start of a time range or overlaps the range. */
  public boolean logs(long from, long to) {
    return logs(from) || (log != null && log.overlaps(from, to));
  }

  /**
   * Returns whether the member's log stops shortly before the given time. This includes a log that
   * continues only after a restart.
   */
  public boolean endsBefore(long at) {
    return logs(at)
        && (!logsAfter(at)
            || absences.stream()
                .anyMatch(absence -> absence.fromNanos() < at && at <= absence.toNanos()));
  }

  /**
   * Returns whether the member's metrics cover a time range, with a tolerance of one scrape
   * interval at each end.
   */
  public boolean measured(long from, long to) {
    return metrics != null
        && metrics.time.fromNanos() - metrics.stepNanos <= from
        && metrics.time.toNanos() + metrics.stepNanos >= to;
  }
}
