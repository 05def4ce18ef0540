package io.etcdprobe.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.node.NodeReport.State;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.watch.history.SidecarSocket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSidecarTest {
  private static final Instant ASKED = Instant.parse("2026-06-01T12:00:00Z");

  private static NodeSidecar.Response parse(
      String build, State state, int secondsLater, Cause... causes) {
    List<Step> sent = List.of(Step.run("Run it", "echo sent"));
    WatchReport watch =
        WatchReport.unknown(ASKED.plusSeconds(secondsLater))
            .judgedAgain(
                Stream.of(causes)
                    .map(each ->
                        new Finding("m1", each, Severity.WARNING, ASKED, "", List.of(), sent))
                    .toList(),
                List.of());
    NodeReport report =
        new NodeReport(
            build,
            "http://127.0.0.1:2379",
            "m1",
            watch,
            state,
            false,
            true,
            List.of(),
            History.empty(ASKED),
            List.of());
    return NodeSidecar.parse(report.json(), ASKED);
  }

  private static NodeSidecar.Response settled(int secondsLater, Cause... causes) {
    return parse(NodeReport.ORIGIN, State.SETTLED, secondsLater, causes);
  }

  @Test
  void acceptsAReportWithoutTroubleOnlyIfItFollowsTheRequest() {
    assertThat(settled(1).report()).isNotNull();
    assertThat(settled(-1).remark()).contains("has no current report");
    assertThat(settled(-1, Cause.CERTIFICATE_EXPIRY).report()).isNull();
  }

  @Test
  void acceptsARecentReportOfTroubleWithoutItsSteps() {
    assertThat(settled(-4, Cause.DISK_FULL).report().watch().findings())
        .singleElement()
        .returns(List.of(), Finding::advice);
    assertThat(settled(-6, Cause.DISK_FULL).remark()).contains("has no current report");
  }

  @Test
  void limitsTheTimeOfTheTransferButNotOfParsing() {
    NodeSidecar.Response response = settled(1);
    long overdue = System.nanoTime() - SidecarSocket.LIMIT.toNanos();
    CompletableFuture<NodeSidecar.Response> parsing =
        CompletableFuture.supplyAsync(
            () -> response, CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));

    assertThat(new NodeSidecar.Request(overdue, new CompletableFuture<>(), parsing).await())
        .isEqualTo(NodeSidecar.Response.SILENT);
    assertThat(
            new NodeSidecar.Request(
                    overdue, CompletableFuture.completedFuture(new byte[0]), parsing)
                .await())
        .isEqualTo(response);
  }

  @Test
  void saysSoIfTheSidecarIsOfAnotherBuild() {
    assertThat(parse("etcd-probe 0.0.9", State.SETTLED, 1))
        .returns(null, NodeSidecar.Response::report)
        .returns(
            "This node's sidecar has another version or network, so it was not used",
            NodeSidecar.Response::remark);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNSTEADY", "STARTING", "BLIND"})
  void saysSoIfTheSidecarCannotAnswer(State state) {
    NodeSidecar.Response response = parse(NodeReport.ORIGIN, state, 1);

    assertThat(response.report()).isNull();
    assertThat(response.remark()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "[]", "{\"origin\":", "HTTP/1.1 400 Bad Request"})
  void ignoresAnotherResponse(String json) {
    NodeSidecar.Response response = NodeSidecar.parse(json.getBytes(StandardCharsets.UTF_8), ASKED);

    assertThat(response.report()).isNull();
    assertThat(response.remark()).isNotEmpty();
  }
}
