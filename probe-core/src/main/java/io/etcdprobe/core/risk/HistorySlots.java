package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.history.Fsyncs;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.PauseCount;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts the history of one cluster to {@link Measurements}. */
public final class HistorySlots {

  /** A finding ends if its member has no stall for about this long. */
  private static final Duration LONGEST_GAP = Duration.ofNanos(Thresholds.EVENT_WINDOW_NANOS);

  /** More pauses than this do not fit into that time. */
  private static final int MOST_AT_ONCE = 200;

  private static final Set<Measure> SILENCE =
      Set.of(Measure.NODE_FROZEN_SECONDS, Measure.PEER_SILENT_SECONDS, Measure.UNREACHED_SECONDS);

  private final History history;
  private final ElectionTiming timing;

  private HistorySlots(History history, ElectionTiming timing) {
    this.history = history;
    this.timing = timing;
  }

  /**
   * Returns the measurements in a history.
   *
   * @param members the names of the present members; empty to take them from the history
   */
  public static Measurements of(History history, List<String> members, MemberTiming timing) {
    List<String> names =
        members.isEmpty()
            ? history.intervals().stream()
                .flatMap(each -> each.members().keySet().stream())
                .distinct()
                .toList()
            : members;
    HistorySlots slots = new HistorySlots(history, timing.timing());
    int voters =
        members.isEmpty()
            ? history.intervals().stream().mapToInt(each -> each.members().size()).max().orElse(0)
            : members.size();
    return new Measurements(
        Measurements.Source.HISTORY,
        history.time(),
        timing,
        voters,
        names.stream().map(slots::member).toList(),
        history.intervals().stream()
            .flatMap(each ->
                Stream.ofNullable(each.database())
                    .map(db -> new Measurements.Size(each.to(), db.bytes(), db.quotaBytes())))
            .toList());
  }

  private Measurements.Member member(String name) {
    List<MemberPeriod> periods =
        history.records().stream()
            .flatMap(record -> history.periods(record).stream())
            .filter(each -> each.member().equals(name))
            .filter(each -> each.is(State.DOWN, State.STOPPED, State.BOOTED, State.JOINED))
            .toList();
    List<MemberPeriod> away = MemberPeriod.joined(periods, RiskPolicy.CATCHING_UP);
    NavigableMap<Instant, Slot> slots = new TreeMap<>();
    for (HistoryInterval interval : history.intervals()) {
      Fsyncs fsyncs = interval.members().get(name);
      if (fsyncs != null && !restarts(away, interval.from(), interval.to())) {
        List<Stalls> stalls = Stalls.ofDisk(fsyncs, timing);
        slots.put(
            interval.from(),
            new Slot(interval.from(), interval.to(), fsyncs, stalls, load(interval), null, null));
      }
    }
    for (RecordedFinding found : findings(name)) {
      if (!restarts(away, found.from(), found.to())) {
        add(found, slots);
      }
    }
    for (HistoryInterval interval : history.intervals()) {
      PauseCount pauses = interval.pauses().get(name);
      if (pauses != null) {
        slots.computeIfPresent(interval.from(), (_, slot) -> slot.withPauses(pauses));
      }
    }
    return new Measurements.Member(
        name,
        List.copyOf(slots.values()),
        periods.stream()
            .filter(each -> each.is(State.JOINED))
            .map(MemberPeriod::from)
            .max(Comparator.naturalOrder())
            .orElse(null));
  }

  private static boolean restarts(List<MemberPeriod> away, Instant from, Instant to) {
    return away.stream().anyMatch(each -> each.overlaps(from.minus(RiskPolicy.CATCHING_UP), to));
  }

  /**
   * Returns the fdatasync calls per second of the busiest member. A slow member's own rate says
   * little about the load, because it puts more writes into each call.
   */
  private static double load(HistoryInterval interval) {
    long calls = interval.members().values().stream().mapToLong(Fsyncs::count).max().orElse(0);
    return calls * 1e3 / Math.max(1000, interval.length().toMillis());
  }

