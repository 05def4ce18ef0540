package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** An incident whose findings have not all ended. Not thread-safe. */
final class OpenIncident {

  /** A finding that begins within this time of the previous one belongs to the same incident. */
  private static final Duration TOGETHER = Duration.ofMinutes(1);

  private static final int MAX_FINDINGS = 8;
  private static final int MAX_LEADER_CHANGES = 20;

  /** A leader can be lost shortly before the earliest time that a finding knows of. */
  private static final Duration EARLIER = Duration.ofSeconds(5);

  /** How often a changing incident is saved. A long one is saved only once per interval. */
  private static final Duration SAVE = Duration.ofSeconds(5);

  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private record Key(String member, Cause cause) {}

  private final String id;
  private final Map<Key, RecordedFinding> findings = new LinkedHashMap<>();
  private final Map<Instant, LeaderChange> leaderChanges = new TreeMap<>();
  private final Set<Key> open = new HashSet<>();
  private String clusterId = "";
  private Instant grown;
  private Instant savedAt = Instant.MIN;
  private List<?> saved = List.of();

  OpenIncident(Instant now) {
    id = ID.format(now);
    grown = now;
  }

  /** Returns whether the finding is one of this incident's, and has not ended. */
  boolean continues(Finding finding) {
    return open.contains(key(finding));
  }

  /** Returns whether a new finding belongs to this incident. */
  boolean accepts(Instant now) {
    return now.isBefore(grown.plus(TOGETHER));
  }

  /** Returns whether all findings have ended. */
  boolean over() {
    return open.isEmpty();
  }

  /** Updates the incident with its findings that are open now, which may be none. */
  void update(List<Finding> present, WatchReport report, Collection<LeaderChange> changes) {
    Instant now = report.time();
    clusterId = clusterId.isEmpty() ? report.cluster().id() : clusterId;
    open.clear();
    for (Finding finding : present) {
      Key key = key(finding);
      if (!findings.containsKey(key)) {
        grown = now;
      }
      open.add(key);
      findings.merge(key, RecordedFinding.of(finding, now), RecordedFinding::and);
    }
    if (!open.isEmpty() && !changes.isEmpty()) {
      Instant from = record().from().minus(EARLIER);
      changes.stream()
          .filter(change -> change.time().isAfter(from))
          .filter(change ->
              leaderChanges.size() < MAX_LEADER_CHANGES || leaderChanges.containsKey(change.time()))
          .forEach(change -> leaderChanges.put(change.time(), change));
    }
  }

  /**
   * Adds a member's fdatasync. A finding of a slow disk replaces the finding of its stalls, so only
   * the calls show that the stalls go on.
   */
  void addFsync(String member, double seconds, Instant end) {
    if (open.contains(new Key(member, Cause.DISK_SLOW))) {
      findings.computeIfPresent(
          new Key(member, Cause.DISK_STALL), (_, stalls) -> stalls.andFsync(seconds, end));
    }
  }

  /** Returns whether the incident should be saved now. If so, it counts as saved. */
  boolean due(Instant now) {
    List<?> state =
        List.of(
            open.isEmpty(),
            findings.values().stream().map(RecordedFinding::finding).toList(),
            List.copyOf(leaderChanges.values()));
    boolean young = now.isBefore(grown.plus(HistoryInterval.LENGTH));
    Duration wait = young || !state.equals(saved) ? SAVE : HistoryInterval.LENGTH;
    boolean due = open.isEmpty() ? !state.equals(saved) : !now.minus(wait).isBefore(savedAt);
    if (due) {
      saved = state;
      savedAt = now;
    }
    return due;
  }

  RecordedIncident record() {
    return new RecordedIncident(
        id,
        clusterId,
        open.isEmpty(),
        findings.values().stream()
            .sorted(RecordedFinding.BY_IMPORTANCE.reversed())
            .limit(MAX_FINDINGS)
            .toList(),
        List.copyOf(leaderChanges.values()));
  }

  private static Key key(Finding finding) {
    return new Key(finding.member(), finding.cause());
  }
}
