package io.etcdprobe.core.watch.rule.process;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks when late responses are reported. The report requires responses from another member in the
 * same period, for comparison.
 */
class ResponseRuleTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void reportsNothingIfOtherMembersHaveTooFewResponsesToCompare(int secondsOfOthers) {
    assertThat(
            blamed(
                late(),
                follower("m2").unwatched(12 - secondsOfOthers).healthy(secondsOfOthers),
                follower("m3").unwatched(12)))
        .isEmpty();
  }

  @Test
  void doesNotCallAMemberLateWhileTheProbeIsThrottled() {
    long ms = Samples.MS;
    Samples late = Samples.follower("m2").healthy(5);
    for (int i = 0; i < 20; i++) {
      late.second(80 * ms, 2 * ms, 2 * ms, ms);
    }
    ClusterWindow cluster =
        Samples.cluster(Samples.leader().healthy(25), late, Samples.follower("m3").healthy(25));

    assertThat(Samples.judge(Samples.throttled(cluster, 60)))
        .anyMatch(each -> each.text().contains("even requests that need no disk"));
    assertThat(Samples.judge(Samples.throttled(cluster, 90))).isEmpty();
  }

  @Test
  void blamesMemberThatIsSlowerThanTheOnlyOtherRespondingMember() {
    assertThat(
            blamed(
                late(),
                follower("m2").healthy(12),
                follower("m3").silent(ReadError.Kind.REFUSED, 12)))
        .containsExactly("m1");
  }

  /** Returns a leader with 12 responses. The last 10 were late. */
  private static Samples late() {
    Samples member = leader().healthy(2);
    for (int i = 0; i < 10; i++) {
      member.second(300 * MS, 300 * MS, 300 * MS, 300 * MS);
    }
    return member;
  }

  private static List<String> blamed(Samples... members) {
    return new ResponseRule()
        .suspect(Facts.of(cluster(members))).stream().map(Suspicion::member).toList();
  }
}
