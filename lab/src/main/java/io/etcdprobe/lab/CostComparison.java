package io.etcdprobe.lab;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.bench.parts.ProcessUsage;
import io.etcdprobe.lab.campaign.Answer;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.NodeView;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Injector;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares packaged builds side by side, on idle clusters with TLS. */
@Command(name = "cost", description = "Compares the cost and detection time of builds.")
@SuppressWarnings("SystemOut") // This is a command-line program.
public final class CostComparison implements Callable<Integer> {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int PORT = 9978;
  private static final int SCRAPE_SECONDS = 15;
  private static final double SLOW_CHECK_SECONDS = 6;
  private static final int DETECTION_SECONDS = 60;

  /** What to compare. */
  enum Question {
    SIDECAR,
    CHECK,
    DETECTION
  }

  @Parameters(index = "0", description = "sidecar, check or detection")
  Question question = Question.SIDECAR;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      description = "each build's bin/etcd-probe; ratios are to the first")
  List<String> builds = new ArrayList<>();

  @Option(names = "--etcd", description = "the etcd program")
  Path etcd = Path.of("etcd");

  @Option(names = "--disks", description = "the directory for the members' disks")
  Path disks = Path.of("/dev/shm");

  @Option(
      names = "--settle",
      description = "seconds before measuring a sidecar, and before each fault")
  int settle = 300;

  @Option(names = "--seconds", description = "how long to measure a sidecar")
  int seconds = 600;

  @Option(names = "--members", description = "the size of each cluster")
  int size = 3;

  @Option(names = "--runs", description = "runs of check or of each fault")
  int runs = 5;

  @Option(names = "--busy", description = "busy loops beside check")
  int busy;

  private final Cleanup cleanup = new Cleanup("lab");
  private final HttpClient http = HttpClient.newHttpClient();

  /** A cluster, the cgroup of what runs beside it, and a directory for their files. */
  private record Site(Cluster cluster, Group group, Path directory) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (cleanup;
        http) {
      System.out.print(
          switch (question) {
            case SIDECAR -> sidecars();
            case CHECK -> checks();
            case DETECTION -> detection();
          });
    }
    return 0;
  }

  private Site site() throws IOException, InterruptedException {
    Testbed.Running running =
        cleanup
            .own(new Testbed(disks, etcd))
            .start(
                new Cluster.Plan(
                    Layout.KUBEADM,
                    0,
                    List.of(),
                    size,
                    EnumSet.of(Cluster.Feature.NODES, Cluster.Feature.ROUTER)));
    return new Site(
        running.cluster(),
        cleanup.own(new Group(running.scratch().name(), "helpers")),
        cleanup.directoryIn(running.scratch().directory()));
  }

  private static Process start(Site site, Member node, String... command) throws IOException {
    return site.group.start(
        Stream.concat(node.node().prefix().stream(), Stream.of(command)).toList(),
        NodeView.withoutSettings()
            .redirectErrorStream(true)
            .redirectOutput(site.directory.resolve(node.name()).toFile()));
  }

  private List<Long> startSidecars(Site site, String build)
      throws IOException, InterruptedException {
    List<Long> pids = new ArrayList<>();
    for (Member node : site.cluster.members()) {
      pids.add(
          NodeView.child(
                  start(
                      site,
                      node,
                      build,
                      "sidecar",
                      "--listen=0.0.0.0:" + PORT,
                      "--probe-dir=" + node.disk().mount()))
              .pid());
      node.group().shareDisk(pids.getLast());
      // A start needs much CPU time, so the sidecars start in turn.
      await("the sidecar on " + node.name() + " responds")
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofSeconds(3))
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> !get(node, "/metrics", "gzip").isEmpty());
    }
    return pids;
  }

  private String get(Member node, String path, String encoding)
      throws IOException, InterruptedException {
    URI url =
        URI.create(
            "http://" + URI.create(node.addresses().endpoint()).getHost() + ":" + PORT + path);
    return http.send(
            HttpRequest.newBuilder(url)
                .header("Accept-Encoding", encoding)
                .timeout(Duration.ofSeconds(10))
                .build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private String sidecars() throws IOException, InterruptedException {
    Site alone = site();
    List<Site> sites = new ArrayList<>();
    List<List<Long>> groups = new ArrayList<>();
    for (String build : builds) {
      sites.add(site());
      groups.add(startSidecars(sites.getLast(), build));
      groups.add(members(sites.getLast()));
    }
    groups.add(members(alone));
    scrape(sites, settle);
    long from = System.nanoTime();
    List<Map<String, Double>> before = groups.stream().map(CostComparison::cpuSeconds).toList();
    scrape(sites, seconds);
    List<Map<String, Double>> used = groups.stream().map(CostComparison::cpuSeconds).toList();
    double passed = (System.nanoTime() - from) / 1e9;
    for (int i = 0; i < used.size(); i++) {
      Map<String, Double> earlier = before.get(i);
      used.get(i)
          .replaceAll((thread, now) -> 100 * (now - earlier.getOrDefault(thread, 0.0)) / passed);
    }
    double[] all = used.stream().mapToDouble(each -> each.getOrDefault("", 0.0)).toArray();
    double idle = all[all.length - 1];
    Table table =
        new Table(
            "% of a CPU, mean of " + size + " nodes",
            "build",
            "sidecar",
            "ratio",
            "etcd",
            "added",
            "ratio",
            "anonymous MB");
    Table threads = new Table("the sidecar's threads", "build", "thread", "% of a CPU");
    for (int i = 0; i < builds.size(); i++) {
      String build = builds.get(i);
      double added = all[2 * i + 1] - idle;
      table.row(
          build,
          all[2 * i],
          all[2 * i] / all[0],
          all[2 * i + 1],
          added,
          added / (all[1] - idle),
          ProcessUsage.of(groups.get(2 * i).getFirst()).anonymousKib() * 1024 / 1e6);
      used.get(2 * i).entrySet().stream()
          .filter(each -> !each.getKey().isEmpty() && each.getValue() >= 0.01)
          .forEach(each -> threads.row(build, each.getKey(), each.getValue()));
    }
    return table.text() + threads.text();
  }

  private static List<Long> members(Site site) {
    return site.cluster.members().stream().map(Member::pid).toList();
  }

  private void scrape(List<Site> sites, int duration) throws IOException, InterruptedException {
    List<Member> nodes = sites.stream().flatMap(site -> site.cluster.members().stream()).toList();
    for (int second = 0; second < duration; second += SCRAPE_SECONDS) {
      for (Member node : nodes) {
        Thread.sleep(1000L * SCRAPE_SECONDS / nodes.size());
        get(node, "/metrics", "gzip");
      }
    }
  }

  /**
   * Returns the mean CPU time of processes by the names of their threads, and the total under "".
   */
  private static Map<String, Double> cpuSeconds(List<Long> pids) {
    Map<String, Double> byName = new TreeMap<>();
    for (long pid : pids) {
      try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
        byName.merge("", ProcessUsage.of(pid).cpuSeconds() / pids.size(), Double::sum);
        for (Path task : tasks.toList()) {
          double nanos =
              Double.parseDouble(Files.readString(task.resolve("schedstat")).split(" ", 2)[0]);
          byName.merge(
              Files.readString(task.resolve("comm")).strip().replaceAll("[-\\d]+$", ""),
              nanos / 1e9 / pids.size(),
              Double::sum);
        }
      } catch (IOException gone) {
        throw new UncheckedIOException(gone);
      }
    }
    return byName;
  }

  private String checks() throws IOException, InterruptedException {
    Site site = site();
    for (int i = 0; i < busy; i++) {
      site.group.start(List.of("sh", "-c", "while :; do :; done"), new ProcessBuilder());
    }
    TimeUnit.SECONDS.sleep(10);
    double[][] wall = new double[builds.size()][runs];
    double[] cpu = new double[builds.size()];
    int[] ok = new int[builds.size()];
    for (int run = 0; run < runs; run++) {
      Member node = site.cluster.members().get(run % size);
      for (int i = 0; i < builds.size(); i++) {
        ok[i] +=
            start(
                            site,
                            node,
                            "bash",
                            "-c",
                            "TIMEFORMAT='%R %U %S'; time \"$0\" check",
                            builds.get(i))
                        .waitFor()
                    == 0
                ? 1
                : 0;
        List<String> output = Files.readAllLines(site.directory.resolve(node.name()));
        System.err.println(builds.get(i) + " " + output.getLast() + " " + output.getFirst());
        double[] times =
            Stream.of(output.getLast().split(" ")).mapToDouble(Double::parseDouble).toArray();
        wall[i][run] = times[0];
        cpu[i] += (times[1] + times[2]) / runs;
      }
    }
    Table table =
        new Table(
            "check, mean seconds of " + runs + " runs",
            "build",
            "CPU",
            "ratio",
            "wall",
            "ratio",
            "over 6s",
            "OK");
    for (int i = 0; i < builds.size(); i++) {
      double sum = DoubleStream.of(wall[i]).sum();
      table.row(
          builds.get(i),
          cpu[i],
          cpu[i] / cpu[0],
          sum / runs,
          sum / DoubleStream.of(wall[0]).sum(),
          DoubleStream.of(wall[i]).filter(each -> each > SLOW_CHECK_SECONDS).count(),
          ok[i]);
    }
    return table.text();
  }

  private String detection() throws IOException, InterruptedException {
    List<Fault> faults = List.of(new Fault.DiskHang(), new Fault.Kill(), new Fault.Partition());
    double[][][] times = new double[builds.size()][faults.size()][runs];
    List<Future<?>> work = new ArrayList<>();
    for (int i = 0; i < builds.size(); i++) {
      Site site = site();
      startSidecars(site, builds.get(i));
      double[][] own = times[i];
      work.add(
          CaseRun.start(() -> {
            for (int turn = 0; turn < runs * faults.size(); turn++) {
              // The odd part moves the fault through the sidecars' polling cycle.
              Thread.sleep(1000L * settle + turn * 370L % 2000);
              int run = turn / faults.size();
              own[turn % faults.size()][run] =
                  detect(
                      site,
                      faults.get(turn % faults.size()),
                      site.cluster.members().get(run % size));
            }
            return own;
          }));
    }
    Table table =
        new Table("seconds until the node's sidecar warns", "build", "fault", "median", "all");
    for (int i = 0; i < builds.size(); i++) {
      CaseRun.await(work.get(i));
      for (int fault = 0; fault < faults.size(); fault++) {
        Arrays.sort(times[i][fault]);
        table.row(
            builds.get(i),
            faults.get(fault).toString(),
            times[i][fault][runs / 2],
            Arrays.toString(times[i][fault]));
      }
    }
    return table.text();
  }

  /** Returns the seconds from a fault to the first warning. */
  private double detect(Site site, Fault fault, Member node)
      throws IOException, InterruptedException {
    while (warns(node)) {
      TimeUnit.SECONDS.sleep(settle);
    }
    Injector.ActiveFault active =
        new Injector(site.cluster, site.group, site.directory, etcd).begin(fault, node);
    long from = System.nanoTime();
    while (!warns(node) && System.nanoTime() - from < TimeUnit.SECONDS.toNanos(DETECTION_SECONDS)) {
      Thread.sleep(100);
    }
    double took = Math.round((System.nanoTime() - from) / 1e8) / 10.0;
    System.err.println(node.addresses().endpoint() + " " + fault + " " + took);
    active.lift();
    return took;
  }

  private boolean warns(Member node) throws IOException {
    String findings = node.node().get("http://127.0.0.1:" + PORT + "/api/v1/findings");
    return Set.of("warning", "critical").contains(Answer.status(JSON.readTree(findings)));
  }
}
