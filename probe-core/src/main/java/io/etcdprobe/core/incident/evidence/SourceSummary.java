package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one source says about its member. A source is one log or one set of metrics.
 *
 * @param key the key under which the {@code EventStore} holds the events of this source
 * @param label the pod, node or address that the source comes from; may be empty if the ID or name
 *     is known
 * @param id the member ID in lowercase hexadecimal; empty if unknown
 * @param name the member's name; empty if unknown
 * @param time the time from the first to the last line or scrape
 * @param stepNanos the usual scrape interval; 0 for a log
 * @param timing the member's heartbeat interval and election timeout; null if unknown
 * @param zoned whether the timestamps include a time zone
 * @param present whether the source has data in the requested time range. If not, the source is
 *     used only to match an ID to a name
 * @param worked whether the source shows that the member was working in the requested time range.
 *     Only output that requires a leader counts
 * @param absences the periods in which no process was running. Each lasts from the last line of one
 *     process to the first line of the next
 */
public record SourceSummary(
    String key,
    String label,
    String id,
    String name,
    TimeRange time,
    long stepNanos,
    @Nullable ElectionTiming timing,
    boolean zoned,
    boolean present,
    boolean worked,
    List<TimeRange> absences) {

  private static final long BEGINS_NANOS = 10 * 60_000_000_000L;
  private static final long ENDS_NANOS = 60 * 60_000_000_000L;

  /** Copies the list. */
  public SourceSummary {
    absences = List.copyOf(absences);
  }

  /**
   * Returns a copy with the ID of an earlier member, which the current member replaced. The copy is
   * used only to give the earlier member a name.
   */
  public SourceSummary formerly(String formerId) {
    return new SourceSummary(
        key, label, formerId, name, time, stepNanos, timing, zoned, false, false, List.of());
  }

  /** Returns a copy with a different member ID, name and label. */
  public SourceSummary withMember(String memberId, String memberName, String memberLabel) {
    return new SourceSummary(
        key,
        memberLabel,
        memberId,
        memberName,
        time,
        stepNanos,
        timing,
        zoned,
        present,
        worked,
        absences);
  }

  /** Returns whether the source is a log rather than metrics. */
  public boolean log() {
    return stepNanos == 0;
  }

  /**
   * Returns whether this log or metrics input covers a time range. The input may start up to 10
   * minutes late and end up to an hour early, because etcd logs very little. A healthy member of a
   * Kubernetes cluster logs only a compaction every 5 minutes, and an idle member logs even less.
   *
   * @param from the start of the range, or {@link Long#MIN_VALUE} if it has no start
   * @param to the end of the range, or {@link Long#MAX_VALUE} if it has no end
   */
  public boolean covers(long from, long to) {
    return !LineOrder.is(time.toNanos())
        && (from == Long.MIN_VALUE || time.fromNanos() <= from + BEGINS_NANOS)
        && (to == Long.MAX_VALUE || time.toNanos() >= to - ENDS_NANOS);
  }
}
