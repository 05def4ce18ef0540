package io.etcdprobe.lab.night.score;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.explain.LiveAssessment;
import io.etcdprobe.core.finding.FindingsSummary;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.watch.trace.TraceReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Runs one node's traces through the current rules and the current history. */
final class ReplayedSidecar {

  private static final ObjectMapper JSON = new ObjectMapper();

  private ReplayedSidecar() {}

  /** Returns what the sidecar would say now at the times of its samples, and its last page. */
  static List<Entry> replay(SavedNight night, Path directory, String node) throws IOException {
    HistoryRecorder history = new HistoryRecorder(HistoryRecorder.Listener.NONE);
    LiveAssessment incidents = new LiveAssessment(history);
    NavigableMap<Double, String> findings = new TreeMap<>();
    Instant end = Instant.EPOCH;
    for (List<Path> process : tracesByProcess(directory, node)) {
      ClusterJudge judge = new ClusterJudge(() -> {});
      for (Path trace : process) {
        try (TraceReader reader = TraceReader.open(trace)) {
          for (WatchReadings next = reader.next(); next != null; next = reader.next()) {
            Evaluation evaluation = judge.evaluate(next.window());
            WatchReport report = ClusterReport.of(next, evaluation, evaluation.findings(), null);
            history.add(next.window(), report);
            report = incidents.of(report).addTo(report);
            end = report.time();
            findings.put(
                night.seconds(end), DocumentType.FINDINGS.line(FindingsSummary.of(report)));
          }
        }
      }
      history.interrupt();
    }
    List<Entry> entries = new ArrayList<>();
    for (Entry.Sample live : night.samples(node)) {
      // The sample names the evaluation that it shows, unless the sidecar did not respond.
      JsonNode time = live.json().path("time");
      Map.Entry<Double, String> same =
          time.isTextual()
              ? findings.floorEntry(night.seconds(Instant.parse(time.asText())))
              : null;
      entries.add(
          same == null
              ? live
              : new Entry.Sample(node, live.at(), 0, JSON.readTree(same.getValue())));
    }
    JsonNode page = JSON.readTree(DocumentType.HISTORY.line(history.snapshot(end)));
    entries.add(new Entry.Page(node, "morning", night.ended().at(), true, page));
    return entries;
  }

  private static Collection<List<Path>> tracesByProcess(Path directory, String node)
      throws IOException {
    Map<String, List<Path>> processes = new TreeMap<>();
    for (Path trace : SavedNight.traces(directory)) {
      String[] name = trace.getFileName().toString().split("-", -1);
      if (name[0].equals(node)) {
        processes.computeIfAbsent(name[1], _ -> new ArrayList<>()).add(trace);
      }
    }
    return processes.values();
  }
}
