package io.etcdprobe.cli.canstop;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.common.Interrupt;
import io.etcdprobe.cli.gate.Handover;
import io.etcdprobe.cli.gate.HoldTerms;
import io.etcdprobe.cli.gate.Holds;
import io.etcdprobe.cli.gate.Reports;
import io.etcdprobe.cli.gate.StopGate;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Require;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.WatchOptions;
import io.etcdprobe.watch.trace.Inputs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A real cluster into which tests inject faults. Each member (m1, m2, ...) is {@code ok}, {@code
 * down} or {@code paused}, or has delayed fdatasync calls: {@code slow} (300ms), {@code slower}
 * (1.2s) or {@code stuck} (5s).
 *
 * <p>An extra state adds a member named n: {@code learner}, {@code joining} (a voter whose slow
 * disk delays its start) or {@code new} (a voter that is never started). The extra state {@code
 * full} raises a NOSPACE alarm.
 */
final class TroubledCluster implements AutoCloseable {

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().connectTimeout(REQUEST_TIMEOUT).build();

  /**
   * Limits the clusters of all concurrent tests. Ten clusters and their can-stop runs saturate two
   * cores, so that requests time out although no fault was injected.
   */
  private static final Semaphore RUNNING = new Semaphore(3, true);

  private final Path directory;
  private final EtcdCluster cluster;
  private final List<Process> processes = new ArrayList<>();

  /** The current state of each member. */
  private final List<String> present;

  private final List<Relay> relays = new ArrayList<>();

  /**
   * Maps the IDs of two members to the behavior of the network link between them. It contains only
   * links that are cut.
   */
  private final Map<Set<String>, Relay.LinkBehavior> cuts = new ConcurrentHashMap<>();

  private @Nullable EtcdMember added;

  /**
   * Starts a cluster with all members in the {@code ok} state, once fewer than three others run.
   */
  TroubledCluster(EtcdBuild build, Path directory, int size, String... flags)
      throws IOException, InterruptedException {
    this.directory = directory;
    // Turns off etcd's strict reconfiguration check. That check rejects a new member until the
    // existing members have been connected for 5s.
    List<String> all =
        new ArrayList<>(List.of("--log-level=error", "--strict-reconfig-check=false"));
    all.addAll(List.of(flags));
    RUNNING.acquire();
    try {
      cluster = new EtcdCluster(build, directory, size, all.toArray(String[]::new));
    } catch (Throwable failed) {
      RUNNING.release();
      throw failed;
    }
    present = new CopyOnWriteArrayList<>(Collections.nCopies(size, "ok"));
  }

