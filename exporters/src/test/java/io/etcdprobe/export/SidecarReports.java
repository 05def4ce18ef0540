package io.etcdprobe.export;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Provides sidecar reports for tests. */
public final class SidecarReports {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long GB = 1_000_000_000;

  private SidecarReports() {}

  /** Returns a report from m1's sidecar with no problems. */
  public static SidecarReport healthy() {
    return sidecar("m1", WatchReports.healthy(), probe(ProbeState.RUNNING, 0, List.of()), host());
  }

  /**
   * Returns a report in which the monitored members are healthy but half of the members are not
   * monitored.
   */
  public static SidecarReport partly() {
    return sidecar("m1", WatchReports.partly(), probe(ProbeState.RUNNING, 0, List.of()), host());
  }

  /**
   * Returns a report in which the disk of the leader (m2) stalls. The sidecar's own test write
   * hangs too.
   */
  public static SidecarReport critical() {
    List<Stall> stalls =
        List.of(
            stall(3, 1_020 * MILLI, StallOrigin.DISK),
            stall(42, 1_480 * MILLI, StallOrigin.DISK),
            stall(61, 240 * MILLI, StallOrigin.HOST),
            stall(200, 110 * MILLI, StallOrigin.PROBE));
    return sidecar(
        "m2",
        WatchReports.troubled(),
        probe(ProbeState.BACKING_OFF, 2 * SECOND + 340 * MILLI, stalls),
        host());
  }

  /**
   * Returns the report of a sidecar that has just started. It has no data yet, and its test writes
   * to the disk are turned off.
   */
  public static SidecarReport blind() {
    return sidecar("", WatchReports.blind(), DiskProbeReport.off(), null);
  }

  /** Returns a report in which every name field contains malicious text. */
  public static SidecarReport hostile() {
    String evil = "<script>alert('1')</script>\"'&\u0000\u001b[31m\n\\ \ud83d";
    WatchReport watch = WatchReports.hostile();
    DiskProbeReport probe =
        new DiskProbeReport(
            ProbeState.FAILED,
            evil,
            evil,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            0,
            0,
            0,
            null,
            Long.MAX_VALUE,
            new DiskProbeReport.Latency(LatencyProfile.empty(), LatencyProfile.empty()),
            List.of());
    HostReading host =
        new HostReading(
            new HostReading.Volume(0, 0, null, true, List.of()),
            1,
            null,
            null,
            new HostReading.Pressure(null, null, null),
            new HostReading.Device(evil, 0, 0, 0, null, null, 0));
    return new SidecarReport(
        evil,
        evil,
        evil,
        MemberTiming.ASSUMED,
        watch.with(new PeersReport("", List.of(peer(evil, 0)), null)),
        probe,
        host,
        Map.of(),
        self(Double.NaN),
        false);
  }

  /** Returns a report on members with the given names, which may be malicious or duplicated. */
  public static SidecarReport named(String... names) {
    List<Finding> findings =
        List.of(
            new Finding(
                names[0],
                Cause.DISK_SLOW,
                Severity.WARNING,
                WatchReports.NOW.minusSeconds(5),
                names[0] + " is slow",
                new Impact(
                    Impact.Effect.MEMBER_DELAYS,
                    30_000_000,
                    Impact.LocalApiServer.NONE,
                    false,
                    7_000_000_000L),
                List.of(new Evidence("mean_seconds", 0.03, names[0])),
                List.of(Step.of("look at " + names[0])),
                new StallPeriod(WatchReports.NOW.minusSeconds(4), WatchReports.NOW),
                null,
                LoadSource.of(
                    List.of(
                        new Contributor(
                            Contributor.Use.DISK_WRITES,
                            names[0],
                            4711,
                            names[0] + ".service",
                            null,
                            null,
                            31e6,
                            0.94,
                            WatchReports.NOW.minusSeconds(6),
                            WatchReports.NOW)))));
    WatchReport watch =
        WatchReports.report(
                names[0],
                java.util.Arrays.stream(names).map(name -> WatchReports.member(name)).toList(),
                findings)
            .withProtection(WatchReports.protection(List.of(names)));
    return sidecar(names[0], watch, probe(ProbeState.RUNNING, 0, List.of()), host());
  }

  /** Returns a copy of the report with the given election timing. */
  public static SidecarReport with(SidecarReport report, ElectionTiming timing) {
    return RecordBuilder.from(report).with("timing", MemberTiming.configured(timing)).build();
  }

