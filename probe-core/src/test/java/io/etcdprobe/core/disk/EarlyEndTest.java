package io.etcdprobe.core.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class EarlyEndTest {

  private static final long MILLI = 1_000_000;
  private static final long MINUTE = 60_000 * MILLI;
  private static final DiskBounds BOUNDS = DiskBounds.defaults(ElectionTiming.DEFAULT);

  private final EarlyEnd end = new EarlyEnd(BOUNDS, true);

  private void durable(int number, long nanos) {
    for (int i = 0; i < number; i++) {
      end.durable(nanos);
    }
  }

  private void commits(int number, long nanos) {
    for (int i = 0; i < number; i++) {
      end.commit(nanos);
    }
  }

  @Test
  void doesNotStopWithoutSamples() {
    assertThat(end.canStop(0, MINUTE)).isFalse();
    assertThat(new EarlyEnd(BOUNDS, false).canStop(0, MINUTE)).isFalse();
  }

  @Test
  void stopsTheRunAfterAFewWritesWithLatenciesFarAboveTheHardLimit() {
    durable(3, 200 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isTrue();
  }

  @Test
  void passesADiskOnlyAfter40FastCommits() {
    durable(2_000, MILLI);
    commits(39, 3 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isFalse();
    commits(1, 3 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isTrue();
  }

  @Test
  void goesOnAfterASlowCommitUntilItIsOnlyOneIn200() {
    durable(2_000, MILLI);
    commits(1, 30 * MILLI);
    commits(198, 3 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isFalse();
    commits(1, 3 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isTrue();
    assertThat(end.hasPercentiles()).isFalse();
    commits(200, 3 * MILLI);
    assertThat(end.hasPercentiles()).isTrue();
  }

  @Test
  void failsADiskWhoseCommitsAloneAreSlow() {
    durable(2_000, MILLI);
    commits(40, 30 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isTrue();
    assertThat(end.certain()).containsEntry(Bound.BACKEND_COMMIT_P99, Status.WARNING);
  }

  @Test
  void computesTheShortestRunInWhichADiskCanPass() {
    assertThat(EarlyEnd.samplesNanos(150, true)).isBetween(42_000 * MILLI, 43_000 * MILLI);
    assertThat(EarlyEnd.samplesNanos(2, true)).isEqualTo(191_000 * MILLI);
    assertThat(EarlyEnd.samplesNanos(0, false)).isZero();
    durable(2_000, MILLI);
    commits(EarlyEnd.MIN_COMMITS - 1, MILLI);
    assertThat(end.canStop(0, MINUTE)).isFalse();
    commits(1, MILLI);
    assertThat(end.canStop(0, MINUTE)).isTrue();
  }

  @Test
  void doesNotWaitForCommitsWhenTheWritePatternHasNoCommits() {
    EarlyEnd without = new EarlyEnd(BOUNDS, false);
    for (int i = 0; i < 382; i++) {
      without.durable(MILLI);
    }
    assertThat(without.canStop(0, MINUTE)).isTrue();
  }

  /** With 2 slow commits out of 150, it is still unclear whether the p99 is within the limit. */
  @Test
  void reportsThatMoreSamplesMayLetTheDiskPass() {
    durable(2_000, MILLI);
    commits(148, 3 * MILLI);
    commits(2, 30 * MILLI);

    assertThat(end.canStop(0, MINUTE)).isFalse();
    assertThat(end.mayPass(0)).isTrue();
    assertThat(end.mayPass(150 * MILLI)).isFalse();
  }

  @Test
  void reportsThatADiskWithManySlowSyncsCannotPass() {
    commits(30, 3 * MILLI);
    for (int i = 0; i < 200; i++) {
      durable(9, MILLI);
      durable(1, 20 * MILLI);
    }

    assertThat(end.canStop(0, MINUTE)).isFalse();
    assertThat(end.mayPass(0)).isFalse();
  }

  /**
   * A latency of 20ms is above the 10ms soft limit, but it takes many samples to show that the p99
   * is below the 50ms hard limit.
   */
  @Test
  void stopsWithAWarningOnceTheP99IsKnownToBeBelowTheHardLimit() {
    commits(400, MILLI);
    durable(300, 20 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isFalse();
    durable(100, 20 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isTrue();
  }

  @Test
  void stopsAtTheFirstStallThatCanTriggerAnElection() {
    durable(10, MILLI);
    assertThat(end.canStop((long) BOUNDS.stall().hard() - 1, MILLI)).isFalse();
    assertThat(end.canStop((long) BOUNDS.stall().hard(), MILLI)).isTrue();
  }

  @Test
  void countsSlowWritesThatComeInGroupsAsFewerIndependentSamples() {
    SplittableRandom random = new SplittableRandom(3);
    EarlyEnd apart = new EarlyEnd(BOUNDS, false);
    EarlyEnd together = new EarlyEnd(BOUNDS, false);
    for (int i = 0; i < 6_400; i++) {
      long single = random.nextInt(64) == 0 ? 20 * MILLI : MILLI;
      long burst = i / 64 % 64 == 7 ? 20 * MILLI : MILLI;
      apart.durable(single);
      together.durable(burst);
    }
    assertThat(apart.fsyncAlike()).isLessThan(3);
    assertThat(together.fsyncAlike()).isGreaterThan(20);
  }

  /**
   * Slow writes come in groups, so the first few seconds of a run say little about the following
   * seconds.
   */
  @Test
  void doesNotStopARunEarlyBeforeTheMinimumDuration() {
    durable(100, 200 * MILLI);
    assertThat(end.canStop(0, EarlyEnd.MIN_NANOS_TO_FAIL - 1)).isFalse();
    assertThat(end.canStop(0, EarlyEnd.MIN_NANOS_TO_FAIL)).isTrue();

    EarlyEnd quick = new EarlyEnd(BOUNDS, false);
    for (int i = 0; i < 10_000; i++) {
      quick.durable(MILLI);
    }
    assertThat(quick.canStop(0, EarlyEnd.MIN_NANOS_TO_PASS - 1)).isFalse();
    assertThat(quick.canStop(0, EarlyEnd.MIN_NANOS_TO_PASS)).isTrue();
  }

  @Test
  void doesNotPassADiskThatSlowsDownAfterAFastStart() {
    durable(3_000, MILLI);
    assertThat(end.canStop(0, MINUTE)).isFalse();
    durable(1_000, 30 * MILLI);
    commits(EarlyEnd.MIN_SAMPLES, 3 * MILLI);

    end.canStop(0, MINUTE);
    assertThat(end.certain()).doesNotContainEntry(Bound.WAL_FSYNC_P99, Status.OK);
  }

  /**
   * The statistical tests for the p99 are designed to be repeated after every sample, so the result
   * at the decision to stop is valid. A sample that arrives later does not change that result.
   */
  @Test
  void keepsAnOkStatusWhenASlowCommitArrivesAfterTheDecisionToStop() {
    durable(2_000, MILLI);
    commits(EarlyEnd.MIN_SAMPLES, 3 * MILLI);
    assertThat(end.canStop(0, MINUTE)).isTrue();
    commits(1, 30 * MILLI);

    assertThat(end.certain())
        .containsEntry(Bound.BACKEND_COMMIT_P99, Status.OK)
        .containsEntry(Bound.WAL_FSYNC_P99, Status.OK);
  }

  /**
   * At 150 writes per second, a disk stays below its IOPS cap and is as fast as a disk without a
   * cap. Its latencies therefore say nothing about its maximum write rate.
   */
  @Test
  void givesNoWriteRateVerdictWhenWritesAreRateLimited() {
    durable(2_000, MILLI / 2);
    commits(EarlyEnd.MIN_SAMPLES, 3 * MILLI);

    assertThat(end.canStop(0, MINUTE)).isTrue();
    assertThat(end.certain()).doesNotContainKey(Bound.SEQUENTIAL_IOPS);
  }

  @Test
  void doesNotStopBackToBackWritesUntilTheirRateIsKnown() {
    WriteCounter writes = new WriteCounter();
    EarlyEnd fast = new EarlyEnd(BOUNDS, false, writes);
    for (int i = 1; i <= 1_000; i++) {
      fast.durable(MILLI);
    }
    assertThat(fast.canStop(0, 6_000 * MILLI)).isFalse();
    for (int i = 1; i < 6_000; i++) {
      writes.add(i * MILLI, MILLI);
    }
    assertThat(fast.canStop(0, 6_000 * MILLI)).isTrue();
    assertThat(fast.certain()).containsEntry(Bound.SEQUENTIAL_IOPS, Status.OK);
  }

  @Test
  void givesUpBesideBusyCpusOnlyAfterTheShortestRun() {
    assertThat(EarlyEnd.isTooBusy(EarlyEnd.MIN_NANOS_TO_PASS, 0.2)).isTrue();
    assertThat(EarlyEnd.isTooBusy(EarlyEnd.MIN_NANOS_TO_PASS, 0.01)).isFalse();
    assertThat(EarlyEnd.isTooBusy(EarlyEnd.MIN_NANOS_TO_FAIL, 0.2)).isFalse();
  }
}
