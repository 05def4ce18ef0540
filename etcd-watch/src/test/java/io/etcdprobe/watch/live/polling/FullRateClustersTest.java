package io.etcdprobe.watch.live.polling;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FullRateClustersTest {

  private static final long SECOND = 1_000_000_000L;

  private final FullRateClusters attention = new FullRateClusters(2, 30 * SECOND);

  @Test
  void limitsFullRateClustersAndReusesExpiredSlots() {
    assertThat(attention.turnsTo("a", true, 0)).isTrue();
    assertThat(attention.turnsTo("b", true, 0)).isTrue();
    assertThat(attention.turnsTo("c", true, SECOND)).isFalse();

    assertThat(attention.turnsTo("a", true, 20 * SECOND)).isTrue();
    assertThat(attention.turnsTo("c", true, 31 * SECOND)).as("b needed it 31s ago").isTrue();
    assertThat(attention.turnsTo("b", true, 32 * SECOND)).isFalse();
  }

  @Test
  void revokesLongHeldSlotOnlyIfAnotherClusterWaits() {
    attention.turnsTo("a", true, 0);
    attention.turnsTo("b", true, 0);
    for (long second = 10; second <= 300; second += 10) {
      assertThat(attention.turnsTo("a", true, second * SECOND)).isTrue();
      assertThat(attention.turnsTo("b", true, second * SECOND)).isTrue();
    }

    assertThat(attention.turnsTo("c", true, 301 * SECOND)).isFalse();
    assertThat(attention.turnsTo("a", true, 302 * SECOND)).as("gives way").isFalse();
    assertThat(attention.turnsTo("c", true, 303 * SECOND)).isTrue();
    assertThat(attention.turnsTo("b", true, 304 * SECOND)).as("nobody waits any more").isTrue();
  }

  /**
   * The cluster that gives up its slot asks again every second, but the waiting cluster asks only once per round.
   */
  @Test
  void reservesFreedSlotForWaitingCluster() {
    attention.turnsTo("a", true, 0);
    attention.turnsTo("b", true, 0);
    for (long second = 1; second <= 121; second++) {
      attention.turnsTo("a", true, second * SECOND);
      attention.turnsTo("b", true, second * SECOND);
    }
    attention.turnsTo("c", true, 122 * SECOND);
    assertThat(attention.turnsTo("a", true, 123 * SECOND)).isFalse();
    for (long second = 124; second < 137; second++) {
      assertThat(attention.turnsTo("a", true, second * SECOND)).isFalse();
      assertThat(attention.turnsTo("b", true, second * SECOND)).isTrue();
    }

    assertThat(attention.turnsTo("c", true, 137 * SECOND)).isTrue();
  }

  @Test
  void movesSlotFromSlowClusterToFailingCluster() {
    attention.turnsTo("a", true, 0);
    attention.turnsTo("b", false, SECOND);

    assertThat(attention.turnsTo("c", false, 2 * SECOND)).isFalse();
    assertThat(attention.turnsTo("c", true, 2 * SECOND)).isTrue();
    assertThat(attention.turnsTo("b", false, 3 * SECOND)).isFalse();
    assertThat(attention.turnsTo("b", true, 3 * SECOND)).as("both others fail").isFalse();

    attention.turnsTo("a", false, 25 * SECOND);
    assertThat(attention.turnsTo("b", true, 31 * SECOND)).as("a failed 31s ago").isTrue();
  }

  @Test
  void releasesSlotOfClusterThatIsNoLongerWatched() {
    attention.turnsTo("a", true, 0);
    attention.turnsTo("b", true, 0);
    attention.leave("a");

    assertThat(attention.turnsTo("c", true, 1)).isTrue();
  }
}
