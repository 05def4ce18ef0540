package io.etcdprobe.watch.kubernetes;

import io.etcdprobe.core.common.installation.ContainerRuntime;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.common.text.WordList;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cluster that the user of the plugin means. The API server is down whenever the control
 * plane's etcd has failed, so the nodes of that cluster are remembered (decision 0093).
 *
 * @param cache the directory in which nodes are remembered; null if there is none
 * @param sidecarsSuffice whether the command can work with only the sidecars' reports and histories
 * @param notices receives one line if the remembered nodes cannot be read
 */
public record WorkloadFinder(
    Kubectl kubectl,
    PodCluster.ExitReader exitReader,
    @Nullable Path cache,
    boolean sidecarsSuffice,
    Consumer<String> notices) {

  /** The port of a sidecar, unless the chart sets another. */
  public static final int SIDECAR_PORT = 9579;

  /** Longer than a load balancer usually needs to give up on one dead API server. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /**
   * Finds a cluster through the API server, or else through the nodes of the last run.
   *
   * @param namespace the namespace; empty for that of the context
   * @param statefulSet the name of a StatefulSet. If it is empty, the namespace must have exactly
   *     one that runs etcd, and no namespace means the control plane
   * @throws KubernetesException if neither way works
   */
  public Workload find(String namespace, String statefulSet) throws InterruptedException {
    if (!PodSet.isControlPlane(namespace, statefulSet)) {
      try {
        return PodCluster.of(PodSet.find(kubectl, namespace, statefulSet), exitReader).survey();
      } catch (KubernetesException failed) {
        throw failed.apiServerDown()
            ? new KubernetesException(
                failed.getMessage() + ". To check the control plane, run check without a target.")
            : failed;
      }
    }
    try (Calls calls = new Calls(Calls.GRACE)) {
      Future<PodCluster> listed =
          calls.start(() -> PodCluster.of(PodSet.find(kubectl, "", ""), exitReader));
      Optional<Path> file = file();
      Optional<KnownNodes> known = file.flatMap(each -> KnownNodes.read(each, notices));
      String problem = sidecarsSuffice && known.isPresent() ? problem(listed) : null;
      if (problem != null) {
        NodeSidecars sidecars = ask(known.get(), "The API server " + problem + ".");
        if (sidecars.responds() && listed.state() != Future.State.SUCCESS) {
          return sidecars;
        }
        sidecars.close();
      }
      try {
        PodCluster cluster = Calls.await(listed);
        file.ifPresent(cluster.known()::write);
        return cluster.survey();
      } catch (KubernetesException failed) {
        throw failed.apiServerDown() ? withHelp(failed, known.orElse(null)) : failed;
      }
    }
  }

  /**
   * Asks the sidecars on nodes that the user named, without trying the API server.
   *
   * @param pages the sidecars' URLs, without a final slash
   * @throws KubernetesException if none responds
   */
  public static Workload at(List<URI> pages) throws InterruptedException {
    KnownNodes given =
        new KnownNodes(
            pages.stream().map(page -> new KnownNodes.Node("", page.toString())).toList(),
            true,
            "");
    NodeSidecars sidecars = ask(given, "The API server was not asked, because of --nodes.");
    if (!sidecars.responds()) {
      sidecars.close();
      throw new KubernetesException(
          "no sidecar responds at "
              + WordList.of(given.nodes().stream().map(KnownNodes.Node::name).toList())
              + ".",
          onNodes(given));
    }
    return sidecars;
  }

  private static NodeSidecars ask(KnownNodes nodes, String reason) throws InterruptedException {
    NodeSidecars sidecars = new NodeSidecars(nodes, reason);
    sidecars.askSidecars();
    return sidecars;
  }

  private Optional<Path> file() throws InterruptedException {
    return cache == null
        ? Optional.empty()
        : kubectl.clusterKey().map(key -> cache.resolve("nodes-" + key + ".json"));
  }

  /** Returns how the API server fails, or null if it responds in time, even with a refusal. */
  private static @Nullable String problem(Future<PodCluster> listed) throws InterruptedException {
    try {
      listed.get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
      return null;
    } catch (TimeoutException slow) {
      return "did not respond within " + LatencyText.span(PATIENCE);
    } catch (ExecutionException failed) {
      return failed.getCause() instanceof KubernetesException cause && cause.apiServerDown()
          ? "cannot be reached"
          : null;
    }
  }

  private KubernetesException withHelp(KubernetesException failed, @Nullable KnownNodes known) {
    String problem = String.valueOf(failed.getMessage());
    if (!sidecarsSuffice) {
      return new KubernetesException(
          problem + ", and this command needs it. Run check, which also works without it.");
    }
    if (known == null) {
      return new KubernetesException(
          problem + ".",
          List.of(
              Step.run(
                  "If etcd-probe's chart is installed, ask the control-plane nodes directly",
                  "kubectl etcd-probe check --nodes ADDRESS1,ADDRESS2,ADDRESS3"),
              ContainerRuntime.CONTAINERD.check("Or ask a node's sidecar").on(Role.CONTROL_PLANE),
              readLog("Without the chart, read etcd's log").on(Role.CONTROL_PLANE)));
    }
    return known.chart()
        ? new KubernetesException(
            problem + ", and no sidecar responds at its node's address.", onNodes(known))
        : new KubernetesException(
            problem + ".",
            List.of(
                readLog("The chart is not installed, so read etcd's log").on(Role.CONTROL_PLANE),
                Step.of(
                    "The nodes are %s. For a diagnosis, unpack etcd-probe's archive on one, and run its check as root."
                        .formatted(
                            WordList.of(
                                known.nodes().stream()
                                    .map(node -> Step.name(node.name()))
                                    .toList())))));
  }

  private static List<Step> onNodes(KnownNodes known) {
    String pages =
        known.nodes().stream().map(node -> node.page() + "/").collect(Collectors.joining(" or "));
    return List.of(
        Step.of("From a machine that reaches the nodes, open " + pages + " in a browser."),
        ContainerRuntime.named(known.runtime())
            .check("Or ask a sidecar through the container runtime")
            .on(Role.CONTROL_PLANE));
  }

  private static Step readLog(String text) {
    return InstallationKind.readPodLog(Step.of(text));
  }
}
