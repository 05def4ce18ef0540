package io.etcdprobe.lab.bench.preflight;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.figures.RatioMedian;
import io.etcdprobe.lab.path.Namespaces;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs {@code preflight} with its defaults between three hosts, in turns with another build. */
@Command(name = "preflight", description = "Measures how long preflight takes on three hosts.")
public final class PreflightTime extends Benchmark {

  private static final List<String> HOSTS = List.of("a", "b", "c");

  @Option(names = "--rounds", description = "number of rounds")
  int rounds = 5;

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Option(names = "--against", description = "etcd-probe of another build, to compare with")
  String against = "";

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(1, "--rounds");
    List<String> programs = against.isEmpty() ? List.of(probe) : List.of(probe, against);
    List<String> builds = List.of("ours", "theirs");
    Output out = output("three network namespaces, links of 2 Gbit/s");
    Table table =
        new Table(
            "each run, with the medians of its six links",
            "round",
            "build",
            "seconds",
            "UDP packets",
            "rtt p50 µs",
            "rtt p99 µs",
            "MB/s",
            "verdict");
    double[][] seconds = new double[programs.size()][rounds];
    for (int round = 0; round < rounds; round++) {
      for (int turn = 0; turn < programs.size(); turn++) {
        int side = (round + turn) % programs.size();
        Run run = measure(programs.get(side), directory);
        seconds[side][round] = run.seconds();
        out.progress("%s: %.1fs, %s".formatted(builds.get(side), run.seconds(), run.verdict()));
        table.row(
            round + 1,
            builds.get(side),
            run.seconds(),
            run.median("/udp/sent"),
            run.median("/udp/rtt/p50") / 1e3,
            run.median("/udp/rtt/p99") / 1e3,
            run.median("/bandwidth_bytes_per_second/up") / 1e6,
            run.verdict());
      }
    }
    out.table(table);
    double ours = RatioMedian.median(seconds[0]);
    out.note("median: %.1fs".formatted(ours));
    if (!against.isEmpty()) {
      double theirs = RatioMedian.median(seconds[1]);
      out.note("theirs: %.1fs, ratio %.3f".formatted(theirs, ours / theirs));
    }
    out.end();
  }

  private record Run(double seconds, JsonNode report) {

    double median(String pointer) {
      return RatioMedian.median(
          report
              .at("/pairs")
              .valueStream()
              .mapToDouble(link -> link.at(pointer).asDouble(Double.NaN))
              .toArray());
    }

    /** Returns the status, followed by the checks that did not pass. */
    String verdict() {
      return report.at("/status").asText()
          + report
              .at("/pairs")
              .valueStream()
              .flatMap(link -> link.at("/checks").valueStream())
              .filter(check -> !check.at("/status").asText().equals("ok"))
              .map(check -> ", " + check.at("/name").asText())
              .distinct()
              .collect(Collectors.joining());
    }
  }

  /** Times one run on a new network with new listeners. */
  private static Run measure(String program, Path directory)
      throws IOException, InterruptedException {
    try (Cleanup cleanup = new Cleanup("bench")) {
      Path scratch = cleanup.directoryIn(directory);
      String token =
          "--token-file=" + Files.writeString(scratch.resolve("token"), "a token of all members\n");
      Namespaces net = cleanup.own(new Namespaces(HOSTS.toArray(String[]::new)));
      List<String> members = new ArrayList<>();
      for (String host : HOSTS) {
        // Without a limit, the bandwidth test would measure the CPUs.
        net.in("r", "tc qdisc add dev to" + host + " root tbf rate 2gbit burst 1m latency 20ms");
        Path log = scratch.resolve(host);
        net.start(host, log, List.of(program, "preflight", "listen", token));
        await(host + " is listening")
            .atMost(Duration.ofMinutes(1))
            .until(() -> Files.readString(log).contains("listening on"));
        members.add(host + "=10.99." + (members.size() + 1) + ".2");
      }
      Path json = scratch.resolve("run.json");
      Path log = scratch.resolve("run");
      String all = "--members=" + String.join(",", members);
      long start = System.nanoTime();
      net.start("a", log, List.of(program, "preflight", "run", token, all, "--output=" + json))
          .waitFor();
      double seconds = (System.nanoTime() - start) / 1e9;
      if (!Files.exists(json)) {
        throw new IOException(Files.readString(log));
      }
      return new Run(seconds, new ObjectMapper().readTree(json.toFile()));
    }
  }
}
