package io.etcdprobe.lab.bench.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.fleet.ReplayedMembers.Address;
import io.etcdprobe.lab.bench.parts.ProcessUsage;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import io.etcdprobe.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the CPU time and memory that one etcd-probe process needs to watch hundreds of clusters.
 * For comparison, a Prometheus server scrapes the same members and evaluates etcd alerts. The
 * members are simulated. They serve recorded metrics pages with increasing counters.
 *
 * <p>The benchmark then makes some members hang or exit. It measures how fast this is detected,
 * compared with a process that watches only one cluster. A soak test checks that resource usage
 * does not grow while members come and go.
 *
 * <p>etcd-probe should use at most half as much CPU time and memory as Prometheus. It should also
 * use at most one CPU and 512 MB.
 */
@Command(name = "fleet", description = "Measures the cost of watching hundreds of clusters.")
public final class Fleets extends Benchmark {

  private static final int ROUND_SECONDS = 15;

  private static final List<Fault> FAULTS =
      List.of(
          new Fault("a leader hangs", 1, ReplayedMembers::hang),
          new Fault("a follower hangs", 2, ReplayedMembers::hang),
          new Fault("a follower ends", 3, ReplayedMembers::end));

  @Option(names = "--clusters", description = "number of clusters, with three members each")
  int clusters = 333;

  @Option(names = "--seconds", description = "how long to measure")
  int seconds = 300;

  @Option(names = "--settle", description = "seconds to wait before measuring")
  int settle = 60;

  @Option(names = "--faults", description = "number of faults to inject afterwards")
  int faults = 3;

  @Option(names = "--soak", description = "minutes of membership changes at the end")
  int soakMinutes;

  @Option(names = "--rules", description = "a rule file for Prometheus")
  @Nullable Path rules;

  @Option(names = "--alone", description = "run without Prometheus")
  boolean alone;

