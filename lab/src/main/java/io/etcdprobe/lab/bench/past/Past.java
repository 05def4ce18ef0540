package io.etcdprobe.lab.bench.past;

import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.past.Comparison.Side;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the run time and memory of the {@code explain} command on long logs and metrics dumps.
 * For comparison, other programs read the same files. The programs run one after another on one
 * CPU.
 *
 * <p>With {@code --against}, another etcd-probe build also reads the same log.
 *
 * <p>On a log, {@code explain} should be at least 15 times as fast as {@code jq}. It should take at
 * most 4 times as long as {@code grep}. When log lines are wrapped in JSON, it may take twice as
 * long as on plain lines. On a metrics dump, it should be at least 4 times as fast as {@code
 * promtool}.
 */
@Command(name = "past", description = "Measures how fast explain reads logs and metrics.")
public final class Past extends Benchmark {

  private static final long MEGABYTE = 1_000_000;

  /**
   * The ways in which a log line can be wrapped in JSON, by a container runtime or by a log storage
   * system.
   */
  private enum Wrapping {
    DOCKER("the same in Docker's JSON") {
      @Override
      String wrap(String line) {
        return "{\"log\":\""
            + line.replace("\\", "\\\\").replace("\"", "\\\"")
            + "\\n\",\"stream\":\"stderr\",\"time\":\"2026-12-01T06:30:00.1Z\"}";
      }
    },
    STORE("the same as records of a log store") {
      @Override
      String wrap(String line) {
        return "{\"kubernetes\":{\"pod_name\":\"etcd-m1\"},\"stream\":\"stderr\","
            + line.substring(1);
      }
    };

    private final String text;

    Wrapping(String text) {
      this.text = text;
    }

    abstract String wrap(String line);
  }

  @Option(names = "--rounds", description = "number of rounds")
  int rounds = 3;

  @Option(names = "--megabytes", description = "size of the log; 0 for none")
  int logMegabytes = 600;

  @Option(names = "--hours", description = "length of the metrics dump; 0 for none")
  int hours = 24;

  @Option(names = "--log", description = "an etcd log whose lines are repeated")
  Path sample = ROOT.resolve(LongLog.SAMPLES).resolve("m3.log");

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Option(names = "--against", description = "etcd-probe of another build, instead of jq and grep")
  String against = "";

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(1, "--rounds");
    requireAtLeast(0, "--megabytes", "--hours");
    Output out = output();
    try (Cleanup cleanup = new Cleanup("bench")) {
      Path scratch = Files.createTempDirectory(directory, "etcd-probe-bench");
      cleanup.own(() -> Cleanup.removeTree(scratch));
      Comparison comparison = new Comparison(cleanup, scratch, out, rounds);
      if (logMegabytes > 0) {
        Path log = scratch.resolve("m1.log");
        long size = LongLog.write(sample, log, logMegabytes * MEGABYTE);
        List<Side> sides = readers(log, size, probe, against);
        comparison.run("a log of " + size / MEGABYTE + " MB", 1, sides);
        Files.delete(log);
      }
      if (hours > 0) {
        Path dump = scratch.resolve("metrics.om");
        long size = dump(cleanup, scratch, dump, hours);
        comparison.run(
            hours + " h of three members, scraped each 15 s: " + size / MEGABYTE + " MB",
            1,
            List.of(
                new Side("etcd-probe explain", List.of(probe, "explain", dump.toString())),
                Side.of(
                    "promtool",
                    "tsdb",
                    "create-blocks-from",
                    "openmetrics",
                    "--quiet",
                    dump.toString(),
                    scratch.resolve("blocks").toString())));
      }
    }
    out.end();
  }

  /**
   * Returns the commands whose speed on a log is compared. If {@code against} is given, these are
   * the two etcd-probe builds. Otherwise, they are etcd-probe, jq and grep.
   *
   * @param against another etcd-probe build, or an empty string if there is none
   */
  private static List<Side> readers(Path log, long size, String probe, String against)
      throws IOException {
    String path = log.toString();
    List<Side> sides = new ArrayList<>();
    sides.add(new Side("etcd-probe explain", List.of(probe, "explain", path)));
    if (!against.isEmpty()) {
      sides.add(new Side("the other build", List.of(against, "explain", path)));
    }
    for (Wrapping wrapping : Wrapping.values()) {
      Path wrapped = log.resolveSibling(wrapping + ".json");
      LongLog.wrap(log, wrapped, size, wrapping::wrap);
      sides.add(new Side(wrapping.text, List.of(probe, "explain", wrapped.toString())));
    }
    if (against.isEmpty()) {
      sides.add(Side.of("jq", "-c", "select(.level==\"warn\")", path));
      sides.add(Side.of("grep", "-c", "took too long", path));
    }
    return sides;
  }

  private static long dump(Cleanup cleanup, Path scratch, Path file, int hours)
      throws IOException, InterruptedException {
    EtcdMember member =
        cleanup.own(
            EtcdMember.prepare(EtcdBuild.onPath(), Files.createDirectory(scratch.resolve("etcd"))));
    member.start();
    return LongDump.write(member.url(), file, hours);
  }
}
