package io.etcdprobe.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.LeaderChange;
import io.etcdprobe.lab.cluster.LeaderRecorder;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Injector;
import io.etcdprobe.lab.fault.Step;
import io.etcdprobe.lab.fault.Target;
import io.etcdprobe.lab.kubernetes.ApiRequest;
import io.etcdprobe.lab.kubernetes.ControlPlane;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.scenario.ExpectedFinding;
import io.etcdprobe.lab.scenario.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Measures how the sidecar's {@code --protect} option affects Kubernetes clients. That option moves
 * the leadership away from a slow member. The run uses a control plane with three sidecars. It
 * injects a fault into the leader (m2) and measures the clients' writes. See {@code
 * lab/protection.md}.
 */
final class ProtectionRun {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** The index of the faulty member, m2, and of its API server. */
  private static final int FAULTY = 1;

  /**
   * The time to wait before the fault is injected. During this time, the sidecars switch to the
   * slower polling that they use in a healthy cluster. The wait also exceeds 30s, the minimum time
   * between two leadership transfers.
   */
  private static final Duration WARM_UP = Duration.ofSeconds(40);

  /**
   * The latency comparison starts this long after the fault begins. By then, a sidecar should have
   * transferred the leadership.
   */
  private static final long COMPARED_FROM_NANOS = 15 * SECOND;

  private static final int AFTER_FAULT_SECONDS = 10;
  private static final int FIRST_PORT = 9579;
  private static final int STATUS_TIMEOUT_MILLIS = 10_000;
  private static final String FSYNC = "etcd_disk_wal_fsync_duration_seconds";

  /** One line of the timeline. Its time is in nanoseconds since the fault started. */
  private record Entry(long nanos, String text) {}

  /**
   * A MoveLeader request from a sidecar. Its start and end are measured in nanoseconds from the
   * start of the fault.
   */
  private record Move(long fromNanos, long toNanos) {}

  private final Scenario scenario;
  private final String mode;
  private final String probe;
  private final Path directory;
  private final List<Entry> timeline = new ArrayList<>();
  private final List<Move> moves = new ArrayList<>();
  private final List<String> summary = new ArrayList<>();

  /**
   * Creates a new directory in {@code keep} for the files of this run.
   *
   * @param mode the value of the sidecars' {@code --protect} option
   * @param probe the etcd-probe executable
   */
  ProtectionRun(Scenario scenario, String mode, String probe, Path keep) throws IOException {
    this.scenario = scenario;
    this.mode = mode;
    this.probe = probe;
    directory =
        Files.createTempDirectory(
            Files.createDirectories(keep), scenario.name() + "-" + mode + "-");
  }

  /**
   * Returns the scenarios that measure the effect of the sidecar's {@code --protect} option. They
   * cover stacked etcd (on the control-plane nodes) and external etcd.
   */
  static List<Scenario> scenarios() {
    List<Scenario> all = new ArrayList<>();
    for (Layout layout : List.of(Layout.STACKED, Layout.EXTERNAL)) {
      all.add(slow(layout, 200, 25));
      all.add(slow(layout, 500, 10));
      all.add(stalls(layout, 35, 5));
      all.add(stalls(layout, 10, 3));
    }
    return all;
  }

  private static Scenario slow(Layout layout, int millis, int iops) {
    return scenario(
        layout,
        "slow-" + millis + "ms",
        "The leader's disk is limited to " + iops + " writes a second for 60s.",
        List.of(new Step(0, 60.0, Target.M2, new Fault.DiskIops(iops))));
  }

  private static Scenario stalls(Layout layout, int apart, int ahead) {
    List<Step> steps = new ArrayList<>();
    for (int at = 0; at < 6 * apart; at += apart) {
      if (at > 0) {
        steps.add(new Step(at - ahead, null, Target.M2, new Fault.MoveLeader()));
      }
      steps.add(new Step(at, at + 2.0, Target.M2, new Fault.DiskHang()));
    }
    return scenario(
        layout,
        "stalls-" + apart + "s",
        "Six 2s stalls, %ds apart. The member gets the leadership back %ds before each."
            .formatted(apart, ahead),
        steps);
  }

  private static Scenario scenario(
      Layout layout, String name, String description, List<Step> steps) {
    double faultEnd = Objects.requireNonNull(steps.getLast().until());
    return new Scenario(
        layout.name().toLowerCase(Locale.ROOT) + "-" + name,
        description,
        false,
        Scenario.Load.NONE,
        (int) faultEnd + AFTER_FAULT_SECONDS,
        layout,
        true,
        false,
        0,
        List.of(),
        steps,
        List.of(
            new ExpectedFinding(
                Target.M2, List.of(Cause.DISK_SLOW, Cause.DISK_STALL), null, 0, faultEnd, false)));
  }

