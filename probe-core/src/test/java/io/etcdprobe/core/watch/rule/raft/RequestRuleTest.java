package io.etcdprobe.core.watch.rule.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HarmedRequests;
import io.etcdprobe.core.watch.judge.Samples;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestRuleTest {

  @ParameterizedTest
  @CsvSource({"1, 900, 2, 0", "1, 1100, 2, 1", "4, 300, 2, 0", "5, 300, 2, 1", "5, 300, 290, 0"})
  void reportsOneVerySlowWriteOrFiveSlowOnesUnlessOurOwnLinkIsAsSlow(
      int writes, long millis, long linkMillis, int findings) {
    Samples member = Samples.leader().healthy(20);
    for (int i = 0; i < writes; i++) {
      member.second(linkMillis * Samples.MS, millis * Samples.MS, Samples.MS, Samples.MS);
    }

    assertThat(new RequestRule().suspect(Facts.of(Samples.cluster(member)))).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "10, false"})
  void doubtsASlowWriteThatOurOwnLinkMayExplain(int quietSeconds, boolean doubted) {
    Samples member = Samples.leader().healthy(20);
    member.second(1100 * Samples.MS, 1100 * Samples.MS, Samples.MS, Samples.MS);
    Facts facts = Facts.of(Samples.cluster(member.healthy(quietSeconds)));

    assertThat(new RequestRule().suspect(facts)).isEmpty();
    assertThat(HarmedRequests.justNow(facts.window().members().getFirst(), facts))
        .isEqualTo(doubted);
  }
}
