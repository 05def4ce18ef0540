package io.etcdprobe.lab.bench.footprint;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.parts.ProcessUsage;
import io.etcdprobe.lab.bench.parts.PutLoad;
import io.etcdprobe.lab.bench.parts.Scraper;
import io.etcdprobe.lab.bench.parts.SidecarProcess;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures a sidecar's memory, CPU time, bytes written and threads. The sidecar runs next to one
 * member of a real three-member cluster. For comparison, the etcd member and node_exporter (if
 * installed) are measured at the same time. All are scraped every 15s, as Prometheus would do.
 *
 * <p>The sidecar should use at most 110 MB of anonymous memory.
 */
@Command(
    name = "footprint",
    description = "Measures a sidecar's memory, CPU time, writes and threads.")
public final class Footprint extends Benchmark {

  private static final int SCRAPE_SECONDS = 15;
  private static final int SCRAPES = 300;
  private static final Duration BETWEEN_SCRAPES = Duration.ofMillis(20);
  private static final String NODE_EXPORTER = "http://127.0.0.1:19100";

  @Option(names = "--seconds", description = "how long to measure")
  int seconds = 120;

  @Option(names = "--settle", description = "seconds to wait before measuring")
  int settle = 30;

  @Option(names = "--rate", description = "puts per second")
  int rate = 50;

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(10, "--seconds");
    requireAtLeast(1, "--settle", "--rate");
    if (probe.isBlank() || (probe.contains("/") && !Files.isExecutable(Path.of(probe)))) {
      throw invalid("--probe: '" + probe + "' is not executable");
    }
    Output out = output(EtcdBuild.onPath());
    try (Cleanup cleanup = new Cleanup("bench");
        HttpClient http = HttpClient.newHttpClient()) {
      Path work = cleanup.directoryIn(directory);
      List<EtcdMember> members =
          cleanup.own(new EtcdCluster(work, 3, "--log-level=error")).members();
      List<String> endpoints = members.stream().map(EtcdMember::url).toList();
      SidecarProcess sidecar = cleanup.own(new SidecarProcess(probe, endpoints, work));
      Process node = nodeExporter(cleanup);
      PutLoad puts = cleanup.own(new PutLoad(endpoints.getFirst(), 512));
      out.progress("settling for " + settle + " s");
      puts.run(rate, settle);
      long member = members.getFirst().pid();
      ProcessUsage sidecarBefore = ProcessUsage.of(sidecar.pid());
      ProcessUsage memberBefore = ProcessUsage.of(member);
      ProcessUsage nodeBefore = node == null ? null : ProcessUsage.of(node.pid());
      long start = System.nanoTime();
      for (int second = 0; second < seconds; second += SCRAPE_SECONDS) {
        out.progress("second " + second + " of " + seconds);
        puts.run(rate, Math.min(SCRAPE_SECONDS, seconds - second));
        sidecar.scrape();
        get(http, endpoints.getFirst() + "/metrics");
        if (node != null) {
          get(http, NODE_EXPORTER + "/metrics");
        }
      }
      double passed = (System.nanoTime() - start) / 1e9;
      Table table =
          new Table(
              "beside a cluster of three, " + rate + " puts/s, " + seconds + " s",
              "process",
              "anonymous MB",
              "resident MB",
              "threads",
              "% of a processor",
              "written KB/s");
      if (!sidecar.answered(endpoints.size())) {
        throw new IllegalStateException("the sidecar is not answered");
      }
      row(table, "etcd-probe sidecar", sidecarBefore, ProcessUsage.of(sidecar.pid()), passed);
      if (node != null && nodeBefore != null) {
        row(table, "node_exporter", nodeBefore, ProcessUsage.of(node.pid()), passed);
      }
      row(table, "etcd member", memberBefore, ProcessUsage.of(member), passed);
      out.table(table);
      if (node == null) {
        out.note("no prometheus-node-exporter on the path to compare with");
      }
      out.table(scrapes(sidecar));
    }
    out.end();
  }

  private static void row(
      Table table, String label, ProcessUsage before, ProcessUsage after, double seconds) {
    table.row(
        label,
        after.anonymousKib() * 1024 / 1e6,
        after.residentKib() * 1024 / 1e6,
        after.threads(),
        100 * (after.cpuSeconds() - before.cpuSeconds()) / seconds,
        (after.writtenBytes() - before.writtenBytes()) / 1e3 / seconds);
  }

  private static Table scrapes(SidecarProcess sidecar) throws Exception {
    Histogram times = LatencyRecorder.emptyHistogram();
    int page = sidecar.scrape().length();
    int sent = 0;
    try (Scraper scraper = sidecar.scraper()) {
      scraper.scrape(); // This first scrape is a warm-up and is not measured.
      for (int i = 0; i < SCRAPES; i++) {
        Thread.sleep(BETWEEN_SCRAPES);
        long start = System.nanoTime();
        sent = scraper.scrape();
        times.recordValue(Math.max(1, System.nanoTime() - start));
      }
    }
    Table table = new Table("GET /metrics, ms", "bytes", "compressed", "p50", "p99", "max");
    table.row(
        page,
        sent,
        times.getValueAtPercentile(50) / 1e6,
        times.getValueAtPercentile(99) / 1e6,
        times.getMaxValue() / 1e6);
    return table;
  }

  private static @Nullable Process nodeExporter(Cleanup cleanup) {
    try {
      Process process =
          new ProcessBuilder("prometheus-node-exporter", "--web.listen-address=127.0.0.1:19100")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      cleanup.own(() -> Cleanup.terminate(process));
      return process;
    } catch (IOException notInstalled) {
      return null;
    }
  }

  private static void get(HttpClient http, String url) throws IOException, InterruptedException {
    http.send(
        HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding());
  }
}
