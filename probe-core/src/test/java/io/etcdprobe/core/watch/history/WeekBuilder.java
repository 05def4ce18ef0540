package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.timeline.MemberPeriod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the histories of a healthy cluster of m1, m2 and m3, with stalls added to order. */
public final class WeekBuilder {

  public static final List<String> MEMBERS = List.of("m1", "m2", "m3");
  public static final Instant START = Instant.parse("2026-12-01T00:00:00Z");
  public static final long MS = 1_000_000;

  public static final Contributor BACKUP =
      new Contributor(
          Contributor.Use.DISK_WRITES,
          null,
          null,
          null,
          null,
          "backup/nightly",
          28e6,
          1.0,
          null,
          null);

  private final NavigableMap<Instant, Map<String, Fsyncs>> intervals = new TreeMap<>();
  private final List<HistoryRecord> incidents = new ArrayList<>();

  /** Returns the time that is some hours after {@link #START}. */
  public static Instant at(double hours) {
    return START.plusSeconds(Math.round(hours * 3600));
  }

  /** Adds hours in which each member makes 10 fdatasync calls per second that take 1ms. */
  public WeekBuilder watched(double fromHours, double toHours) {
    MEMBERS.forEach(member -> latency(member, fromHours, toHours, MS, 10));
    return this;
  }

  /** Sets a member's latency and its calls per second. */
  public WeekBuilder latency(
      String member, double fromHours, double toHours, long nanos, int rate) {
    for (Instant from = at(fromHours);
        from.isBefore(at(toHours));
        from = from.plus(HistoryInterval.LENGTH)) {
      intervals
          .computeIfAbsent(from, _ -> new HashMap<>())
          .put(member, new Fsyncs(300L * rate, nanos, 2 * nanos, List.of()));
    }
    return this;
  }

  /** Adds a stall that only etcd's histogram shows. */
  public WeekBuilder counted(String member, double hours, long nanos) {
    Objects.requireNonNull(intervals.floorEntry(at(hours)))
        .getValue()
        .computeIfPresent(
            member, (_, usual) -> new Fsyncs(usual.count(), usual.meanNanos(), nanos, List.of()));
    return this;
  }

  /** Adds a disk stall during which the pod {@link #BACKUP} wrote. */
  public WeekBuilder stall(String member, double hours, long nanos) {
    return counted(member, hours, nanos)
        .incident(
            finding(member, Cause.DISK_STALL, hours, nanos)
                .withCulprit(LoadSource.of(List.of(BACKUP))));
  }

  /** Adds an incident whose findings last 30s, or as long as their stalls. */
  public WeekBuilder incident(Finding... findings) {
    incidents.add(
        WeekBuilder.record(
            findings[0].since().toString().replaceAll("[-:]", ""),
            "c1",
            true,
            recorded(findings),
            List.of()));
    return this;
  }

  /** Returns a finding, which has no stall if {@code nanos} is 0. */
  public static Finding finding(String member, Cause cause, double hours, long nanos) {
    return new Finding(
            member,
            cause,
            nanos == 0 || nanos >= 450 * MS ? Severity.WARNING : Severity.INFO,
            at(hours),
            "it is bad",
            List.of(new Evidence("longest_fsync_seconds", nanos / 1e9, "test")),
            List.of())
        .withLatestStall(
            nanos == 0 ? null : new StallPeriod(at(hours), at(hours).plusNanos(nanos)));
  }

  /** Returns the week that ends some hours after {@link #START}. */
  public History until(double hours) {
    List<HistoryInterval> all = new ArrayList<>();
    intervals
        .headMap(at(hours))
        .forEach((from, members) ->
            all.add(
                new HistoryInterval(from, from.plus(HistoryInterval.LENGTH), "c1", members, null)));
    return new History(at(hours), all, incidents).last(History.WEEK);
  }

  /** Returns a record with the periods that a sidecar would have seen beside the findings. */
  public static HistoryRecord record(
      String id,
      String cluster,
      boolean ended,
      List<RecordedFinding> findings,
      List<LeaderChange> changes) {
    Instant to = Collections.max(findings.stream().map(RecordedFinding::to).toList());
    List<MemberPeriod> periods = new ArrayList<>();
    for (RecordedFinding each : findings) {
      MemberPeriod.State state =
          switch (each.finding().cause()) {
            case MEMBER_DOWN -> MemberPeriod.State.DOWN;
            case ALARM -> MemberPeriod.State.REFUSING;
            case WRITES_STALLED -> MemberPeriod.State.STALLED;
            case NO_LEADER -> MemberPeriod.State.LEADERLESS;
            default -> null;
          };
      if (state != null) {
        String member = each.finding().member().replace(Finding.CLUSTER, "m1");
        periods.add(
            new MemberPeriod(member, state, each.from(), each.to(), MemberPeriod.POLLED, ended));
      }
    }
    return new HistoryRecord(
        id, cluster, "", to, ended, Map.of(), periods, findings, changes, null);
  }

  /** Returns the records of findings that lasted 30s. */
  public static List<RecordedFinding> recorded(Finding... findings) {
    return Stream.of(findings)
        .map(each -> RecordedFinding.of(each, each.since().plusSeconds(30)))
        .toList();
  }
}
