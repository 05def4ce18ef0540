package io.etcdprobe.logs.log;

import io.etcdprobe.core.common.json.StoredJson;
import io.etcdprobe.core.common.json.StoredJson.UnreadableException;
import io.etcdprobe.core.incident.HistoryCoverage;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.SavedEvents;
import io.etcdprobe.watch.client.parse.HistoryParser;
import io.etcdprobe.watch.history.SkippedRecords;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.input.BoundedInputStream;

/** Collects the records of sidecars' histories, from their files, their HTTP endpoint or events. */
final class HistorySources {
  /** More than the largest response of {@code /api/v1/history}. */
  private static final long MAX_BYTES = 16_000_000;

  private final List<HistoryInterval> intervals = new ArrayList<>();
  private final List<HistoryRecord> records = new ArrayList<>();
  private final Map<String, String> traces = new HashMap<>();
  private final SavedEvents events = new SavedEvents();
  private Instant time = Instant.EPOCH;

  /** Reads lines that each hold a {@link History}. */
  SourceFacts read(InputStream in, String name) {
    long lines = 0;
    long understood = 0;
    SkippedRecords skipped = SkippedRecords.NONE;
    try {
      BufferedReader reader =
          new BufferedReader(
              new InputStreamReader(
                  BoundedInputStream.builder().setInputStream(in).setMaxCount(MAX_BYTES).get(),
                  StandardCharsets.UTF_8));
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        if (line.isBlank()) {
          continue;
        }
        lines++;
        try {
          add(HistoryParser.parse(StoredJson.parse(bytes, 0, bytes.length)));
          understood++;
        } catch (UnreadableException unreadable) {
          skipped = skipped.and(unreadable);
        }
      }
    } catch (IOException cut) {
      lines++;
      skipped = skipped.and(cut);
    }
    return new SourceFacts(
        name, SourceFacts.Kind.HISTORY, lines, understood, skipped.describe("has"));
  }

  /** Returns a reader for the events and reports in the next file. */
  EventLines eventLines() {
    return new EventLines(events);
  }

  /** Adds the saved events, except those of a finding that a history has with its periods. */
  private void addEvents() {
    History saved = events.history();
    List<RecordedFinding> known =
        records.stream().flatMap(each -> each.findings().stream()).toList();
    List<HistoryRecord> others =
        saved.records().stream()
            .filter(each -> each.findings().stream().noneMatch(one -> isIn(known, one)))
            .toList();
    add(new History(saved.time(), saved.intervals(), others));
  }

  private static boolean isIn(List<RecordedFinding> known, RecordedFinding one) {
    return known.stream()
        .filter(each -> each.finding().isSameAs(one.finding()))
        .anyMatch(each -> !each.from().isAfter(one.to()) && !each.to().isBefore(one.from()));
  }

  void add(History part) {
    part.intervals().forEach(each -> intervals.add(each.withoutCounts()));
    records.addAll(part.records());
    time = part.time().isAfter(time) ? part.time() : time;
  }

  /** Returns the names of the members by ID, which the end of a log often lacks. */
  Map<String, String> names() {
    Map<String, String> names = new HashMap<>();
    records.forEach(each -> names.putAll(each.names()));
    return names;
  }

  void trace(String incidentId, String path) {
    traces.put(incidentId, path);
  }

  /**
   * What the histories say about one cluster in a time range.
   *
   * @param covers whether the time range has no gap
   * @param otherClusters whether records of another cluster in that range were left out
   */
  record Selection(
      History history,
      Map<String, String> traces,
      HistoryCoverage coverage,
      boolean covers,
      boolean otherClusters) {}

  /**
   * Selects the newest cluster in a time range, because a node may have been in another one before.
   *
   * @param logged the IDs of the clusters in the logs. If there are any, only these are considered
   */
  Selection select(long from, long to, Set<String> logged) {
    addEvents();
    History all =
        new History(
                time,
                intervals.stream()
                    .filter(each -> range(each.from(), each.to()).overlaps(from, to))
                    .toList(),
                records.stream()
                    .filter(each -> range(each.from(), each.to()).overlaps(from, to))
                    .toList())
            .withoutRepeats();
    String cluster =
        Stream.concat(
                all.intervals().stream().map(each -> Map.entry(each.to(), each.clusterId())),
                all.records().stream().map(each -> Map.entry(each.to(), each.clusterId())))
            .filter(each ->
                logged.isEmpty() ? !each.getValue().isEmpty() : logged.contains(each.getValue()))
            .max(Map.Entry.comparingByKey())
            .map(Map.Entry::getValue)
            .or(() -> logged.stream().findAny())
            .orElse("");
    History own = all.of(cluster);
    HistoryCoverage coverage = HistoryCoverage.of(own.intervals(), from, to);
    return new Selection(
        own,
        traces,
        coverage,
        coverage.covers(from, to, range(time, time).toNanos()),
        !own.equals(all));
  }

  private static TimeRange range(Instant from, Instant to) {
    return TimeRange.of(from, to);
  }
}
