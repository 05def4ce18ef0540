package io.etcdprobe.core.watch.fact;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.watch.history.PolledPeriods;
import io.etcdprobe.core.watch.judge.Samples;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestWaitTest {

  private static Facts facts(Samples follower) {
    return Facts.of(Samples.cluster(follower, Samples.leader().healthy(follower.seconds())));
  }

  private static List<MemberPeriod.State> states(List<MemberPeriod> periods) {
    return periods.stream()
        .filter(each -> each.is(MemberPeriod.State.SLOW, MemberPeriod.State.FAILING))
        .map(MemberPeriod::state)
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"6, 0, SLOW", "7, 0, FAILING", "12, 0, FAILING", "2, 3, SLOW", "2, 6, FAILING"})
  void failsARequestOnlyIfItHasNoResponseWithinTheTimeoutOfEtcd(
      int hanging, int healthy, MemberPeriod.State state) {
    Samples follower = Samples.follower("m2").healthy(20).hanging(hanging).healthy(healthy);

    assertThat(states(PolledPeriods.of(facts(follower)))).containsExactly(state);
  }

  @ParameterizedTest
  @CsvSource({"2300, SLOW", "4900, SLOW", "5500, FAILING"})
  void failsALateWriteOnlyForALeaseRenewalThatGivesUpSooner(
      long millis, MemberPeriod.State renewal) {
    Facts facts = facts(Samples.follower("m2").healthy(20).second(MS, millis * MS, MS, MS));

    assertThat(states(PolledPeriods.of(facts))).containsExactly(MemberPeriod.State.SLOW);
    assertThat(states(PolledPeriods.of(facts, ClientDeadlines.RENEWAL_NANOS)))
        .containsExactly(renewal);
  }

  @ParameterizedTest
  @CsvSource({"2, false, WARNING", "3, false, CRITICAL", "4, true, WARNING", "5, true, CRITICAL"})
  void ratesTheWaitAtASlowMemberAsCriticalLaterThanAtOneThatHangs(
      int seconds, boolean applies, Severity severity) {
    Samples follower = Samples.follower("m2").healthy(20);
    for (int i = 0; i < seconds; i++) {
      follower.committed(applies ? 1000 + i : 1000).second(MS, MS, MS, MS);
    }
    Facts facts = facts(follower.writeWaiting(seconds * SECOND));

    assertThat(RequestWait.severity(facts.members().getFirst(), facts.window().nowNanos()))
        .isEqualTo(severity);
  }
}
