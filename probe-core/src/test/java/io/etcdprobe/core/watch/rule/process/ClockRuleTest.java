package io.etcdprobe.core.watch.rule.process;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.testing.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockRuleTest {

  @ParameterizedTest
  @CsvSource({
    "0, NONE",
    "900, NONE",
    "-900, NONE",
    "3200, INFO",
    "-3200, INFO",
    "45000, WARNING",
    "-45000, WARNING"
  })
  void reportsMemberWithClockSkew(long aheadMillis, String severity) {
    List<Suspicion> found =
        Samples.judge(
            cluster(
                leader().healthy(20),
                follower("m2").healthy(20),
                follower("m3").ahead(aheadMillis * MS).healthy(20)));

    if (severity.equals("NONE")) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found)
          .singleElement()
          .satisfies(one -> assertThat(one.member()).isEqualTo("m3"))
          .satisfies(one -> assertThat(one.cause()).isEqualTo(Cause.CLOCK))
          .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.valueOf(severity)));
    }
  }

  @Test
  void detectsClockSkewOfRarelyPolledMember() {
    assertThat(
            Samples.judge(
                cluster(
                    leader().healthy(50).polledEvery(4),
                    follower("m2").healthy(50).polledEvery(8),
                    follower("m3").ahead(45 * SECOND).healthy(50).polledEvery(8))))
        .singleElement()
        .satisfies(one -> assertThat(one.member()).isEqualTo("m3"))
        .satisfies(one -> assertThat(one.cause()).isEqualTo(Cause.CLOCK));
  }

  @Test
  void blamesNoMemberWhenClockOfTheProbeIsWrong() {
    assertThat(
            Samples.judge(
                cluster(
                    leader().ahead(-100 * SECOND).healthy(20),
                    follower("m2").ahead(-100 * SECOND).healthy(20),
                    follower("m3").ahead(-100 * SECOND).healthy(20))))
        .isEmpty();
  }

  @Test
  void doesNotReportSkewOfClockThatWasCorrected() {
    assertThat(
            Samples.judge(
                cluster(
                    leader().healthy(20),
                    follower("m2").healthy(20),
                    follower("m3").ahead(20 * SECOND).healthy(10).ahead(0).healthy(10))))
        .isEmpty();
  }

  @Test
  void advisesCheckingTimeSyncWhenClockOfTheProbeJumps() {
    assertThat(
            Samples.judge(
                Samples.clockStep(
                    cluster(
                        leader().healthy(20),
                        follower("m2").healthy(20),
                        follower("m3").healthy(20)),
                    -2 * SECOND)))
        .singleElement()
        .satisfies(one -> {
          assertThat(one.text()).isEqualTo("the clock of etcd-probe's machine jumped back by 2s");
          assertThat(Steps.flat(one.advice()))
              .isEqualTo(
                  "Unless a time service has just corrected that clock, turn one on:"
                      + " `sudo timedatectl set-ntp true`");
        });
  }
}
