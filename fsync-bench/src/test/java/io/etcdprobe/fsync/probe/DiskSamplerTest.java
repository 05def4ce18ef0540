package io.etcdprobe.fsync.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.noise.StallOrigins;
import io.etcdprobe.fsync.posix.Errno;
import io.etcdprobe.fsync.posix.PosixException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Tests the disk probe with a fake disk and a fake clock, so that hours pass in milliseconds. */
class DiskSamplerTest {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;

  /**
   * The fake clock starts 10s before its value overflows. A real nanoTime clock can also start at
   * any value and overflow.
   */
  private final ScriptedTime time = new ScriptedTime(Long.MAX_VALUE - 10 * SECOND);

  private final ScriptedVolume volume = new ScriptedVolume(time);
  private final List<DiskSample> samples = new ArrayList<>();
  private StallOrigin origin = StallOrigin.DISK;
  private final DiskSampler sampling = sampling(time, volume, samples, 1);

  private DiskSampler sampling(
      ScriptedTime time, ScriptedVolume volume, List<DiskSample> samples, long seed) {
    return new DiskSampler(
        new DiskProbeOptions(
            Path.of("/var/lib/etcd"), Duration.ofSeconds(1), 0.5, 2300, ElectionTiming.DEFAULT),
        samples::add,
        new ScriptedOrigins(),
        volume,
        time,
        time.wall(),
        time::await,
        new SplittableRandom(seed));
  }

  /**
   * Reports the same cause for every stall. The test sets that cause in the field {@code origin}.
   */
  private final class ScriptedOrigins implements StallOrigins {

    @Override
    public void expect(long tick) {}

    @Override
    public void expectNothing() {}

    @Override
    public void mark() {}

    @Override
    public StallOrigin originOf(long startNanos, long endNanos) {
      return origin;
    }
  }

  private void turns(int number) {
    for (int i = 0; i < number; i++) {
      sampling.turn();
    }
  }

  private DiskSample last() {
    return samples.getLast();
  }

  @Test
  void takesOneSamplePerSecondForAnHour() {
    sampling.begin();
    turns(3_600);

    DiskProbeReport report = sampling.report();
    assertThat(report.state()).isEqualTo(ProbeState.RUNNING);
    assertThat(report.samples()).isEqualTo(3_600);
    assertThat(report.skipped()).isZero();
    assertThat(report.writtenBytes()).isEqualTo(3_600L * ScriptedVolume.RECORD_BYTES);
    assertThat(Duration.ofNanos(time.passed()))
        .isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
    assertThat(samples).allMatch(sample -> sample.startNanos() == sample.intendedNanos());
    assertThat(last().writeNanos()).isEqualTo(20_000);
    assertThat(last().fsyncNanos()).isEqualTo(800_000);
    assertThat(report.last()).isEqualTo(last().at());
    assertThat(volume.opened()).isEqualTo(1);
  }

  @Test
  void backsOffAfterStallAndRecoversWhenDiskIsFast() {
    sampling.begin();
    turns(5);
    volume.stall(300 * MILLI);
    turns(1);

    DiskProbeReport report = sampling.report();
    assertThat(report.state()).isEqualTo(ProbeState.BACKING_OFF);
    assertThat(report.reason())
        .startsWith("fsync of the WAL took 300ms at 2026-01-01T00:00:0")
        .endsWith("one sample every 2s until it is fast again");
    assertThat(report.lastStalls())
        .singleElement()
        .satisfies(stall -> {
          assertThat(stall.phase()).isEqualTo(Phase.WAL_FSYNC);
          assertThat(stall.nanos()).isEqualTo(300 * MILLI + 20_000);
          assertThat(stall.at()).isEqualTo(last().at());
        });
    turns(SampleSchedule.GOOD_SAMPLES_TO_RECOVER);
    assertThat(sampling.report().state()).isEqualTo(ProbeState.RUNNING);
    assertThat(sampling.report().intervalNanos()).isEqualTo(SECOND);
  }

  @Test
  void releasesItsFileWhilePausedAndKeepsItsStalls() {
    sampling.begin();
    volume.stall(300 * MILLI);
    turns(1);

    sampling.pause(true);
    turns(10);
    assertThat(volume.file()).isNull();
    assertThat(sampling.report().state()).isEqualTo(ProbeState.PAUSED);
    assertThat(samples).hasSize(1);

    sampling.pause(false);
    turns(1);
    assertThat(sampling.report().state()).isEqualTo(ProbeState.RUNNING);
    assertThat(sampling.report().lastStalls()).hasSize(1);
    assertThat(last().startNanos()).as("the pause is no delay").isEqualTo(last().intendedNanos());
  }

