package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Converts saved events and reports to a history. Each warning and each leader change becomes a
 * record without periods. Only reports show that somebody watched, so only they give intervals. The
 * files may come in any order. Not thread-safe.
 */
public final class SavedEvents {

  /** The most warnings and leader changes that are kept. */
  public static final int MAX_ENTRIES = 20_000;

  /** A longer time between two reports is a gap. A transfer is confirmed within this time. */
  private static final Duration NEXT = Duration.ofSeconds(30);

  private final List<FindingEvent> events = new ArrayList<>();
  private final List<LeaderChange> changes = new ArrayList<>();
  private final List<HistoryInterval> intervals = new ArrayList<>();
  private Instant end = Instant.EPOCH;
  private @Nullable WatchReport previous;
  private String leader = "";

  /** Starts another file, whose reports do not continue those before. */
  public void nextFile() {
    keepStates(_ -> true);
    previous = null;
    leader = "";
  }

  /** Keeps findings of the previous report, because events miss the changes of their values. */
  private void keepStates(Predicate<Finding> selected) {
    WatchReport last = previous;
    if (last != null) {
      last.findings().stream()
          .filter(selected)
          .map(each -> new FindingEvent(last.time(), FindingEvent.Kind.ATTRIBUTED, each, null, 0))
          .forEach(this::keep);
    }
  }

  /**
   * Adds a change of a finding.
   *
   * @throws IllegalArgumentException if a time is impossible
   */
  public void add(FindingEvent event) {
    seen(event.time(), List.of(event.finding()));
    keep(event);
  }

  /** Adds a decision of {@code --protect}. It fails like {@link #add(FindingEvent)}. */
  public void add(ProtectionEvent event) {
    seen(event.time(), List.of());
    String target = event.target();
    if (event.event() == ProtectionEvent.Kind.MOVED && target != null && !isFull()) {
      changes.add(new LeaderChange(event.time(), event.member(), target, true));
    }
  }

  /** Adds the next report of a watch. It fails like {@link #add(FindingEvent)}. */
  public void add(WatchReport report) {
    Instant now = report.time();
    seen(now, report.findings());
    WatchReport before = previous;
    keepStates(was ->
        report.findings().stream()
            .anyMatch(each -> each.isSameAs(was) && each.stallNanos() < was.stallNanos()));
    FindingEvent.between(before, report).forEach(this::keep);
    String named = report.cluster().leader();
    if (!named.isEmpty() && !leader.isEmpty() && !named.equals(leader) && !isFull()) {
      changes.add(new LeaderChange(now, leader, named, false));
    }
    leader = named.isEmpty() ? leader : named;
    previous = report;
    if (before == null || !follows(before.time(), now)) {
      return;
    }
    // The counter of transfers can lag behind the leader change.
    if (report.cluster().leaderMoves() > before.cluster().leaderMoves()
        && !changes.isEmpty()
        && follows(changes.getLast().time(), now)) {
      LeaderChange last = changes.removeLast();
      changes.add(new LeaderChange(last.time(), last.from(), last.to(), true));
    }
    if (!named.isEmpty()) {
      watched(before.time(), now);
    }
  }

  private void watched(Instant from, Instant to) {
    boolean continues =
        !intervals.isEmpty()
            && intervals.getLast().to().equals(from)
            && intervals.getLast().from().plus(HistoryInterval.LENGTH).isAfter(to);
    Instant start = continues ? intervals.removeLast().from() : from;
    intervals.add(new HistoryInterval(start, to, "", Map.of(), null));
  }

  private static boolean follows(Instant earlier, Instant later) {
    return !later.isBefore(earlier) && later.isBefore(earlier.plus(NEXT));
  }

  private void seen(Instant time, List<Finding> findings) {
    List<RecordedFinding> all =
        findings.stream().map(each -> RecordedFinding.of(each, time)).toList();
    // A record rejects impossible times, which must cost only their own line.
    end = Collections.max(List.of(end, record(time, all, List.of(), List.of()).to()));
  }

  private void keep(FindingEvent event) {
    if (!isFull() && worst(event).severity() != Severity.INFO) {
      events.add(event);
    }
  }

  /** Returns whether {@link #MAX_ENTRIES} is reached, so that later lines are dropped. */
  public boolean isFull() {
    return events.size() + changes.size() >= MAX_ENTRIES;
  }

  /** Returns the history of everything that was added. */
  public History history() {
    nextFile();
    events.sort(Comparator.comparing(FindingEvent::time));
    List<HistoryRecord> records = new ArrayList<>();
    Map<List<Object>, Warning> open = new LinkedHashMap<>();
    for (FindingEvent event : events) {
      Finding finding = event.finding();
      List<Object> key = List.of(finding.member(), finding.cause());
      Warning before = open.remove(key);
      RecordedFinding all = RecordedFinding.of(worst(event), event.time());
      if (before != null && event.event() == FindingEvent.Kind.BEGAN) {
        // The sidecar has restarted, or another one reports the same.
        records.add(before.ended());
      } else if (before != null) {
        all = before.all().and(RecordedFinding.of(finding, event.time()));
      }
      if (event.event() == FindingEvent.Kind.ENDED || finding.severity() == Severity.INFO) {
        records.add(new Warning(all, event).ended());
      } else {
        open.put(key, new Warning(all, event));
      }
    }
    open.values().forEach(each -> records.add(each.openAt(end)));
    changes.forEach(each -> records.add(record(each.time(), List.of(), List.of(each), List.of())));
    return new History(end, intervals, records);
  }

  /** A finding from its first event to its latest one. */
  private record Warning(RecordedFinding all, FindingEvent latest) {

    HistoryRecord ended() {
      return record(latest.time(), List.of(all), List.of(), List.of());
    }

    HistoryRecord openAt(Instant time) {
      Finding now = latest.finding();
      HistoryRecord.Open open = new HistoryRecord.Open(now.member(), now.cause(), now.severity());
      return record(time, List.of(all), List.of(), List.of(open));
    }
  }

  private static HistoryRecord record(
      Instant to,
      List<RecordedFinding> findings,
      List<LeaderChange> changes,
      List<HistoryRecord.Open> open) {
    String id = RecordBuffer.ID.format(to);
    return new HistoryRecord(
        id, "", "", to, open.isEmpty(), Map.of(), List.of(), findings, changes, open);
  }

  /** Returns an event's finding with its severity before the event, if that was worse. */
  private static Finding worst(FindingEvent event) {
    Severity before = event.severityBefore();
    return before != null && before.above(event.finding().severity())
        ? event.finding().withSeverity(before)
        : event.finding();
  }
}
