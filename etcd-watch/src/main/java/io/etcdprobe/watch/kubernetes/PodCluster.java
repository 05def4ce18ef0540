package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.etcdprobe.core.common.installation.ContainerRuntime;
import io.etcdprobe.core.common.installation.ControlPlane;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.NodeState;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.pod.PodState;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.kubernetes.Calls.Task;
import io.etcdprobe.watch.kubernetes.KubernetesException.Kind;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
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
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An etcd cluster that runs in pods, reached through the API server. It creates nothing there. The
 * members keep their own URLs, and connections to them go through port-forwards.
 *
 * <p>Call {@link #connect} and then {@link #openTunnels} before polling the members.
 */
public final class PodCluster implements Workload {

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
  private final Calls calls = new Calls(Calls.GRACE);

  /** The URLs that are polled, by pod name. They stay the same when a pod gets another address. */
  private final Map<String, URI> endpoints = new TreeMap<>();

  private final Map<String, JsonNode> claims = new ConcurrentHashMap<>();
  private final Map<String, PodReadings.LoggedExit> exits = new ConcurrentHashMap<>();
  private final Map<String, PodState.Exit> explained = new ConcurrentHashMap<>();
  private volatile List<EtcdPod> pods;
  private volatile boolean singleNode;
  private volatile Map<String, NodeState> nodes = Map.of();
  private volatile String nodesDenied = "";
  private volatile boolean polling;
  private final PodSidecars sidecars;
  private volatile @Nullable PodCredentials credentials;

  private PodCluster(PodSet set, ExitReader exitReader) throws InterruptedException {
    this.exitReader = exitReader;
    this.set = set;
    files = new PodFiles(set.kubectl(), set.namespace());
    tunnels = new Tunnels(set.kubectl());
    Future<List<JsonNode>> chart = calls.start(() -> PodSidecars.ofChart(set));
    try {
      pods = list();
      sidecars = new PodSidecars(Calls.await(chart), tunnels);
    } finally {
      chart.cancel(true);
    }
    pods.forEach(pod -> endpoints.put(pod.name(), URI.create(pod.endpoint().toString())));
  }

  /** Lists the pods of a cluster, which needs only the API server. */
  static PodCluster of(PodSet set, ExitReader exitReader) throws InterruptedException {
    return new PodCluster(set, exitReader);
  }

  /** Reads the nodes and the sidecars' reports, and finds out which nodes respond. */
  PodCluster survey() throws InterruptedException {
    List<Future<Boolean>> details = startAll(List.of(this::readClaims, this::readNodes));
    contact(_ -> true);
    awaitAll(details);
    return this;
  }

  /** Returns what is needed to reach the sidecars without the API server. */
  KnownNodes known() {
    List<KnownNodes.Node> known = new ArrayList<>();
    for (EtcdPod pod : pods) {
      Tunnels.Target sidecar = sidecars.target(pod);
      int port = sidecar == null ? WorkloadFinder.SIDECAR_PORT : sidecar.port();
      String page = new ClientUrl(false, pod.nodeAddress(), port).toString();
      if (ClientUrl.unusable(page) == null) {
        known.add(new KnownNodes.Node(state(pod).member(), page));
      }
    }
    return new KnownNodes(
        known, pods.stream().anyMatch(pod -> sidecars.target(pod) != null), example().runtime());
  }

  private List<EtcdPod> list() throws InterruptedException {
    List<EtcdPod> found = new ArrayList<>();
    for (JsonNode pod : set.list()) {
      found.add(EtcdPod.of(pod, files));
    }
    return List.copyOf(found);
  }

  @Override
  public List<URI> endpoints() {
    return List.copyOf(endpoints.values());
  }

  @Override
  public void connect(Access given) throws InterruptedException {
    credentials = PodCredentials.of(given, example(), files, new Routes());
    if (credentials().locked() && example().metrics() == null) {
      throw new KubernetesException(
          credentials().lacking()
              + " etcd has no metrics port without TLS, so pass --cert and --key.");
    }

    explainExits();
    for (EtcdPod pod : pods) {
      Tunnels.Target sidecar = sidecars.target(pod);
      KubernetesException failure = sidecar == null ? null : tunnels.failure(sidecar);
      if (failure != null && failure.kind() == Kind.FORBIDDEN) {
        throw failure;
      }
    }
    calls.repeat(REFRESH, this::refresh);
  }

  /** Opens the tunnels to the members, and keeps them open. */
  public void openTunnels() throws InterruptedException {
    polling = true;
    contact(pod -> pod.phase().runs());
    requireTunnels();
  }

  @Override
  public void askSidecars() throws InterruptedException {
    contact(pod -> sidecars.target(pod) != null);
  }

  private void contact(Predicate<EtcdPod> selected) throws InterruptedException {
    Map<String, Callable<Boolean>> each = new HashMap<>();
    for (EtcdPod pod : pods) {
      if (!pod.node().isEmpty() && selected.test(pod)) {
        each.put(pod.name(), () -> contact(pod));
      }
    }
    calls.toNodes(each);
  }

  /** Does all that needs a pod's node, and returns whether that responded. */
  private boolean contact(EtcdPod pod) throws InterruptedException {
    boolean tunneled = polling && pod.phase().runs();
    if (tunneled) {
      ClientUrl peer = pod.peer();
      if (tunnels.open(main(pod)).isEmpty()) {
        return false;
      }
      if (peer != null && peer.secure() && !credentials().locked()) {
        tunnels.open(target(pod, peer.port()));
      }
    }
    if (sidecars.target(pod) != null) {
      return sidecars.ask(pod, states());
    }
    return tunneled || servesLog(pod);
  }

  private boolean servesLog(EtcdPod pod) throws InterruptedException {
    try {
      set.kubectl()
          .run(
              set.namespace(),
              "logs",
              pod.name(),
              "--container=" + pod.containerName(),
              "--tail=0");
      return true;
    } catch (KubernetesException failed) {
      return failed.kind() != Kind.NODE && !failed.apiServerDown();
    }
  }

  /** Returns the pods whose nodes have responded. */
  private List<EtcdPod> reachable() {
    List<String> silent = calls.silent();
    return pods.stream().filter(pod -> !silent.contains(pod.name())).toList();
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

  @Override
  public Installation installation(Shell shell) {
    return Installation.throughKubectl(
            set.name().isEmpty() ? "" : set.namespace() + "/" + set.name(),
            example().phase().runs() ? example().name() : "",
            shell
                .connected(shell.options(), PodCredentials.etcdctl(example(), credentials))
                .withControlPlane(set.name().isEmpty() ? controlPlane() : null))
        // explain looks for no credentials, and a static pod has none in a Secret.
        .with(
            Installation.Trait.NO_CREDENTIALS,
            credentials == null
                ? set.name().isEmpty() && example().needsCertificate()
                : !lacking().isEmpty())
        .with(Installation.Trait.HAS_ARGUMENTS, example().hasArguments())
        .with(Installation.Trait.AUTO_COMPACTS, example().flags().autoCompacts());
  }

  private ControlPlane controlPlane() {
    Map<String, String> nodeOfMember = new HashMap<>();
    Map<String, String> sidecarOfNode = new HashMap<>();
    pods.forEach(pod -> nodeOfMember.put(state(pod).member(), pod.node()));
    for (EtcdPod pod : reachable()) {
      Optional.ofNullable(sidecars.target(pod))
          .ifPresent(target -> sidecarOfNode.put(pod.node(), target.pod()));
    }
    return ControlPlane.throughApiServer(
        nodeOfMember, sidecarOfNode, ContainerRuntime.named(example().runtime()));
  }

  @Override
  public List<LogSource> logs() {
    List<LogSource> logs = new ArrayList<>();
    for (EtcdPod pod : reachable()) {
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
    for (EtcdPod pod : informed()) {
      Tunnels.Target target = sidecars.target(pod);
      URI url = sidecars.url(pod);
      if (target != null && url != null) {
        return new Sidecar(target.namespace() + "/" + target.pod(), url);
      }
    }
    return null;
  }

  private List<EtcdPod> informed() {
    return reachable().stream().filter(pod -> sidecars.verdicts().containsKey(pod.name())).toList();
  }

  @Override
  public List<History> histories() throws InterruptedException {
    List<URI> urls = new ArrayList<>();
    for (EtcdPod pod : informed()) {
      Optional.ofNullable(sidecars.url(pod)).ifPresent(urls::add);
    }
    return PodSidecars.histories(urls, calls);
  }

  @Override
  public PodReadings readings() {
    List<String> silent = calls.silent();
    Map<String, SidecarVerdict> current = sidecars.verdicts();
    current.keySet().removeAll(silent);
    return new PodReadings(
        set.namespace(),
        set.name(),
        states(),
        Map.copyOf(exits),
        current,
        singleNode,
        files.secrets(),
        lacking(),
        sidecars.refused(),
        example().initialMembers(),
        nodes,
        silent,
        nodesDenied);
  }

  private List<PodState> states() {
    return pods.stream().map(this::state).toList();
  }

  private PodState state(EtcdPod pod) {
    return pod.state(endpoint(pod), claims.getOrDefault(pod.claim(), MissingNode.getInstance()));
  }

  /**
   * Throws if a permission is missing, or if no tunnel to a ready pod can be opened. A single
   * tunnel also fails when its node does, which is for the rules to judge.
   */
  public void requireTunnels() {
    if (!polling) {
      return;
    }
    List<Optional<KubernetesException>> failures =
        pods.stream()
            .filter(pod -> pod.phase() == PodState.Phase.READY)
            .map(pod -> Optional.ofNullable(tunnels.failure(main(pod))))
            .toList();
    boolean all = failures.stream().allMatch(Optional::isPresent);
    for (KubernetesException failure : failures.stream().flatMap(Optional::stream).toList()) {
      if (failure.kind() == Kind.FORBIDDEN) {
        throw new KubernetesException(String.valueOf(failure.getMessage()));
      }
      if (all) {
        throw new KubernetesException("the port-forward to etcd failed: " + failure.getMessage());
      }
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

  private void refresh() throws InterruptedException {
    try {
      pods = list();
    } catch (KubernetesException failed) {
      // Open tunnels outlast a stall of the API server, which is just when they are needed.
      return;
    }
    Set<String> running = new HashSet<>();
    for (EtcdPod pod : pods) {
      running.add(pod.uid());
      Optional.ofNullable(sidecars.target(pod)).ifPresent(sidecar -> running.add(sidecar.uid()));
    }
    tunnels.retain(running);
    List<String> silent = calls.silent();
    contact(pod -> sidecars.target(pod) != null || silent.contains(pod.name()));
    explainExits();
    // A node's condition matters only while a member is in trouble.
    boolean calm =
        pods.stream().allMatch(pod -> pod.phase() == PodState.Phase.READY)
            && nodes.values().stream().allMatch(NodeState::ready);
    if (!calm && nodesDenied.isEmpty()) {
      awaitAll(startAll(List.of(this::readNodes)));
    }
  }

  private void explainExits() throws InterruptedException {
    awaitAll(startAll(reachable().stream().<Task>map(pod -> () -> explainExit(pod)).toList()));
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
                    new Culprit(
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

  /** Reads only the members' nodes, because a list of all can be very large. */
  private void readNodes() throws InterruptedException {
    List<String> names =
        pods.stream().map(EtcdPod::node).filter(name -> !name.isEmpty()).distinct().toList();
    if (names.isEmpty()) {
      return;
    }
    boolean counts = names.size() == 1 && pods.size() > 1;
    List<String> arguments = new ArrayList<>(List.of("nodes", "--ignore-not-found"));
    arguments.addAll(counts ? List.of() : names);
    Future<Map<String, Instant>> reboots = calls.start(this::readReboots);
    try {
      JsonNode found = set.kubectl().get("", arguments.toArray(String[]::new));
      Map<String, NodeState> states = new TreeMap<>();
      // A single node is not printed as a list.
      for (JsonNode node : found.has("items") ? found.path("items") : List.of(found)) {
        String name = node.at("/metadata/name").asText();
        states.put(name, Nodes.state(node, Calls.await(reboots).get(name)));
      }
      singleNode = counts && states.size() == 1;
      states.keySet().retainAll(names);
      nodes = states;
    } catch (KubernetesException failed) {
      nodesDenied = failed.kind() == Kind.FORBIDDEN ? String.valueOf(failed.getMessage()) : "";
    } finally {
      reboots.cancel(true);
    }
  }

  /** A Node has only its present boot ID, but the kubelet reports each change as an event. */
  private Map<String, Instant> readReboots() throws InterruptedException {
    if (!set.name().isEmpty() || pods.stream().allMatch(pod -> pod.exit() == null)) {
      return Map.of();
    }
    try {
      return Nodes.reboots(
          set.kubectl()
              .get(
                  "default",
                  "events",
                  "--field-selector=reason=Rebooted,involvedObject.kind=Node"));
    } catch (KubernetesException failed) {
      // The reboot is then only called a restart.
      return Map.of();
    }
  }

  private List<Future<Boolean>> startAll(List<Task> tasks) {
    return tasks.stream()
        .map(task ->
            calls.start(() -> {
              task.run();
              return true;
            }))
        .toList();
  }

  private static void awaitAll(List<Future<Boolean>> tasks) throws InterruptedException {
    for (Future<Boolean> task : tasks) {
      try {
        Calls.await(task);
      } catch (KubernetesException failed) {
        // The tasks only add details.
      }
    }
  }

  @Override
  public void close() {
    calls.close();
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