  /** Returns a copy of the sidecar report that contains {@code watch} as its cluster report. */
  public static SidecarReport with(SidecarReport report, WatchReport watch) {
    return RecordBuilder.from(report)
        .with("watch", watch.with(peers(report.member(), watch)))
        .build();
  }

  /**
   * Returns one test write with the given write and fsync latencies. The write was scheduled for
   * time 0 and started without delay.
   */
  public static DiskSample sample(long writeNanos, long fsyncNanos, StallOrigin origin) {
    return new DiskSample(WatchReports.NOW, 0, 0, writeNanos, writeNanos + fsyncNanos, origin);
  }

  public static SidecarReport sidecar(
      String member, WatchReport watch, DiskProbeReport probe, @Nullable HostReading host) {
    return new SidecarReport(
        "0.1.0",
        "06c4633ab12c",
        member,
        MemberTiming.ASSUMED,
        watch.with(peers(member, watch)),
        probe,
        host,
        Map.of(WaitReason.IO_LIMIT, 4_500_000_000L, WaitReason.STOPPED, 0L),
        self(WatchReports.NOW.getEpochSecond() - 3 * 86_400 - 4000),
        true);
  }

  private static PeersReport peers(String self, WatchReport watch) {
    return new PeersReport(
        "",
        watch.members().stream()
            .map(MemberReport::name)
            .filter(name -> !name.equals(self))
            .map(name -> peer(name, name.equals("m3") ? 17 : 0))
            .toList(),
        null);
  }

  private static PeersReport.Peer peer(String name, long retransmitted) {
    return new PeersReport.Peer(
        name,
        5,
        310_000L,
        1448 * retransmitted,
        86_400,
        retransmitted,
        400,
        0,
        0,
        204_000_000L,
        12_000_000L,
        retransmitted,
        retransmitted / 4,
        1450,
        1398);
  }

  public static DiskProbeReport probe(ProbeState state, long inFlightNanos, List<Stall> stalls) {
    boolean running = state == ProbeState.RUNNING;
    Histogram fsync = LatencyRecorder.emptyHistogram();
    Histogram write = LatencyRecorder.emptyHistogram();
    Random random = new Random(7);
    for (int i = 0; i < 296; i++) {
      double median = running ? 420_000 : 3.1 * MILLI;
      fsync.recordValue((long) (median * Math.exp(0.55 * random.nextGaussian())));
      write.recordValue((long) (22_000 * Math.exp(0.3 * random.nextGaussian())));
    }
    for (Stall stall : stalls) {
      fsync.recordValue(stall.nanos());
    }
    return new DiskProbeReport(
        state,
        running ? "" : "a sample has been under way for 2.34s: sampling every 10s until it ends",
        "/var/lib/etcd-probe",
        running ? SECOND : 10 * SECOND,
        259_000,
        0,
        running ? 0 : 31,
        595_700_000,
        706_000_000,
        WatchReports.NOW.minusMillis(440),
        inFlightNanos,
        new DiskProbeReport.Latency(LatencyProfile.of(write, 0), LatencyProfile.of(fsync, 0)),
        stalls);
  }

  public static HostReading host() {
    return new HostReading(
        new HostReading.Volume(100 * GB, 61 * GB, 6_400_000L, false, List.of()),
        4,
        812_000 * SECOND,
        930 * SECOND,
        new HostReading.Pressure(2_210 * SECOND, 5_630 * SECOND, 12 * SECOND),
        new HostReading.Device(
            "nvme0n1",
            12_400_000,
            190 * GB,
            6_200 * SECOND,
            5_100_000L,
            2_950 * SECOND,
            9_800 * SECOND));
  }

  private static SelfReading self(double startSeconds) {
    return new SelfReading(
        812 * SECOND,
        96_000_000,
        51_000_000,
        21,
        48,
        118,
        640 * MILLI,
        3 * MILLI,
        0,
        null,
        false,
        startSeconds);
  }

  private static Stall stall(long secondsAgo, long nanos, StallOrigin origin) {
    Instant at = WatchReports.NOW.minusSeconds(secondsAgo);
    return new Stall(at, nanos, Phase.WAL_FSYNC, origin);
  }

  /**
   * Returns a report with the status "unknown". A sidecar reports this status when it can no longer
   * observe the cluster.
   */
  public static WatchReport lost() {
    return WatchReport.unknown(WatchReports.NOW);
  }
}
