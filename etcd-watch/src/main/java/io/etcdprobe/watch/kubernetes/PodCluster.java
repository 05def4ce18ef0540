package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.NodeState;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.pod.PodState;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.discovery.LogSource;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An etcd cluster that runs in pods, reached through the API server. It creates nothing there. The
 * members keep their own URLs, and connections to them go through port-forwards.
 *
 * <p>Call {@link #connect} once before polling the members. Methods throw {@link
 * KubernetesException} if kubectl fails.
 */
public final class PodCluster implements AutoCloseable {

  private static final Duration REFRESH = Duration.ofSeconds(3);
  private static final Duration LOG_LIMIT = Duration.ofSeconds(15);

  /** Port 1 has no listener, so a connection is refused, as by a member that is down. */
  private static final List<InetSocketAddress> NOWHERE =
      List.of(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 1));

  /** Reads why the last process in a log exited. */
  public interface ExitReader {
    /** Reads the log, for at most the given time. A failure is a problem in the result. */
    MemberLog read(LogSource log, Duration limit) throws InterruptedException;
  }

  private final PodSet set;
  private final ExitReader exitReader;
  private final PodFiles files;
  private final Tunnels tunnels;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("pods").factory());

  /** The URLs that are polled, by pod name. They stay the same when a pod gets another address. */
  private final Map<String, URI> endpoints = new TreeMap<>();

  private final Map<String, JsonNode> claims = new ConcurrentHashMap<>();
  private final Map<String, PodReadings.LoggedExit> exits = new ConcurrentHashMap<>();
  private final Map<String, PodState.Exit> explained = new ConcurrentHashMap<>();
  private volatile List<EtcdPod> pods;
  private volatile boolean singleNode;
  private volatile Map<String, NodeState> nodes = Map.of();
  private final PodSidecars sidecars;
  private volatile @Nullable PodCredentials credentials;

  private PodCluster(PodSet set, ExitReader exitReader) throws InterruptedException {
    this.exitReader = exitReader;
    this.set = set;
    files = new PodFiles(set.kubectl(), set.namespace());
    tunnels = new Tunnels(set.kubectl());
    sidecars = new PodSidecars(set, tunnels);
    pods = list();
    pods.forEach(pod -> endpoints.put(pod.name(), URI.create(pod.endpoint().toString())));
  }

  /**
   * Finds a cluster and its pods.
   *
   * @param namespace the namespace; empty for that of the context
   * @param statefulSet the name of a StatefulSet. If it is empty, the namespace must have exactly
   *     one that runs etcd, and no namespace means the control plane
   */
  public static PodCluster find(
      Kubectl kubectl, String namespace, String statefulSet, ExitReader exitReader)
      throws InterruptedException {
    return new PodCluster(PodSet.find(kubectl, namespace, statefulSet), exitReader);
  }

  private List<EtcdPod> list() throws InterruptedException {
    List<EtcdPod> found = new ArrayList<>();
    for (JsonNode pod : set.list()) {
      found.add(EtcdPod.of(pod, files));
    }
    return List.copyOf(found);
  }

  /** Returns the members' client URLs. */
  public List<URI> endpoints() {
    return List.copyOf(endpoints.values());
  }

  /**
   * Opens the tunnels, and starts to follow the pods and their sidecars.
   *
   * @param given the user's own credentials, which have precedence over the pods' Secrets
   */
  public void connect(Access given) throws InterruptedException {
    credentials = PodCredentials.of(given, example(), files, new Routes());
    if (credentials().locked() && example().metrics() == null) {
      throw new KubernetesException(
          credentials().lacking()
              + " etcd has no metrics port without TLS, so pass --cert and --key.");
    }

    List<Task> tasks = new ArrayList<>(List.of(this::readClaims, this::readNodes));
    for (EtcdPod pod : pods) {
      tasks.add(() -> explainExit(pod));
      tasks.add(() -> sidecars.ask(pod, states()));
      ClientUrl peer = pod.peer();
      if (pod.phase().runs()) {
        tasks.add(() -> tunnels.open(main(pod)));
        if (peer != null && peer.secure() && !credentials().locked()) {
          tasks.add(() -> tunnels.open(target(pod, peer.port())));
        }
      }
    }
    runAll(tasks);
    requireTunnels();
    threads.execute(this::follow);
  }

  /** Returns a pod that shows the settings, preferably a ready one. */
  private EtcdPod example() {
    return Collections.max(pods, Ranked.by(EtcdPod::phase));
  }

  private PodCredentials credentials() {
    return Objects.requireNonNull(credentials, "not connected");
  }

  /** Returns the credentials, with which connections go through the tunnels. */
  public Access access() {
    return credentials().access();
  }

  /** Returns a sentence on why etcd will reject our requests, or "" if it should accept them. */
  public String lacking() {
    PodCredentials known = credentials;
    return known == null ? "" : known.lacking();
  }

  /** Returns the metrics ports if the client ports cannot be used, and the pods' flags. */
  public MetricsEndpoints metricsEndpoints() {
    Map<URI, URI> separate = new HashMap<>();
    for (EtcdPod pod : pods) {
      ClientUrl metrics = pod.metrics();
      if (metrics != null && credentials().locked()) {
        separate.put(endpoint(pod), URI.create(metrics.toString()));
      }
    }
    return new MetricsEndpoints(
        separate,
        null,
        url ->
            pods.stream()
                .filter(pod -> endpoint(pod).equals(url))
                .map(EtcdPod::flags)
                .findFirst()
                .orElse(null));
  }

  private URI endpoint(EtcdPod pod) {
    return endpoints.getOrDefault(pod.name(), URI.create(pod.endpoint().toString()));
  }

  /**
   * Returns the installation that steps are fitted to.
   *
   * @param shell the plugin's shell, with the user's own credentials as its options
   */
  public Installation installation(Shell shell) {
    PodCredentials known = credentials;
    return Installation.throughKubectl(
            set.name().isEmpty() ? "" : set.namespace() + "/" + set.name(),
            example().phase().runs() ? example().name() : "",
            shell.connected(shell.options(), known == null ? Map.of() : known.etcdctl()))
        .with(Installation.Trait.NO_CREDENTIALS, !lacking().isEmpty())
        .with(Installation.Trait.HAS_ARGUMENTS, example().hasArguments())
        .with(Installation.Trait.AUTO_COMPACTS, example().flags().autoCompacts());
  }

  /** Returns the logs of all members, with those of their previous processes. */
  public List<LogSource> logs() {
    List<LogSource> logs = new ArrayList<>();
    for (EtcdPod pod : pods) {
      if (pod.phase().runs() && pod.exit() != null) {
        logs.add(log(pod, true));
      }
      if (pod.phase().runs() || pod.exit() != null) {
        logs.add(log(pod, false));
      }
    }
    return logs;
  }

  private LogSource log(EtcdPod pod, boolean previous) {
    return new LogSource.Container(
        pod.name() + (previous ? ".previous.log" : ".log"),
        set.kubectl()
            .command(
                set.namespace(),
                "logs",
                pod.name(),
                "--container=" + pod.containerName(),
                "--previous=" + previous));
  }

  /**
   * A sidecar that watches this cluster.
   *
   * @param pod its pod, as NAMESPACE/NAME
   * @param url its local URL
   */
  public record Sidecar(String pod, URI url) {}

  /** Returns a sidecar that responds, or null if there is none. */
  public @Nullable Sidecar sidecar() throws InterruptedException {
    for (EtcdPod pod : pods) {
      Tunnels.Target target = sidecars.target(pod);
      URI url = sidecars.url(pod);
      if (target != null && url != null && sidecars.verdicts().containsKey(pod.name())) {
        return new Sidecar(target.namespace() + "/" + target.pod(), url);
      }
    }
    return null;
  }

  /**
   * Returns a sidecar's history, or null if there is none. Each sidecar records the whole cluster,
   * but knows the reasons only for its own member, so this is the one that explains the most.
   */
  public @Nullable History history() throws InterruptedException {
    List<History> all = new ArrayList<>();
    for (EtcdPod pod : pods) {
      Optional.ofNullable(sidecars.history(pod)).ifPresent(all::add);
    }
    return all.stream()
        .max(
            Comparator.comparingLong(history ->
                history.records().stream()
                    .flatMap(each -> each.findings().stream())
                    .filter(each -> each.finding().reason() != null)
                    .count()))
        .orElse(null);
  }

  /** Returns what is known about the pods now, without waiting. */
  public PodReadings readings() {
    return new PodReadings(
        set.namespace(),
        set.name(),
        states(),
        Map.copyOf(exits),
        sidecars.verdicts(),
        singleNode,
        files.secrets(),
        lacking(),
        sidecars.refused(),
        example().initialMembers(),
        nodes,
        sidecarPods());
  }

  private Map<String, String> sidecarPods() {
    Map<String, String> names = new TreeMap<>();
    for (EtcdPod pod : pods) {
      Optional.ofNullable(sidecars.target(pod)).ifPresent(its -> names.put(pod.name(), its.pod()));
    }
    return names;
  }

  private List<PodState> states() {
    return pods.stream()
        .map(pod ->
            pod.state(endpoint(pod), claims.getOrDefault(pod.claim(), MissingNode.getInstance())))
        .toList();
  }

  /**
   * Throws if a permission is missing, or if no tunnel to a ready pod can be opened. A single
   * tunnel also fails when its node does, which is for the rules to judge.
   */
  public void requireTunnels() {
    if (credentials == null) {
      return;
    }
    List<Optional<Tunnels.Failure>> failures =
        pods.stream()
            .filter(pod -> pod.phase() == PodState.Phase.READY)
            .map(pod -> Optional.ofNullable(tunnels.failure(main(pod))))
            .toList();
    boolean all = failures.stream().allMatch(Optional::isPresent);
    Optional<Tunnels.Failure> fatal =
        failures.stream()
            .flatMap(Optional::stream)
            .filter(each -> all || each.forbidden())
            .findFirst();
    if (fatal.isPresent()) {
      throw new KubernetesException(
          (fatal.get().forbidden() ? "" : "the port-forward to etcd failed: ")
              + fatal.get().message());
    }
  }

  /** Returns the port at which a member is polled. */
  private Tunnels.Target main(EtcdPod pod) {
    ClientUrl metrics = credentials().locked() ? pod.metrics() : null;
    return target(pod, (metrics == null ? pod.endpoint() : metrics).port());
  }

  private static Tunnels.Target target(EtcdPod pod, int port) {
    return new Tunnels.Target(pod.namespace(), pod.name(), pod.uid(), port);
  }

  private void follow() {
    try {
      while (true) {
        Thread.sleep(REFRESH);
        refresh();
      }
    } catch (InterruptedException | RejectedExecutionException closed) {
      // The command is over.
    }
  }

  private void refresh() throws InterruptedException {
    try {
      pods = list();
    } catch (KubernetesException failed) {
      // Open tunnels outlast a stall of the API server, which is just when they are needed.
      return;
    }
    Set<String> running = new HashSet<>();
    List<Task> tasks = new ArrayList<>();
    for (EtcdPod pod : pods) {
      running.add(pod.uid());
      Optional.ofNullable(sidecars.target(pod)).ifPresent(sidecar -> running.add(sidecar.uid()));
      tasks.add(() -> explainExit(pod));
      tasks.add(() -> sidecars.ask(pod, states()));
    }
    tunnels.retain(running);
    runAll(tasks);
  }

  /** Reads why a pod's last process exited, once for each exit. */
  private void explainExit(EtcdPod pod) throws InterruptedException {
    PodState.Exit exit = pod.exit();
    if (exit == null || exit.equals(explained.put(pod.name(), exit))) {
      return;
    }
    MemberLog log = exitReader.read(log(pod, pod.phase().runs()), LOG_LIMIT);
    if (log.problem() != null) {
      explained.remove(pod.name());
      return;
    }
    exits.remove(pod.name());
    log.exit()
        .ifPresent(found ->
            exits.put(
                pod.name(),
                new PodReadings.LoggedExit(
                    found.cause(),
                    found.evidence().getFirst().text(),
                    new Incident.Culprit(
                            pod.name(),
                            found.cause(),
                            found.confidence(),
                            null,
                            null,
                            found.evidence())
                        .advice())));
  }

  private void readClaims() throws InterruptedException {
    if (pods.stream().anyMatch(pod -> !pod.claim().isEmpty())) {
      for (JsonNode claim :
          set.kubectl().get(set.namespace(), "persistentvolumeclaims").path("items")) {
        claims.put(claim.at("/metadata/name").asText(), claim);
      }
    }
  }

  private void readNodes() throws InterruptedException {
    JsonNode all = set.kubectl().get("", "nodes").path("items");
    singleNode = all.size() == 1 && !PodReadings.onOneNode(states()).isEmpty();
    Map<String, NodeState> found = new TreeMap<>();
    for (JsonNode node : all) {
      found.put(node.at("/metadata/name").asText(), Nodes.state(node));
    }
    found.keySet().retainAll(pods.stream().map(EtcdPod::node).toList());
    nodes = found;
  }

  private interface Task {
    void run() throws InterruptedException;
  }

  /** Runs tasks in parallel. They only add details, so a missing permission is no error. */
  private void runAll(List<Task> tasks) throws InterruptedException {
    List<Callable<Boolean>> calls = new ArrayList<>();
    for (Task task : tasks) {
      calls.add(() -> {
        task.run();
        return true;
      });
    }
    for (Future<Boolean> done : threads.invokeAll(calls)) {
      if (done.state() == Future.State.FAILED
          && done.exceptionNow() instanceof RuntimeException bug
          && !(bug instanceof KubernetesException)) {
        throw bug;
      }
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    tunnels.close();
  }

  /** Leads to the pods' own ports and nowhere else, so that no credentials leave the tunnels. */
  private final class Routes implements NameService {

    @Override
    public List<InetAddress> addresses(String host) throws UnknownHostException {
      throw new UnknownHostException(host);
    }

    @Override
    public boolean blocks(ClientUrl url) {
      return true;
    }

    @Override
    public @Nullable ReadError refusal(ClientUrl url) {
      // etcd would log each handshake that it rejects.
      return url.secure() && credentials().locked()
          ? new ReadError(ReadError.Kind.FORBIDDEN, "not tried without a client certificate")
          : null;
    }

    @Override
    public List<InetSocketAddress> route(ClientUrl url) {
      for (EtcdPod pod : pods) {
        boolean its =
            Stream.of(ClientUrl.of(endpoint(pod)), pod.peer())
                .anyMatch(own -> own != null && own.host().equals(url.host()));
        if (its && pod.phase().runs()) {
          try {
            OptionalInt port = tunnels.open(target(pod, url.port()));
            if (port.isPresent()) {
              return List.of(
                  new InetSocketAddress(NOWHERE.getFirst().getAddress(), port.getAsInt()));
            }
          } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
          }
        }
      }
      return NOWHERE;
    }
  }
}
