package io.etcdprobe.logs.log;

import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.explain.HistoryCoverage;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.SourceFacts;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.watch.history.HistoryFiles;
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

/** Collects the records of sidecars' histories, from their files or from their HTTP endpoint. */
final class HistorySources {
  /** More than the largest response of {@code /api/v1/history}. */
  private static final long MAX_BYTES = 16_000_000;

  private final List<HistoryInterval> intervals = new ArrayList<>();
  private final List<HistoryRecord> records = new ArrayList<>();
  private final Map<String, String> traces = new HashMap<>();
  private Instant time = Instant.EPOCH;

  /** Reads lines that each hold a {@link History}. */
  SourceFacts read(InputStream in, String name) {
    long lines = 0;
    long understood = 0;
    boolean older = false;
    try {
      BufferedReader reader =
          new BufferedReader(
              new InputStreamReader(
                  BoundedInputStream.builder().setInputStream(in).setMaxCount(MAX_BYTES).get(),
                  StandardCharsets.UTF_8));
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        if (HistoryFiles.isOlder(bytes, 0, bytes.length)) {
          older = true;
          continue;
        }
        History part = HistoryFiles.parse(bytes, 0, bytes.length);
        lines += line.isEmpty() ? 0 : 1;
        if (part != null) {
          add(part);
          understood++;
        }
      }
    } catch (IOException cut) {
      lines++;
    }
    String problem = "has " + Plural.of(lines - understood, "damaged record");
    return new SourceFacts(
        name,
        SourceFacts.Kind.HISTORY,
        lines,
        understood,
        lines != understood
            ? problem
            : older ? "has records of an older version, which were ignored" : null);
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
