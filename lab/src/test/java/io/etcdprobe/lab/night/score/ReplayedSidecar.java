package io.etcdprobe.lab.night.score;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.alert.ProblemTracker;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.FindingsSummary;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.LiveAssessment;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.PeerView;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs a node's traces through the current rules and the current history, beside its peers. */
final class ReplayedSidecar {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final String node;
  private final HistoryRecorder history = new HistoryRecorder(HistoryRecorder.Listener.NONE);
  private final LiveAssessment incidents = new LiveAssessment(history);
  private final NavigableMap<Double, String> findings = new TreeMap<>();
  private final Map<String, Instant> fetched = new HashMap<>();
  private final Deque<Path> traces;

  private final ReplayedAlerts alerts;

  private ProblemTracker tracker = new ProblemTracker();
  private ClusterJudge judge = new ClusterJudge(() -> {});
  private String process = "";
  private @Nullable TraceReader reader;
  private @Nullable WatchReadings next;
  private WatchReport report = WatchReport.unknown(Instant.EPOCH);

  private ReplayedSidecar(Path directory, String node, ReplayedAlerts alerts) throws IOException {
    this.node = node;
    this.alerts = alerts;
    traces = new ArrayDeque<>(SavedNight.traces(directory));
    traces.removeIf(trace -> !part(trace, 0).equals(node));
    read();
  }

  /**
   * Returns what the sidecars would say now at the times of their samples, and their last pages.
   */
  static List<Entry> replay(SavedNight night, Path directory, ReplayedAlerts alerts)
      throws IOException {
    List<ReplayedSidecar> all = new ArrayList<>();
    for (String node : night.nodes()) {
      all.add(new ReplayedSidecar(directory, node, alerts));
    }
    while (all.stream().anyMatch(each -> each.next != null)) {
      all.stream()
          .filter(each -> each.next != null)
          .min(Comparator.comparing(each -> Objects.requireNonNull(each.next).window().now()))
          .orElseThrow()
          .evaluate(night, all);
    }
    List<Entry> entries = new ArrayList<>();
    for (ReplayedSidecar each : all) {
      entries.addAll(each.entries(night));
    }
    return entries;
  }

  /** Returns the node (0) or the number of the process (1) in a trace's name. */
  private static String part(Path trace, int index) {
    return trace.getFileName().toString().split("-", -1)[index];
  }

  private void read() throws IOException {
    next = reader == null ? null : reader.next();
    while (next == null) {
      if (reader != null) {
        reader.close();
      }
      Path trace = traces.poll();
      if (trace == null || !part(trace, 1).equals(process)) {
        history.interrupt();
        judge = new ClusterJudge(() -> {});
        tracker = new ProblemTracker();
      }
      if (trace == null) {
        return;
      }
      process = part(trace, 1);
      reader = TraceReader.open(trace);
      next = reader.next();
    }
  }

  private void evaluate(SavedNight night, List<ReplayedSidecar> all) throws IOException {
    WatchReadings readings = Objects.requireNonNull(next);
    Evaluation evaluation = judge.evaluate(readings.window());
    report = ClusterReport.of(readings, evaluation, evaluation.findings(), null);
    history.add(readings.window(), report);
    all.stream().filter(peer -> !peer.node.equals(node)).forEach(this::fetch);
    double second = night.seconds(report.time());
    Assessment assessment = incidents.of(report);
    WatchReport concluded = assessment.addTo(report);
    findings.put(second, DocumentType.FINDINGS.line(FindingsSummary.of(concluded)));
    alerts.add(second, node, tracker.update(evaluation, concluded, assessment, node));
    read();
  }

  /** Fetches a view as often as a sidecar does in trouble, unless one of the two is cut off. */
  private void fetch(ReplayedSidecar peer) {
    Instant after = fetched.getOrDefault(peer.node, Instant.EPOCH);
    if (after.plusSeconds(2).isAfter(report.time())) {
      return;
    }
    String id = peer.node.substring(1);
    PeerView view = cutOff() || peer.cutOff() ? null : peer.history.view(after);
    if (view != null) {
      history.add(id, view);
      fetched.put(peer.node, view.time());
    } else if (after.plusSeconds(6).isBefore(report.time())) {
      history.lost(id);
    }
  }

  private boolean cutOff() {
    return report.findings().stream().anyMatch(Finding::isolated);
  }

  private List<Entry> entries(SavedNight night) throws IOException {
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
    JsonNode page = JSON.readTree(DocumentType.HISTORY.line(history.snapshot(report.time())));
    entries.add(new Entry.Page(node, "morning", night.ended().at(), true, page));
    return entries;
  }
}
