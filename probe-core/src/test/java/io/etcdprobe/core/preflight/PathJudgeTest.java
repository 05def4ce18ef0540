package io.etcdprobe.core.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.preflight.PathCheck.Name;
import io.etcdprobe.testing.Steps;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class PathJudgeTest {

  private static final long MILLI = 1_000_000;

  private final PathJudge judge =
      new PathJudge(PathLimits.defaults(ElectionTiming.DEFAULT), ElectionTiming.DEFAULT);

  private PathCheck check(Traces.Builder path, Name name) {
    return judge.judge(path.measured()).stream()
        .filter(check -> check.name() == name)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void passesAllChecksForAHealthyLink() {
    List<PathCheck> checks = judge.judge(Traces.path().measured());

    assertThat(checks).hasSize(Name.values().length - 1);
    assertThat(checks)
        .allSatisfy(check -> assertThat(check.status()).as(check.reason()).isEqualTo(Status.OK));
  }

  @Test
  void reportsAnMtuBlackHoleWithItsDirectionAndTheCorrectMtu() {
    Traces.Builder path = Traces.path();
    path.down = new PathMtu(1500, 1450, PathMtu.Kind.SILENT);
    path.requestDown = Transfer.NONE;

    PathCheck mtu = check(path, Name.MTU);
    assertThat(mtu.status()).isEqualTo(Status.CRITICAL);
    assertThat(mtu.reason()).startsWith("b to a: packets over 1450 bytes are dropped");
    assertThat(Steps.flat(mtu.advice()))
        .contains("to 1450", "tcp_mtu_probing=1")
        .doesNotContain("ip route flush cache");
  }

  @Test
  void givesAWarningRatherThanAFailureIfTcpWorksWithASmallerPathMtu() {
    Traces.Builder path = Traces.path();
    path.up = new PathMtu(1500, 1400, PathMtu.Kind.REPORTED);

    PathCheck mtu = check(path, Name.MTU);
    assertThat(mtu.status()).isEqualTo(Status.WARNING);
    assertThat(mtu.reason())
        .isEqualTo(
            "a to b: the interface MTU is 1500, the path MTU 1400, reported by a router or set in a"
                + " route");
    assertThat(Steps.flat(mtu.advice())).contains("`sudo ip route flush cache`");
  }

  @Test
  void doesNotReportASlowLinkAsAnMtuBlackHole() {
    Traces.Builder path = Traces.path();
    path.requestUp = Transfer.NONE;

    assertThat(check(path, Name.MTU).status()).isEqualTo(Status.OK);
    PathCheck bandwidth = check(path, Name.BANDWIDTH);
    assertThat(bandwidth.status()).isEqualTo(Status.CRITICAL);
    assertThat(bandwidth.reason())
        .isEqualTo("a to b: a request of 1.5 MB did not get through within 5s");
    assertThat(Steps.flat(bandwidth.advice())).doesNotContain("MTU");
  }

  @Test
  void suggestsASmallerMtuWhenPathMtuIsUnknownAndALargeRequestFails() {
    Traces.Builder path = Traces.path();
    path.up = PathMtu.unknown(1500);
    path.requestUp = Transfer.NONE;

    assertThat(check(path, Name.MTU).status()).isEqualTo(Status.UNKNOWN);
    assertThat(Steps.flat(check(path, Name.BANDWIDTH).advice()))
        .endsWith("Also try a smaller MTU.");
  }

  @Test
  void givesAWarningRatherThanAFailureForOneShortOutage() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.udp(3000, k -> k >= 1000 && k < 1050, k -> false);

    assertThat(check(path, Name.LOSS).status()).as("one event").isEqualTo(Status.WARNING);
    assertThat(check(path, Name.BURST).status()).as("500ms").isEqualTo(Status.WARNING);
  }

  @Test
  void reportsThatDatagramsReachTheRemoteHostButNoResponsesComeBack() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.udp(3000, k -> false, k -> true);

    assertThat(check(path, Name.LOSS).reason())
        .isEqualTo("a to b: UDP packets arrive, but no response comes back");
  }

  @Test
  void failsLossCheckOnlyIfTheWholeConfidenceIntervalIsAboveTheLimit() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.udp(3000, k -> k % 300 == 0, k -> false);
    assertThat(check(path, Name.LOSS).status()).as("10 of 3000").isEqualTo(Status.WARNING);

    path.udp = Traces.udp(3000, k -> k % 30 == 0, k -> false);
    assertThat(check(path, Name.LOSS).status()).as("100 of 3000").isEqualTo(Status.CRITICAL);
    assertThat(check(path, Name.LOSS).reason()).contains("a to b: 100 of 3000 lost, 3.33%");

    path.udp = Traces.whole(100);
    PathCheck few = check(path, Name.LOSS);
    assertThat(few.status()).as("0 lost of 100 cannot rule out 3%% loss").isEqualTo(Status.UNKNOWN);
    assertThat(few.reason()).contains("0 of 100 lost, at most 2.95%");
  }

  @Test
  void failsLinkThatLosesAllPacketsForOver600Millis() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.udp(3000, k -> false, k -> k >= 1000 && k < 1061);

    PathCheck burst = check(path, Name.BURST);
    assertThat(burst.status()).isEqualTo(Status.CRITICAL);
    assertThat(burst.reason()).isEqualTo("b to a: all packets were lost for 610ms");
  }

  @Test
  void doesNotBlameTheLinkWhenTheProbeItselfWasPaused() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.udp(3000, k -> false, k -> k >= 1000 && k < 1061);
    long[] after = new long[300];
    Arrays.fill(after, MILLI);
    // No response arrives for 700ms, and then all arrive at once.
    for (int i = 0; i < 7; i++) {
      after[100 + i] = (700 - 100 * i) * MILLI;
    }
    path.beats = Traces.stream(30_100 * MILLI, after);
    path.far = new HostLoad(0, 0, 0, 0, 0, 0, 0, 0, 650 * MILLI, MILLI / 10);

    assertThat(check(path, Name.BURST).status())
        .as("a host pause does not excuse lost packets")
        .isEqualTo(Status.CRITICAL);
    assertThat(check(path, Name.STREAM).status()).isEqualTo(Status.UNKNOWN);
    assertThat(check(path, Name.STREAM).reason())
        .contains("etcd-probe itself woke up to 650ms late");
  }

  @Test
  void doesNotBlameTheLinkForSlowRoundTripsCausedByBusyCpus() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.late(3000, k -> k % 50 == 0, 80 * MILLI);

    assertThat(check(path, Name.RTT).status()).as("2%% of 80ms").isEqualTo(Status.CRITICAL);
    path.near = new HostLoad(0, 0.9, 0, 0, 0, 0, 0, 0, 100 * MILLI, 60 * MILLI);
    PathCheck ours = check(path, Name.RTT);
    assertThat(ours.status()).isEqualTo(Status.UNKNOWN);
    assertThat(ours.reason()).contains("etcd-probe itself woke up to 100ms late");
    assertThat(check(path, Name.HOST).reason()).contains("a: tasks waited for a CPU 90%");
  }

  @Test
  void doesNotBlameTheLinkForAFewLongDelaysOnABusyHost() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.late(3000, k -> k % 60 == 0, 80 * MILLI);
    long[] after = new long[300];
    Arrays.fill(after, MILLI);
    for (int i = 0; i < 4; i++) {
      after[100 + i] = (400 - 100 * i) * MILLI;
    }
    path.beats = Traces.stream(30_100 * MILLI, after);
    // The remote probe's own delays were small (p99 0.1ms, at most 70ms). They do not explain why
    // no response came for 400ms. But the remote host is short of CPU.
    path.far = new HostLoad(0, 0.9, 0, 0, 0, 0, 0, 0, 70 * MILLI, MILLI / 10);

    assertThat(check(path, Name.RTT).status()).isEqualTo(Status.UNKNOWN);
    assertThat(check(path, Name.RTT).reason()).endsWith("which is short of CPU");
    assertThat(check(path, Name.STREAM).status()).isEqualTo(Status.UNKNOWN);
    path.far = new HostLoad(0, 0.1, 0, 0, 0, 0, 0, 0, 70 * MILLI, MILLI / 10);
    assertThat(check(path, Name.RTT).status()).as("idle hosts").isEqualTo(Status.CRITICAL);
    assertThat(check(path, Name.STREAM).status()).as("idle hosts").isEqualTo(Status.WARNING);
  }

  @Test
  void doesNotBlameTheLinkIfAHostIsBusyEvenIfTheProbeHadOnlyShortDelays() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.late(3000, k -> k % 50 == 0, 80 * MILLI);
    path.far = new HostLoad(0, 0.9, 0, 0, 0, 0, 0, 0, 20 * MILLI, MILLI / 10);

    assertThat(check(path, Name.RTT).status()).isEqualTo(Status.UNKNOWN);
    assertThat(check(path, Name.RTT).reason()).endsWith("which is short of CPU");
    assertThat(check(path, Name.HOST).reason()).startsWith("b: tasks waited for a CPU 90%");
  }

  @Test
  void reportsAHighMedianRoundTripEvenIfAHostIsBusy() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.late(3000, k -> true, 50 * MILLI);
    path.near = new HostLoad(0, 0.9, 0, 0, 0, 0, 0, 0, 100 * MILLI, 60 * MILLI);

    assertThat(check(path, Name.RTT).status()).isEqualTo(Status.WARNING);
    path.udp = Traces.late(3000, k -> true, 70 * MILLI);
    assertThat(check(path, Name.RTT).status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void passesBandwidthCheckIfTheBulkTransferWasSkipped() {
    Traces.Builder path = Traces.path();
    path.bulk = Transfer.SKIPPED;

    assertThat(check(path, Name.BANDWIDTH).status()).isEqualTo(Status.OK);
    path.requestUp = Transfer.NONE;
    assertThat(check(path, Name.BANDWIDTH).status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void reportsAnUnreachableMember() {
    Traces.Builder path = Traces.path();
    path.failure = "no port of b can be reached";
    path.port = new PortCheck(2380, 0, "nothing listens there");

    List<PathCheck> checks = judge.judge(path.measured());
    assertThat(checks)
        .extracting(PathCheck::name)
        .containsExactly(Name.NAMES, Name.PORTS, Name.PROBE);
    assertThat(checks.get(1).status()).isEqualTo(Status.CRITICAL);
    assertThat(checks.get(1).reason()).isEqualTo("port 2380: nothing listens there");
  }

  @Test
  void reportsTheClockOffsetWithItsMarginOfError() {
    Traces.Builder path = Traces.path();
    PathCheck clock = check(path, Name.CLOCK);

    // The delays in the two directions differ by 20µs, and half of that appears as clock offset.
    assertThat(clock.reason()).isEqualTo("the other clock is 10µs behind (± 50µs)");
    UdpTrace whole = path.udp;
    path.udp =
        new UdpTrace(
            Traces.INTERVAL,
            whole.sent(),
            whole.taken(),
            whole.answered(),
            whole.got(),
            0,
            0,
            0,
            0,
            0,
            0,
            -91_000_000_000L);
    assertThat(check(path, Name.CLOCK).status()).isEqualTo(Status.WARNING);
    assertThat(check(path, Name.CLOCK).reason()).startsWith("the other clock is 90s behind");
  }

  @Test
  void failsALinkThatCorruptsData() {
    Traces.Builder path = Traces.path();
    path.requestUp = new Transfer(3 << 19, MILLI, true, false);

    PathCheck integrity = check(path, Name.INTEGRITY);
    assertThat(integrity.status()).isEqualTo(Status.CRITICAL);
    assertThat(integrity.reason()).startsWith("a to b: a TCP transfer was corrupted");
  }

  @Test
  void estimatesHowLongASnapshotTransferTakes() {
    Traces.Builder path = Traces.path();
    path.bulk = new Transfer(25_000_000, 2_000_000_000, true, true);

    PathCheck bandwidth = check(path, Name.BANDWIDTH);
    assertThat(bandwidth.status()).isEqualTo(Status.WARNING);
    assertThat(bandwidth.reason())
        .contains("12.5 MB/s out", "a snapshot of 2 GiB takes 2m52s", "8 GiB takes 11m27s");
  }

  @Test
  void doesNotBlameTheLinkForLowBandwidthOnABusyHost() {
    Traces.Builder path = Traces.path();
    path.far = new HostLoad(0, 0.9, 0, 0, 0, 0, 0, 0, MILLI, MILLI / 10);
    path.bulk = new Transfer(130_000_000, 2_000_000_000, true, true);

    assertThat(check(path, Name.BANDWIDTH).status()).isEqualTo(Status.UNKNOWN);
    assertThat(check(path, Name.BANDWIDTH).reason()).contains("65 MB/s out", "short of CPU");
    path.bulk = new Transfer(10_000_000, 2_000_000_000, true, true);
    assertThat(check(path, Name.BANDWIDTH).status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void leavesUnansweredMessagesOutOfTheRoundTripTimeIfTheConnectionBroke() {
    Traces.Builder path = Traces.path();
    path.udp = UdpTrace.NONE;
    path.notesLost = "the other side closed the connection";
    long[] after = new long[300];
    Arrays.fill(after, 0, 100, MILLI / 10);
    path.beats = Traces.stream(30_100 * MILLI, after);

    for (Name name : List.of(Name.LOSS, Name.BURST, Name.CLOCK)) {
      assertThat(check(path, name).status()).isEqualTo(Status.UNKNOWN);
      assertThat(check(path, name).reason())
          .isEqualTo("the results from b were lost: the other side closed the connection");
    }
    PathCheck rtt = check(path, Name.RTT);
    assertThat(rtt.status()).as("100 responses are too few").isEqualTo(Status.UNKNOWN);
    assertThat(rtt.reason()).startsWith("over TCP: p50 100µs, p99 100µs, max 100µs");
    assertThat(check(path, Name.STREAM).status()).isEqualTo(Status.CRITICAL);
    assertThat(PathTimingAdvice.of(List.of(path.measured()), List.of(), ElectionTiming.DEFAULT))
        .extracting(PathTimingAdvice::changes)
        .isEqualTo(false);
  }

  @Test
  void reportsUdpChecksAsUnknownWhenUdpIsBlocked() {
    Traces.Builder path = Traces.path();
    path.udp = Traces.udp(3000, k -> true, k -> true);

    for (Name name : List.of(Name.LOSS, Name.BURST, Name.CLOCK)) {
      assertThat(check(path, name).status()).isEqualTo(Status.UNKNOWN);
      assertThat(check(path, name).reason()).isEqualTo("no UDP packet got a response");
    }
    assertThat(check(path, Name.STREAM).status()).isEqualTo(Status.OK);
    assertThat(check(path, Name.RTT).status()).isEqualTo(Status.OK);
    assertThat(check(path, Name.RTT).reason()).startsWith("over TCP: p50 100µs");
  }
}
