package io.etcdprobe.core.watch.rule.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowWatcherRuleTest {

  private static Samples watched(Samples member, int slow, int pending, int seconds) {
    return member
        .value(EtcdMetric.WATCHERS, 1000)
        .value(EtcdMetric.SLOW_WATCHERS, slow)
        .value(EtcdMetric.PENDING_EVENTS, pending)
        .healthy(seconds);
  }

  private static List<String> texts(Samples member) {
    return Samples.judge(Samples.cluster(member)).stream().map(Suspicion::text).toList();
  }

  @Test
  void reportsSlowWatchersWhenQueueIsFull() {
    assertThat(texts(watched(Samples.leader(), 20, 128, 10)))
        .containsExactly(
            "20 of its 1000 watchers are behind, and 128 events are waiting to be sent");
  }

  @Test
  void reportsSlowWatchersWhenThereAreMoreThanEtcdCanSyncInOneRound() {
    assertThat(texts(watched(Samples.leader(), 513, 0, 10))).hasSize(1);
  }

  @Test
  void ignoresWatchersThatCountAsSlowOnlyBecauseTheyStartAtOldRevisions() {
    assertThat(texts(watched(Samples.leader(), 512, 127, 10))).isEmpty();
  }

  @Test
  void ignoresShortBurstOfSlowWatchers() {
    assertThat(texts(watched(watched(Samples.leader(), 0, 0, 10), 900, 500, 4))).isEmpty();
  }
}
