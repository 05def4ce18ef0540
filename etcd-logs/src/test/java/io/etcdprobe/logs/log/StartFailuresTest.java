package io.etcdprobe.logs.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the lines of programs that start etcd, next to the log of a healthy member. */
class StartFailuresTest {

  private static final String COMPACTED =
      "[pod/etcd-0/etcd] 2026-12-01 06:%d:00.000000 I | mvcc: finished scheduled compaction at 4711"
          + " (took 1.2ms)\n";

  private static final String HEALTHY = COMPACTED.formatted(25) + COMPACTED.formatted(35);

  private static final String EXIT =
      "Dec  1 06:30:00 m2 systemd[1]: etcd.service: Main process exited, code=exited,"
          + " status=1/FAILURE\n";

  private static String answer(String log) {
    return Answer.of(log).replace('\n', ' ');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EXPLAINED etcd-1: configuration | [pod/etcd-1/etcd] flag provided but not defined: -nope
          EXPLAINED etcd-1: data-damaged  | [pod/etcd-1/etcd] panic: page 812 already freed
          EXPLAINED etcd-1: configuration | [pod/etcd-1/etcd] exec /usr/local/bin/etcd: exec format error
          EXPLAINED etcd-1: member-down   | [pod/etcd-1/etcd] etcd 06:30:00.12 ERROR ==> There was no snapshot to restore!
          EXPLAINED m2: configuration     | Dec  1 06:30:00 m2 systemd[812]: etcd.service: Failed at step EXEC spawning /bin/etcd: No such file or directory
          EXPLAINED m2: configuration     | Dec  1 06:30:00 m2 (etcd)[812]: etcd.service: Failed at step USER spawning /bin/etcd: No such process
          EXPLAINED m2: member-down       | Dec  1 06:30:00 m2 systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE
          QUIET                           | Dec  1 06:30:00 m2 systemd[1]: backup-etcd.service: Main process exited, code=exited, status=1/FAILURE
          QUIET                           | [pod/etcd-1/backup] panic: page 812 already freed
          QUIET                           | [pod/etcd-1/etcd] Error: context deadline exceeded
          """)
  void reportsAFailingMemberAlthoughAnotherIsQuiet(String answer, String line) {
    assertThat(answer(HEALTHY + line + "\n")).isEqualTo(answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EXPLAINED m2: certificate-file | open /etc/etcd/m.key: permission denied
          EXPLAINED m2: certificate-file | open /etc/etcd/m.crt: no such file or directory
          EXPLAINED m2: disk-full        | write /var/lib/etcd/member/wal.tmp/0.wal: no space left on device
          EXPLAINED m2: member-down      | a reason that nobody has seen yet
          """)
  void takesTheLastLineOfEtcd34InTheJournalAsTheReasonForAnExit(String answer, String error) {
    String log = HEALTHY + "Dec  1 06:30:00 m2 etcd[7]: " + error + "\n";

    assertThat(answer(log + EXIT)).isEqualTo(answer);
  }

  @Test
  void doesNotBlameAMemberForAnExitOnAnotherHost() {
    String log =
        """
        Dec  1 06:30:00 m1 etcd[7]: open /etc/etcd/m.key: permission denied
        Dec  1 06:30:05 m2 systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE
        """;

    assertThat(answer(HEALTHY + log)).isEqualTo("EXPLAINED m2: member-down");
  }

  @Test
  void findsTheReasonForAnExitBetweenTheLinesOfAnotherHost() {
    String log =
        """
        Dec  1 06:30:00 m2 etcd[7]: open /etc/etcd/m.key: permission denied
        Dec  1 06:30:00 m1 etcd[9]: a routine line that nobody has seen yet
        """;

    assertThat(answer(HEALTHY + log + EXIT)).isEqualTo("EXPLAINED m2: certificate-file");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          member-down      | etcd Version: 3.4.23
          member-down      | a reason that nobody has seen yet
          certificate-file | open /etc/etcd/m.key: permission denied
          """)
  void reportsAFailedStartInsteadOfTheStopBeforeIt(String cause, String lastLine) {
    String log =
        """
        Dec  1 06:29:57 m2 etcd[6]: received terminated signal, shutting down...
        Dec  1 06:29:59 m2 systemd[1]: etcd.service: Deactivated successfully.
        Dec  1 06:30:00 m2 etcd[7]: %s
        """;

    assertThat(answer(HEALTHY + log.formatted(lastLine) + EXIT))
        .isEqualTo("EXPLAINED m2: " + cause);
  }

  @Test
  void doesNotTakeTheReasonForAnExitFromAProcessThatStoppedCleanly() {
    String log =
        """
        Dec  1 06:29:59 m2 etcd[6]: open /etc/etcd/m.key: permission denied
        Dec  1 06:29:59 m2 systemd[1]: etcd.service: Deactivated successfully.
        """;

    assertThat(answer(HEALTHY + log + EXIT)).isEqualTo("EXPLAINED m2: member-down");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EXPLAINED m2: member-down | code=dumped, status=11/SEGV
          EXPLAINED m2: member-down | code=killed, status=4/ILL
          EXPLAINED m2: member-down | code=exited, status=127/n/a
          EXPLAINED m2: member-down | code=exited, status=203/EXEC
          QUIET                     | code=exited, status=0/SUCCESS
          QUIET                     | code=exited, status=143/n/a
          QUIET                     | code=killed, status=15/TERM
          """)
  void reportsEveryExitThatIsNotClean(String answer, String status) {
    assertThat(answer(HEALTHY + EXIT.replace("code=exited, status=1/FAILURE", status)))
        .isEqualTo(answer);
  }

