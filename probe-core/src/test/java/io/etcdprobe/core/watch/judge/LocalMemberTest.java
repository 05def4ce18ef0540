package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HostShortage;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the problems that can be detected only on the member's own machine. */
class LocalMemberTest {

  private static final long GB = 1_000_000_000L;

  @ParameterizedTest
  @CsvSource({
    "100, 50, 900000, false, NONE",
    "100, 4, 900000, false, WARNING",
    "10000, 400, 900000, false, NONE",
    "100, 0.127, 900000, false, CRITICAL",
    "100, 50, 99, false, CRITICAL",
    "100, 50, 900000, true, CRITICAL",
    "0.2, 0.129, 900000, false, NONE"
  })
  void setsVolumeSeverityFromFreeSpaceFreeInodesAndReadOnlyMount(
      double sizeGb, double freeGb, long inodes, boolean readOnly, String severity) {
    Samples member = leader().machine(volume(sizeGb, freeGb, inodes, readOnly)).healthy(20);

    List<Suspicion> found = judge(member);

    if (severity.equals("NONE")) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found)
          .singleElement()
          .satisfies(one -> assertThat(one.cause()).isEqualTo(Cause.DISK_FULL))
          .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.valueOf(severity)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0.1, 0.5, ''",
    "0.01, 0.5, its database volume has 10 MB free",
    "0.5, 0.1, its WAL volume has 100 MB free",
    "0.04, 0.1, its WAL volume has 100 MB free"
  })
  void checksFreeSpaceOnBothTheDatabaseVolumeAndTheWalVolume(
      double dataGb, double walGb, String text) {
    HostReading wal = volume(1, walGb, 900_000, false);
    MemberVolumes volumes =
        new MemberVolumes(
            new MemberVolumes.Storage(volume(1, dataGb, 900_000, false).volume(), null, false),
            new MemberVolumes.Storage(wal.volume(), null, true));

    List<Suspicion> found = judge(leader().machine(wal.with(volumes)).healthy(20));

    assertThat(found).hasSize(text.isEmpty() ? 0 : 1);
    assertThat(found).allSatisfy(one -> assertThat(one.text()).startsWith(text));
  }

  @ParameterizedTest
  @CsvSource({"nobarrier, true, WARNING", "tmpfs, true, INFO", "no-flushes, false, INFO"})
  void reportsWhatDiskSaysOfTheFileSystem(String code, boolean judged, Severity severity) {
    HostReading.Volume mounted =
        new HostReading.Volume(
            100 * GB, 50 * GB, null, false, List.of(new TargetWarning(code, code, judged)));
    MemberVolumes volumes = new MemberVolumes(new MemberVolumes.Storage(mounted, null, true), null);

    assertThat(judge(leader().machine(volume(100, 50, 900_000, false).with(volumes)).healthy(20)))
        .singleElement()
        .extracting(Suspicion::cause, Suspicion::severity)
        .containsExactly(Cause.FILE_SYSTEM, severity);
  }

  @Test
  void predictsWhenVolumeWillBeFull() {
    Samples member = leader();
    for (int second = 0; second < 240; second++) {
      member.machine(volume(100, 50 - second * 0.01, 900_000, false)).healthy(1);
    }

    // 47.6 GB are still free, and the volume fills at 10 MB/s.
    assertThat(judge(member))
        .singleElement()
        .satisfies(one -> assertThat(one.text()).contains("full in 1h19m"))
        .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.WARNING));
  }

  @ParameterizedTest
  @CsvSource({"0.02, INFO", "0.1, WARNING"})
  void warnsAboutAMostlyFreeVolumeOnlyIfItIsFullWithinMinutes(double rate, Severity expected) {
    Samples member = leader();
    for (int second = 0; second < 240; second++) {
      member.machine(volume(100, 95 - second * rate, 900_000, false)).healthy(1);
    }

    assertThat(judge(member)).extracting(Suspicion::severity).containsExactly(expected);
  }

  @Test
  void reportsWhatRunsOutFirst() {
    Samples member = leader();
    for (int second = 0; second < 240; second++) {
      HostReading.Volume volume =
          new HostReading.Volume(
              100 * GB,
              50 * GB - second * GB / 20,
              900_000L - second * 100L,
              false,
              List.of(),
              1_000_000L,
              null);
      member
          .machine(
              new HostReading(
                  volume, 4, null, null, new HostReading.Pressure(null, null, null), null))
          .healthy(1);
    }

    assertThat(judge(member))
        .singleElement()
        .satisfies(one ->
            assertThat(Measure.SECONDS_UNTIL_FULL.of(one.evidence())).isBetween(750.0, 770.0));
  }

  @Test
  void ignoresNormalFluctuationOfFreeSpace() {
    Samples member = leader();
    for (int second = 0; second < 240; second++) {
      double wave = 0.2 * Math.sin(second / 20.0);
      member.machine(volume(100, 50 + wave, 900_000, false)).healthy(1);
    }

    assertThat(judge(member)).isEmpty();
  }

  /**
   * Saving a snapshot or defragmenting reduces the free space once. The decrease does not continue,
   * so it must not be used to predict a full volume.
   */
  @ParameterizedTest
  @ValueSource(ints = {30, 60, 100, 110, 119, 125, 145, 150, 170, 178, 185, 200, 239})
  void doesNotTreatOneOffGrowthAsATrend(int when) {
    Samples member = leader();
    for (int second = 0; second < 240; second++) {
      double free = second < when ? 10 : Math.max(9.7, 10 - (second - when) * 0.03);
      member.machine(volume(20, free, 900_000, false)).healthy(1);
    }

    assertThat(judge(member)).isEmpty();
  }

  /**
   * The requests to m3 time out, which could mean a network problem. But the probe reaches the
   * local member m1 without the network. So the network cannot be the cause of m1's late responses.
   */
  @Test
  void detectsPauseOfLocalMemberWhileAnotherIsUnresponsive() {
    Samples local = leader().machine(lacking(0, 0, 0, 0)).healthy(20).fsync(0.001);
    local.second(1200 * MS, 1200 * MS, 1200 * MS, 1200 * MS).healthy(1);
    Samples silent = follower("m3").healthy(12).silent(ReadError.Kind.TIMEOUT, 10);

    assertThat(judge(local, follower("m2").healthy(22), silent))
        .extracting(Suspicion::member, Suspicion::cause)
        .contains(tuple("m1", Cause.UNRESPONSIVE));
  }

  /**
   * The probe's machine has lost its network route. So neither the probe nor the local member can
   * reach the other members, although they may be running.
   */
  @Test
  void reportsNoMemberDownWhenLocalMachineHasNoNetwork() {
    Samples local = follower("m1").machine(lacking(0, 0, 0, 0)).healthy(15);

    assertThat(
            judge(
                local.state("StateCandidate", "0").healthy(5),
                follower("m2").healthy(15).silent(ReadError.Kind.NO_ROUTE, 5),
                follower("m3").healthy(15).silent(ReadError.Kind.NO_ROUTE, 5)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.NO_LEADER);
  }

  /**
   * The member waits for its disk for more than half of each second. A CPU shortage on the machine
   * cannot explain such a long wait.
   */
  @ParameterizedTest
  @CsvSource({"0.0, 0.7", "0.15, 0.2"})
  void reportsSlowDiskDespiteCpuShortage(double steal, double cpu) {
    Samples member = follower("m2");
    for (int second = 0; second < 30; second++) {
      member.machine(lacking(second, steal, cpu, 0));
      for (int i = 0; i < 10; i++) {
        member.fsync(0.08);
      }
      member.second(2 * MS, 2 * MS, 3 * MS, MS);
    }

    assertThat(judge(leader().healthy(30), member, follower("m3").healthy(30)))
        .anySatisfy(one -> {
          assertThat(one.cause()).isEqualTo(Cause.DISK_SLOW);
          assertThat(one.severity()).isEqualTo(Severity.WARNING);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "0.05, 0.2, 0.1, NONE",
    "0.15, 0.2, 0.1, INFO",
    "0.0, 0.7, 0.1, INFO",
    "0.0, 0.2, 0.3, INFO"
  })
  void onlyNotesAShortageOfTheMachineThatHarmsNobody(
      double steal, double cpu, double memory, String severity) {
    Samples member = leader();
    for (int second = 0; second < 20; second++) {
      member.machine(lacking(second, steal, cpu, memory)).healthy(1);
    }

    List<Suspicion> found = judge(member);

    if (severity.equals("NONE")) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found)
          .singleElement()
          .satisfies(one -> assertThat(one.cause()).isEqualTo(Cause.CPU_STARVED))
          .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.valueOf(severity)));
    }
  }

  @ParameterizedTest
  @CsvSource({"false, CRITICAL", "true, WARNING"})
  void blamesAShortageForAnElectionUnlessTheLeaderExited(boolean exited, Severity severity) {
    Samples member = leader();
    for (int second = 0; second < 30; second++) {
      member.machine(lacking(second, 0.15, 0, 0));
      if (second == 20) {
        member.state("StateFollower", "m2");
      }
      if (exited && second == 20) {
        member.silent(ReadError.Kind.REFUSED, 1).restart();
      } else {
        member.healthy(1);
      }
    }
    long election = member.window().raft().getLast().endNanos() - 9 * SECOND;

    assertThat(
            Samples.judge(
                Samples.cluster(
                    List.of(),
                    List.of(election),
                    member,
                    follower("m2").healthy(30),
                    follower("m3").healthy(30))))
        .filteredOn(each -> each.cause() == Cause.CPU_STARVED)
        .map(Suspicion::severity)
        .containsExactly(severity);
  }

  /** A starved reader takes its timestamp some time after it has read the counters. */
  @Test
  void reportsAtMostAllOfTheTimeAsShortage() {
    Samples member = leader();
    for (int second = 0; second < 20; second++) {
      member.machine(lacking(second, 1.01, 1.01, 1.01)).healthy(1);
    }
    ClusterWindow window = Samples.cluster(member);

    assertThat(HostShortage.of(window.members().getFirst(), window.nowNanos()))
        .returns(1.0, HostShortage::steal)
        .returns(1.0, HostShortage::cpu)
        .returns(1.0, HostShortage::memory);
  }

  /** A 2 MB metrics page takes longer to serve when Prometheus scrapes it at the same time. */
  @Test
  void doesNotTreatSlowMetricsResponseAsPause() {
    Samples leader = leader().machine(lacking(0, 0, 0, 0)).healthy(20).lateMetrics(400 * MS);
    leader.healthy(3).lateMetrics(700 * MS).healthy(2);

    assertThat(judge(leader, follower("m2").healthy(25), follower("m3").healthy(25))).isEmpty();
  }

  @Test
  void reportsHangingWriteBeforeEtcdMetricsShowIt() {
    Samples leader = leader().healthy(20).probe(probe(0, 1300 * MS, List.of()));

    assertThat(judge(leader, follower("m2").healthy(20), follower("m3").healthy(20)))
        .singleElement()
        .satisfies(one -> assertThat(one.cause()).isEqualTo(Cause.DISK_STALL))
        .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.CRITICAL))
        .satisfies(one -> assertThat(one.text()).contains("has hung for 1.3s"));
  }

  @Test
  void reportsTestWriteStallOnlyIfRecentAndCausedByDisk() {
    Instant now = Instant.EPOCH.plusSeconds(60);
    Stall recent = new Stall(now.minusSeconds(5), 950 * MS, Phase.WAL_FSYNC, StallOrigin.DISK);
    Stall old = new Stall(now.minusSeconds(50), 950 * MS, Phase.WAL_FSYNC, StallOrigin.DISK);
    Stall hosts = new Stall(now.minusSeconds(5), 950 * MS, Phase.WAL_FSYNC, StallOrigin.HOST);

    assertThat(judge(leader().healthy(60).probe(probe(1, 0, List.of(recent)))))
        .singleElement()
        .satisfies(one -> assertThat(one.text()).contains("a test write", "950ms"));
    assertThat(judge(leader().healthy(60).probe(probe(1, 0, List.of(old))))).isEmpty();
    assertThat(judge(leader().healthy(60).probe(probe(1, 0, List.of(hosts))))).isEmpty();
  }

  @Test
  void reportsDiskProbeP99ThatIsClearlyAboveTenMilliseconds() {
    assertThat(judge(leader().healthy(20).probe(probe(5, 0, List.of()))))
        .singleElement()
        .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.INFO))
        .satisfies(one -> assertThat(one.text()).contains("12ms", "limit 10ms"));
    assertThat(judge(leader().healthy(20).probe(probe(1, 0, List.of())))).isEmpty();
  }

  @Test
  void predictsNextPeriodicStall() {
    Samples leader = leader();
    for (int hour = 0; hour < 8; hour++) {
      leader.stalled((hour * 3600L - 7 * 3600 - 600) * SECOND, 700 * MS);
    }

    assertThat(judge(leader.healthy(30), follower("m2").healthy(30), follower("m3").healthy(30)))
        .singleElement()
        .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.INFO))
        .satisfies(one ->
            assertThat(one.text())
                .contains("up to 700ms repeat every 1h (8 so far", "00:50:00 UTC"));
  }

  @Test
  void reportsSlowDeviceAsCauseOfSlowFsyncs() {
    Samples slow = leader().healthy(10);
    for (int second = 0; second < 8; second++) {
      for (int i = 0; i < 8; i++) {
        slow.fsync(0.05);
      }
      HostReading.Device device =
          new HostReading.Device("vda", 100, 1000, 100, 10L * second, 10L * second * 40 * MS, 0);
      slow.machine(
              new HostReading(
                  new HostReading.Volume(100 * GB, 50 * GB, null, false, List.of()),
                  4,
                  null,
                  null,
                  new HostReading.Pressure(null, null, null),
                  device))
          .second(2 * MS, 60 * MS, 4 * MS, MS);
    }

    assertThat(judge(slow, follower("m2").healthy(18), follower("m3").healthy(18)))
        .singleElement()
        .satisfies(one ->
            assertThat(Steps.flat(one.advice()))
                .startsWith("Device vda flushes in 40ms on average, so the device is slow"))
        .satisfies(one -> assertThat(one.text()).contains("other members 800µs"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "40 | 40 | writes in 40ms and flushes in 40ms on average, so the device is slow.",
        "40 | 1 | writes in 40ms and flushes in 1ms on average, so a hypervisor or a volume limit"
            + " may throttle its writes.",
        "1 | 40 | writes in 1ms and flushes in 40ms on average, so its flushes are slow.",
        "1 | 1 | writes in 1ms and flushes in 1ms on average, so the delay is above it, such as in"
            + " the file system.",
        "40 | -1 | writes in 40ms on average, so the device is slow."
      })
  void locatesCauseOfSlowFsyncFromTheWriteAndFlushTimesOfTheDevice(
      int write, int flush, String expected) {
    Samples slow = leader().healthy(4);
    for (int second = 1; second <= 14; second++) {
      for (int i = 0; i < 10; i++) {
        slow.fsync(0.045);
      }
      long count = 10L * second;
      HostReading.Device device =
          new HostReading.Device(
              "vda",
              count,
              4096 * count,
              count * write * MS,
              flush < 0 ? null : count,
              flush < 0 ? null : count * flush * MS,
              0);
      slow.machine(
              new HostReading(
                  new HostReading.Volume(100 * GB, 50 * GB, null, false, List.of()),
                  4,
                  null,
                  null,
                  new HostReading.Pressure(null, null, null),
                  device))
          .second(2 * MS, 60 * MS, 4 * MS, MS);
    }

    assertThat(judge(slow, follower("m2").healthy(18), follower("m3").healthy(18)))
        .singleElement()
        .satisfies(
            one -> assertThat(Steps.flat(one.advice())).startsWith("Device vda " + expected));
  }

  @ParameterizedTest
  @CsvSource({"0, 0.9, 0, true", "0.5, 0, 0, false", "0, 0, 0.5, false"})
  void givesNoEarlyOkIfTheFirstReadingsOfTheMachineWouldCauseAWarning(
      double steal, double cpu, double memory, boolean settled) {
    Samples member = Samples.leader().healthy(7);
    for (int second = 0; second < 2; second++) {
      member.machine(lacking(second, steal, cpu, memory)).healthy(1);
    }

    assertThat(SettledVerdict.is(Facts.of(Samples.cluster(member)), true, 1_000_000_000L))
        .isEqualTo(settled);
  }

  /**
   * Returns the measurements of a machine with four CPUs at the given second. {@code steal} is the
   * steal time, {@code cpu} the CPU pressure and {@code memory} the memory pressure. Each is a
   * fraction of the elapsed time.
   */
  private static HostReading lacking(int second, double steal, double cpu, double memory) {
    long passed = second * SECOND;
    return new HostReading(
        new HostReading.Volume(100 * GB, 50 * GB, null, false, List.of()),
        4,
        0L,
        Math.round(passed * 4 * steal),
        new HostReading.Pressure(Math.round(passed * cpu), 0L, Math.round(passed * memory)),
        null);
  }

  private static HostReading volume(double sizeGb, double freeGb, long inodes, boolean readOnly) {
    return new HostReading(
        new HostReading.Volume(
            Math.round(sizeGb * GB), Math.round(freeGb * GB), inodes, readOnly, List.of()),
        4,
        null,
        null,
        new HostReading.Pressure(null, null, null),
        null);
  }

  /**
   * Returns a disk probe report with 300 samples, of which {@code slowPercent} percent took 12ms.
   */
  private static DiskProbeReport probe(int slowPercent, long underWay, List<Stall> stalls) {
    Histogram syncs = LatencyRecorder.emptyHistogram();
    for (int i = 0; i < 300; i++) {
      syncs.recordValue(i % 100 < slowPercent ? 12 * MS : MS / 2);
    }
    LatencyProfile profile = LatencyProfile.of(syncs, 0);
    return new DiskProbeReport(
        ProbeState.RUNNING,
        "",
        "/var/lib/etcd/probe",
        SECOND,
        300,
        0,
        0,
        0,
        0,
        null,
        underWay,
        new DiskProbeReport.Latency(profile, profile),
        stalls);
  }

  private static List<Suspicion> judge(Samples... members) {
    return Samples.judge(cluster(members));
  }
}
