package io.etcdprobe.lab;

import io.etcdprobe.lab.bench.parts.ProcessUsage;
import io.etcdprobe.lab.cluster.ClientLoad;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Injector;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import io.etcdprobe.testing.FreePorts;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Checks that a sidecar's memory, threads, descriptors and history level off. Three sidecars run
 * beside real members with TLS, while random faults and member changes follow each other. Each
 * sidecar is scraped every 15s, and its pages are read after each fault.
 */
final class SidecarSoak {
  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final int ROWS = 12;
  private static final List<String> PAGES =
      List.of("/", "/api/v1/status", "/api/v1/heatmap", "/api/v1/history");
  private static final List<Fault> FAULTS =
      List.of(
          new Fault.DiskHang(),
          new Fault.DiskIops(10),
          new Fault.Freeze(),
          new Fault.Pause(),
          new Fault.Kill(),
          new Fault.Restart(),
          new Fault.Partition(),
          new Fault.LinkDelay(200, 50),
          new Fault.CpuQuota(3, 1),
          new Fault.MoveLeader(),
          new Fault.Defragment(),
          new Fault.Replace(),
          new Fault.AddMember());

  private record Sidecar(Process process, String url, Path history) {}

  private final LabOptions options;
  private final RandomGenerator random;
  private final PrintStream log;
  private final List<Sidecar> sidecars = new ArrayList<>();
  private final Table table =
      new Table(
          "sidecar soak; each cell has the values of the sidecars of m1, m2 and m3",
          "minute",
          "faults",
          "anonymous MB",
          "threads",
          "descriptors",
          "history kB",
          "failed reads");
  private final AtomicInteger failedReads = new AtomicInteger();
  private int faults;

  SidecarSoak(LabOptions options, RandomGenerator random, PrintStream log) {
    this.options = options;
    this.random = random;
    this.log = log;
  }

  /**
   * Runs the soak, and returns the sidecars' usage over time.
   *
   * @throws IOException if the cluster does not start, or a sidecar exits
   */
  Table run(Duration length) throws IOException, InterruptedException {
    try (Testbed testbed = new Testbed(options.disks(), options.etcd());
        Cleanup cleanup = new Cleanup("lab");
        HttpClient http = HttpClient.newHttpClient()) {
      Testbed.Running running =
          testbed.start(
              new Cluster.Plan(Layout.KUBEADM, 0, List.of("--auto-compaction-retention=5m")));
      Cluster cluster = running.cluster();
      Path directory = running.scratch().directory();
      Group helpers = cleanup.own(new Group(running.scratch().name(), "helpers"));
      for (Member member : cluster.members()) {
        Sidecar sidecar = start(cluster, member, helpers, directory);
        cleanup.own(() -> Cleanup.terminate(sidecar.process()));
        sidecars.add(sidecar);
      }
      cleanup.own(ClientLoad.puts(cluster.gateway(), cluster.gateways(), 5, 256));
      Thread scraper = Thread.ofVirtual().start(() -> scrape(http));
      cleanup.own(scraper::interrupt);
      Injector injector = new Injector(cluster, helpers, directory, directory);
      Thread.sleep(SCRAPE.multipliedBy(2));
      long begin = System.nanoTime();
      for (int row = 0; row <= ROWS; row++) {
        while (System.nanoTime() - begin < length.toNanos() * row / ROWS) {
          inject(injector, cluster.members());
          for (String page : PAGES) {
            read(http, page);
          }
          // Some pauses are long enough for an incident to end.
          Thread.sleep(Duration.ofSeconds(random.nextInt(15, 120)));
        }
        measure(Duration.ofNanos(System.nanoTime() - begin));
      }
    }
    return table;
  }

  private Sidecar start(Cluster cluster, Member member, Group group, Path directory)
      throws IOException {
    String address = "127.0.0.1:" + FreePorts.one();
    Path history = directory.resolve(member.name() + "-history");
    List<String> command = new ArrayList<>(List.of(options.earlier().probe(), "sidecar"));
    command.add("--endpoints=" + member.addresses().endpoint());
    command.add("--probe-dir=" + member.disk().mount());
    command.add("--history=" + history);
    command.add("--listen=" + address);
    command.addAll(cluster.access().options());
    Path output = directory.resolve(member.name() + "-sidecar.log");
    return new Sidecar(
        group.start(
            command,
            new ProcessBuilder().redirectErrorStream(true).redirectOutput(output.toFile())),
        "http://" + address,
        history);
  }

  private void inject(Injector injector, List<Member> members) throws InterruptedException {
    Fault fault = FAULTS.get(random.nextInt(FAULTS.size()));
    Member member = members.get(random.nextInt(members.size()));
    Duration length = Duration.ofSeconds(fault.instant() ? 0 : random.nextInt(2, 30));
    log.printf("%s on %s for %ds%n", fault, member.name(), length.toSeconds());
    try {
      Injector.ActiveFault active = injector.begin(fault, member);
      Thread.sleep(length);
      active.lift();
      faults++;
    } catch (IOException failed) {
      log.println("not counted: " + failed.getMessage());
    }
  }

  private void scrape(HttpClient http) {
    try {
      while (true) {
        Thread.sleep(SCRAPE);
        read(http, "/metrics");
      }
    } catch (InterruptedException ended) {
      // The soak is over.
    }
  }

  private void read(HttpClient http, String page) throws InterruptedException {
    for (Sidecar sidecar : sidecars) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(sidecar.url() + page)).timeout(SCRAPE).build();
      try {
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status != 200) {
          throw new IOException("status " + status);
        }
      } catch (IOException failed) {
        failedReads.incrementAndGet();
        log.println(request.uri() + ": " + failed);
      }
    }
  }

  private void measure(Duration age) throws IOException {
    StringJoiner memory = new StringJoiner(" ");
    StringJoiner threads = new StringJoiner(" ");
    StringJoiner descriptors = new StringJoiner(" ");
    StringJoiner history = new StringJoiner(" ");
    for (Sidecar sidecar : sidecars) {
      if (!sidecar.process().isAlive()) {
        throw new IOException("a sidecar exited with status " + sidecar.process().exitValue());
      }
      ProcessUsage usage = ProcessUsage.of(sidecar.process().pid());
      memory.add(String.format(Locale.ROOT, "%.1f", usage.anonymousKib() * 1024 / 1e6));
      threads.add(Long.toString(usage.threads()));
      descriptors.add(Long.toString(usage.descriptors()));
      try (Stream<Path> files = Files.walk(sidecar.history())) {
        history.add(Long.toString(files.mapToLong(file -> file.toFile().length()).sum() / 1000));
      }
    }
    table.row(age.toMinutes(), faults, memory, threads, descriptors, history, failedReads.get());
    log.print(table.text());
  }
}