  /** Runs the scenario with new sidecars and empty state directories, and returns the report. */
  String run(Testbed testbed) throws IOException, InterruptedException {
    Testbed.Running running = testbed.prepare(scenario);
    Cluster cluster = running.cluster();
    ControlPlane controlPlane = Objects.requireNonNull(running.controlPlane());
    Member faulty = cluster.members().get(FAULTY);
    try (Cleanup cleanup = new Cleanup("lab")) {
      Group helpers = cleanup.own(new Group(running.scratch().name(), "helpers"));
      for (int node = 0; node < Layout.NODES.size(); node++) {
        Process sidecar = startSidecar(node, cluster, helpers);
        cleanup.own(() -> Cleanup.terminate(sidecar));
      }
      LeaderRecorder leaders =
          cleanup.own(
              new LeaderRecorder(cluster.members(), cluster.credentials(), Duration.ofMillis(500)));
      Thread.sleep(WARM_UP);
      summary.add(scenario.name() + ", --protect " + mode + ", in " + directory);
      summary.add("leader before the fault: " + leaders.history().leader().orElse("none"));
      describeSidecars("before");

      double fsyncSeconds = -cluster.metric(faulty, FSYNC + "_sum");
      double fsyncs = -cluster.metric(faulty, FSYNC + "_count");
      long begin = System.nanoTime();
      Instant began = Instant.now();
      inject(new Injector(cluster, helpers, directory, directory), faulty, begin);
      long faultEnd = System.nanoTime();
      fsyncSeconds += cluster.metric(faulty, FSYNC + "_sum");
      fsyncs += cluster.metric(faulty, FSYNC + "_count");
      summary.add("m2's mean WAL fdatasync: " + Math.round(1000 * fsyncSeconds / fsyncs) + "ms");
      long end = begin + scenario.seconds() * SECOND;
      TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
      controlPlane.awaitResponses(end);

      describeSidecars("after");
      for (int node = 0; node < Layout.NODES.size(); node++) {
        readEvents(node, began);
      }
      for (LeaderChange change : leaders.history().changes()) {
        if (change.from() != null) {
          timeline.add(new Entry(change.ledNanos() - begin, change.to() + " leads"));
        }
      }
      describeWrites(controlPlane, begin, faultEnd, end);
      for (Path log : running.logs()) {
        Files.copy(log, directory.resolve(log.getFileName()));
      }
    }
    timeline.sort(Comparator.comparingLong(Entry::nanos));
    for (Entry entry : timeline) {
      summary.add(String.format(Locale.ROOT, "%6.1fs %s", entry.nanos() / 1e9, entry.text()));
    }
    String report = String.join("\n  ", summary) + "\n";
    Files.writeString(directory.resolve("report.txt"), report);
    return report;
  }

  private Process startSidecar(int node, Cluster cluster, Group group) throws IOException {
    List<String> endpoints = new ArrayList<>(cluster.access().endpoints());
    Collections.rotate(endpoints, -node);
    List<String> command = new ArrayList<>(List.of(probe, "sidecar", "--protect", mode));
    command.addAll(List.of("--state-dir", Files.createDirectory(file(node, "state")).toString()));
    command.addAll(List.of("--history", "off"));
    command.addAll(List.of("--endpoints", String.join(",", endpoints)));
    command.addAll(List.of("--listen", "127.0.0.1:" + (FIRST_PORT + node)));
    command.addAll(List.of("--trace", file(node, "trace").toString()));
    command.addAll(cluster.access().options());
    return group.start(
        command,
        new ProcessBuilder()
            .redirectOutput(file(node, "jsonl").toFile())
            .redirectError(file(node, "err").toFile()));
  }

  private Path file(int node, String extension) {
    return directory.resolve(sidecar(node) + "." + extension);
  }

  private static String sidecar(int node) {
    return "sidecar-m" + (node + 1);
  }

  private void inject(Injector injector, Member faulty, long begin)
      throws IOException, InterruptedException {
    for (Step step : scenario.timeline()) {
      TimeUnit.NANOSECONDS.sleep(begin + (long) (step.at() * SECOND) - System.nanoTime());
      timeline.add(new Entry(System.nanoTime() - begin, "lab: " + step.fault()));
      Injector.ActiveFault fault = injector.begin(step.fault(), faulty);
      Double until = step.until();
      if (until != null) {
        TimeUnit.NANOSECONDS.sleep(begin + (long) (until * SECOND) - System.nanoTime());
      }
      fault.lift();
    }
  }

