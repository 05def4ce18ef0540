package io.etcdprobe.watch.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PollScheduleTest {

  private static final long SECOND = 1_000_000_000;

  private final PollSchedule schedule = new PollSchedule();

  @Test
  void pollsOnceAMinuteWhileAllIsQuiet() {
    assertThat(schedule.waitNanos(0)).isZero();
    assertThat(secondsAfterPollAt(0)).isEqualTo(60);
  }

  @Test
  void pollsEverySecondAtTheOnsetOfTroubleAndThenEveryTwo() {
    schedule.start(0);
    schedule.ownTrouble(true, 30 * SECOND);

    assertThat(schedule.waitNanos(30 * SECOND)).isNegative();
    assertThat(secondsAfterPollAt(44)).isEqualTo(1);
    assertThat(secondsAfterPollAt(45)).isEqualTo(2);
    schedule.ownTrouble(false, 46 * SECOND);
    assertThat(secondsAfterPollAt(47)).isEqualTo(60);
  }

  @Test
  void pollsEveryTwoSecondsIfThePeerCannotAnnounceItsNews() {
    schedule.serving(false);

    assertThat(secondsAfterPollAt(0)).isEqualTo(2);
  }

  @Test
  void followsNewsAtMostOncePerSecond() {
    schedule.start(0);
    schedule.announce();

    assertThat(schedule.waitNanos(0)).isEqualTo(SECOND);
    assertThat(secondsAfterPollAt(1)).isEqualTo(60);
  }

  @Test
  void backsOffAfterThreeFailuresAndForgetsThePeersTrouble() {
    assertThat(schedule.peerTrouble(true, 0)).isTrue();
    assertThat(schedule.peerTrouble(true, SECOND)).isFalse();

    assertThat(schedule.failed()).isFalse();
    assertThat(secondsAfterPollAt(2)).isEqualTo(2);
    assertThat(schedule.failed()).isFalse();
    assertThat(schedule.failed()).isTrue();
    for (long seconds : List.of(4L, 8L, 16L, 32L, 60L, 60L)) {
      assertThat(secondsAfterPollAt(6)).isEqualTo(seconds);
      assertThat(schedule.failed()).isTrue();
    }
  }

  @Test
  void aProblemWithTheSetupIsNoTrouble() {
    Instant now = Instant.EPOCH;

    assertThat(PollSchedule.inTrouble(FakeSidecar.view(now))).isFalse();
    assertThat(PollSchedule.inTrouble(FakeSidecar.view(now, Cause.CERTIFICATE_EXPIRY))).isFalse();
    assertThat(PollSchedule.inTrouble(FakeSidecar.view(now, Cause.DISK_SLOW))).isTrue();
  }

  @Test
  void asksThePeerHostsFirstAndNeverOurOwnMachine() {
    MemberInfo remote =
        new MemberInfo(
            "a2",
            "m2",
            List.of("http://localhost:2379", "https://[fd00::2]:2379", "unix://socket"),
            List.of("https://10.0.0.2:2380"),
            false);

    assertThat(addresses(remote, false)).containsExactly("10.0.0.2:9579", "[fd00::2]:9579");
    assertThat(addresses(remote, true)).isEmpty();
    assertThat(addresses(FakeSidecar.M2, true)).containsExactly("127.0.0.2:9579");
    assertThat(addresses(FakeSidecar.M1, true)).isEmpty();
  }

  private static List<String> addresses(MemberInfo member, boolean loopback) {
    return new Route(Credentials.offline(), false, 9579, loopback)
        .addresses(member, List.of("127.0.0.1")).stream().map(ClientUrl::authority).toList();
  }

  private long secondsAfterPollAt(long second) {
    schedule.start(second * SECOND);
    return schedule.waitNanos(second * SECOND) / SECOND;
  }
}