  @Test
  void reportsARestartLoopThatBeganBeforeTheTimeRange() {
    String log =
        "Dec  1 06:30:00 m2 etcd[7]: 2026-12-01 06:30:00.000000 C | etcdmain: open /etc/etcd/m.key:"
            + " permission denied\n"
            + EXIT
            + EXIT.replace("06:30", "06:34");
    long since = Instant.parse("2026-12-01T06:32:00Z").getEpochSecond() * 1_000_000_000L;
    EvidenceReader reader =
        new EvidenceReader(new EvidenceReader.Given(ZoneOffset.UTC, since, Long.MAX_VALUE, null));

    reader.read(new ByteArrayInputStream((HEALTHY + log).getBytes(UTF_8)), "m1.log");

    assertThat(reader.explain("test").incidents())
        .map(incident -> incident.culprit().orElseThrow().member())
        .containsExactly("m2");
  }

  @Test
  void reportsAStopRightAfterTheFirstStart() {
    String log =
        """
        Dec  1 06:30:00 m2 etcd[7]: starting server... [version: 3.4.23, cluster version: to_be_decided]
        Dec  1 06:30:00 m2 etcd[7]: raft2026/12/01 06:30:00 INFO: raft.node: 13c14e0a6ed74f4 elected leader 13c14e0a6ed74f4 at term 2
        Dec  1 06:30:01 m2 etcd[7]: received terminated signal, shutting down...
        """;

    assertThat(answer(log)).isEqualTo("EXPLAINED m2: stopped");
  }

  @Test
  void keepsAKnownErrorIfTheLaterStartsLeaveNoLine() {
    String log = "Dec  1 06:30:00 m2 etcd[7]: open /etc/etcd/m.key: permission denied\n";

    assertThat(answer(HEALTHY + log + EXIT + EXIT.replace("30:00", "30:10")))
        .isEqualTo("EXPLAINED m2: certificate-file");
  }

  private static String start(int minute, String... more) {
    String prefix = "Dec  1 06:%d:00 m2 ".formatted(minute);
    return prefix
        + "etcd[7]: starting server... [version: 3.4.23, cluster version: to_be_decided]\n"
        + Stream.of(more).map(line -> prefix + line + "\n").collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          restart-loop     | 3 | etcd[7]: a routine line
          restart-loop     | 3 | systemd[1]: etcd.service: start operation timed out. Terminating.
          out-of-memory    | 3 | kernel: Out of memory: Killed process 7 (etcd) total-vm:1kB
          data-damaged     | 3 | etcd[7]: panic: page 812 already freed
          member-down      | 0 | etcd[7]: raft.node: 13c14e0a6ed74f4 elected leader 13c14e0a6ed74f4 at term 2
          """)
  void namesWhatEndsTheStartsOfARestartLoop(String cause, long starts, String end) {
    String log = HEALTHY + start(30, end) + start(31, end) + start(32, end);

    assertThat(Answer.explained(log).incidents().getLast().culprit().orElseThrow())
        .matches(each -> each.member().equals("m2"))
        .returns(cause, each -> each.cause().key())
        .returns(starts, each -> each.failedStarts());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          port-in-use  | listen tcp 192.0.2.1:2380: bind: address already in use
          permission-denied | cannot access data directory: open /data/.touch: permission denied
          data-damaged | panic: page 812 already freed~goroutine 1 [running]:~go.etcd.io/bbolt.(*freelist).free()
          member-down  | a reason that nobody has seen yet
          """)
  void readsTheErrorBeforeAnExitWithoutATime(String cause, String lines) {
    String exit = "\netcd.service: Main process exited, code=exited, status=2/INVALIDARGUMENT\n";

    assertThat(answer(lines.replace('~', '\n') + exit)).isEqualTo("EXPLAINED m1: " + cause);
  }

