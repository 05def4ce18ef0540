package io.etcdprobe.core.watch.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.heatmap.HeatmapRecorder;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a sidecar has seen in the last week, or a part of that.
 *
 * @param time the end of the week, in UTC
 * @param intervals the periods in which the sidecar watched, oldest first
 * @param records what it and its peers saw while something was wrong, oldest first
 */
public record History(
    Instant time,
    List<HistoryInterval> intervals,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<HistoryRecord> records) {

  /** How far a history goes back. */
  public static final Duration WEEK = Duration.ofDays(7);

  /** A time that is this far in the future comes from a clock that has since been set back. */
  private static final Duration FUTURE = Duration.ofMinutes(1);

  /** The age of a record that goes on, which a sidecar saves at least once per interval. */
  public static final Duration CONTINUED = HistoryInterval.LENGTH.plusMinutes(1);

  /** Twice the longest time after which the record of changing trouble is saved again. */
  private static final Duration PRESENT = Duration.ofMinutes(1);

  /** Copies and sorts the lists. */
  public History {
    intervals = intervals.stream().sorted(Comparator.comparing(HistoryInterval::from)).toList();
    records = records.stream().sorted(Comparator.comparing(HistoryRecord::id)).toList();
  }

  /** Returns a history without any record. */
  public static History empty(Instant time) {
    return new History(time, List.of(), List.of());
  }

  /**
   * Returns the histories of a cluster's sidecars as one, or empty if there are none. It has all
   * records, because only a member's own sidecar knows the reasons. Each sidecar counts the fsyncs
   * of all members, so the intervals of each five minutes come from only one of them.
   */
  public static Optional<History> merge(List<History> histories) {
    if (histories.size() < 2) {
      return histories.stream().findFirst();
    }
    List<History> all = histories.stream().map(History::own).toList();
    Map<Long, List<HistoryInterval>> longest = new HashMap<>();
    List<HistoryRecord> records = new ArrayList<>();
    List<RecordedFinding> named =
        all.stream()
            .flatMap(one -> one.records.stream())
            .flatMap(record -> record.findings().stream())
            .filter(each -> !each.finding().contributors().isEmpty())
            .toList();
    for (History one : all) {
      one.intervals.stream()
          .collect(
              Collectors.groupingBy(
                  each -> each.from().getEpochSecond() / HistoryInterval.LENGTH.toSeconds()))
          .forEach((slot, own) ->
              longest.merge(
                  slot, own, BinaryOperator.maxBy(Comparator.comparing(History::length))));
      // Only its own intervals show that a sidecar stopped, and did not continue a record.
      for (HistoryRecord record : one.records) {
        records.add(record.with(one.periods(record), !one.lasts(record)).withCulpritsOf(named));
      }
    }
    histories.forEach(
        one -> one.records.stream().filter(HistoryRecord::ofPeer).forEach(records::add));
    return Optional.of(
        new History(
                all.stream().map(History::time).max(Comparator.naturalOrder()).orElseThrow(),
                longest.values().stream().flatMap(List::stream).toList(),
                records)
            .withoutRepeats());
  }

  /** Keeps one copy of each peer's record, which is the latest, and none beside its original. */
  public History withoutRepeats() {
    Map<String, HistoryRecord> copies = new HashMap<>();
    BinaryOperator<HistoryRecord> later =
        BinaryOperator.maxBy(Comparator.comparing(HistoryRecord::to));
    records.stream()
        .filter(HistoryRecord::ofPeer)
        .forEach(each -> copies.merge(each.origin(), each, later));
    List<HistoryRecord> originals = own().records;
    originals.forEach(each -> copies.remove(each.origin()));
    return new History(
        time, intervals, Stream.concat(originals.stream(), copies.values().stream()).toList());
  }

  /** Returns what this sidecar has seen itself, without the records of its peers. */
  public History own() {
    return new History(time, intervals, records.stream().filter(each -> !each.ofPeer()).toList());
  }

  /** A time in which a sidecar recorded nothing. */
  public record Gap(Instant from, Instant to) {}

  /**
   * Returns the times between its first and last data in which the sidecar recorded nothing, oldest
   * first.
   */
  public List<Gap> gaps() {
    List<Map.Entry<Instant, Instant>> known =
        Stream.concat(
                intervals.stream().map(each -> Map.entry(each.from(), each.to())),
                own().records.stream().map(each -> Map.entry(each.from(), each.to())))
            .sorted(Map.Entry.comparingByKey())
            .toList();
    List<Gap> gaps = new ArrayList<>();
    Instant until = known.isEmpty() ? time : known.getFirst().getKey();
    for (Map.Entry<Instant, Instant> each : known) {
      if (each.getKey().isAfter(until.plus(Timeline.GAP))) {
        gaps.add(new Gap(until, each.getKey()));
      }
      until = Collections.max(List.of(until, each.getValue()));
    }
    return gaps;
  }

  private static Duration length(List<HistoryInterval> intervals) {
    return intervals.stream().map(HistoryInterval::length).reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the same records as a history that ends at another time. */
  public History at(Instant end) {
    return new History(end, intervals, records);
  }

  /** Returns this history with a sidecar's latest records, which replace their older copies. */
  public History updatedBy(History latest) {
    Map<Instant, HistoryInterval> periods = new HashMap<>();
    Stream.concat(intervals.stream(), latest.intervals.stream())
        .forEach(each -> periods.put(each.from(), each));
    Map<String, HistoryRecord> byId = new HashMap<>();
    Stream.concat(records.stream(), latest.records.stream())
        .forEach(each -> byId.put(each.id(), each));
    return new History(time, List.copyOf(periods.values()), List.copyOf(byId.values()));
  }

  /** Returns the part that reaches into the given time before {@link #time}. */
  public History last(Duration period) {
    Instant from = time.minus(period);
    Instant to = time.plus(FUTURE);
    return new History(
        time,
        intervals.stream()
            .filter(each -> each.to().isAfter(from) && each.from().isBefore(to))
            .toList(),
        records.stream()
            .filter(each -> each.to().isAfter(from) && each.from().isBefore(to))
            .toList());
  }

  /**
   * Returns the records that began after a time. Unlike {@link #last}, nothing older reaches in.
   */
  public History since(Instant from) {
    return new History(
        time,
        intervals.stream().filter(each -> each.from().isAfter(from)).toList(),
        records.stream().filter(each -> each.from().isAfter(from)).toList());
  }

  /**
   * Returns the records that went on in the last minute, for a command that measures by itself.
   * Only their delays stay open, because that command reads states such as an alarm itself.
   */
  public List<HistoryRecord> presentDelays() {
    return last(PRESENT).records.stream()
        .filter(each -> !each.ended())
        .map(each -> each.withOpen(open -> open.cause().delays()))
        .toList();
  }

  /** Returns the part about one cluster. An empty ID is unknown, and matches every cluster. */
  public History of(String clusterId) {
    Predicate<String> same = id -> id.isEmpty() || clusterId.isEmpty() || id.equals(clusterId);
    return new History(
        time,
        intervals.stream().filter(each -> same.test(each.clusterId())).toList(),
        records.stream().filter(each -> same.test(each.clusterId())).toList());
  }

  /**
   * Returns whether a record goes on at the end of this history. A record is also incomplete if its
   * sidecar stopped first, but then it is no longer updated.
   */
  public boolean lasts(HistoryRecord record) {
    return !record.ended()
        && !interruptedAfter(record.to())
        && !record.to().plus(CONTINUED).isBefore(time);
  }

  /** Returns whether a sidecar began to watch again after a time. Its intervals then have a gap. */
  private boolean interruptedAfter(Instant time) {
    Instant watchedUntil = time;
    for (HistoryInterval interval : intervals) {
      if (interval.from().isAfter(watchedUntil)) {
        return true;
      }
      watchedUntil = Collections.max(List.of(watchedUntil, interval.to()));
    }
    return false;
  }

  /** Returns when a sidecar next began to watch after an incomplete record. */
  private Optional<Instant> resumed(HistoryRecord record) {
    Instant watchedUntil = record.to();
    for (HistoryInterval interval : intervals) {
      if (interval.from().isAfter(watchedUntil) && watchedUntil.equals(record.to())) {
        return Optional.of(interval.from());
      }
      watchedUntil = Collections.max(List.of(watchedUntil, interval.to()));
    }
    return Optional.empty();
  }

  /**
   * Returns a record's periods. If the sidecar stopped with its member and watched again soon, as
   * in a reboot, the member did not serve it until then.
   */
  public List<MemberPeriod> periods(HistoryRecord record) {
    Instant back = record.ended() || record.ofPeer() ? null : resumed(record).orElse(null);
    if (back == null || back.isAfter(record.to().plus(Restart.LONGEST))) {
      return record.periods();
    }
    Stream<MemberPeriod> meanwhile =
        record.periods().stream()
            .filter(each -> each.is(State.DOWN) && !each.ended())
            .map(each -> each.as(State.NOT_SERVING, each.to(), back));
    return Stream.concat(record.periods().stream(), meanwhile).toList();
  }

  /** Returns how long the sidecar watched within the given time before {@link #time}. */
  public Duration watched(Duration period) {
    Duration sum = Duration.ZERO;
    Instant counted = time.minus(period);
    for (HistoryInterval interval : intervals) {
      Instant from = Collections.max(List.of(counted, interval.from()));
      Instant to = Collections.min(List.of(time, interval.to()));
      if (to.isAfter(from)) {
        sum = sum.plus(Duration.between(from, to));
        counted = to;
      }
    }
    return sum;
  }

  /**
   * Returns the stalls of the members that began within the given time before {@link #time}, oldest
   * first. Only the longest stall of each finding and of each interval is known.
   *
   * @param leastNanos the shortest duration that counts, 1 or more
   */
  public List<RecordedStall> stalls(Duration period, long leastNanos) {
    List<RecordedFinding> found =
        records.stream()
            .flatMap(record -> record.findings().stream())
            .filter(each -> each.finding().stallNanos() >= leastNanos)
            .filter(each -> !each.finding().member().equals(Finding.CLUSTER))
            .toList();
    List<RecordedStall> reported = found.stream().map(History::stall).toList();
    List<RecordedStall> stalls = new ArrayList<>(reported);
    for (HistoryInterval interval : intervals) {
      interval
          .members()
          .forEach((member, fsyncs) -> {
            if (fsyncs.longestNanos() < leastNanos) {
              return;
            }
            RecordedStall stall =
                new RecordedStall(
                    member, earliestStall(member, interval), fsyncs.longestNanos(), null);
            if (reported.stream().noneMatch(each -> repeats(stall, interval, each))) {
              stalls.add(stall);
            }
          });
    }
    stalls.removeIf(each -> each.at().isBefore(time.minus(period)));
    stalls.sort(Comparator.comparing(RecordedStall::at).thenComparing(RecordedStall::member));
    return stalls;
  }

  /** An interval has no time for its longest fsync, but a finding shows when the disk got slow. */
  private Instant earliestStall(String member, HistoryInterval interval) {
    return records.stream()
        .filter(record -> record.to().isAfter(interval.from()))
        .flatMap(record -> record.findings().stream())
        .filter(each -> each.ofDisk() && each.finding().member().equals(member))
        .filter(each -> each.to().isAfter(interval.from()) && each.from().isBefore(interval.to()))
        .map(RecordedFinding::from)
        .min(Comparator.naturalOrder())
        .filter(interval.from()::isBefore)
        .orElse(interval.from());
  }

  private static RecordedStall stall(RecordedFinding recorded) {
    Finding finding = recorded.finding();
    return new RecordedStall(
        finding.member(), recorded.longestStallAt(), finding.stallNanos(), finding);
  }

  /**
   * Returns whether an interval's stall is one that a finding reported. etcd counts an fdatasync
   * when it ends, and the metrics of other members are read up to two minutes later.
   */
  private static boolean repeats(
      RecordedStall counted, HistoryInterval interval, RecordedStall reported) {
    Instant end = reported.at().plusNanos(reported.nanos());
    return counted.member().equals(reported.member())
        && counted.nanos() <= reported.nanos() * 1.25
        && !reported.at().isAfter(interval.to())
        && end.plus(Duration.ofMinutes(2)).isAfter(interval.from());
  }

  /**
   * Returns the heat map of the last day.
   *
   * @param name the local member's name
   * @param probe the disk probe, whose calls are shown. If it is off, the members' calls are shown
   */
  public Heatmap heatmap(String name, ElectionTiming timing, DiskProbeReport probe) {
    boolean probed = probe.state() != ProbeState.OFF;
    HeatmapRecorder map =
        new HeatmapRecorder(probed ? probe.directory() : null, HistoryInterval.LENGTH);
    History day = last(Heatmap.DAY);
    for (HistoryInterval interval : day.intervals) {
      Stream<Fsyncs> shown =
          probed ? Stream.ofNullable(interval.probe()) : interval.members().values().stream();
      shown.forEach(each -> map.add(interval.from(), each.counts(), each.longestNanos()));
    }
    for (HistoryRecord record : day.records) {
      map.mark(record.findings().stream().map(RecordedFinding::finding).toList(), time);
    }
    if (probe.underWayNanos() > timing.heartbeatNanos()) {
      map.add(time.minusNanos(probe.underWayNanos()).toEpochMilli(), probe.underWayNanos());
    }
    return map.snapshot(time, name, timing);
  }
}
