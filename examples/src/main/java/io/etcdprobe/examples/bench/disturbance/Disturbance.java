package io.etcdprobe.examples.bench.disturbance;

import io.etcdprobe.examples.bench.figures.Arguments;
import io.etcdprobe.examples.bench.figures.Host;
import io.etcdprobe.examples.bench.figures.LatencyFigure;
import io.etcdprobe.examples.bench.figures.Output;
import io.etcdprobe.examples.bench.figures.RatioTable;
import io.etcdprobe.examples.bench.parts.PutLoad;
import io.etcdprobe.examples.bench.parts.SidecarProcess;
import io.etcdprobe.examples.process.Cleanup;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures how a sidecar delays its local member's requests. Puts go at a fixed rate to one real
 * member, alternately with a running and a stopped sidecar (SIGSTOP). Each put is timed from when
 * it was due to its answer. The same sidecar is used all the time, so its start does not count.
 * After a stop, a sidecar polls more often for a while; each turn waits for the end of that.
 *
 * <p>One run can compare several programs, since two hours on one machine differ more than two
 * settings do. Each program has its own sidecar, and at most one sidecar runs at any time. With
 * {@code --control}, two turns without a sidecar are compared as well. Their difference is the
 * resolution of this benchmark.
 *
 * <p>Wanted: p50 with / without at most 1.01, p99 at most 1.03.
 */
final class Disturbance {

  private static final LatencyFigure[] FIGURES = {
    LatencyFigure.MEAN, LatencyFigure.P50, LatencyFigure.P99, LatencyFigure.P999
  };

  private static final int AFTER_COMPACTION_SECONDS = 10;
  private static final long COMPACTION_NANOS = TimeUnit.SECONDS.toNanos(90);

  /** Attempts for a turn, which is repeated if the sidecar had unusual results. */
  private static final int ATTEMPTS = 5;

  private Disturbance() {}

  /** See {@code examples/bench/README.md}. */
  public static void main(String[] arguments) throws Exception {
    try {
      run(
          new Arguments(
              arguments,
              Set.of("rounds", "seconds", "settle", "warmup", "rate", "size", "probe"),
              Set.of("control", "json")));
    } catch (IllegalArgumentException usage) {
      System.err.println("bench: " + usage.getMessage());
      System.exit(2);
    }
  }

  private static void run(Arguments given) throws Exception {
    int rounds = given.number("rounds", 10, 1);
    int seconds = given.number("seconds", 8, 1);
    int settle = given.number("settle", 2, 1);
    int warmup = given.number("warmup", 60, 1);
    int rate = given.number("rate", 500, 1);
    int size = given.number("size", 512, 1);
    List<String> programs =
        Arrays.stream(given.probe().split(",", -1))
            .map(SidecarProcess::program)
            .distinct()
            .toList();
    Output out =
        new Output(
            given.flag("json"), Host.describe(given.directory()) + ", " + EtcdBuild.onPath());
    try (Cleanup cleanup = new Cleanup("bench")) {
      Path directory = cleanup.directoryIn(given.directory());
      EtcdMember member = cleanup.own(EtcdMember.prepare(EtcdBuild.onPath(), directory));
      member.start();
      PutLoad puts = cleanup.own(new PutLoad(member.url(), size, PutLoad.Due.BY_CHANCE));
      List<Turn> turns = new ArrayList<>();
      turns.add(new Turn("without", null));
      if (given.flag("control")) {
        turns.add(new Turn("without, again", null));
      }
      for (String program : programs) {
        Path beside = Files.createDirectory(directory.resolve("probe-" + turns.size()));
        SidecarProcess sidecar =
            cleanup.own(new SidecarProcess(program, List.of(member.url()), beside));
        puts.run(rate, warmup);
        sidecar.stop();
        turns.add(new Turn(programs.size() == 1 ? "with" : "with " + program, sidecar));
      }
      RatioTable ratios =
          new RatioTable("puts, with a sidecar / without, " + rate + "/s", "without", FIGURES);
      long compacted = System.nanoTime() - COMPACTION_NANOS;
      for (int round = 1; round <= rounds; round++) {
        out.progress("round " + round + " of " + rounds);
        // Every cluster is compacted from time to time. A database that grows all the time is
        // unusual.
        if (System.nanoTime() - compacted >= COMPACTION_NANOS) {
          compacted = System.nanoTime();
          puts.compact();
          puts.run(rate, AFTER_COMPACTION_SECONDS);
        }
        Histogram[] times = new Histogram[turns.size()];
        for (int i = 0; i < times.length; i++) {
          int turn = turn(round, i, times.length);
          times[turn] = turns.get(turn).take(puts, rate, settle, seconds);
        }
        for (int turn = 1; turn < times.length; turn++) {
          ratios.add(round, turns.get(turn).name(), times[turn], times[0]);
        }
      }
      out.table(ratios.table());
      if (puts.failed() > 0 || puts.late() > 0) {
        out.note(puts.failed() + " puts failed, " + puts.late() + " could not be sent on time");
      }
    }
    out.end();
  }

  /**
   * Which turn is taken at a place of a round. Over the rounds, each turn comes at each place, in
   * both directions.
   */
  private static int turn(int round, int place, int turns) {
    int shift = round / 2 + place;
    return round % 2 == 0 ? shift % turns : Math.floorMod(-shift - 1, turns);
  }

  /** Puts beside one sidecar, which is stopped before and after, or without any. */
  private record Turn(String name, @Nullable SidecarProcess sidecar) {

    Histogram take(PutLoad puts, int rate, int settle, int seconds) throws Exception {
      if (sidecar == null) {
        puts.run(rate, settle);
        puts.run(rate, seconds);
        return puts.times();
      }
      sidecar.resume();
      for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
        sidecar.awaitCalm(() -> puts.run(rate, settle));
        String before = sidecar.scrape();
        puts.run(rate, seconds);
        Histogram times = puts.times();
        if (samples(sidecar.scrape()) <= samples(before)) {
          throw new IllegalStateException("the sidecar samples nothing");
        }
        if (!sidecar.answered(1)) {
          throw new IllegalStateException("the sidecar is not answered");
        }
        if (sidecar.calm()) {
          sidecar.stop();
          return times;
        }
      }
      throw new IllegalStateException("the sidecar does not stay calm");
    }
  }

  private static double samples(String page) {
    return page.lines()
        .filter(line -> line.startsWith("etcd_probe_disk_samples_total"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
