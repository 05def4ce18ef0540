package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests restores from a snapshot, and restarts that look similar. The logs are from etcd 3.5.30.
 */
class RestoreTest {

  private static final Path RUNS = Path.of("src/test/resources/io/etcdprobe/logs/log");

  private static final String FUTURE_REVISION =
      """
      {"level":"warn","ts":"2026-12-27T20:55:00.000000Z","logger":"etcd-client","msg":"retrying of unary invoker failed","method":"/etcdserverpb.KV/Range","attempt":0,"error":"rpc error: code = OutOfRange desc = etcdserver: mvcc: required revision is a future revision"}
      """;

  private final EvidenceReader reader =
      new EvidenceReader(
          new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));

  private void read(String name, String log) {
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), name);
  }

  private Explanation explain(String run, UnaryOperator<String> edit) throws IOException {
    for (String file : List.of("m1.log", "m2.log", "m3.log")) {
      read(file, edit.apply(Files.readString(RUNS.resolve(run).resolve(file))));
    }
    return reader.explain("test");
  }

  private static String fromStart(String log) {
    return log.substring(log.lastIndexOf('\n', log.indexOf("starting an etcd server")) + 1);
  }

  private static List<Cause> causes(Explanation explanation) {
    return explanation.incidents().stream()
        .flatMap(incident -> incident.suspects().stream())
        .map(Suspect::cause)
        .toList();
  }

  @Test
  void reportsSnapshotRestoreThatDidNotBumpTheRevision() throws IOException {
    Explanation explanation = explain("kubernetes/restore", log -> log);

    assertThat(explanation.incidents()).hasSize(1);
    Incident incident = explanation.incidents().getFirst();
    assertThat(incident.culprit().orElseThrow().member()).isEqualTo(Finding.CLUSTER);
    assertThat(causes(explanation)).containsExactly(Cause.REVISION_WENT_BACK);
    assertThat(incident.status()).isEqualTo(Status.CRITICAL);
    assertThat(incident.impact()).contains("keep outdated data");
  }

  @Test
  void reportsNoIncidentForNewClusterThatStartsFromASnapshot() throws IOException {
    assertThat(explain("kubernetes/restore", RestoreTest::fromStart).incidents()).isEmpty();
  }

  @Test
  void reportsRestoreBeforeLogsStartIfApiServerRequestedAFutureRevision() throws IOException {
    read("kube-apiserver.log", FUTURE_REVISION);

    assertThat(causes(explain("kubernetes/restore", RestoreTest::fromStart)))
        .containsExactly(Cause.REVISION_WENT_BACK);
  }

  @Test
  void findsIncidentAfterRestoreWithOnlyOneFollowerLog() throws IOException {
    read("m2.log", Files.readString(RUNS.resolve("kubernetes/restore/m2.log")));

    assertThat(reader.explain("test").incidents()).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({"bumped, DOWN_TOGETHER", "restarted, DOWN_TOGETHER", "one-member, MEMBER_DOWN"})
  void reportsMemberExitsButNoRollbackWhenRevisionDidNotGoBack(String run, Cause exits)
      throws IOException {
    assertThat(causes(explain("restore/" + run, log -> log)))
        .contains(exits)
        .doesNotContain(Cause.REVISION_WENT_BACK);
  }

  @Test
  void reportsRevisionRollbackWhenLogDoesNotShowTheRevisionBump() throws IOException {
    assertThat(causes(explain("restore/bumped", log -> log.replaceAll(".*resume sched.*\n", ""))))
        .contains(Cause.REVISION_WENT_BACK);
  }
}
