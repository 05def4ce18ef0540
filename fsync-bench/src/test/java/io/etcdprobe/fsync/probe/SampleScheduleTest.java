package io.etcdprobe.fsync.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class SampleScheduleTest {

  private static final long SECOND = 1_000_000_000;
  private static final long LONGEST = 32 * SECOND;

  private static SampleSchedule pace(long origin, double jitter, long seed) {
    return new SampleSchedule(origin, SECOND, jitter, LONGEST, new SplittableRandom(seed));
  }

  @Test
  void samplesEverySlotOnceWhileDiskIsHealthy() {
    SampleSchedule pace = pace(0, 0, 1);
    for (int slot = 0; slot < 100; slot++) {
      assertThat(pace.due()).isEqualTo(slot * SECOND);
      pace.begin();
      pace.completed(pace.due() + SECOND / 100);
    }
    assertThat(pace.skipped(99 * SECOND)).isZero();
    assertThat(pace.backingOff()).isFalse();
  }

  @Test
  void doublesIntervalUpToMaximumAndHalvesItOnRecovery() {
    SampleSchedule pace = pace(0, 0, 1);
    for (long expected : new long[] {2, 4, 8, 16, 32, 32, 32}) {
      bad(pace, SECOND / 5);
      assertThat(pace.intervalNanos()).isEqualTo(expected * SECOND);
    }
    for (long expected : new long[] {32, 32, 16, 16, 16, 8, 8, 8, 4, 4, 4, 2, 2, 2, 1, 1, 1}) {
      good(pace);
      assertThat(pace.intervalNanos()).isEqualTo(expected * SECOND);
    }
    assertThat(pace.backingOff()).isFalse();
  }

  @Test
  void keepsBackingOffWhenEveryThirdSampleFails() {
    SampleSchedule pace = pace(0, 0, 1);
    bad(pace, 0);
    for (int i = 0; i < 20; i++) {
      good(pace);
      good(pace);
      bad(pace, 0);
    }
    assertThat(pace.intervalNanos()).isEqualTo(LONGEST);
  }

  @Test
  void waitsFullBackoffIntervalAfterHang() {
    SampleSchedule pace = pace(0, 0, 1);
    pace.begin();
    long end = 60 * SECOND + 1;
    assertThat(pace.skipped(end)).as("slots 1 to 59 are past").isEqualTo(59);
    pace.failed(end);

    assertThat(pace.due()).isEqualTo(62 * SECOND);
    assertThat(pace.skipped(end)).isEqualTo(59);
    assertThat(pace.skipped(62 * SECOND)).isEqualTo(61);
  }

  @Test
  void takesOnlyOneLateSampleAfterProbePause() {
    SampleSchedule pace = pace(0, 0, 1);
    pace.begin();
    pace.completed(10 * SECOND + SECOND / 2);

    assertThat(pace.due()).as("overdue, and charged from when it was").isEqualTo(10 * SECOND);
    pace.begin();
    pace.completed(10 * SECOND + SECOND / 2 + 1);
    assertThat(pace.due()).isEqualTo(11 * SECOND);
    assertThat(pace.skipped(11 * SECOND)).isEqualTo(9);
  }

  @Test
  void countsMissedSampleAsSkipped() {
    SampleSchedule pace = pace(0, 0, 1);
    pace.miss();
    pace.failed(1);

    assertThat(pace.skipped(1)).isEqualTo(1);
    assertThat(pace.due()).isEqualTo(2 * SECOND);
  }

  /**
   * A scrape can arrive after a sample is due but before the delayed sample starts.
   */
  @Test
  void neverDecreasesSkippedCount() {
    SampleSchedule pace = pace(0, 0, 1);
    long before = pace.skipped(3 * SECOND);
    pace.begin();

    assertThat(before).isEqualTo(3);
    assertThat(pace.skipped(3 * SECOND)).isEqualTo(3);
  }

  @Test
  void keepsConfiguredIntervalAboveBackoffMaximum() {
    SampleSchedule pace = new SampleSchedule(0, 300 * SECOND, 0, LONGEST, new SplittableRandom(1));
    bad(pace, 0);

    assertThat(pace.intervalNanos()).isEqualTo(300 * SECOND);
  }

  @Property(tries = 200)
  void schedulesEachSampleWithinJitterFractionOfItsSlot(
      @ForAll long seed, @ForAll @DoubleRange(min = 0, max = 1) double jitter) {
    SampleSchedule pace = pace(0, jitter, seed);
    for (long slot = 0; slot < 50; slot++) {
      assertThat(pace.due() - slot * SECOND).isBetween(0L, (long) (jitter * SECOND));
      pace.begin();
      // The sample finishes before the next slot starts, like any fast sample.
      pace.completed(slot * SECOND + SECOND - 1);
    }
  }

  @Property(tries = 100)
  void rarelySchedulesTwoProbesAtTheSameTime(@ForAll long seed) {
    SampleSchedule one = pace(0, 0.5, seed);
    SampleSchedule other = pace(0, 0.5, seed + 1);
    int together = 0;
    for (int i = 0; i < 200; i++) {
      together += Math.abs(one.due() - other.due()) < SECOND / 100 ? 1 : 0;
      good(one);
      good(other);
    }
    // By chance, about 4% of the 200 sample pairs are within 10ms of each other.
    assertThat(together).isLessThan(40);
  }

  /**
   * Checks all invariants of the schedule against random sequences of good and bad samples.
   */
  @Property(tries = 500)
  void holdsInvariantsForAnySequenceOfSamples(
      @ForAll long seed,
      @ForAll long origin,
      @ForAll @DoubleRange(min = 0, max = 1) double jitter,
      @ForAll @IntRange(min = 1, max = 100) int badPercent) {
    RandomGenerator random = new SplittableRandom(seed);
    SampleSchedule pace =
        new SampleSchedule(origin, SECOND, jitter, LONGEST, new SplittableRandom(seed));
    SampleSchedule shifted =
        new SampleSchedule(origin + 12_345, SECOND, jitter, LONGEST, new SplittableRandom(seed));
    long now = origin;
    long made = 0;
    long skipped = 0;
    for (int i = 0; i < 200; i++) {
      long due = pace.due();
      assertThat(shifted.due() - due).as("no matter where the clock begins").isEqualTo(12_345);
      assertThat(pace.intervalNanos()).isBetween(SECOND, LONGEST);
      long start = due - now > 0 ? due : now;
      boolean bad = random.nextInt(100) < badPercent;
      now = start + random.nextLong(bad ? 90 * SECOND : SECOND / 10);
      long strideBefore = pace.intervalNanos();
      pace.begin();
      shifted.begin();
      made++;
      if (bad) {
        pace.failed(now);
        shifted.failed(now + 12_345);
        assertThat(pace.intervalNanos()).isGreaterThanOrEqualTo(strideBefore);
        assertThat(pace.due() - now)
            .as("rest after a bad one")
            .isGreaterThan(pace.intervalNanos() - SECOND);
      } else {
        pace.completed(now);
        shifted.completed(now + 12_345);
        assertThat(pace.intervalNanos()).isLessThanOrEqualTo(strideBefore);
      }
      assertThat(pace.due() - due).as("never the same slot again").isPositive();
      assertThat(pace.skipped(now)).as("never less").isGreaterThanOrEqualTo(skipped);
      skipped = pace.skipped(now);
      long slots = Math.floorDiv(now - origin, SECOND);
      assertThat(made + skipped).as("each slot once").isBetween(slots, slots + 1);
    }
  }

  private static void good(SampleSchedule pace) {
    long due = pace.due();
    pace.begin();
    pace.completed(due + 1);
  }

  private static void bad(SampleSchedule pace, long nanos) {
    long due = pace.due();
    pace.begin();
    pace.failed(due + nanos);
  }
}
