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
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares {@code check} on a member that has a large log with {@code check} without any log. */
@Command(name = "check-log", description = "Measures what a large log adds to the time of check.")
public final class CheckLog extends Benchmark {

  @Option(names = "--rounds", description = "number of rounds")
  int rounds = 5;

  @Option(names = "--megabytes", description = "size of the log")
  int megabytes = 1000;

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(1, "--rounds", "--megabytes");
    Output out = output();
    try (Cleanup cleanup = new Cleanup("bench")) {
      Path scratch = cleanup.directoryIn(directory);
      EtcdMember member = cleanup.own(prepare(scratch));
      Path sample = ROOT.resolve(LongLog.SAMPLES).resolve("m3.log");
      long size = LongLog.write(sample, member.log(), megabytes * 1_000_000L);
      member.start();
      String endpoints = "--endpoints=" + member.url();
      new Comparison(cleanup, scratch, out, rounds)
          .run(
              "a member with a log of " + size / 1_000_000 + " MB",
              2,
              List.of(
                  new Side("check", List.of(probe, "check", endpoints)),
                  new Side("check --since 0s", List.of(probe, "check", "--since=0s", endpoints))));
    }
    out.end();
  }

  private static EtcdMember prepare(Path scratch) throws IOException {
    return EtcdMember.prepare(EtcdBuild.onPath(), Files.createDirectory(scratch.resolve("etcd")));
  }
}
