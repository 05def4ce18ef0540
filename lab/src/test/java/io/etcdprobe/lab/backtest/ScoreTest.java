package io.etcdprobe.lab.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.backtest.RecordedRun.Harm;
import io.etcdprobe.lab.cluster.ClientLoad.Sent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScoreTest {

  private static final long MS = 1_000_000;

  @ParameterizedTest
  @CsvSource({
    "0, 9, 1, 2, true",
    "1, 1, 2, 9, false",
    "1, 1, 3, 1, true",
    "0, 1, 0, 2.1, true",
    "0, 0, 0, 0.4, false"
  })
  void callsAChoiceWrongIfAnotherMemberDidTwiceTheHarm(
      int elections, double lost, int otherElections, double otherLost, boolean wrong) {
    Map<String, Harm> harms =
        Map.of("m1", new Harm(elections, lost), "m2", new Harm(otherElections, otherLost));

    assertThat(Score.isWrong(harms, "m1")).isEqualTo(wrong);
  }

  @Test
  void countsOverlappingWaitsOnce() {
    List<Sent> requests =
        List.of(
            new Sent(0, 50 * MS, false, false),
            new Sent(200 * MS, 600 * MS, false, false),
            new Sent(400 * MS, 400 * MS, false, false));

    assertThat(Referee.lostSeconds(requests)).isEqualTo(0.5);
  }
}
