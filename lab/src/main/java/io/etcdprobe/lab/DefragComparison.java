package io.etcdprobe.lab;

import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.kubernetes.ControlPlane;
import io.etcdprobe.lab.report.Table;
import io.etcdprobe.lab.score.ClientImpact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Compares {@code etcd-probe defrag} with {@code etcdctl defrag --cluster} on a stacked control
 * plane. The tools take turns on one cluster, in which a tenth of each database file is free space.
 */
@Command(name = "defrag", description = "Compares defrag with etcdctl under Kubernetes.")
@SuppressWarnings("SystemOut") // This is a command-line program.
final class DefragComparison implements Callable<Integer> {

  private static final String SIZE = "etcd_mvcc_db_total_size_in_bytes";

  /** Requests and leases still count for this long after a tool exits. */
  private static final Duration AFTERMATH = Duration.ofSeconds(15);

  @Mixin LabOptions options = new LabOptions();

  @Option(
      names = "--mib",
      paramLabel = "MIB",
      converter = Arguments.Count.class,
      description = "the size of each database file before a run")
  int mib = 1000;

  @Option(
      names = "--runs",
      paramLabel = "N",
      converter = Arguments.Count.class,
      description = "the number of runs of each tool")
  int runs = 1;

  private final Table table =
      new Table(
          "defragmentation",
          "tool",
          "exit",
          "MB before",
          "MB after",
          "seconds",
          "requests",
          "failed",
          "longest s",
          "leases lost",
          "load");

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (mib < 2) {
      throw new IllegalArgumentException("--mib must be at least 2");
    }
    options.prepareKubernetes();
    try (Testbed testbed = options.testbed()) {
      // Near the quota, a tenth is enough to gain. Refilling more would take minutes per run.
      String quota = "--quota-backend-bytes=" + ((long) mib << 20) * 6 / 5;
      Testbed.Running running =
          testbed.start(new Cluster.Plan(Layout.STACKED, mib * 9 / 10, List.of(quota)));
      Cluster cluster = running.cluster();
      ControlPlane kubernetes = Objects.requireNonNull(running.controlPlane());
      String etcdctl = options.etcd.resolveSibling("etcdctl").toString();
      for (int number = 0; number < runs; number++) {
        measure(cluster, kubernetes, etcdctl, "--cluster", "--command-timeout=5m");
        measure(cluster, kubernetes, options.probe, "--yes");
      }
    }
    System.out.print(table.text());
    return 0;
  }

  private void measure(Cluster cluster, ControlPlane kubernetes, String tool, String... flags)
      throws IOException, InterruptedException {
    cluster.fragment(mib);
    cluster.moveLeader(cluster.member("m2"));
    // Without this, the writeback of the filling would slow down the run.
    Shell.run("sync");
    kubernetes.awaitHealthy();
    List<String> command = new ArrayList<>(List.of(tool, "defrag"));
    command.addAll(List.of(flags));
    command.add("--endpoints=" + String.join(",", cluster.access().endpoints()));
    command.addAll(Objects.requireNonNull(cluster.credentials()).watchdogOptions());
    long before = largestMegabytes(cluster);

    long begin = System.nanoTime();
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    System.err.print(Shell.finish(process, Duration.ofMinutes(20), tool));
    double seconds = (System.nanoTime() - begin) / 1e9;
    String load = Files.readString(Path.of("/proc/loadavg")).split(" ", -1)[0];
    Thread.sleep(AFTERMATH);
    long end = System.nanoTime();
    kubernetes.awaitResponses(end);

    ClientImpact impact = kubernetes.impact(begin, end, begin, end, null);
    table.row(
        Path.of(tool).getFileName().toString(),
        process.exitValue(),
        before,
        largestMegabytes(cluster),
        seconds,
        impact.writes().sent() + impact.reads().sent(),
        impact.writes().failed() + impact.reads().failed(),
        Math.max(impact.writes().longestNanos(), impact.reads().longestNanos()) / 1e9,
        impact.lostLeases().size(),
        load);
    kubernetes.errors(begin, end).forEach(System.err::println);
    System.err.print(table.text());
  }

  private static long largestMegabytes(Cluster cluster) throws IOException, InterruptedException {
    double largest = 0;
    for (Member member : cluster.members()) {
      largest = Math.max(largest, cluster.metric(member, SIZE));
    }
    return Math.round(largest / 1e6);
  }
}