  private void describeSidecars(String when) throws IOException {
    for (int node = 0; node < Layout.NODES.size(); node++) {
      JsonNode status = JSON.readTree(get(node, "/api/v1/status"));
      summary.add(
          "%s %s: %s, leader_changes %s, leader_moves %s, %s polling"
              .formatted(
                  sidecar(node),
                  when,
                  status.path("status").asText(),
                  status.at("/cluster/leader_changes"),
                  status.at("/cluster/leader_moves"),
                  get(node, "/metrics").contains("\netcd_probe_reduced_polling 1")
                      ? "reduced"
                      : "full"));
    }
  }

  private String get(int node, String path) throws IOException {
    URLConnection connection =
        URI.create("http://127.0.0.1:" + (FIRST_PORT + node) + path).toURL().openConnection();
    connection.setReadTimeout(STATUS_TIMEOUT_MILLIS);
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failed) {
      throw new IOException(
          sidecar(node) + " has no status (" + failed + "); see " + file(node, "err"), failed);
    }
  }

  /**
   * Reads the events that one sidecar logged. New findings and decisions about moving the
   * leadership are added to the timeline. MoveLeader requests are added to {@code moves}.
   */
  private void readEvents(int node, Instant began) throws IOException {
    long requested = 0;
    for (String line : Files.readAllLines(file(node, "jsonl"))) {
      JsonNode json = JSON.readTree(line);
      long nanos = Duration.between(began, Instant.parse(json.path("time").asText())).toNanos();
      String event = json.path("event").asText();
      if (event.equals("moving")) {
        requested = nanos;
      } else if (event.equals("moved") || event.equals("failed")) {
        moves.add(new Move(requested, nanos));
      }
      if (json.has("reason") || event.equals("began") || event.equals("worse")) {
        String what =
            json.has("reason")
                ? json.path("reason").asText()
                : json.path("severity").asText() + " " + json.path("cause").asText();
        timeline.add(
            new Entry(
                nanos,
                "%s: %s %s %s"
                    .formatted(sidecar(node), event, json.path("member").asText(), what)));
      }
    }
  }

  private void describeWrites(ControlPlane controlPlane, long begin, long faultEnd, long end)
      throws IOException {
    List<ApiRequest> compared = controlPlane.writes(begin + COMPARED_FROM_NANOS, faultEnd);
    if (scenario.layout() == Layout.STACKED) {
      summary.add(
          "healthy API servers: "
              + latency(compared.stream().filter(write -> write.server() != FAULTY).toList()));
      summary.add(
          "m2's API server: "
              + latency(compared.stream().filter(write -> write.server() == FAULTY).toList()));
    } else {
      summary.add("all API servers: " + latency(compared));
    }
    summary.add("before the fault: " + latency(controlPlane.writes(begin - 10 * SECOND, begin)));

    List<ApiRequest> all = controlPlane.writes(begin, end);
    List<ApiRequest> failed = all.stream().filter(write -> write.error() != null).toList();
    long inMove =
        failed.stream()
            .filter(write ->
                moves.stream()
                    .anyMatch(move ->
                        write.sentNanos() - begin <= move.toNanos()
                            && write.endNanos() - begin >= move.fromNanos()))
            .count();
    summary.add(
        "failed writes: %d of %d, %d of them in flight during a sidecar's move"
            .formatted(failed.size(), all.size(), inMove));
    summary.add(
        "leases lost: " + controlPlane.impact(begin, end, begin, end, null).lostLeases().size());
    summary.addAll(controlPlane.errors(begin, end));

    List<String> rows = new ArrayList<>(List.of("sent_ms\tserver\tlatency_ms\terror"));
    for (ApiRequest write : all) {
      rows.add(
          "%d\tm%d\t%d\t%s"
              .formatted(
                  TimeUnit.NANOSECONDS.toMillis(write.sentNanos() - begin),
                  write.server() + 1,
                  millis(write),
                  Objects.requireNonNullElse(write.error(), "")));
    }
    Files.write(directory.resolve("writes.tsv"), rows);
  }

  /**
   * Formats the median and p99 latency, using nearest-rank percentiles. The latency of a failed
   * write is the time until its error.
   */
  private static String latency(List<ApiRequest> writes) {
    long[] sorted = writes.stream().mapToLong(ProtectionRun::millis).sorted().toArray();
    return "median %dms, p99 %dms of %d writes"
        .formatted(
            sorted[Math.ceilDiv(sorted.length, 2) - 1],
            sorted[Math.ceilDiv(sorted.length * 99, 100) - 1],
            sorted.length);
  }

  private static long millis(ApiRequest write) {
    return TimeUnit.NANOSECONDS.toMillis(write.endNanos() - write.sentNanos());
  }
}
