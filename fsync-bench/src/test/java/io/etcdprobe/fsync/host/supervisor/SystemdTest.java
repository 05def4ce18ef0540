package io.etcdprobe.fsync.host.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.How;
import io.etcdprobe.core.finding.ProcessExit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of what systemd 252 prints. SupervisorIT asks a real one. */
class SystemdTest {

  private static final String UNIT = "etcd.service";
  private static final String KILLED =
      "etcd.service: Main process exited, code=killed, status=9/KILL";

  private static Exit exit(String... messages) {
    String journal =
        Stream.of(messages)
            .map(each -> "1700000000.000001 m1 systemd[1]: " + each + "\n")
            .collect(Collectors.joining());
    return Systemd.unit(UNIT, "LoadState=loaded\nActiveState=failed\n", "", journal).exit();
  }

  private static String failed(String result) {
    return "etcd.service: Failed with result '" + result + "'.";
  }

  @ParameterizedTest
  @CsvSource({
    "Result=success ExecMainCode=2 ExecMainStatus=15, STOPPED, 15",
    "Result=exit-code ExecMainCode=1 ExecMainStatus=143, STOPPED, 15",
    "Result=start-limit-hit ExecMainCode=2 ExecMainStatus=15, FAILED, 0",
    "Result=signal ExecMainCode=2 ExecMainStatus=9 MemoryMax=infinity, KILLED, 0",
    "Result=signal ExecMainCode=2 ExecMainStatus=9 MemoryMax=6291456, KILLED, 6291456",
    "Result=oom-kill ExecMainCode=2 ExecMainStatus=9, OUT_OF_MEMORY, 0",
    "Result=core-dump ExecMainCode=3 ExecMainStatus=7, CRASHED, 7",
    "Result=timeout ExecMainCode=2 ExecMainStatus=15, TIMED_OUT, 1",
    "Result=exit-code ExecMainCode=1 ExecMainStatus=2, FAILED, 2",
    "Result=success NRestarts=3 ExecMainStartTimestampMonotonic=2000000, RESTARTED, 3",
    "Result=success NRestarts=3 ExecMainStartTimestampMonotonic=500000, , 0",
    "Result=success ExecMainCode=1 ExecMainStatus=0, , 0",
    "'', , 0"
  })
  void readsAnExitWithoutTheJournal(String shown, ProcessExit.Kind kind, long value) {
    assertThat(Systemd.exit(Systemd.properties(shown.replace(' ', '\n')), 1_000_000_000))
        .isEqualTo(kind == null ? null : new ProcessExit(kind, value));
  }

  @Test
  void countsKillsButNotTheRefusedRestart() {
    assertThat(exit(KILLED, failed("oom-kill"), KILLED, failed("oom-kill"), failed("oom-kill")))
        .returns(How.OUT_OF_MEMORY, Exit::how)
        .returns(2, Exit::times);
  }

  @Test
  void aKillAloneIsNotALackOfMemory() {
    assertThat(exit(KILLED, failed("signal")).how()).isEqualTo(How.KILLED);
    assertThat(exit("Stopping etcd.service...", KILLED, failed("timeout")).how())
        .isEqualTo(How.ON_REQUEST);
  }

  @Test
  void anEarlierStopDoesNotExplainALaterError() {
    assertThat(
            exit(
                    "Stopping etcd.service...",
                    "etcd.service: Deactivated successfully.",
                    "etcd.service: Main process exited, code=exited, status=1/FAILURE",
                    failed("exit-code"))
                .how())
        .isEqualTo(How.ERROR);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcd.service: Control process exited, code=exited, status=32/n/a",
        "Dependency failed for etcd.service.",
        "etcd.service was skipped because of an unmet condition check (ConditionPathExists=/x)."
      })
  void anEarlierStopDoesNotExplainAFailedStart(String message) {
    assertThat(
            exit("Stopping etcd.service...", "etcd.service: Deactivated successfully.", message)
                .how())
        .isEqualTo(How.NOT_LAUNCHED);
  }

  @Test
  void aStopEndsEvenIfNoResultIsLogged() {
    assertThat(exit("Stopping etcd...", "Stopped etcd.", KILLED, failed("signal")).how())
        .isEqualTo(How.KILLED);
  }

  @Test
  void namesTheLimitsOnStartsAndOnTheRuntime() {
    assertThat(exit(failed("start-limit-hit")).how()).isEqualTo(How.START_LIMIT);
    assertThat(
            exit("etcd.service: Service reached runtime time limit. Stopping.", failed("timeout"))
                .how())
        .isEqualTo(How.RUNTIME_LIMIT);
  }

  @Test
  void aFailureThatIsNotUnderstoodHasNoReason() {
    assertThat(
            exit(
                "Stopping etcd.service...",
                "etcd.service: Deactivated successfully.",
                failed("protocol")))
        .isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"no-such-program", "false", "sleep 600", "echo LoadState=not-found"})
  @Timeout(60)
  void knowsNothingIfSystemctlIsMissingFailsOrHangs(String command) {
    assertThat(Systemd.unit(UNIT, Query.start(List.of(command.split(" "))).join(), "", ""))
        .isNull();
  }

  @Test
  @Timeout(60)
  void doesNotWaitAgainForAProgramThatHung() {
    Query.start(List.of("env", "sleep", "600")).join();

    assertThat(Query.start(List.of("env", "echo", "output"))).isCompletedWithValue("");
  }

  @Test
  void editsOnlyTheDropInsThatWouldSetTheLimitAgain() {
    UnitFiles files =
        UnitFiles.parse(
            """
            # /lib/systemd/system/etcd.service
            CPUQuota=30%
            #MemoryMax=1G
            # /etc/systemd/system.control/etcd.service.d/50-CPUQuota.conf
            CPUQuota=20%
            # /etc/systemd/system/etcd.service.d/override.conf
            CPUQuota = 10%
            # /etc/systemd/system/service.d/all.conf
            MemoryHigh=1G
            """);

    assertThat(Systemd.owner(UNIT, "cpu", files).files())
        .containsExactly("/etc/systemd/system/etcd.service.d/override.conf");
    assertThat(Systemd.owner(UNIT, "memory", files)).isNull();
    assertThat(Systemd.owner(UNIT, "high", files).settings()).isEmpty();
  }
}
