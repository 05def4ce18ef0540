package io.etcdprobe.watch.live.polling;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.watch.live.timer.ScriptedClock;
import org.junit.jupiter.api.Test;

class PollingPolicyTest {

  private static final long MILLI = 1_000_000;
  private static final PollingPolicy MANY = new PollingPolicy(new PollingRounds(0, 15_000 * MILLI));

  private final SchedulingDelay ownDelay = new SchedulingDelay(new ScriptedClock());

  /**
   * Returns whether a response with the given latency counts as late. It assumes that the fastest
   * response took 2ms and that the heartbeat interval is 100ms.
   */
  private boolean late(PollingPolicy policy, long millis) {
    ReadResult<Long> answer = ReadResult.answered(0, millis * MILLI, 1L);
    return policy.late(answer, 2 * MILLI, 100 * MILLI, ownDelay);
  }

  @Test
  void usesHigherLatencyThresholdWhenWatchingManyClusters() {
    assertThat(late(PollingPolicy.ALONE, 21)).isFalse();
    assertThat(late(PollingPolicy.ALONE, 22)).isTrue();
    assertThat(late(MANY, 101)).isFalse();
    assertThat(late(MANY, 102)).isTrue();
  }

  @Test
  void doesNotCountAPauseOfThisProcessAsMemberLatency() {
    ownDelay.woke(0, 150 * MILLI);

    assertThat(late(MANY, 251)).isFalse();
    assertThat(late(MANY, 252)).isTrue();
  }

  @Test
  void skipsUnresponsiveMemberOnlyIfManyClustersAreWatchedAndNothingIsUnusual() {
    assertThat(PollingPolicy.ALONE.pollsSilentMember(true)).isTrue();
    assertThat(MANY.pollsSilentMember(true)).isFalse();
    assertThat(MANY.pollsSilentMember(false)).isTrue();
  }

  @Test
  void withManyClustersSendsReadEverySecondOnlyToMembersThatRespond() {
    assertThat(MANY.pollsEachSecond(ReadResult.answered(0, 1, 1L))).isTrue();
    assertThat(MANY.pollsEachSecond(failed(ReadError.Kind.FORBIDDEN))).isTrue();
    assertThat(MANY.pollsEachSecond(failed(ReadError.Kind.TIMEOUT))).isFalse();
    assertThat(MANY.pollsEachSecond(null)).as("not polled yet").isFalse();
    assertThat(PollingPolicy.ALONE.pollsEachSecond(ReadResult.answered(0, 1, 1L))).isFalse();
  }

  private static ReadResult<Long> failed(ReadError.Kind kind) {
    return ReadResult.failed(0, 1, new ReadError(kind, "why"));
  }
}
