package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.FindingsSummary;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.core.watch.sidecar.SidecarStatus;
import io.etcdprobe.export.SidecarReports;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.html.StatusPage;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.watch.WatchHistory;
import io.etcdprobe.export.text.watch.WatchLine;
import io.etcdprobe.export.text.watch.WatchText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that no cause is forgotten. Every cause that {@code watch} can report must appear in all
 * output formats, in the documentation and in the fault injection scenarios in {@code lab}.
 */
class CauseEverywhereTest {

  /**
   * The causes that are not tested by a fault injection scenario in {@code lab}. Each entry has a
   * comment that explains why.
   */
  private static final Set<Cause> NOT_PLAYED =
      Set.of(
          // A scenario for this cause would need etcd's --unsafe-no-fsync flag. Nobody has written
          // that scenario yet.
          Cause.NOT_DURABLE,
          // This is a mount option, not a fault that comes and goes. LocalMemberTest covers it.
          Cause.FILE_SYSTEM,
          // These need a guest, so lab/stacks has them.
          Cause.POOL_FULL,
          Cause.LAYER_NOT_VISIBLE,
          Cause.STORAGE_DEGRADED,
          Cause.MEMORY_LIMIT,
          // lab/kernel has a recording of a full table. A bond needs a kernel module.
          Cause.KERNEL_TABLE,
          Cause.BOND_DEGRADED,
          // A scenario for this cause would need a database of over 200 MB in which half of the
          // space is free. Nobody has written that scenario yet.
          Cause.FRAGMENTATION,
          // Every scenario that runs on an old etcd version reports this cause, but only with
          // severity info.
          Cause.VERSION_DEFECT,
          // In the scenarios, the watch command can read etcd's metrics. It therefore sees the high
          // disk latency and reports a disk problem instead of SLOW_REQUESTS.
          Cause.SLOW_REQUESTS,
          // This is a symptom, so no scenario injects it. The pause and CPU scenarios report it.
          Cause.UNRESPONSIVE,
          // A scenario for this cause would need members with separate IP addresses. PeersIT tests
          // it instead.
          Cause.NETWORK_MTU,
          // StopTruthIT tests this cause instead, by blocking individual links between members.
          Cause.PEER_LINK_DOWN,
          // lab/ladder causes these, and ReasonRecordingsTest replays them.
          Cause.ADDRESS_MISMATCH,
          Cause.CERTIFICATE,
          Cause.NAME_LOOKUP,
          // This needs members with separate IP addresses. ReachVerdictTest covers it.
          Cause.WRONG_ADDRESS,
          // lab/waits causes this, and ReasonRecordingsTest replays it.
          Cause.COMPACTION,
          // This is a fault of a sidecar, and not of etcd. PeerSidecarsIT tests it.
          Cause.VIEW_MISSING,
          // A scenario for this cause would need a member with its own clock.
          Cause.CLOCK);

  private static final ObjectMapper MAPPER = new ObjectMapper();

  @ParameterizedTest
  @MethodSource("watched")
  void everyCauseIsValidInAllJsonSchemas(Cause cause) throws IOException {
    for (Severity severity : Severity.values()) {
      SidecarReport report = reported(cause, severity);

      JsonNode watch = valid("watch-v1", DocumentType.WATCH.line(report.watch()));
      assertThat(watch.at("/findings/0/cause").asText()).isEqualTo(cause.key());
      assertThat(watch.at("/findings/0/severity").asText()).isEqualTo(severity.key());
      valid("sidecar-v1", DocumentType.SIDECAR.line(SidecarStatus.of(report)));
      valid("findings-v1", DocumentType.FINDINGS.line(FindingsSummary.of(report.watch())));
      FindingEvent began = FindingEvent.between(null, report.watch()).getFirst();
      assertThat(valid("event-v1", DocumentType.EVENT.line(began)).get("cause").asText())
          .isEqualTo(cause.key());
    }
  }

  private static JsonNode valid(String schema, String line) throws IOException {
    JsonNode document = MAPPER.readTree(line);
    assertThat(Schemas.of(schema).validate(document)).isEmpty();
    return document;
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk-sloww", "", "DISK_SLOW"})
  void schemaRejectsUnknownCause(String key) throws IOException {
    JsonNode line =
        MAPPER.readTree(DocumentType.WATCH.line(reported(Cause.CLOCK, Severity.INFO).watch()));
    ((ObjectNode) line.at("/findings/0")).put("cause", key);

    assertThat(Schemas.of("watch-v1").validate(line)).isNotEmpty();
  }

  @ParameterizedTest
  @MethodSource("watched")
  void everyCauseAppearsInTextAndHtmlOutput(Cause cause) {
    SidecarReport report = reported(cause, Severity.WARNING);
    StringBuilder text = new StringBuilder();

    text.append(
        WatchText.view(report.watch(), WatchHistory.EMPTY, "", ZoneOffset.UTC)
            .summary(new Style(false, true, 120)));
    String page =
        new StatusPage(
                report,
                null,
                new ClusterHistory(),
                null,
                WatchReports.NOW.plusSeconds(1),
                Map.of(),
                Map.of())
            .render();

    assertThat(text.toString().replaceAll("\\s+", " ")).containsIgnoringCase(cause.text());
    assertThat(page)
        .containsIgnoringCase(cause.text())
        .contains("href=\"runbook#" + cause.key() + "\"");
    assertThat(String.join("\n", WatchLine.changes(null, report.watch())))
        .containsAnyOf(cause.text(), cause.key());
  }

  @Test
  void everyCauseHasAFaultScenarioOrIsListedAsAnException() throws IOException {
    Set<String> covered = new HashSet<>();
    try (Stream<Path> scenarios = Files.list(Path.of("../lab/scenarios"))) {
      for (Path scenario : scenarios.toList()) {
        for (JsonNode truth : MAPPER.readTree(scenario.toFile()).get("truth")) {
          truth.get("causes").forEach(cause -> covered.add(cause.asText()));
        }
      }
    }

    // Some traces were recorded by hand, without a scenario. A cause also counts as covered if such
    // a trace lists it in a "must" line.
    try (Stream<Path> traces = Files.list(Path.of("../lab/traces"))) {
      for (Path truth : traces.filter(file -> file.toString().endsWith(".txt")).toList()) {
        Files.readAllLines(truth).stream()
            .filter(line -> line.startsWith("must "))
            .forEach(line ->
                covered.addAll(List.of(line.strip().replaceFirst(".* ", "").split(",", -1))));
      }
    }

    for (Cause cause : Cause.watched()) {
      assertThat(covered.remove(cause.key()))
          .as("%s has a scenario or a trace, or else is in NOT_PLAYED", cause.key())
          .isNotEqualTo(NOT_PLAYED.contains(cause));
    }
    assertThat(covered).as("covered causes that are unknown or not watched").isEmpty();
  }

  private static SidecarReport reported(Cause cause, Severity severity) {
    Finding finding =
        new Finding(
            "cluster", cause, severity, WatchReports.NOW, "t", List.of(), List.of(Step.of("a")));
    WatchReport watch =
        WatchReports.report("m1", List.of(WatchReports.member("m1")), List.of(finding));
    return SidecarReports.with(SidecarReports.healthy(), watch);
  }

  private static Set<Cause> watched() {
    return Cause.watched();
  }
}