  @Test
  void attributesStallToWritePhaseWhenWriteIsSlow() {
    sampling.begin();
    volume.stallWrite(150 * MILLI);
    turns(1);

    assertThat(sampling.report().lastStalls())
        .extracting(stall -> stall.phase())
        .containsExactly(Phase.WRITE);
  }

  @Test
  void reportsOngoingDiskHangAndDoesNotCatchUpOnMissedSamples() {
    List<DiskProbeReport> during = new ArrayList<>();
    sampling.begin();
    turns(3);
    volume.stall(60 * SECOND, () -> during.add(sampling.report()));
    turns(1);

    assertThat(during)
        .singleElement()
        .satisfies(hanging -> {
          assertThat(hanging.state()).isEqualTo(ProbeState.BACKING_OFF);
          assertThat(hanging.reason()).isEqualTo("the disk has not responded for 30s");
          assertThat(hanging.underWayNanos()).isBetween(30 * SECOND, 31 * SECOND);
          assertThat(hanging.samples()).isEqualTo(3);
          assertThat(hanging.skipped()).isBetween(28L, 30L);
        });
    long hungUntil = last().endNanos();
    turns(1);
    assertThat(sampling.report().underWayNanos()).isZero();
    assertThat(samples).hasSize(5);
    assertThat(last().intendedNanos() - hungUntil)
        .as("the pause after a hung sync")
        .isGreaterThan(SECOND);
    assertThat(sampling.report().skipped()).isGreaterThanOrEqualTo(60);
  }

  @Test
  void reportsStallWhileCreatingTheNextFile() {
    volume.files(2, 40 * SECOND);
    sampling.begin();
    turns(2);

    assertThat(sampling.report().lastStalls())
        .singleElement()
        .satisfies(stall -> {
          assertThat(stall.phase()).isEqualTo(Phase.SEGMENT_CUT);
          assertThat(stall.nanos()).isEqualTo(40 * SECOND);
        });
    assertThat(sampling.report().reason())
        .startsWith("the file system took 40s for the probe's own file");
  }

  @Test
  void opensNewFileAfterFailedSync() {
    sampling.begin();
    turns(3);
    volume.failSync(Errno.EIO);
    turns(1);

    DiskProbeReport failed = sampling.report();
    assertThat(failed.state()).isEqualTo(ProbeState.FAILED);
    assertThat(failed.reason())
        .isEqualTo("fdatasync in /var/lib/etcd failed with EIO (input/output error)");
    assertThat(failed.failures()).isEqualTo(1);
    assertThat(failed.samples()).as("a failed sync does not count as a sample").isEqualTo(3);
    assertThat(volume.released()).isEqualTo(1);

    turns(1);
    assertThat(volume.opened()).isEqualTo(2);
    assertThat(sampling.report().samples()).isEqualTo(4);
    turns(SampleSchedule.GOOD_SAMPLES_TO_RECOVER);
    assertThat(sampling.report().state()).isEqualTo(ProbeState.RUNNING);
  }

  @Test
  void retriesOnlyEvery32SecondsWhileVolumeStaysReadOnly() {
    for (int i = 0; i < 12; i++) {
      volume.failOpen(PosixException.of("mkdirat", "/var/lib/etcd", Errno.EROFS));
    }
    sampling.begin();
    turns(11);

    assertThat(sampling.report().state()).isEqualTo(ProbeState.FAILED);
    assertThat(sampling.report().failures()).isEqualTo(12);
    assertThat(sampling.report().intervalNanos()).isEqualTo(32 * SECOND);
    assertThat(sampling.refusal()).isNull();
    turns(1);
    assertThat(sampling.report().samples()).isEqualTo(1);
  }

  @Test
  void stopsWhenDirectoryIsPermanentlyUnusable() {
    volume.failOpen(new ProbeException("/var/lib/etcd is a link; give the directory itself"));
    sampling.begin();

    assertThat(sampling.refusal()).hasMessageContaining("is a link");
    assertThat(sampling.stopped()).isTrue();
    assertThat(sampling.report().state()).isEqualTo(ProbeState.FAILED);
  }

