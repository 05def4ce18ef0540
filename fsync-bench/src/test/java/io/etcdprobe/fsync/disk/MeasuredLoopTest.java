package io.etcdprobe.fsync.disk;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.forecast.StallHistory.Spell;
import io.etcdprobe.fsync.host.noise.SlowestOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MeasuredLoopTest {

  private static final long MILLI = 1_000_000;

  @Test
  @Timeout(30)
  void addsStallToResponseTimeOfEveryProposalThatWaitedForIt() throws Exception {
    // One sync takes 200ms. At 1000 proposals per second, about 200 proposals arrive during that
    // sync.
    Scripted disk = new Scripted();
    disk.stallAt = 50;
    disk.stallNanos = 200 * MILLI;
    StallLog stalls = new StallLog(100 * MILLI);
    MeasuredLoop loop = disk.loop(1000, stalls);

    Map<Phase, LatencyProfile> profiles = run(loop, 0, 600);

    assertThat(profiles.get(Phase.WAL_FSYNC).countAtLeast(50 * MILLI)).isEqualTo(1);
    assertThat(profiles.get(Phase.WAL_FSYNC_RESPONSE).countAtLeast(50 * MILLI))
        .isBetween(130L, 300L);
    assertThat(profiles.get(Phase.WAL_FSYNC_RESPONSE).count()).isEqualTo(600);
    assertThat(loop.late()).isBetween(180L, 600L);
    assertThat(stalls.count()).isEqualTo(1);
    assertThat(disk.largestBatch)
        .as("proposals that arrived in the meantime are written in one batch")
        .isGreaterThan(150);
  }

  @Test
  @Timeout(30)
  void detectsStallInWriteCallThatHappensWhileEntriesAreAppended() throws Exception {
    Scripted disk = new Scripted();
    disk.stallAt = 5;
    disk.stallNanos = 200 * MILLI;
    disk.stallsInAppend = true;
    StallLog stalls = new StallLog(100 * MILLI);
    MeasuredLoop loop = disk.loop(0, stalls);

    Map<Phase, LatencyProfile> profiles = run(loop, 0, 23);

    List<Phase> seen = new ArrayList<>();
    stalls.visit((start, nanos, phase) -> seen.add(phase));
    assertThat(seen).contains(Phase.WRITE);
    assertThat(profiles.get(Phase.WRITE).countAtLeast(150 * MILLI))
        .as("the write latency covers only the last write(2)")
        .isZero();
  }

  @Test
  @Timeout(30)
  void usesStallShorterThanHeartbeatForVerdictButNotToPredictFutureStalls() {
    StallLog stalls = new StallLog(100 * MILLI, 20 * MILLI);
    stalls.offer(0, 19 * MILLI, Phase.WAL_FSYNC);
    stalls.offer(0, 90 * MILLI, Phase.WAL_FSYNC);
    stalls.offer(0, 110 * MILLI, Phase.WAL_FSYNC);

    List<Long> judged = new ArrayList<>();
    stalls.visit((start, nanos, phase) -> judged.add(nanos));
    assertThat(judged).containsExactly(90 * MILLI, 110 * MILLI);
    assertThat(stalls.first()).containsExactly(new Spell(0, 110 * MILLI));
    assertThat(stalls.count()).isEqualTo(1);
  }

  @Test
  @Timeout(30)
  void measuresSwitchToNextWalSegmentSeparatelyFromNormalWrites() throws Exception {
    Scripted disk = new Scripted();
    disk.cutAt = 10;
    MeasuredLoop loop =
        new MeasuredLoop(disk, 0, new SlowestOperations(), new StallLog(100 * MILLI));

    Map<Phase, LatencyProfile> profiles = run(loop, 0, 23);

    assertThat(profiles.get(Phase.SEGMENT_CUT).count()).isEqualTo(1);
    assertThat(profiles.get(Phase.WAL_FSYNC).count()).isEqualTo(22);
    assertThat(profiles.get(Phase.WRITE).count()).isEqualTo(22);
    assertThat(loop.proposals()).isEqualTo(23);
    assertThat(loop.batches()).isEqualTo(23);
  }

  @Test
  @Timeout(30)
  void endsAtTimeLimitEvenIfNoProposalArrives() throws Exception {
    MeasuredLoop loop = new Scripted().loop(0.001, new StallLog(100 * MILLI));

    Map<Phase, LatencyProfile> profiles = run(loop, 50 * MILLI, 0);

    // The first proposal arrives immediately, and the second arrives 1000s later.
    assertThat(profiles.get(Phase.WAL_FSYNC).count()).isEqualTo(1);
  }

  @Test
  @Timeout(30)
  void stopsImmediatelyOnRequest() throws Exception {
    MeasuredLoop loop =
        new MeasuredLoop(new Scripted(), 0.001, new SlowestOperations(), new StallLog(100 * MILLI));
    Thread runner =
        Thread.ofPlatform()
            .start(() -> {
              try {
                loop.run(new PhaseRecorders(), 0, 0);
              } catch (Exception failed) {
                throw new IllegalStateException(failed);
              }
            });
    await("the first proposal").until(() -> loop.proposals() > 0);
    loop.stop();
    LockSupport.unpark(runner);

    assertThat(runner.join(java.time.Duration.ofSeconds(25))).isTrue();
  }

  private static Map<Phase, LatencyProfile> run(MeasuredLoop loop, long nanos, long count)
      throws Exception {
    PhaseRecorders recorders = new PhaseRecorders();
    loop.run(recorders, nanos, count);
    for (Phase phase : Phase.values()) {
      recorders.of(phase).takeInterval();
    }
    return recorders.profiles(new EarlyEnd(DiskBounds.defaults(ElectionTiming.DEFAULT), false));
  }

  /** A fake disk that stalls at a predefined write. */
  private static final class Scripted implements DurableWriter {
    private int stallAt = -1;
    private long stallNanos;
    private boolean stallsInAppend;
    private int cutAt = -1;
    private int syncs;
    private int inBatch;
    private int largestBatch;
    private long now;

    /** Returns a loop on this disk whose time passes only in a stall or a sleep. */
    MeasuredLoop loop(double ratePerSecond, StallLog stalls) {
      return new MeasuredLoop(
          () -> now,
          nanos -> now += nanos,
          this,
          ratePerSecond,
          1,
          new SlowestOperations(),
          stalls,
          null,
          null);
    }

    @Override
    public void append() {
      inBatch++;
      if (stallsInAppend) {
        stall();
      }
    }

    @Override
    public boolean full() {
      return syncs == cutAt;
    }

    @Override
    public void write() {
      largestBatch = Math.max(largestBatch, inBatch);
      inBatch = 0;
    }

    @Override
    public void sync() {
      if (!stallsInAppend) {
        stall();
      }
      syncs++;
    }

    private void stall() {
      if (syncs == stallAt) {
        now += stallNanos;
      }
    }

    @Override
    public void cut() {
      syncs++;
      inBatch = 0;
    }

    @Override
    public boolean writesApart() {
      return true;
    }

    @Override
    public long writtenBytes() {
      return 0;
    }

    @Override
    public void close() {}
  }
}
