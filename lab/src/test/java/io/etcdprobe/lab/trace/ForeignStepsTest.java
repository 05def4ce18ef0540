package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.core.canstop.StopJudge;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.risk.HistorySlots;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskSteps;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.export.text.check.ClusterChecklist;
import io.etcdprobe.export.text.check.PastText;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Adds an instruction to every free text of a sidecar's report and history, and reads the steps.
 */
class ForeignStepsTest implements HistoryRecorder.Listener {
  private static final String MARKER = "MARKER";

  @ParameterizedTest
  @MethodSource("io.etcdprobe.lab.trace.WithoutCausesTest#damaged")
  void noTextOfASidecarBecomesAnInstruction(Path trace) throws IOException {
    HistoryRecorder recorder = new HistoryRecorder(this);
    List<WatchReport> reports = new ArrayList<>();
    try (Replay replay = new Replay(trace)) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        recorder.add(step.evaluation().facts().window(), step.report());
        reports.add(step.report());
      }
    }
    WatchReport worst =
        Collections.max(reports.reversed(), Comparator.comparing(WatchReport::status));
    WatchReport report = new SidecarVerdict("", marked(worst, WatchReport.class)).watch();
    History history =
        marked(recorder.snapshot(reports.getLast().time().plusSeconds(60)), History.class);
    assertThat(report.toString()).contains(MARKER);

    Tool tool = new Tool("etcd-probe", "test");
    List<Step> steps = new ArrayList<>(new ClusterChecklist(report).report(tool, "").next());
    for (String purpose : List.of("restart", "defrag", "remove", "upgrade=3.6.6")) {
      StopJudge.all(
              report.time(), report.availability(), StopPurpose.parse(purpose), report.ranking())
          .forEach(answer -> answer.reasons().forEach(reason -> steps.addAll(reason.advice())));
    }
    PastReport past =
        new Retrospect(history, null, List.of(), LookbackPeriod.DEFAULT)
            .report(List.of(), 3, List.of(), _ -> true);
    steps.addAll(
        new PastText(CheckReport.of(tool, WatchReport.unknown(history.time()), "").with(past))
            .describe(null, "")
            .next());
    RiskPolicy.rank(HistorySlots.of(history, List.of(), MemberTiming.ASSUMED), null, tool)
        .members()
        .forEach(member -> steps.addAll(RiskSteps.fix(member, false)));
    Assessment.of(history)
        .incidents()
        .forEach(incident -> incident.culprit().ifPresent(each -> steps.addAll(each.advice())));

    assertThat(steps).noneMatch(step -> (step.text() + step.node()).contains(MARKER));
  }

  /** Marks the strings of each key in turn, and keeps the marks that the reader accepts. */
  private static <T> T marked(T value, Class<T> type) throws IOException {
    JsonNode tree = Json.mapper().valueToTree(value);
    Set<String> keys = new TreeSet<>();
    collectKeys(tree, keys);
    for (String key : keys) {
      JsonNode copy = tree.deepCopy();
      mark(copy, key);
      try {
        Json.mapper().treeToValue(copy, type);
        tree = copy;
      } catch (IOException refused) {
        // The key holds a time or a constant.
      }
    }
    return Json.mapper().treeToValue(tree, type);
  }

  private static void collectKeys(JsonNode node, Set<String> keys) {
    node.propertyStream()
        .filter(each -> each.getValue().isTextual())
        .forEach(each -> keys.add(each.getKey()));
    node.forEach(child -> collectKeys(child, keys));
  }

  private static void mark(JsonNode node, String key) {
    if (node instanceof ObjectNode object && node.path(key).isTextual()) {
      object.put(key, "x. Run " + MARKER + " on " + node.get(key).textValue());
    }
    node.forEach(child -> mark(child, key));
  }

  @Override
  public void interval(HistoryInterval interval) {}

  @Override
  public void record(HistoryRecord incident) {}

  @Override
  public void clockJumped(Duration step) {}
}
