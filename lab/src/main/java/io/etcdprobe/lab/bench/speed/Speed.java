package io.etcdprobe.lab.bench.speed;

import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.figures.RatioMedian;
import io.etcdprobe.lab.bench.parts.ProcessUsage;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares two builds on a healthy cluster of three members with TLS: the wall time and CPU time of
 * {@code check} and {@code defrag}, and the CPU time that quiet sidecars cost an idle etcd.
 */
@Command(
    name = "speed",
    description = "Compares the cost of check, defrag and sidecars with another build.")
public final class Speed extends Benchmark {

  /** A sidecar polls less after 30s without anything unusual. */
  private static final Duration UNTIL_QUIET = Duration.ofSeconds(50);

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Option(names = "--against", required = true, description = "etcd-probe of the other build")
  String against = "";

  @Option(names = "--rounds", description = "runs of each command, and periods of the sidecars")
  int rounds = 7;

  @Option(names = "--sidecar-seconds", description = "length of each period; 0 omits the sidecars")
  int sidecarSeconds = 30;

  private record Run(double seconds, double cpuSeconds, int status) {}

  private record Cluster(
      Path directory, List<String> endpoints, List<Process> members, List<String> access) {

    String history(int member) {
      return "--history=" + directory.resolve("history" + member);
    }

    List<String> command(String program, int member, String... words) {
      return Stream.of(
              List.of(program),
              List.of(words),
              List.of("--endpoints=" + endpoints.get(member)),
              access)
          .flatMap(List::stream)
          .toList();
    }
  }

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(1, "--rounds");
    requireAtLeast(0, "--sidecar-seconds");
    Output out = output(EtcdBuild.onPath());
    try (Cleanup cleanup = new Cleanup("bench")) {
      Cluster cluster = start(cleanup, directory);
      Table table =
          new Table(
              "medians, in seconds",
              "command",
              "time",
              "ours",
              "theirs",
              "ratio",
              "our slowest",
              "ours not 0",
              "theirs not 0");
      compare(table, "check", () -> {}, cluster, "check", "--history=off");
      try (Cleanup busy = new Cleanup("bench")) {
        for (int i = 0; i < 4; i++) {
          launch(busy, List.of("sh", "-c", "while :; do :; done"), Path.of("/dev/null"));
        }
        compare(table, "check, 4 busy loops", () -> {}, cluster, "check", "--history=off");
      }
      try (Cleanup own = new Cleanup("bench")) {
        Cluster watched = withSidecars(own, directory, probe, "--listen=off");
        Thread.sleep(UNTIL_QUIET);
        compare(table, "check, sidecars", () -> {}, watched, "check", watched.history(0));
        compare(
            table,
            "defrag, sidecars",
            () -> fragment(watched),
            watched,
            "defrag",
            "--yes",
            watched.history(0));
      }
      out.table(table);
      if (sidecarSeconds > 0) {
        out.table(sidecars(cleanup, directory, cluster));
      }
    }
    out.end();
  }

  /** Starts three members with 2048-bit RSA keys, as kubeadm makes them. */
  private static Cluster start(Cleanup cleanup, Path directory)
      throws IOException, InterruptedException {
    Path work = cleanup.directoryIn(directory);
    String certificate = work.resolve("etcd.crt").toString();
    String key = work.resolve("etcd.key").toString();
    Shell.run(
        "openssl",
        "req",
        "-x509",
        "-newkey",
        "rsa:2048",
        "-nodes",
        "-days",
        "365",
        "-subj",
        "/CN=etcd",
        "-addext",
        "subjectAltName=IP:127.0.0.1",
        "-keyout",
        key,
        "-out",
        certificate);
    List<String> urls =
        FreePorts.some(6).stream().map(port -> "https://127.0.0.1:" + port).toList();
    String peers = "m1=%s,m2=%s,m3=%s".formatted(urls.get(3), urls.get(4), urls.get(5));
    List<Process> members = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      String name = "m" + (i + 1);
      List<String> command =
          EtcdMember.command(
              EtcdBuild.onPath(), name, work.resolve(name), urls.get(i), urls.get(3 + i), peers);
      for (String use : List.of("--", "--peer-")) {
        command.addAll(
            List.of(
                use + "cert-file=" + certificate,
                use + "key-file=" + key,
                use + "trusted-ca-file=" + certificate,
                use + "client-cert-auth"));
      }
      command.add("--quota-backend-bytes=20000000");
      members.add(launch(cleanup, command, work.resolve(name + ".log")));
    }
    Cluster cluster =
        new Cluster(
            work,
            urls.subList(0, 3),
            members,
            List.of("--cacert=" + certificate, "--cert=" + certificate, "--key=" + key));
    for (int i = 0; i < 3; i++) {
      etcdctl(cluster, i, "endpoint", "health", "--command-timeout=30s");
    }
    return cluster;
  }

  private static String etcdctl(Cluster cluster, int member, String... words) throws IOException {
    return Shell.run(
        cluster.command(EtcdBuild.onPath().ctl().toString(), member, words).toArray(String[]::new));
  }

  private static Process launch(Cleanup cleanup, List<String> command, Path log)
      throws IOException {
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    cleanup.own(() -> Cleanup.terminate(process));
    return process;
  }

  /** Leaves enough free pages for defrag to take on each member. */
  private static void fragment(Cluster cluster) throws IOException, InterruptedException {
    for (int i = 0; i < 80; i++) {
      etcdctl(cluster, 0, "put", "filler", "x".repeat(100_000));
    }
    String deleted = etcdctl(cluster, 0, "del", "filler", "-w", "json");
    etcdctl(
        cluster,
        0,
        "compact",
        "--physical",
        deleted.replaceAll("(?s).*\"revision\":(\\d+).*", "$1"));
    // The freed pages show after a few commits.
    for (int i = 0; i < 4; i++) {
      etcdctl(cluster, 0, "put", "filler", "x");
      Thread.sleep(200);
    }
  }

  private interface Preparation {
    void run() throws IOException, InterruptedException;
  }

  private void compare(
      Table table, String name, Preparation before, Cluster cluster, String... words)
      throws IOException, InterruptedException {
    List<Run> ours = new ArrayList<>();
    List<Run> theirs = new ArrayList<>();
    for (int run = 0; run < 2 * rounds; run++) {
      boolean own = run % 4 == 0 || run % 4 == 3;
      List<String> command = new ArrayList<>(cluster.command(own ? probe : against, 0, words));
      // As on a node, the command finds the certificates.
      command.removeAll(cluster.access());
      before.run();
      (own ? ours : theirs).add(measure(command));
    }
    row(table, name, "wall", ours, theirs, Run::seconds);
    row(table, name, "CPU", ours, theirs, Run::cpuSeconds);
  }

  private static void row(
      Table table,
      String command,
      String time,
      List<Run> ours,
      List<Run> theirs,
      ToDoubleFunction<Run> value) {
    double own = RatioMedian.median(ours.stream().mapToDouble(value).toArray());
    double other = RatioMedian.median(theirs.stream().mapToDouble(value).toArray());
    table.row(
        command,
        time,
        own,
        other,
        own / other,
        ours.stream().mapToDouble(value).max().orElseThrow(),
        ours.stream().filter(run -> run.status() != 0).count(),
        theirs.stream().filter(run -> run.status() != 0).count());
  }

  private static Run measure(List<String> command) throws IOException, InterruptedException {
    double cpu = childrenCpuSeconds();
    long begin = System.nanoTime();
    int status =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor();
    return new Run((System.nanoTime() - begin) / 1e9, childrenCpuSeconds() - cpu, status);
  }

  /** Returns the CPU time of the children that have exited: fields 16 and 17 in proc(5). */
  private static double childrenCpuSeconds() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fromThird[13]) + Long.parseLong(fromThird[14])) / 100.0;
  }

  /** Measures idle clusters at the same time, each with other sidecars. */
  private Table sidecars(Cleanup cleanup, Path directory, Cluster alone)
      throws IOException, InterruptedException {
    Map<String, Cluster> clusters = new LinkedHashMap<>();
    clusters.put("none", alone);
    clusters.put("ours", withSidecars(cleanup, directory, probe, "--listen=off"));
    clusters.put("theirs", withSidecars(cleanup, directory, against, "--listen=off"));
    clusters.put(
        "ours, --no-writes",
        withSidecars(cleanup, directory, probe, "--listen=off", "--no-writes"));
    Thread.sleep(UNTIL_QUIET);
    Map<String, double[]> percent = new LinkedHashMap<>();
    clusters.keySet().forEach(name -> percent.put(name, new double[rounds]));
    for (int round = 0; round < rounds; round++) {
      Map<String, Double> before = new HashMap<>();
      for (Map.Entry<String, Cluster> each : clusters.entrySet()) {
        before.put(each.getKey(), memberCpuSeconds(each.getValue()));
      }
      Thread.sleep(Duration.ofSeconds(sidecarSeconds));
      for (Map.Entry<String, Cluster> each : clusters.entrySet()) {
        double used =
            memberCpuSeconds(each.getValue()) - Objects.requireNonNull(before.get(each.getKey()));
        Objects.requireNonNull(percent.get(each.getKey()))[round] = 100 * used / sidecarSeconds;
      }
    }
    Table table =
        new Table("an idle member's CPU, medians, in % of a core", "sidecars", "used", "added");
    double idle = RatioMedian.median(Objects.requireNonNull(percent.get("none")));
    percent.forEach(
        (name, used) -> table.row(name, RatioMedian.median(used), RatioMedian.median(used) - idle));
    return table;
  }

  private static Cluster withSidecars(
      Cleanup cleanup, Path directory, String program, String... flags)
      throws IOException, InterruptedException {
    Cluster cluster = start(cleanup, directory);
    for (int member = 0; member < 3; member++) {
      Path work = cleanup.directoryIn(directory);
      List<String> command =
          new ArrayList<>(cluster.command(program, member, "sidecar", "--probe-dir=" + work));
      command.addAll(List.of(flags));
      command.add(cluster.history(member));
      Path log = work.resolve("log");
      if (launch(cleanup, command, log).waitFor(3, TimeUnit.SECONDS)) {
        throw new IOException("a sidecar exited: " + Files.readString(log));
      }
    }
    return cluster;
  }

  private static double memberCpuSeconds(Cluster cluster) throws IOException {
    double seconds = 0;
    for (Process member : cluster.members()) {
      seconds += ProcessUsage.of(member.pid()).cpuSeconds();
    }
    return seconds / cluster.members().size();
  }
}