  @Test
  void releasesFileWhenSpaceIsLowAndResumesWhenSpaceIsFree() {
    sampling.begin();
    turns(2);
    volume.inspections(new ProbeUnavailableException("/var/lib/etcd has 50 MiB free"));
    turns(1);

    assertThat(sampling.report().state()).isEqualTo(ProbeState.FAILED);
    assertThat(sampling.report().reason()).isEqualTo("/var/lib/etcd has 50 MiB free");
    assertThat(sampling.report().failures())
        .as("low free space does not count as a disk failure")
        .isZero();
    assertThat(volume.file()).isNull();
    volume.inspections(null);
    turns(1 + SampleSchedule.GOOD_SAMPLES_TO_RECOVER);
    assertThat(sampling.report().state()).isEqualTo(ProbeState.RUNNING);
  }

  @Test
  void doesNotBackOffWhenAPauseOfThisProcessCausedTheStall() {
    origin = StallOrigin.PROBE;
    sampling.begin();
    volume.stall(500 * MILLI);
    turns(2);

    assertThat(sampling.report().state()).isEqualTo(ProbeState.RUNNING);
    assertThat(sampling.report().intervalNanos()).isEqualTo(SECOND);
    assertThat(sampling.report().lastStalls())
        .extracting(stall -> stall.origin())
        .containsExactly(StallOrigin.PROBE);
  }

  @Test
  void countsSamplesMissedWhileTheProcessWasPausedAsSkipped() {
    sampling.begin();
    turns(3);
    time.oversleep(10 * SECOND);
    turns(1);

    assertThat(last().startNanos() - last().intendedNanos())
        .as("the response time includes the delay before the start")
        .isBetween(9 * SECOND, 10 * SECOND);
    assertThat(last().fsyncNanos()).isEqualTo(800_000);
    turns(5);
    assertThat(samples).hasSize(9);
    assertThat(sampling.report().skipped()).isBetween(9L, 10L);
  }

  @Test
  void usesMembersHeartbeatIntervalAsStallThreshold() {
    sampling.begin();
    sampling.follow(new ElectionTiming(Duration.ofMillis(500), Duration.ofSeconds(5)));
    volume.stall(300 * MILLI);
    turns(1);

    assertThat(sampling.report().lastStalls()).isEmpty();
    assertThat(sampling.report().state()).isEqualTo(ProbeState.RUNNING);
  }

  @Test
  void releasesFileAndReportsStateOffAfterStop() {
    sampling.begin();
    turns(1);
    sampling.stop();
    sampling.end();
    sampling.ended();

    assertThat(volume.file()).isNull();
    assertThat(sampling.report().state()).isEqualTo(ProbeState.OFF);
  }

  @Property(tries = 40)
  void countsEveryIntervalAsSampledFailedOrSkippedUnderRandomDiskFaults(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ScriptedTime time = new ScriptedTime(random.nextLong());
    ScriptedVolume volume = new ScriptedVolume(time);
    List<DiskSample> samples = new ArrayList<>();
    DiskSampler sampling = sampling(time, volume, samples, seed);
    long begin = time.nanoTime();
    volume.syncsTake(
        () -> random.nextInt(20) == 0 ? random.nextLong(20 * SECOND) : random.nextLong(5 * MILLI));
    sampling.begin();
    for (int i = 0; i < 2_000; i++) {
      switch (random.nextInt(60)) {
        case 0 -> volume.failSync(Errno.EIO);
        case 1 -> volume.failOpen(new ProbeUnavailableException("no room"));
        case 2 -> time.oversleep(random.nextLong(30 * SECOND));
        default -> {}
      }
      sampling.turn();
    }

    DiskProbeReport report = sampling.report();
    Set<Long> slots = new HashSet<>();
    for (DiskSample sample : samples) {
      assertThat(slots.add((sample.intendedNanos() - begin) / SECOND))
          .as("at most one sample per slot")
          .isTrue();
      assertThat(sample.startNanos() - sample.intendedNanos()).isNotNegative();
      assertThat(sample.endNanos() - sample.writtenNanos()).isNotNegative();
    }
    long passed = time.passed() / SECOND;
    assertThat(report.samples()).isEqualTo(samples.size());
    assertThat(report.samples() + report.failures() + report.skipped())
        .as("elapsed slots, allowing for the current slot and attempts to create the file")
        .isBetween(passed - 1, passed + 1 + report.failures());
    assertThat(report.intervalNanos()).isBetween(SECOND, 32 * SECOND);
    assertThat(volume.opened() - volume.released()).isBetween(0, 1);
  }
}
