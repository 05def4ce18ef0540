package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.judge.Samples.Stop;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PauseTallyTest {

  private static final Stop[] NONE = {};
  private static final Stop[] ONE = {Stop.at(2, 1.5)};

  /** Watches three members for a minute, in which the given stops happen three times. */
  private static Map<String, PauseCount> count(Stop[] ofFollower, Stop[] ofOthers) {
    Random random = new Random(1);
    Samples leader = Samples.leader();
    Samples follower = Samples.follower("m2");
    Samples third = Samples.follower("m3");
    PauseTally tally = new PauseTally();
    for (int step = 0; step < 12; step++) {
      boolean stops = step == 4 || step == 5 || step == 8;
      tally.add(
          Samples.cluster(
              leader.asked(5, random, stops ? ofOthers : NONE),
              follower.asked(5, random, stops ? ofFollower : NONE),
              third.asked(5, random, stops ? ofOthers : NONE)));
    }
    return tally.totals();
  }

  @Test
  void countsEachPauseOfAFollowerOnce() {
    Map<String, PauseCount> pauses = count(ONE, NONE);

    assertThat(pauses).containsOnlyKeys("m2");
    assertThat(pauses.get("m2").count()).isEqualTo(3);
    assertThat(pauses.get("m2").meanNanos()).isBetween(1200 * Samples.MS, 1800 * Samples.MS);
  }

  @Test
  void countsNothingIfAllMembersAreSilentTogether() {
    assertThat(count(ONE, ONE)).isEmpty();
  }
}
