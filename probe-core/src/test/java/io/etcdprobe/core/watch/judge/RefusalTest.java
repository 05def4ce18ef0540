package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.judge;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a member that denies the probe's requests. Such a member must count as up, and must not be
 * reported as unhealthy.
 */
class RefusalTest {

  @ParameterizedTest
  @EnumSource(
      value = ReadError.Kind.class,
      names = {"FORBIDDEN", "UNAUTHENTICATED"})
  void doesNotTreatDeniedRequestsAsAProblem(ReadError.Kind refusal) {
    assertThat(
            judge(
                cluster(
                    leader().healthy(20).refusing(refusal, 20),
                    follower("m2").healthy(20).refusing(refusal, 20),
                    follower("m3").healthy(20).refusing(refusal, 20))))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(
      value = ReadError.Kind.class,
      names = {"FORBIDDEN", "UNAUTHENTICATED"})
  void countsMemberThatDeniesRequestsAsAvailable(ReadError.Kind refusal) {
    Samples down = follower("m3").healthy(20).silent(ReadError.Kind.REFUSED, 10);
    Samples refuses = follower("m2").healthy(20).refusingAll(refusal, 10);
    Samples more = follower("m4").healthy(30);

    assertThat(judge(cluster(leader().healthy(30), refuses, down, more)))
        .filteredOn(suspicion -> suspicion.cause() == Cause.MEMBER_DOWN)
        .singleElement()
        .satisfies(suspicion -> {
          assertThat(suspicion.text()).contains("3 of 4 members are available");
          assertThat(suspicion.severity()).isEqualTo(Severity.CRITICAL);
        });
  }
}