  @Option(names = "--pages", description = "directory of recorded metrics pages")
  Path pages = ROOT.resolve("etcd-watch/src/test/resources/io/etcdprobe/watch/client/parse");

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(1, "--clusters");
    requireAtLeast(ROUND_SECONDS, "--seconds", "--settle");
    requireAtLeast(0, "--faults", "--soak");
    Output out = output();
    try (Cleanup cleanup = new Cleanup("bench")) {
      new Run(cleanup, cleanup.directoryIn(directory)).measure(out);
    }
    out.end();
  }

  /** Holds the members, processes and files of one run. */
  private final class Run {

    private final HttpClient http = HttpClient.newHttpClient();
    private final ObjectMapper json = new ObjectMapper();
    private final Cleanup cleanup;
    private final Path scratch;
    private final ReplayedMembers members;

    Run(Cleanup cleanup, Path scratch) throws IOException {
      this.cleanup = cleanup;
      this.scratch = scratch;
      this.members = cleanup.own(new ReplayedMembers(pages));
    }

    void measure(Output out) throws Exception {
      int port = FreePorts.one();
      Process sidecar =
          start(
              "sidecar",
              List.of(
                  probe,
                  "sidecar",
                  "--fleet=" + fleet(new BitSet()),
                  "--listen=127.0.0.1:" + port,
                  "--events=" + scratch.resolve("events")));
      Process prometheus = alone ? null : prometheus();
      out.progress("settling for " + settle + " s");
      TimeUnit.SECONDS.sleep(settle);
      JsonNode before = get(port, "/api/v1/clusters");
      ProcessUsage ours = ProcessUsage.of(sidecar.pid());
      ProcessUsage theirs = prometheus == null ? ours : ProcessUsage.of(prometheus.pid());
      long start = System.nanoTime();
      out.progress("measuring for " + seconds + " s");
      TimeUnit.SECONDS.sleep(seconds);
      double passed = (System.nanoTime() - start) / 1e9;
      Table table =
          new Table(
              3 * clusters + " members in " + clusters + " clusters, " + seconds + " s",
              "process",
              "% of a processor",
              "resident MB",
              "threads");
      double[] cost = row(table, "etcd-probe sidecar", ours, sidecar, passed);
      if (prometheus != null) {
        double[] others = row(table, "prometheus", theirs, prometheus, passed);
        table.row("ours / theirs", cost[0] / others[0], cost[1] / others[1], "");
      }
      out.table(table);
      out.note(
          "ok: "
              + ok(before)
              + " clusters before, "
              + ok(get(port, "/api/v1/clusters"))
              + " after, of "
              + clusters);
      faults(out, port);
      if (soakMinutes > 0) {
        out.progress("members come and go for " + soakMinutes + " min");
        Soak soak = new Soak(members, clusters, this::fleet, new Random(1));
        out.table(soak.run(sidecar.pid(), Duration.ofMinutes(soakMinutes)));
      }
    }

    private static double[] row(
        Table table, String label, ProcessUsage before, Process process, double seconds)
        throws IOException {
      ProcessUsage after = ProcessUsage.of(process.pid());
      double share = 100 * (after.cpuSeconds() - before.cpuSeconds()) / seconds;
      double megabytes = after.residentKib() * 1024 / 1e6;
      table.row(label, share, megabytes, after.threads());
      return new double[] {share, megabytes};
    }

    private static long ok(JsonNode fleet) {
      long ok = 0;
      for (JsonNode cluster : fleet.at("/clusters")) {
        ok += cluster.at("/status").asText().equals("ok") ? 1 : 0;
      }
      return ok;
    }

    private void faults(Output out, int port) throws Exception {
      if (faults == 0) {
        return;
      }
      Table table =
          new Table(
              "seconds until a member is named",
              "cluster",
              "what happens",
              "among all",
              "by a watch of its own");
      for (int fault = 0; fault < faults; fault++) {
        int cluster = (fault + 1) * clusters / (faults + 1);
        Fault kind = FAULTS.get(fault % FAULTS.size());
        out.progress(kind.text + ": " + (fault + 1) + " of " + faults);
        Path seen = scratch.resolve("watch-" + cluster);
        Process watch =
            cleanup
                .own(
                    new OwnedProcess(
                        new ProcessBuilder(
                                probe,
                                "watch",
                                "--format=json",
                                "--endpoints=" + endpoints(cluster),
                                "--metrics-endpoints=http://:" + members.httpPort())
                            .redirectOutput(seen.toFile())
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start()))
                .process();
        // Vary the wait, so that the time from a fault to the next poll is different for each
        // fault.
        TimeUnit.MILLISECONDS.sleep(40_000 + fault * 1000L * ROUND_SECONDS / faults);
        Address member = new Address(cluster, kind.member);
        long begin = System.nanoTime();
        kind.begin.accept(members, member);
        double among = Double.NaN;
        double single = Double.NaN;
        while ((Double.isNaN(among) || Double.isNaN(single)) && seconds(begin) < 60) {
          if (Double.isNaN(among)
              && names(get(port, "/api/v1/clusters?name=c" + cluster).at("/clusters/0"), member)) {
            among = seconds(begin);
          }
          if (Double.isNaN(single) && names(lastOf(seen), member)) {
            single = seconds(begin);
          }
          TimeUnit.MILLISECONDS.sleep(50);
        }
        members.recover(member);
        Cleanup.terminate(watch);
        table.row("c" + cluster, kind.text, among, single);
      }
      out.table(table);
    }

    private static boolean names(JsonNode report, Address member) {
      for (JsonNode finding : report.at("/findings")) {
        if (finding.at("/member").asText().equals("m" + member.member())
            && !finding.at("/severity").asText().equals("info")) {
          return true;
        }
      }
      return false;
    }

    /** Returns the last complete report in the output file of a {@code watch} command. */
    private JsonNode lastOf(Path reports) throws IOException {
      String text = Files.readString(reports);
      String whole = text.substring(0, text.lastIndexOf('\n') + 1).strip();
      return json.readTree(whole.substring(whole.lastIndexOf('\n') + 1));
    }

    private static double seconds(long since) {
      return (System.nanoTime() - since) / 1e9;
    }

    private JsonNode get(int port, String path) throws IOException, InterruptedException {
      return json.readTree(
          http.send(
                  HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                      .timeout(Duration.ofSeconds(30))
                      .build(),
                  HttpResponse.BodyHandlers.ofString())
              .body());
    }

    private Path fleet(BitSet absent) throws IOException {
      StringBuilder text = new StringBuilder("clusters:\n");
      for (int cluster = absent.nextClearBit(0);
          cluster < clusters;
          cluster = absent.nextClearBit(cluster + 1)) {
        text.append("  - name: c").append(cluster).append('\n');
        text.append("    endpoints: ").append(endpoints(cluster)).append('\n');
        text.append("    metrics-endpoints: http://:").append(members.httpPort()).append('\n');
      }
      return Files.writeString(scratch.resolve("fleet.yaml"), text);
    }

    private String endpoints(int cluster) {
      return addresses(cluster, members.grpcPort(), "http://", ",");
    }

    private static String addresses(int cluster, int port, String before, String between) {
      return IntStream.rangeClosed(1, 3)
          .mapToObj(member -> before + new Address(cluster, member).host() + ":" + port)
          .collect(Collectors.joining(between));
    }

    private Process prometheus() throws IOException {
      StringBuilder text =
          new StringBuilder("global: {scrape_interval: 15s, evaluation_interval: 30s}\n");
      if (rules != null) {
        text.append("rule_files: ['").append(rules.toAbsolutePath()).append("']\n");
      }
      text.append("scrape_configs:\n  - job_name: etcd\n    static_configs:\n");
      for (int cluster = 0; cluster < clusters; cluster++) {
        text.append("      - targets: ['")
            .append(addresses(cluster, members.httpPort(), "", "','"))
            .append("']\n        labels: {cluster: c")
            .append(cluster)
            .append("}\n");
      }
      Path file = Files.writeString(scratch.resolve("prometheus.yml"), text);
      return start(
          "prometheus",
          List.of(
              "prometheus",
              "--config.file=" + file,
              "--storage.tsdb.path=" + scratch.resolve("data"),
              "--web.listen-address=127.0.0.1:" + FreePorts.one(),
              "--log.level=warn"));
    }

    private Process start(String name, List<String> command) throws IOException {
      return cleanup
          .own(
              new OwnedProcess(
                  new ProcessBuilder(command)
                      .redirectErrorStream(true)
                      .redirectOutput(scratch.resolve(name + ".log").toFile())
                      .start()))
          .process();
    }
  }

  /** A fault to inject into one member. Member 1 of each cluster is the leader. */
  private record Fault(String text, int member, BiConsumer<ReplayedMembers, Address> begin) {}

  /** Stops a process when the benchmark run is cleaned up. */
  private record OwnedProcess(Process process) implements AutoCloseable {

    @Override
    public void close() {
      Cleanup.terminate(process);
    }
  }
}
