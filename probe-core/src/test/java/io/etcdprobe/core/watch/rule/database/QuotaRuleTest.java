package io.etcdprobe.core.watch.rule.database;

import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that alarms are detected in every kind of response that can show them. While NOSPACE is
 * raised, the cluster rejects writes.
 */
class QuotaRuleTest {

  private static final String IN_STATUS = "memberID:10276657743932975437 alarm:NOSPACE ";

  private static List<Suspicion> alarms(ClusterWindow cluster) {
    return Samples.judge(cluster).stream().filter(each -> each.cause() == Cause.ALARM).toList();
  }

  /**
   * In some etcd releases, only the root user may list alarms, but other users may still read the
   * status.
   */
  @Test
  void detectsAlarmThatOnlyTheStatusShows() {
    ClusterWindow cluster =
        cluster(leader().healthy(20), follower("m2").error(IN_STATUS).healthy(20));

    assertThat(alarms(cluster))
        .extracting(Suspicion::member, Suspicion::severity)
        .containsExactly(tuple(Finding.CLUSTER, Severity.CRITICAL));
  }

  @Test
  void ignoresAlarmInOldStatusIfALaterWriteSucceeded() {
    ClusterWindow disarmed =
        cluster(leader().healthy(22), follower("m2").error(IN_STATUS).healthy(20).unwatched(2));

    assertThat(alarms(disarmed)).isEmpty();
  }

  @Test
  void detectsAlarmFromRejectedWrite() {
    Samples full = leader().healthy(20).failing(ReadError.Kind.NO_SPACE);

    assertThat(alarms(cluster(full, follower("m2").healthy(21))))
        .singleElement()
        .satisfies(alarm -> {
          assertThat(alarm.member()).isEqualTo(Finding.CLUSTER);
          assertThat(alarm.text()).startsWith("the NOSPACE alarm is raised");
          assertThat(alarm.evidence().getFirst().source()).isEqualTo("KV.Txn");
        });
  }

  @Test
  void detectsAlarmsOfUnwatchedAndRemovedMembers() {
    List<Alarm> raised = List.of(new Alarm("a3", "NOSPACE"), new Alarm("a4", "CORRUPT"));
    MemberInfo unwatched = new MemberInfo("a3", "m3", List.of(), List.of(), false);
    ClusterWindow cluster =
        Samples.withMembership(
            cluster(raised, List.of(), leader().healthy(20), follower("m2").healthy(20)),
            new Membership(3, 0, true, List.of(unwatched), List.of()));

    assertThat(alarms(cluster))
        .extracting(Suspicion::member, suspicion -> suspicion.text().split(" ", -1)[1])
        .containsExactly(tuple("m3", "NOSPACE"), tuple(Finding.CLUSTER, "CORRUPT"));
  }

  @Test
  void warnsWhenOneWriteCanExhaustASmallQuota() {
    Samples member =
        Samples.leader()
            .value(EtcdMetric.QUOTA, 4e6)
            .value(EtcdMetric.DB_SIZE, 2.6e6)
            .value(EtcdMetric.DB_IN_USE, 1e6)
            .healthy(5);

    assertThat(new QuotaRule().suspect(Facts.of(Samples.cluster(member))))
        .singleElement()
        .extracting(Suspicion::text)
        .asString()
        .endsWith("one write of 1.4 MB would fill it");
  }
}