  /** Returns a member's findings with stalls. Of overlapping ones, it keeps the best explained. */
  private List<RecordedFinding> findings(String name) {
    List<RecordedFinding> kept = new ArrayList<>();
    history.records().stream()
        .flatMap(record ->
            record.findings().stream()
                .filter(each -> each.finding().member().equals(name) && isWitnessed(each, record)))
        .filter(each -> nanos(each.finding()) > timing.heartbeatNanos())
        .sorted(
            Comparator.comparing((RecordedFinding each) -> each.finding().contributors().isEmpty())
                .thenComparing(each -> !each.measured())
                .thenComparingLong(each -> -nanos(each.finding())))
        .forEach(next -> {
          if (kept.stream().noneMatch(each -> overlap(each, next))) {
            kept.add(next);
          }
        });
    return kept;
  }

  /** To a node that is held up or behind a bad link, healthy members seem to stall. */
  private static boolean isWitnessed(RecordedFinding found, HistoryRecord record) {
    return found.finding().member().equals(record.observer())
        || record.findings().stream()
            .filter(own -> own.finding().member().equals(record.observer()))
            .filter(own ->
                own.finding().cause().ofLink()
                    || (own.stalled() && kind(own.finding().cause()) != Stalls.Kind.DISK))
            .noneMatch(own -> overlap(own, found));
  }

  private static boolean overlap(RecordedFinding one, RecordedFinding other) {
    return !one.to().isBefore(other.from()) && !other.to().isBefore(one.from());
  }

  private static long nanos(Finding finding) {
    Impact impact = finding.impact();
    long delay = finding.cause().ofLink() && impact != null ? impact.delayNanos() : 0;
    return finding.cause().stalls() || finding.cause().ofLink()
        ? Math.max(delay, Math.max(finding.stallNanos(), finding.longestNanos(SILENCE)))
        : 0;
  }

  private static Stalls.Kind kind(Cause cause) {
    return switch (cause) {
      case DISK_SLOW, DISK_STALL -> Stalls.Kind.DISK;
      case CPU_STARVED -> Stalls.Kind.CPU;
      default -> cause.ofLink() ? Stalls.Kind.LINK : Stalls.Kind.PAUSE;
    };
  }

  /**
   * Adds a finding's stalls to the slots that it lasted for. It has only its longest stall, and
   * shows that others came often enough to keep it open. The histogram counts those of the disk.
   */
  private static void add(RecordedFinding found, NavigableMap<Instant, Slot> slots) {
    Instant first = slots.floorKey(found.from());
    Finding finding = found.finding();
    Stalls.Kind kind = kind(finding.cause());
    long nanos = nanos(finding);
    // etcd counts an fdatasync when it ends, and its metrics are read a little later.
    List<Slot> near =
        slots
            .subMap(first == null ? found.from() : first, found.to().plus(RiskPolicy.CATCHING_UP))
            .values()
            .stream()
            .filter(each -> each.to().plus(HistoryInterval.LENGTH).isAfter(found.from()))
            .toList();
    List<Slot> counted =
        near.stream().filter(each -> each.fsyncs().longestNanos() >= nanos / 2).toList();
    if (kind == Stalls.Kind.DISK && !counted.isEmpty()) {
      counted.forEach(each -> slots.put(each.from(), each.explainedBy(found, nanos)));
      return;
    }
    long lasted = Math.max(0, Duration.between(found.from(), found.to()).toNanos() - nanos);
    long atOnce = Math.clamp(Math.round(Measure.PAUSES.of(finding.evidence())), 1, MOST_AT_ONCE);
    long count =
        kind == Stalls.Kind.DISK
            ? 1
            : Math.max(atOnce, 1 + lasted / (nanos + LONGEST_GAP.toNanos()));
    long apart = lasted / Math.max(1, count - 1);
    Map<Instant, Long> counts = new HashMap<>();
    for (long i = 0; i < count && !near.isEmpty(); i++) {
      Instant key = slots.floorKey(found.from().plusNanos(i * apart));
      Instant earliest = near.getFirst().from();
      counts.merge(key == null || key.isBefore(earliest) ? earliest : key, 1L, Long::sum);
    }
    counts.forEach((key, times) ->
        slots.computeIfPresent(
            key,
            (_, slot) -> slot.withFound(new Stalls(kind, nanos, times)).explainedBy(found, nanos)));
  }
}
