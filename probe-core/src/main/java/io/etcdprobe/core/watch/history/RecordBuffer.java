package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.fact.WalHang;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the readings of a {@link HistoryRecord}. Not thread-safe. */
final class RecordBuffer {

  /** With these limits, a record fits into its file. */
  private static final int MAX_FINDINGS = 8;

  private static final int MAX_PERIODS = 80;
  private static final int MAX_PROOFS = 15;
  static final int MAX_LEADER_CHANGES = 20;

  /** One report can add several findings and periods to a record that is almost full. */
  static final int MOST_FINDINGS = 2 * MAX_FINDINGS;

  static final int MOST_PERIODS = 2 * MAX_PERIODS;

  /** A warning that begins later than this after the last one gets its own record and trace. */
  private static final Duration TRACED = Duration.ofMinutes(1);

  /** A request is reported again for less than this time after its end. */
  private static final Duration REPORTED = Duration.ofSeconds(30);

  /** How often a changing record is saved. A long one is saved less often. */
  private static final Duration SAVE = Duration.ofSeconds(5);

  static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private record Key(String member, Cause cause) {
    Key(Finding finding) {
      this(finding.member(), finding.cause());
    }
  }

  private final Instant begun;
  private final String id;
  private final Map<Key, RecordedFinding> findings = new LinkedHashMap<>();
  private final Map<Instant, LeaderChange> leaderChanges = new TreeMap<>();
  private final Map<String, String> names = new HashMap<>();

  /** The findings that were more than an {@linkplain WalHang#unconfirmed unconfirmed} hang. */
  private final Set<Key> confirmed = new HashSet<>();

  private Map<Key, Severity> open = Map.of();
  private List<MemberPeriod> periods = List.of();
  private String clusterId = "";
  private String observer = "";
  private Instant now;
  private Instant grown;
  private Instant savedAt = Instant.MIN;
  private List<?> saved = List.of();

  RecordBuffer(Instant now) {
    begun = now;
    id = ID.format(now);
    grown = now;
    this.now = now;
  }

  /** Returns whether the next report belongs into a new record. IDs have whole seconds. */
  boolean isFull(List<Finding> present, Instant time) {
    List<Finding> fresh =
        present.stream().filter(each -> !open.containsKey(new Key(each))).toList();
    return time.getEpochSecond() > begun.getEpochSecond()
        && (periods.size() >= MAX_PERIODS
            || leaderChanges.size() >= MAX_LEADER_CHANGES
            || (!fresh.isEmpty() && findings.size() >= MAX_FINDINGS)
            || fresh.stream()
                .anyMatch(each ->
                    findings.containsKey(new Key(each))
                        || (each.severity() != Severity.INFO && time.isAfter(grown.plus(TRACED)))));
  }

  /** Adds a report's findings, and the periods and leader changes that are not saved yet. */
  void add(
      String local,
      WatchReport report,
      List<Finding> present,
      List<MemberPeriod> seen,
      List<LeaderChange> changes) {
    now = report.time();
    observer = local.isEmpty() ? observer : local;
    clusterId = clusterId.isEmpty() ? report.cluster().id() : clusterId;
    report.members().stream()
        .filter(each -> !each.id().isEmpty())
        .forEach(each -> names.put(each.id(), each.name()));
    for (Finding finding : present) {
      grown = findings.containsKey(new Key(finding)) ? grown : now;
      findings.merge(new Key(finding), RecordedFinding.of(finding, now), RecordedFinding::and);
    }
    open = present.stream().collect(Collectors.toMap(Key::new, Finding::severity, (one, _) -> one));
    present.stream()
        .filter(each -> !WalHang.unconfirmed(each))
        .map(Key::new)
        .forEach(confirmed::add);
    findings
        .keySet()
        .removeIf(
            key -> !open.containsKey(key) && !(confirmed.contains(key) && key.cause().isEvent()));
    periods =
        MemberPeriod.joined(Stream.concat(periods.stream(), seen.stream()).toList(), Timeline.GAP);
    // Days of slow requests must not push the rest of the week out of the history.
    if (requests().count() > MAX_PERIODS / 2) {
      sumUpRequests();
    }
    // A lossy link interrupts the commits all the time, and the shortest runs prove the least.
    periods.removeAll(
        proofs()
            .sorted(
                Comparator.comparing(
                        (MemberPeriod each) -> each.to().plus(Timeline.GAP).isBefore(now))
                    .thenComparing(each -> Duration.between(each.to(), each.from())))
            .skip(MAX_PROOFS)
            .toList());
    changes.forEach(change -> leaderChanges.put(change.time(), change));
  }

