package io.etcdprobe.core.watch.rule.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplyBacklogRuleTest {

  private static List<Severity> severities(int... backlogs) {
    Samples member = Samples.leader().healthy(15);
    double applied = 10_000;
    for (int backlog : backlogs) {
      applied += 100;
      member
          .value(EtcdMetric.PROPOSALS_APPLIED, applied)
          .value(EtcdMetric.PROPOSALS_COMMITTED, applied + backlog)
          .healthy(1);
    }
    return new ApplyBacklogRule()
        .suspect(Facts.of(Samples.cluster(member))).stream().map(Suspicion::severity).toList();
  }

  @Test
  void warnsAtHalfOfTheBacklogLimitAndIsCriticalAboveTheLimit() {
    assertThat(severities(2499, 2499, 2499)).isEmpty();
    assertThat(severities(2500, 2500, 2500)).containsExactly(Severity.WARNING);
    assertThat(severities(5000, 5000, 5000)).containsExactly(Severity.WARNING);
    assertThat(severities(5001, 5001, 5001)).containsExactly(Severity.CRITICAL);
  }

  @Test
  void ignoresBacklogThatAppearsInOnlyOneResponse() {
    assertThat(severities(0, 0, 9000)).isEmpty();
  }
}