  /** Puts the members into the given states, and waits until restarted members are healthy. */
  void become(List<String> states) throws IOException, InterruptedException {
    int size = cluster.members().size();
    List<EtcdMember> started = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      String state = states.get(i);
      if (!List.of(state, "ok").contains(present.get(i)) && !state.equals("down")) {
        cluster.member(i).kill();
        cluster.member(i).restart();
        present.set(i, "ok");
        started.add(cluster.member(i));
      }
    }
    for (EtcdMember member : started) {
      EtcdMember.awaitHealthy(member.url());
    }
    for (int i = 0; i < size; i++) {
      if (!states.get(i).equals(present.get(i))) {
        trouble(cluster.member(i), states.get(i));
        present.set(i, states.get(i));
      }
    }
    for (String state : states.subList(present.size(), states.size())) {
      add(state);
      present.add(state);
    }
  }

  private void add(String state) throws IOException, InterruptedException {
    switch (state) {
      case "learner" -> {
        add(true, 0);
        awaitName();
      }
      case "joining" -> add(false, 4_000_000);
      case "new" -> cluster.member(0).ctl("member", "add", "n", "--peer-urls=http://127.0.0.1:1");
      case "full" -> cluster.member(0).raiseAlarm("NOSPACE");
      default -> throw new IllegalArgumentException(state);
    }
  }

  /**
   * Waits until the new member has joined the cluster. Before that, it has no name that can be
   * passed to can-stop.
   */
  private void awaitName() {
    await("the new member joins")
        .pollInterval(Duration.ofMillis(200))
        .until(() -> cluster.member(0).ctl("member", "list").contains(", n, "));
  }

  private void trouble(EtcdMember member, String state) throws IOException, InterruptedException {
    switch (state) {
      case "down" -> member.kill();
      case "paused" -> member.halt();
      case "slow" -> delay(member.pid(), 300_000);
      case "slower" -> delay(member.pid(), 1_200_000);
      case "stuck" -> delay(member.pid(), 5_000_000);
      default -> {}
    }
  }

  private void delay(long pid, int micros) throws IOException {
    processes.add(
        new ProcessBuilder(tracer(micros, "-p", Long.toString(pid)))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("strace.log").toFile())
            .start());
  }

  private static List<String> tracer(int micros, String... rest) {
    Require.programs("strace");
    List<String> command =
        new ArrayList<>(
            List.of(
                "strace",
                "-f",
                "-qq",
                "-o",
                "/dev/null",
                "-e",
                "trace=fdatasync",
                "-e",
                "inject=fdatasync:delay_exit=" + micros));
    command.addAll(List.of(rest));
    return command;
  }

  /** Adds a member and starts it. */
  private void add(boolean learner, int micros) throws IOException, InterruptedException {
    // The strace option -D makes etcd the direct child process of the test, and strace exits when
    // etcd does.
    added = cluster.member(0).add("n", learner, micros == 0 ? List.of() : tracer(micros, "-D"));
  }

  /** Returns the cluster's initial members. */
  EtcdCluster members() {
    return cluster;
  }

  /**
   * Restarts the members with a {@link Relay} (a TCP proxy) in front of each peer URL. Tests can
   * then cut the network link between two members.
   */
  void relayPeers() throws IOException, InterruptedException {
    for (EtcdMember member : cluster.members()) {
      String id = member.id();
      int port = URI.create(member.flag("--listen-peer-urls")).getPort();
      InetSocketAddress behind =
          new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
      member.kill();
      relays.add(
          new Relay(
              port,
              () -> behind,
              from -> cuts.getOrDefault(Set.copyOf(List.of(from, id)), Relay.LinkBehavior.PASSES)));
      member.restart("--listen-peer-urls=http://127.0.0.1:" + behind.getPort());
      EtcdMember.awaitHealthy(member.url());
    }
  }

  /**
   * Cuts the network link between two members. Call {@link #relayPeers} first.
   *
   * @param fate whether the link drops all data or closes the connections
   */
  void cut(String one, String other, Relay.LinkBehavior fate)
      throws IOException, InterruptedException {
    cuts.put(Set.of(cluster.member(index(one)).id(), cluster.member(index(other)).id()), fate);
  }

  /**
   * Repairs all links and members, makes m1 the leader, and waits until all members are connected.
   */
  void heal() throws IOException, InterruptedException {
    if (!cuts.isEmpty()) {
      cuts.clear();
      for (Relay relay : relays) {
        relay.reset();
      }
    }
    become(Collections.nCopies(cluster.members().size(), "ok"));
    for (EtcdMember member : cluster.members()) {
      EtcdMember.awaitHealthy(member.url());
    }
    cluster.lead(0);
    await("the members connect to each other")
        .pollInterval(Duration.ofMillis(100))
        .until(this::connected);
  }

  private boolean connected() throws IOException, InterruptedException {
    for (EtcdMember member : cluster.members()) {
      HttpRequest metrics = HttpRequest.newBuilder(URI.create(member.url() + "/metrics")).build();
      long peers =
          HTTP.send(metrics, HttpResponse.BodyHandlers.ofString())
              .body()
              .lines()
              .filter(line -> line.matches("etcd_network_active_peers.* 1"))
              .count();
      if (peers < cluster.members().size() - 1) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the named member accepts a write within the given time. */
  boolean writesThrough(String name, Duration time) {
    return writes(List.of(cluster.member(index(name))), "a", time);
  }

  private List<URI> endpoints() {
    return cluster.members().stream().map(EtcdMember::endpoint).toList();
  }

  /**
   * Runs the can-stop check for a member.
   *
   * @param hold how long to keep the cluster-wide lock for stopping a member. If it is null, no
   *     lock is taken. If a lock is taken and the member is the leader, the leadership is also
   *     moved
   * @param wait the maximum time to wait until the member can be stopped. Zero means no waiting
   */
  StopAnswer ask(String member, @Nullable Duration hold, Duration wait) throws Exception {
    WatchOptions options =
        new WatchOptions(
            endpoints(), REQUEST_TIMEOUT, new Canary("etcd-probe/canary", true), true, null);
    try (MemberSources sources =
            new MemberSources(
                Credentials.of(Access.PLAIN), Duration.ofSeconds(2), MetricsEndpoints.NONE);
        Holds holds = new Holds(sources, endpoints(), "test", InstantSource.system(), Inputs.LIVE);
        ClusterProbe probe = ClusterProbe.of(options, sources).start()) {
      StopGate gate =
          new StopGate(
              new Reports.OfProbe(probe, History.empty(Instant.EPOCH)),
              member,
              StopPurpose.RESTART,
              hold == null ? null : Handover.through(sources, Inputs.LIVE),
              System::nanoTime,
              new Interrupt(new CountDownLatch(1), Inputs.LIVE),
              waiting -> {});
      return hold == null ? gate.await(wait) : gate.awaitHolding(wait, holds, HoldTerms.of(hold));
    }
  }

  /**
   * Releases the cluster-wide lock for stopping a member, which an earlier can-stop run acquired.
   */
  void release() throws Exception {
    try (MemberSources sources = new MemberSources(Access.PLAIN, Duration.ofSeconds(2));
        Holds holds =
            new Holds(sources, endpoints(), "test", InstantSource.system(), Inputs.LIVE)) {
      assertThat(holds.release(null, System.out)).isZero();
    }
  }

  /** Kills a member abruptly, as a power failure would. */
  void stop(String name) {
    if (name.equals("n")) {
      Objects.requireNonNull(added).kill();
    } else {
      present.set(index(name), "down");
      cluster.member(index(name)).kill();
    }
  }

  /** Restarts a member without waiting for it to become healthy. */
  void start(String name) throws IOException {
    cluster.member(index(name)).restart();
    present.set(index(name), "ok");
  }

  /** Returns the number of keys with this prefix, using a linearizable read. */
  int count(String prefix) throws IOException, InterruptedException {
    String keys = running().getFirst().ctl("get", prefix, "--prefix", "--keys-only");
    return (int) keys.lines().filter(line -> !line.isBlank()).count();
  }

  private static int index(String name) {
    return Integer.parseInt(name.substring(1)) - 1;
  }

  private List<EtcdMember> running() {
    return cluster.members().stream()
        .filter(member -> !List.of("down", "paused").contains(present.get(index(member.name()))))
        .toList();
  }

  /** Returns whether any running member accepts a write within the given time. */
  boolean writes(Duration time) {
    return writes("a", time);
  }

  /** Returns whether any running member accepts a write of the key within the given time. */
  boolean writes(String key, Duration time) {
    return writes(cluster.members(), key, time);
  }

  private boolean writes(List<EtcdMember> through, String key, Duration time) {
    try {
      await("a write")
          .atMost(time)
          .pollInterval(Duration.ofMillis(50))
          .until(() -> put(through, key));
      return true;
    } catch (ConditionTimeoutException none) {
      return false;
    }
  }

  private boolean put(List<EtcdMember> through, String key) throws InterruptedException {
    String name = Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
    for (EtcdMember member : running().stream().filter(through::contains).toList()) {
      try {
        if (post(member.url() + "/v3/kv/put", "{\"key\":\"" + name + "\",\"value\":\"Yg==\"}")) {
          return true;
        }
      } catch (IOException notNow) {
        // The write may still succeed through another member.
      }
    }
    return false;
  }

  private static boolean post(String url, String body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(REQUEST_TIMEOUT)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).statusCode() == 200;
  }

  @Override
  public void close() throws IOException {
    try {
      stopAll();
    } finally {
      RUNNING.release();
    }
  }

  private void stopAll() throws IOException {
    for (Relay relay : relays) {
      relay.close();
    }
    for (Process process : processes) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      process.onExit().join();
    }
    if (added != null) {
      added.close();
    }
    cluster.close();
  }
}
