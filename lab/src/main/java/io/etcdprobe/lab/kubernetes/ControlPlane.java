package io.etcdprobe.lab.kubernetes;

import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.LabCertificates;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.Scratch;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.score.ClientImpact;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Kubernetes control plane and a client load. Each member's node has an API server, and m1's
 * node also has a controller manager and a scheduler. As with kubeadm, the controllers use the API
 * server on their own node. Times are {@link System#nanoTime} values.
 */
public final class ControlPlane {

  /**
   * The environment variable that names the directory of the Kubernetes binaries. If it is not set,
   * the binaries must be on the PATH.
   */
  public static final String DIRECTORY = "ETCD_PROBE_KUBERNETES_DIR";

  private static final String API_SERVER = "kube-apiserver";
  private static final String MANAGER = "kube-controller-manager";
  private static final String SCHEDULER = "kube-scheduler";
  private static final Duration HEALTH_TIMEOUT = Duration.ofMinutes(3);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final List<StaticPod> apiServers = new ArrayList<>();
  private final List<StaticPod> controllers = new ArrayList<>();
  private final ApiLoad load;

  private interface Condition {
    boolean holds() throws InterruptedException;
  }

  /**
   * Starts the control plane and the client load on a running etcd cluster.
   *
   * @param cleanup takes ownership of the started components and stops them later
   * @throws IOException if an API server is not ready within three minutes
   */
  public ControlPlane(Cleanup cleanup, Scratch scratch, Cluster cluster, Layout layout)
      throws IOException, InterruptedException {
    LabCertificates tls = Objects.requireNonNull(cluster.credentials());
    Path programs = programs().orElseThrow(() -> new IOException("no " + API_SERVER));
    Path directory = scratch.directory();
    Group group = cleanup.own(new Group(scratch.name(), "kubernetes"));
    List<String> urls = Layout.NODES.stream().map(node -> "https://" + node + ":6443").toList();
    load = cleanup.own(new ApiLoad(urls, tls.context()));
    for (int i = 0; i < urls.size(); i++) {
      int node = i;
      List<String> members =
          layout == Layout.STACKED ? List.of(cluster.gateways().get(node)) : cluster.gateways();
      apiServers.add(
          cleanup.own(
              new StaticPod(
                  programs.resolve(API_SERVER),
                  apiServerFlags(Layout.NODES.get(node), members, tls),
                  "m" + (node + 1),
                  group,
                  directory)));
    }
    for (int i = 0; i < urls.size(); i++) {
      int node = i;
      await("the API server of m" + (node + 1) + " is not ready", () -> load.ready(node));
    }
    String kubeconfig =
        "--kubeconfig="
            + Files.writeString(directory.resolve("kubeconfig"), kubeconfig(urls.getFirst(), tls));
    controllers.add(
        cleanup.own(
            new StaticPod(
                programs.resolve(MANAGER),
                List.of(
                    kubeconfig,
                    "--secure-port=0",
                    "--controllers=deployment,replicaset,serviceaccount"),
                "m1",
                group,
                directory)));
    controllers.add(
        cleanup.own(
            new StaticPod(
                programs.resolve(SCHEDULER),
                List.of(kubeconfig, "--secure-port=0"),
                "m1",
                group,
                directory)));
    load.start();
  }

  /**
   * Returns the directory that contains all three Kubernetes binaries, or empty if there is none.
   */
  public static Optional<Path> programs() {
    String given = System.getenv().getOrDefault(DIRECTORY, "");
    return Stream.of(
            (given.isEmpty() ? System.getenv().getOrDefault("PATH", "") : given).split(":", -1))
        .map(directory -> Path.of(directory).toAbsolutePath())
        .filter(directory ->
            Stream.of(API_SERVER, MANAGER, SCHEDULER)
                .allMatch(name -> Files.isExecutable(directory.resolve(name))))
        .findFirst();
  }

  /** Returns the reason why this process cannot run a control plane, or empty if it can. */
  public static Optional<String> missing() throws IOException {
    if (programs().isEmpty()) {
      return Optional.of(
          "needs %s, %s and %s on the path or in %s"
              .formatted(API_SERVER, MANAGER, SCHEDULER, DIRECTORY));
    }
    for (String node : Layout.NODES) {
      NetworkInterface owner = NetworkInterface.getByInetAddress(InetAddress.ofLiteral(node));
      if (owner == null || !owner.isLoopback()) {
        return Optional.of("needs the network namespace of lab/isolated");
      }
    }
    return Optional.empty();
  }

  private static List<String> apiServerFlags(
      String address, List<String> members, LabCertificates tls) {
    return List.of(
        "--advertise-address=" + address,
        "--bind-address=" + address,
        "--etcd-servers=" + String.join(",", members),
        "--etcd-cafile=" + tls.ca(),
        "--etcd-certfile=" + tls.certificate(),
        "--etcd-keyfile=" + tls.key(),
        "--client-ca-file=" + tls.ca(),
        "--tls-cert-file=" + tls.certificate(),
        "--tls-private-key-file=" + tls.key(),
        "--authorization-mode=Node,RBAC",
        "--service-cluster-ip-range=10.96.0.0/16",
        "--service-account-issuer=https://kubernetes.default.svc",
        "--service-account-key-file=" + tls.certificate(),
        "--service-account-signing-key-file=" + tls.key());
  }

  private static String kubeconfig(String server, LabCertificates tls) {
    return """
    apiVersion: v1
    kind: Config
    current-context: lab
    contexts: [{name: lab, context: {cluster: lab, user: lab}}]
    clusters: [{name: lab, cluster: {server: "%s", certificate-authority: "%s"}}]
    users: [{name: lab, user: {client-certificate: "%s", client-key: "%s"}}]
    """
        .formatted(server, tls.ca(), tls.certificate(), tls.key());
  }

  /**
   * Waits until kube-controller-manager and kube-scheduler hold their leases. Then waits until
   * requests have been healthy for 3s. A request is healthy if it succeeds in less than 1s.
   *
   * @throws IOException if either wait takes more than three minutes
   */
  public void awaitHealthy() throws IOException, InterruptedException {
    await("a controller has no lease", () -> controllers.stream().allMatch(StaticPod::holdsLease));
    await(
        "requests fail or are slow",
        () -> {
          long to = System.nanoTime() - SECOND;
          return Stream.of(load.writes(), load.reads())
              .allMatch(log -> {
                ClientImpact.Requests recent = log.summary(to - 3 * SECOND, to);
                return log.completeUntil(to)
                    && recent.sent() > 0
                    && recent.failed() == 0
                    && recent.longestNanos() < SECOND;
              });
        });
  }

  /** Waits until all requests sent before the given time have succeeded or failed. */
  public void awaitResponses(long beforeNanos) throws IOException, InterruptedException {
    await(
        "requests do not end",
        () -> load.writes().completeUntil(beforeNanos) && load.reads().completeUntil(beforeNanos));
  }

  /** Returns the impact on clients over the whole run. Call {@link #awaitResponses} first. */
  public ClientImpact impact(
      long begin,
      long end,
      long faultFrom,
      long faultTo,
      @Nullable List<ClientImpact.Alert> alerts) {
    return new ClientImpact(
        faultFrom,
        faultTo,
        load.writes().summary(begin, end),
        load.writes().summary(faultFrom, faultTo),
        load.reads().summary(begin, end),
        controllers.stream()
            .flatMap(pod -> pod.lostLeases().stream())
            .filter(lost -> lost.atNanos() - begin >= 0)
            .sorted(Comparator.comparingLong(lost -> lost.atNanos() - begin))
            .toList(),
        alerts);
  }

  /**
   * Returns the writes that were sent in the given time range. Call {@link #awaitResponses} first.
   */
  public List<ApiRequest> writes(long fromNanos, long toNanos) {
    return load.writes().between(fromNanos, toNanos);
  }

  /** Returns one line for each kind of request error that occurred during a run. */
  public List<String> errors(long begin, long end) {
    List<String> lines = new ArrayList<>();
    load.writes()
        .errors(begin, end)
        .forEach((error, count) -> lines.add(count + " writes: " + error));
    load.reads()
        .errors(begin, end)
        .forEach((error, count) -> lines.add(count + " reads: " + error));
    return lines;
  }

  /** Returns the log files of all components. */
  public List<Path> logs() {
    return Stream.concat(apiServers.stream(), controllers.stream()).map(StaticPod::log).toList();
  }

  private void await(String problem, Condition condition) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + HEALTH_TIMEOUT.toNanos();
    while (!condition.holds()) {
      if (deadline - System.nanoTime() < 0) {
        StringBuilder message = new StringBuilder(problem);
        for (Path log : logs()) {
          List<String> lines = Files.readAllLines(log);
          message
              .append("\n")
              .append(log.getFileName())
              .append(": ")
              .append(lines.isEmpty() ? "" : lines.getLast());
        }
        throw new IOException(message.toString());
      }
      Thread.sleep(Duration.ofMillis(250));
    }
  }
}
