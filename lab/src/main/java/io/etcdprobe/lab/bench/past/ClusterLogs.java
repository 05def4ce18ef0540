package io.etcdprobe.lab.bench.past;

import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.past.Comparison.Side;
import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the speed of the {@code explain} command in two cases. In the first, it reads the logs
 * of three members and may use two CPUs. In the second, it reads the log of a member in a crash
 * loop and may use one CPU. In that case, it should be at least twice as fast as {@code jq}.
 */
@Command(
    name = "cluster-logs",
    description = "Measures explain on the logs of three members, and on a crash loop.")
public final class ClusterLogs extends Benchmark {

  private static final long MEGABYTE = 1_000_000;
  private static final List<String> LOGS = List.of("m1.log", "m2.log", "m3.log");

  @Option(names = "--rounds", description = "number of rounds; 0 only writes the logs")
  int rounds = 3;

  @Option(
      names = "--megabytes",
      description = "size of the crash loop's log; the members' logs have twice that in all")
  int megabytes = 600;

  @Option(names = "--restart-minutes", description = "time between restarts in the crash loop")
  int restartMinutes = 60;

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Option(names = "--against", description = "etcd-probe of another build")
  String against = "";

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(0, "--rounds");
    requireAtLeast(1, "--megabytes", "--restart-minutes");
    Path logs = Files.createDirectories(directory.resolve("cluster-logs-" + megabytes));
    Path samples = ROOT.resolve(LongLog.SAMPLES);
    long bytes = megabytes * MEGABYTE;
    long bytesEach = 2 * bytes / LOGS.size();
    List<String> members = new ArrayList<>();
    for (String name : LOGS) {
      Path log = logs.resolve(name);
      if (isShorter(log, bytesEach)) {
        LongLog.write(samples.resolve(name), log, bytesEach);
      }
      members.add(log.toString());
    }
    Path loop = logs.resolve("restarts-" + restartMinutes + "m.log");
    if (isShorter(loop, bytes)) {
      LongLog.restarts(samples.resolve("m3.log"), loop, bytes, Duration.ofMinutes(restartMinutes));
    }
    if (rounds == 0) {
      return;
    }
    Output out = output();
    try (Cleanup cleanup = new Cleanup("bench")) {
      Comparison comparison = new Comparison(cleanup, cleanup.directoryIn(directory), out, rounds);
      comparison.run("three members, " + 2 * megabytes + " MB, two CPUs", 2, builds(members));
      List<Side> sides = builds(List.of(loop.toString()));
      sides.add(Side.of("jq", "-c", "select(.level==\"warn\")", loop.toString()));
      comparison.run("a crash loop, " + megabytes + " MB, one CPU", 1, sides);
    }
    out.end();
  }

  private static boolean isShorter(Path log, long bytes) throws IOException {
    return !Files.exists(log) || Files.size(log) < bytes;
  }

  private List<Side> builds(List<String> logs) {
    List<Side> sides = new ArrayList<>(List.of(explain("etcd-probe explain", probe, logs)));
    if (!against.isEmpty()) {
      sides.add(explain("the other build", against, logs));
    }
    return sides;
  }

  private static Side explain(String name, String program, List<String> logs) {
    return new Side(name, Stream.concat(Stream.of(program, "explain"), logs.stream()).toList());
  }
}
