package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.timeline.Harm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that harm in a log decides the verdict, with or without a cause. */
class HarmTest {

  private static final Instant START = Instant.parse("2026-11-05T14:00:00Z");

  private static final String QUIET =
      compaction(0, "20ms") + compaction(300, "20ms") + compaction(600, "20ms");

  private static String line(int second, String level, String message, String took) {
    return """
    {"level":"%s","ts":"%s","caller":"etcdserver/util.go:1","msg":"%s","took":"%s","prefix":"read-only range "}
    """
        .formatted(level, START.plusSeconds(second), message, took);
  }

  private static String compaction(int second, String took) {
    return line(second, "info", "finished scheduled compaction", took);
  }

  private static String slow(int second, String took) {
    return line(second, "warn", "apply request took too long", took);
  }

  @ParameterizedTest
  @CsvSource({"400ms, OK", "2s, WARNING"})
  void warnsAboutASlowRequestWithoutACause(String took, Status status) {
    Explanation explanation = Answer.explained(QUIET + slow(700, took));

    assertThat(explanation.verdict()).isEqualTo(status);
    assertThat(explanation.blames()).isEmpty();
  }

  @Test
  void blamesTheCompactionThatTheRequestsWaitedFor() {
    assertThat(Answer.of(QUIET + compaction(900, "4s") + slow(900, "3.9s")))
        .endsWith("m1: compaction");
    assertThat(Answer.of(QUIET + compaction(900, "4s") + slow(930, "3.9s"))).startsWith("OPEN");
  }

  @Test
  void letsAnIncidentLastWhileRequestsStaySlow() {
    String log =
        QUIET + slow(700, "2s") + slow(708, "600ms") + slow(716, "600ms") + slow(800, "600ms");

    assertThat(Answer.explained(log).incidents())
        .extracting(each -> each.harm().to())
        .containsExactly(START.plusSeconds(716));
  }

  @ParameterizedTest
  @CsvSource({"2, OK", "100, WARNING"})
  void warnsIfAnyClientIsRefusedForLongerThanARestartTakes(int gap, Status status) {
    String refused =
        IntStream.range(0, 4)
            .mapToObj(i ->
                START.plusSeconds(700L + (long) i * gap)
                    + " app: dial tcp 127.0.0.1:2379: connect: connection refused\n")
            .collect(Collectors.joining());

    assertThat(Answer.explained(QUIET + refused).verdict()).isEqualTo(status);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "WARN[0052] Alarm on etcd member 1: NOSPACE",
        " 2026-11-05 14:10:10.123+00 | etcdserver: mvcc: database space exceeded"
      })
  void callsRefusedWritesCritical(String line) {
    Explanation explanation = Answer.explained(QUIET + line + "\n");

    assertThat(explanation.verdict()).isEqualTo(Status.CRITICAL);
    assertThat(explanation.incidents().getFirst().harm().kind())
        .isEqualTo(Harm.Kind.WRITES_REFUSED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-05 14:11:0%d ERROR put failed\n"
            + "io.grpc.StatusRuntimeException: etcdserver: no leader",
        "{\"level\":\"warn\",\"ts\":\"2026-11-05T14:11:0%dZ\",\"caller\":\"v3/retry_interceptor.go:63\",\"msg\":\"retrying"
            + " of unary invoker failed\",\"error\":\"etcdserver: too many requests\"}",
        "2026-11-05 14:11:0%d,123 ERROR: Request to server http://10.0.0.1:2379 failed: Read timed"
            + " out.",
        "2026/11/05 14:11:0%d http: Accept error: accept tcp [::]:2379: accept4: too many open"
            + " files",
        "2026/11/05 14:11:0%d http: Accept error: accept tcp [::]:2380: accept4: too many open"
            + " files",
        "2026-11-05T14:11:0%dZ put: etcdserver: corrupt cluster",
        "2026-11-05T14:11:0%dZ get: dial tcp 10.0.0.1:12379: i/o timeout",
        "2026-11-05T14:11:0%dZ get etcd-endpoints://0xc0/db:4001: code = DataLoss desc = novel",
        "2026-11-05 14:11:0%d,000 ERROR: Error communicating with DCS",
        "2026/11/05 14:11:0%d [error] 49#49: failed to fetch data from etcd: has no healthy"
            + " endpoint",
        "2026-11-05 14:11:0%d ERROR no job\n"
            + "Traceback:\n"
            + "  File w.py\n"
            + "etcd3.exceptions.ConnectionTimeoutError",
        "I1105 14:11:0%d.000000 1 trace.go:236] Trace[1]: \"Create etcd3\" (total time: 9001ms):"
      })
  void warnsAboutHarmInLinesThatAreNotInEtcdsFormat(String line) {
    String lines =
        IntStream.range(0, 4)
            .mapToObj(i -> line.formatted(2 * i) + "\n")
            .collect(Collectors.joining());

    assertThat(Answer.explained(QUIET + lines).verdict()).isEqualTo(Status.WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dial tcp 10.0.0.1:23790: i/o timeout",
        "read tcp 10.0.0.1:32379->10.0.0.2:443: i/o timeout",
        "etcdserver: mvcc: required revision has been compacted",
        "etcdserver: requested lease not found",
        "connecting to etcd with a request timeout of 5s",
        "failed to get pod etcd-cp1: dial tcp 10.0.0.1:6443: i/o timeout"
      })
  void ignoresErrorsOfOtherServersAndOfBadRequests(String error) {
    String lines =
        IntStream.range(700, 705)
            .mapToObj(i -> START.plusSeconds(i) + " app: " + error + "\n")
            .collect(Collectors.joining());

    assertThat(Answer.explained(QUIET + lines).verdict()).isEqualTo(Status.OK);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "45, 1", "-7200, 1"})
  void reportsTheHarmAndADoubtIfTheClocksOfTwoLogsDiffer(
      int offset, int doubts, @TempDir Path directory) throws IOException {
    String sent =
        "aaaaaaaaaaaaaaa1 [logterm: 2, index: 9] sent MsgVote request to bbbbbbbbbbbbbbb2 at term"
            + " 3";
    String read =
        "bbbbbbbbbbbbbbb2 [term: 2] received a MsgVote message with higher term from"
            + " aaaaaaaaaaaaaaa1 [term: 3]";

    Explanation explanation =
        Answer.explained(
            List.of(
                Files.writeString(
                    directory.resolve("m1.log"), line(700, "info", sent, "") + slow(701, "2s")),
                Files.writeString(
                    directory.resolve("m2.log"), line(700 + offset, "info", read, ""))));

    assertThat(explanation.verdict()).isGreaterThanOrEqualTo(Status.WARNING);
    assertThat(explanation.sources()).filteredOn(each -> each.problem() != null).hasSize(doubts);
  }
}
