package io.etcdprobe.export;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.Fsyncs;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.WeekBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Provides test histories of a sidecar. They end at {@link WatchReports#NOW}. */
public final class Weeks {
  private static final Instant NOW = WatchReports.NOW;

  private Weeks() {}

  /** Returns a week without a gap or an incident. */
  public static History quiet() {
    return of();
  }

  /** Returns a week without a gap. */
  public static History of(HistoryRecord... incidents) {
    return new History(NOW, watched(NOW.minus(History.WEEK), NOW), List.of(incidents));
  }

  /** Returns a week with two gaps and as many incidents as a sidecar keeps. */
  public static History full() {
    List<HistoryInterval> intervals = watched(NOW.minus(History.WEEK), hoursAgo(100));
    intervals.addAll(watched(hoursAgo(91), hoursAgo(30)));
    intervals.addAll(watched(hoursAgo(30).plusSeconds(20), NOW));
    List<HistoryRecord> incidents = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      Instant at =
          NOW.minusSeconds(3600 + i * 2800L + (i * i * 37) % 1500 + (i > 114 ? 40_000 : 0));
      Finding stall =
          i % 20 == 0
              ? stall("m1", Severity.CRITICAL, 25)
              : i % 7 == 0 ? stall("m2", Severity.WARNING, 0.7) : stall("m3", Severity.INFO, 0.2);
      incidents.add(incident(at, i != 7, stall));
    }
    return new History(NOW, intervals, incidents).last(History.WEEK);
  }

  private static Instant hoursAgo(int hours) {
    return NOW.minus(Duration.ofHours(hours));
  }

  /** Returns the intervals of a period. */
  public static List<HistoryInterval> watched(Instant start, Instant end) {
    Fsyncs calls = new Fsyncs(3000, 800_000, 6_000_000, List.of(100L, 2000L, 800L, 100L));
    List<HistoryInterval> intervals = new ArrayList<>();
    for (Instant from = start, to; from.isBefore(end); from = to) {
      Instant slot = Instant.ofEpochSecond(from.getEpochSecond() / 300 * 300 + 300);
      to = slot.isBefore(end) ? slot : end;
      intervals.add(
          new HistoryInterval(from, to, "", Map.of("m1", calls, "m2", calls, "m3", calls), calls));
    }
    return intervals;
  }

  /** Returns a disk stall that a backup caused. */
  public static Finding stall(String member, Severity severity, double seconds) {
    Contributor backup =
        new Contributor(
            Contributor.Use.DISK_WRITES, "dd", 7, null, null, "jobs/backup", 28e6, 0.9, null, null);
    return new Finding(
            member,
            Cause.DISK_STALL,
            severity,
            NOW,
            "fsync took up to " + seconds + "s",
            List.of(new Evidence("longest_fsync_seconds", seconds, "")),
            List.of())
        .withCulprit(LoadSource.of(List.of(backup)));
  }

  /** Returns an incident. If it is critical, m2 becomes the leader. */
  public static HistoryRecord incident(Instant from, boolean ended, Finding finding) {
    return WeekBuilder.record(
        id(from),
        "",
        ended,
        List.of(new RecordedFinding(finding, from, from.plusNanos(finding.stallNanos()))),
        finding.severity() == Severity.CRITICAL
            ? List.of(new LeaderChange(from.plusSeconds(2), finding.member(), "m2", false))
            : List.of());
  }

  /** Returns the ID of the incident that began at a time. */
  public static String id(Instant from) {
    return from.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
  }
}
