package io.etcdprobe.core.watch.rule.setup;

import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Samples;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsRuleTest {

  private static final ElectionTiming SLOW =
      new ElectionTiming(Duration.ofMillis(500), Duration.ofSeconds(5));

  private final Samples m1 = leader();
  private final Samples m2 = follower("m2");
  private final Samples m3 = follower("m3");

  private List<String> found() {
    Stream.of(m1, m2, m3).forEach(member -> member.healthy(3));
    return new SettingsRule()
        .suspect(Facts.of(Samples.cluster(m1, m2, m3))).stream()
            .map(each -> each.severity().key() + " " + each.member() + ": " + each.text())
            .toList();
  }

  @Test
  void reportsMembersWithSmallerQuota() {
    m3.value(EtcdMetric.QUOTA, 8e9);

    assertThat(found())
        .containsExactly(
            "warning m1: its quota of 2 GB differs from 8 GB on m3",
            "warning m2: its quota of 2 GB differs from 8 GB on m3");
  }

  @Test
  void doesNotCompareAnUnknownQuota() {
    m3.value(EtcdMetric.QUOTA, Double.NaN);

    assertThat(found()).isEmpty();
  }

  @Test
  void namesTheMemberWhoseTimingDiffersFromTheMajority() {
    m1.timing(SLOW);
    m2.timing(SLOW);
    m3.timing(ElectionTiming.DEFAULT);

    assertThat(found())
        .containsExactly(
            "warning m3: its heartbeat interval and election timeout of 100ms/1000ms differ from"
                + " 500ms/5000ms on m1, m2");
  }

  @Test
  void blamesNoMemberWhenNoMajoritySharesTheSameElectionTiming() {
    m1.timing(SLOW);
    m3.timing(ElectionTiming.DEFAULT);

    assertThat(found()).singleElement().asString().startsWith("warning cluster");
  }

  @Test
  void ratesMissingTimingFlagsAsInfoBecauseEnvironmentVariablesMaySetThem() {
    m3.timing(SLOW);

    assertThat(found()).singleElement().asString().startsWith("info cluster");
  }

  @Test
  void ratesDifferentPatchVersionAsInfo() {
    m3.version("3.5.29");

    assertThat(found())
        .containsExactly("info m3: its version 3.5.29 differs from 3.5.30 on m1, m2");
  }

  @Test
  void warnsAboutOlderMinorVersionOnlyWhenNoMemberRestartedForADay() {
    Stream.of(m1, m2, m3).forEach(member -> member.value(EtcdMetric.PROCESS_START, -1e6));
    m1.version("3.6.0");
    m2.version("3.6.0").value(EtcdMetric.PROCESS_START, -86_000);
    assertThat(found()).singleElement().asString().startsWith("info m3");

    m2.value(EtcdMetric.PROCESS_START, -86_400);
    assertThat(found()).singleElement().asString().startsWith("warning m3");
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 9, 11, 600})
  void ratesAnUpgradeTheSameHoweverSoonItFollowsTheStart(int seconds) {
    Stream.of(m1, m2).forEach(member -> member.value(EtcdMetric.PROCESS_START, -100 - seconds));
    m3.version("3.6.0").value(EtcdMetric.PROCESS_START, -100);

    assertThat(found()).hasSize(2).allMatch(finding -> finding.startsWith("info "));
  }
}