  @Test
  void takesTwoStartsForNoLoop() {
    assertThat(answer(HEALTHY + start(30) + start(31))).doesNotContain("restart-loop");
  }

  @Test
  void countsExitsThatLeaveNoLineOfEtcd() {
    String log =
        IntStream.range(0, 5)
            .mapToObj(i -> EXIT.replace("30:00", "30:" + i + "0"))
            .collect(Collectors.joining());

    assertThat(Answer.explained(HEALTHY + log).incidents().getFirst().culprit().orElseThrow())
        .returns(4L, each -> each.failedStarts());
  }

  @Test
  void keepsAKnownErrorIfALaterStartFailsWithoutAReason() {
    String log =
        "Dec  1 06:30:00 m2 etcd[7]: open /etc/etcd/m.key: permission denied\n"
            + EXIT
            + start(31)
            + EXIT.replace("30:00", "31:01");

    assertThat(answer(HEALTHY + log)).isEqualTo("EXPLAINED m2: certificate-file");
  }

  @ParameterizedTest
  @CsvSource({"Deactivated successfully., configuration", "Reloading., stopped"})
  void blamesAFailedCommandOnlyBeforeAStart(String state, String cause) {
    String log =
        """
        Dec  1 06:29:57 m2 etcd[6]: received terminated signal, shutting down...
        Dec  1 06:29:59 m2 systemd[1]: etcd.service: %s
        Dec  1 06:30:00 m2 systemd[1]: etcd.service: Control process exited, code=exited, status=1/FAILURE
        """;

    assertThat(answer(HEALTHY + log.formatted(state))).isEqualTo("EXPLAINED m2: " + cause);
  }

  @Test
  void ignoresAnErrorAfterWhichTheStartScriptGoesOn() {
    String script =
        """
        [pod/etcd-1/etcd] etcd 06:30:00.12 INFO  ==> ** Starting etcd setup **
        [pod/etcd-1/etcd] Error: context deadline exceeded
        [pod/etcd-1/etcd] etcd 06:30:05.12 INFO  ==> %s
        """;

    assertThat(answer(HEALTHY + script.formatted("** Starting etcd **"))).isEqualTo("QUIET");
    assertThat(answer(HEALTHY + script.formatted("** Starting etcd setup **")))
        .isEqualTo("EXPLAINED etcd-1: member-down");
  }

  @Test
  void readsAColoredStartScriptInAPodLog() {
    String log =
        "2026-12-01T06:30:00.123456789Z stderr F \u001b[38;5;6metcd \u001b[38;5;5m06:30:00.12"
            + " \u001b[0m\u001b[38;5;2mINFO \u001b[0m ==> Updating member in existing cluster\n"
            + "2026-12-01T06:30:01.123456789Z stderr F Error: etcdserver: member not found\n";

    assertThat(answer(log)).isEqualTo("EXPLAINED m1: member-removed");
    assertThat(Answer.explained(log).incidents().getFirst().time().summary().from())
        .isEqualTo("2026-12-01T06:30:01.123456789Z");
  }

  @Test
  void readsARefusedFlagInAPodLog() {
    String prefix = "2026-12-01T06:30:00.123456789Z stderr F ";
    String log = prefix + "flag provided but not defined: -nope\n" + prefix + "  etcd [flags]\n";

    assertThat(answer(log)).isEqualTo("EXPLAINED m1: configuration");
  }

  @Test
  void readsARefusedFlagAfterTheLinesOfAnEarlierProcess() {
    String plain = HEALTHY.replace("[pod/etcd-0/etcd] ", "");
    String refused = "flag provided but not defined: -nope\n";

    assertThat(answer(plain + refused)).isEqualTo("EXPLAINED m1: configuration");
    assertThat(answer(HEALTHY + "[pod/etcd-0/backup] " + refused)).isEqualTo("QUIET");
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 28, true", "[::1], 28, true", "192.0.2.9, 28, false", "[::1], 58, false"})
  void blamesTheServerCertificateOnlyIfTheRejectedCallerIsTheGateway(
      String caller, int second, boolean blamed) {
    String log =
        """
        Jun 16 09:22:28 m1 etcd[7]: {"level":"warn","ts":"2025-06-16T09:22:28.5Z",\
        "caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"%s:35480",\
        "error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}
        Jun 16 09:22:%2$d m1 etcd[7]: 2025/06/16 09:22:%2$d WARNING: [core] grpc: \
        addrConn.createTransport failed to connect to {Addr: "[::]:2379"}. Err: connection error: \
        desc = "error reading server preface: remote error: tls: bad certificate"
        """
            .formatted(caller, second);

    assertThat(answer(log).contains("m1: certificate")).isEqualTo(blamed);
  }
}
