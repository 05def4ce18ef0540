package io.etcdprobe.examples.bench.footprint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.examples.bench.figures.Arguments;
import io.etcdprobe.examples.bench.figures.Host;
import io.etcdprobe.examples.bench.figures.Output;
import io.etcdprobe.examples.bench.parts.SidecarProcess;
import io.etcdprobe.examples.process.Cleanup;
import io.etcdprobe.examples.report.Table;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures what three sidecars cost an idle cluster: the CPU time that they add to each member, and
 * what they store. Clusters with each build and one without sidecars run at the same time.
 */
final class PollingCost {

  private static final int MEMBERS = 3;

  /** A cluster at the start of the measurement. */
  private record Measured(String name, EtcdCluster cluster, Store store, long cpuNanos) {}

  private record Store(long revision, long bytes) {}

  private PollingCost() {}

  /** See {@code examples/bench/README.md}. */
  public static void main(String[] arguments) throws Exception {
    try {
      run(
          new Arguments(
              arguments, Set.of("seconds", "settle", "probe", "baseline"), Set.of("json")));
    } catch (IllegalArgumentException usage) {
      System.err.println("bench: " + usage.getMessage());
      System.exit(2);
    }
  }

  private static void run(Arguments given) throws Exception {
    int seconds = given.number("seconds", 480, 10);
    int settle = given.number("settle", 90, 1);
    Map<String, String> builds = new LinkedHashMap<>();
    builds.put("probe", SidecarProcess.program(given.probe()));
    if (!given.text("baseline", "").isEmpty()) {
      builds.put("baseline", SidecarProcess.program(given.text("baseline", "")));
    }
    Output out =
        new Output(
            given.flag("json"), Host.describe(given.directory()) + ", " + EtcdBuild.onPath());
    try (Cleanup cleanup = new Cleanup("bench")) {
      Map<String, EtcdCluster> clusters = new LinkedHashMap<>();
      clusters.put(
          "none", cleanup.own(new EtcdCluster(cleanup.directoryIn(given.directory()), MEMBERS)));
      for (Map.Entry<String, String> build : builds.entrySet()) {
        EtcdCluster cluster =
            cleanup.own(new EtcdCluster(cleanup.directoryIn(given.directory()), MEMBERS));
        clusters.put(build.getKey(), cluster);
        for (EtcdMember member : cluster.members()) {
          cleanup.own(
              new SidecarProcess(
                  build.getValue(), List.of(member.url()), cleanup.directoryIn(given.directory())));
        }
      }
      out.progress("settling for " + settle + "s");
      TimeUnit.SECONDS.sleep(settle);
      List<Measured> before = new ArrayList<>();
      for (Map.Entry<String, EtcdCluster> each : clusters.entrySet()) {
        EtcdCluster cluster = each.getValue();
        before.add(new Measured(each.getKey(), cluster, store(cluster), cpuNanos(cluster)));
      }
      out.progress("measuring for " + seconds + "s");
      TimeUnit.SECONDS.sleep(seconds);
      out.table(table(before, seconds));
    }
    out.end();
  }

  private static Table table(List<Measured> all, int seconds) throws Exception {
    Table table =
        new Table(
            "idle clusters of three, " + seconds + "s",
            "sidecars",
            "% of a CPU per member",
            "added %",
            "new revisions",
            "database growth B");
    double alone = Double.NaN;
    for (Measured before : all) {
      double percent =
          100 * (cpuNanos(before.cluster()) - before.cpuNanos()) / 1e9 / seconds / MEMBERS;
      alone = Double.isNaN(alone) ? percent : alone;
      Store after = store(before.cluster());
      table.row(
          before.name(),
          percent,
          percent - alone,
          after.revision() - before.store().revision(),
          after.bytes() - before.store().bytes());
    }
    return table;
  }

  /** Sums the run time of all threads, because the process's own counter has steps of 10ms. */
  private static long cpuNanos(EtcdCluster cluster) throws IOException {
    long nanos = 0;
    for (EtcdMember member : cluster.members()) {
      try (Stream<Path> threads = Files.list(Path.of("/proc/" + member.pid() + "/task"))) {
        for (Path thread : threads.toList()) {
          nanos += Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]);
        }
      }
    }
    return nanos;
  }

  private static Store store(EtcdCluster cluster) throws IOException, InterruptedException {
    JsonNode status =
        new ObjectMapper()
            .readTree(cluster.member(0).ctl("endpoint", "status", "-w=json"))
            .at("/0/Status");
    return new Store(status.at("/header/revision").asLong(), status.at("/dbSizeInUse").asLong());
  }
}
