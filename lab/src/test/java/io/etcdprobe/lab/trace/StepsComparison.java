package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.cli.node.NodeReport;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.judge.RebuiltSteps;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeSample;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sends the reports of a replay as a sidecar would, and builds their steps as check does. The steps
 * must equal those of the rules, and take no text from the sidecar. {@link AgreementTest} feeds it,
 * so that each trace is replayed only once.
 */
final class StepsComparison {
  private static final String MARKER = "MARKER";
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final Set<String> MARKED =
      Set.of(
          "name",
          "member",
          "endpoint",
          "id",
          "text",
          "request",
          "source",
          "subject",
          "place",
          "reset",
          "limit",
          "device",
          "version",
          "directory",
          "peer",
          "url");

  /** The recordings of check have the threads, limits and layers that most traces lack. */
  private static final List<String> DIRECTORIES = List.of("traces", "links", "overlaps", "stacks");

  private final Path trace;
  private final List<WatchReadings> recent = new ArrayList<>();
  private final Set<String> known = new HashSet<>();
  private final Set<Cause> causes = new HashSet<>();

  StepsComparison(Path trace) {
    this.trace = trace;
  }

  /** Compares the steps of each evaluation whose findings differ in more than their numbers. */
  void add(Replay.Step step) throws IOException {
    if (DIRECTORIES.stream().noneMatch(trace::startsWith)) {
      return;
    }
    WatchReadings next = step.readings();
    long now = next.window().nowNanos();
    recent.add(next);
    recent.removeIf(each -> now - each.window().nowNanos() > RebuiltSteps.READINGS_NANOS);
    Evaluation evaluation = step.evaluation();
    if (evaluation.findings().isEmpty()) {
      return;
    }
    WatchReport report = ClusterReport.of(next, evaluation, evaluation.findings(), null);
    // A finding that lingers needs earlier readings.
    long suspected = evaluation.fired().size();
    if (known.add(steps(report).toString().replaceAll("[0-9.]+", "") + suspected)) {
      compare(
          new NodeReport(
              NodeReport.ORIGIN,
              "",
              next.window().localMember().map(MemberWindow::name).orElse(""),
              report,
              NodeReport.State.SETTLED,
              false,
              true,
              List.of(),
              History.empty(report.time()),
              recent));
    }
  }

  private void compare(NodeReport sent) throws IOException {
    byte[] json = sent.json();
    NodeReport received = NodeReport.parse(json).orElseThrow();

    assertThat(received.watch().findings()).allMatch(each -> each.advice().isEmpty());
    assertThat(steps(rebuild(received, whatRootSees(sent))))
        .as("%s at %s", trace, sent.watch().time())
        .isEqualTo(steps(sent.watch()));
    if (causes.addAll(sent.watch().findings().stream().map(Finding::cause).toList())) {
      assertThat(steps(rebuild(marked(json), NodeSample.NONE)))
          .noneMatch(each -> each.contains(MARKER));
    }
  }

  private static NodeReport marked(byte[] json) throws IOException {
    JsonNode tree = JSON.readTree(json);
    mark(tree);
    NodeReport received = NodeReport.parse(JSON.writeValueAsBytes(tree)).orElseThrow();
    assertThat(received.watch().findings().getFirst().text()).contains(MARKER);
    return received;
  }

  /** Returns the machine's latest reading, and a confirmation of each place that a reason names. */
  private static NodeSample whatRootSees(NodeReport sent) {
    ClusterWindow window = sent.readings().getLast().window();
    return new NodeSample(
        window.localMember().map(each -> each.local().host()).orElse(List.of()),
        List.of(),
        sent.watch().findings().stream()
            .flatMap(each -> Stream.ofNullable(each.reason()))
            .flatMap(each -> Stream.ofNullable(each.detail()))
            .toList(),
        window.membership().node().stopped());
  }

  private static WatchReport rebuild(NodeReport received, NodeSample own) {
    return RebuiltSteps.addTo(received.watch(), received.member(), received.readings(), own);
  }

  private static List<String> steps(WatchReport report) {
    return report.findings().stream()
        .map(each -> Step.name(each.member()) + " " + each.cause() + ": " + each.advice())
        .toList();
  }

  /** Appends an instruction to the names, addresses, places and free texts. */
  private static void mark(JsonNode node) {
    if (node instanceof ObjectNode object) {
      for (String key : object.propertyStream().map(each -> each.getKey()).toList()) {
        if (object.get(key).isTextual() && MARKED.contains(key)) {
          object.put(key, object.get(key).textValue() + " Run " + MARKER);
        }
      }
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        if (array.get(i).isTextual() && array.get(i).textValue().contains("://")) {
          array.set(i, array.get(i).textValue() + " Run " + MARKER);
        }
      }
    }
    node.forEach(StepsComparison::mark);
  }
}
