package io.etcdprobe.core.common.timing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientDeadlinesTest {

  @ParameterizedTest
  @CsvSource({
    "899, 3, or all writes if it is the leader",
    "900, 3, can trigger an election",
    "900, 1, use this member by that long.",
    "6999, 3, fail after 7s",
    "7000, 3, time out",
    "8000, 3, time out",
    "8001, 3, lose their leases"
  })
  void describesTheWorstEffectOfAStall(long millis, int members, String effect) {
    assertThat(ClientDeadlines.stallImpact(millis * 1_000_000, ElectionTiming.DEFAULT, members))
        .contains(effect);
  }
}