  /** Two successive periods of one member and state. */
  private record Pair(MemberPeriod first, MemberPeriod second) {
    MemberPeriod sum() {
      return first.summedWith(second);
    }

    /** Returns the detail that the sum loses. It is high for long periods, so they stay exact. */
    double blur() {
      long gaps = sum().gapNanos();
      return (double) gaps * (Duration.between(first.from(), second.to()).toNanos() - gaps);
    }
  }

  /**
   * Sums up the pair that loses the least detail, and similar pairs of the same time. If m1 and m2
   * were slow together, their sums then overlap fully, and count once.
   */
  private void sumUpRequests() {
    Map<List<Object>, MemberPeriod> latest = new HashMap<>();
    List<Pair> pairs = new ArrayList<>();
    for (MemberPeriod next :
        requests().filter(each -> each.to().plus(REPORTED).isBefore(now)).toList()) {
      MemberPeriod before = latest.put(List.of(next.member(), next.state()), next);
      if (before != null && before.to().isBefore(next.from())) {
        pairs.add(new Pair(before, next));
      }
    }
    pairs.sort(Comparator.comparingDouble(Pair::blur));
    for (Pair pair : pairs) {
      Pair best = pairs.getFirst();
      if (pair.blur() <= 2 * best.blur()
          && pair.first.to().isBefore(best.second.from())
          && pair.second.from().isAfter(best.first.to())
          && periods.containsAll(List.of(pair.first, pair.second))) {
        periods.set(periods.indexOf(pair.first), pair.sum());
        periods.remove(pair.second);
      }
    }
  }

  private Stream<MemberPeriod> proofs() {
    return periods.stream().filter(each -> each.is(State.LED));
  }

  private Stream<MemberPeriod> requests() {
    return periods.stream().filter(each -> each.is(State.SLOW, State.FAILING));
  }

  /**
   * Adds a member's fdatasync. A finding of a slow disk replaces the finding of its stalls, so only
   * the calls show that the stalls go on.
   */
  void addFsync(String member, double seconds, Instant end) {
    if (open.containsKey(new Key(member, Cause.DISK_SLOW))) {
      findings.computeIfPresent(
          new Key(member, Cause.DISK_STALL), (_, stalls) -> stalls.andFsync(seconds, end));
    }
  }

  /** Returns whether the record should be saved now. If so, it counts as saved. */
  boolean due() {
    List<?> state =
        List.of(
            findings.values().stream().map(RecordedFinding::finding).toList(),
            open,
            List.copyOf(leaderChanges.values()));
    boolean changing = now.isBefore(grown.plus(HistoryInterval.LENGTH)) || !state.equals(saved);
    boolean due = !now.minus(changing ? SAVE : HistoryInterval.LENGTH).isBefore(savedAt);
    if (due) {
      saved = state;
      savedAt = now;
    }
    return due;
  }

  /** Returns whether a record is a copy of this one. */
  boolean isSavedAs(HistoryRecord record) {
    return record.id().equals(id);
  }

  HistoryRecord record(boolean ended) {
    return new HistoryRecord(
        id,
        clusterId,
        observer,
        now,
        ended,
        names,
        periods.stream()
            .map(each -> each.until(each.to(), ended || each.to().plus(Timeline.GAP).isBefore(now)))
            .toList(),
        findings.values().stream()
            .filter(each -> !ended || each.finding().cause().isEvent())
            .sorted(RecordedFinding.BY_IMPORTANCE.reversed())
            .limit(MOST_FINDINGS)
            .toList(),
        List.copyOf(leaderChanges.values()),
        findings.keySet().stream()
            .filter(key -> !ended && open.containsKey(key))
            .map(key ->
                new HistoryRecord.Open(
                    key.member(), key.cause(), Objects.requireNonNull(open.get(key))))
            .toList());
  }
}
