package io.etcdprobe.export;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.heatmap.HeatmapRecorder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Provides test heat maps with realistic fdatasync latencies. All of them end at {@link
 * WatchReports#NOW}.
 */
public final class Heatmaps {

  private static final Instant NOW = WatchReports.NOW;
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);
  private static final long MILLI = 1_000_000;

  private Heatmaps() {}

  /** Returns a heat map with no measurements. */
  public static Heatmap empty() {
    return shown(recorder(Map.of()), "m1");
  }

  /** Returns a 50-minute heat map with a stall that lasts several minutes. */
  public static Heatmap hour() {
    Map<Instant, Long> fdatasyncs = new TreeMap<>();
    fill(fdatasyncs, NOW.minus(Duration.ofMinutes(50)), NOW);
    Instant stall = NOW.minus(Duration.ofMinutes(22));
    for (int i = 0; i < 9; i++) {
      fdatasyncs.put(stall.plusSeconds(40L * i), (300 + 130 * i) * MILLI);
    }
    HeatmapRecorder recorder = recorder(fdatasyncs);
    recorder.mark(List.of(finding("m1", Cause.DISK_STALL, Severity.CRITICAL, stall)), NOW);
    return shown(recorder, "m1");
  }

  /**
   * Returns a 24-hour heat map with findings, a gap in the data, and one stall per hour from 13:30
   * on.
   */
  public static Heatmap day() {
    Map<Instant, Long> fdatasyncs = new TreeMap<>();
    Instant start = Instant.parse("2026-01-01T03:10:00Z");
    fill(fdatasyncs, start, start.plus(Duration.ofHours(4)));
    fill(fdatasyncs, start.plus(Duration.ofHours(6)), NOW);
    Random random = new Random(7);
    List<Finding> findings = new ArrayList<>();
    for (Instant at = Instant.parse("2026-01-01T13:31:00Z");
        at.isBefore(NOW);
        at = at.plus(Duration.ofHours(1))) {
      for (int i = 0; i < 6; i++) {
        fdatasyncs.put(at.plusSeconds(20L * i), (101 + random.nextInt(1300)) * MILLI);
      }
      findings.add(finding("m1", Cause.DISK_STALL, Severity.CRITICAL, at));
    }
    HeatmapRecorder recorder = recorder(fdatasyncs);
    recorder.mark(findings, NOW);
    Instant restart = start.plus(Duration.ofHours(6));
    recorder.mark(List.of(finding("m3", Cause.MEMBER_DOWN, Severity.WARNING, restart)), NOW);
    return shown(recorder, "m1");
  }

  /**
   * Returns a heat map with malicious names. Every column contains the full range of fdatasync
   * latencies.
   */
  public static Heatmap hostile() {
    String name = "</title></style><script>alert(1)</script>".repeat(3);
    HeatmapRecorder recorder = new HeatmapRecorder("/" + name, Duration.ofMinutes(5));
    Random random = new Random(3);
    for (Instant at = NOW.minus(Heatmap.DAY); at.isBefore(NOW); at = at.plus(SAMPLE_INTERVAL)) {
      recorder.add(at.toEpochMilli(), 20_000L << random.nextInt(20));
    }
    for (int i = 0; i < 200; i++) {
      Instant since = NOW.minus(Duration.ofMinutes(7L * i));
      recorder.mark(List.of(finding(name + i, Cause.NO_LEADER, Severity.CRITICAL, since)), NOW);
    }
    return shown(recorder, name);
  }

  private static HeatmapRecorder recorder(Map<Instant, Long> fdatasyncs) {
    HeatmapRecorder recorder = new HeatmapRecorder("/var/lib/etcd", Duration.ofMinutes(5));
    fdatasyncs.forEach((at, nanos) -> recorder.add(at.toEpochMilli(), nanos));
    return recorder;
  }

  private static void fill(Map<Instant, Long> fdatasyncs, Instant from, Instant to) {
    Random random = new Random(5);
    for (Instant at = from; at.isBefore(to); at = at.plus(SAMPLE_INTERVAL)) {
      double factor = Math.exp(0.6 * random.nextGaussian()) * (random.nextInt(40) == 0 ? 9 : 1);
      fdatasyncs.put(at, (long) (factor * MILLI));
    }
  }

  private static Finding finding(String member, Cause cause, Severity severity, Instant since) {
    return new Finding(member, cause, severity, since, "", List.of(), List.of());
  }

  private static Heatmap shown(HeatmapRecorder recorder, String name) {
    return recorder.snapshot(NOW, name, ElectionTiming.DEFAULT);
  }
}
