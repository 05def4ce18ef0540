package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.judge;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import org.junit.jupiter.api.Test;

/** Tests the quota check without metrics. Since etcd 3.6, the status includes the quota. */
class SpaceByStatusTest {

  @Test
  void warnsAboutQuotaUsingTheValueFromTheStatusResponse() {
    assertThat(
            judge(
                cluster(
                    leader().healthy(20).unmeasured(90_000_000, 100_000_000L),
                    follower("m2").value(EtcdMetric.QUOTA, 1e8).healthy(20))))
        .singleElement()
        .satisfies(one -> {
          assertThat(one.cause()).isEqualTo(Cause.QUOTA);
          assertThat(one.severity()).isEqualTo(Severity.WARNING);
          assertThat(one.evidence())
              .allSatisfy(each -> assertThat(each.source()).isEqualTo("Maintenance.Status"));
        });
  }

  @Test
  void doesNotWarnAboutDatabaseSizeWhenStatusResponseHasNoQuota() {
    assertThat(
            judge(
                cluster(
                    leader().healthy(20).unmeasured(90_000_000_000L, null),
                    follower("m2").healthy(20))))
        .isEmpty();
  }
}
