package io.etcdprobe.watch.kubernetes;

import io.etcdprobe.core.common.installation.ContainerRuntime;
import io.etcdprobe.core.common.installation.ControlPlane;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.discovery.LogSource;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/** The sidecars of a control plane, asked at their nodes' addresses without the API server. */
final class NodeSidecars implements Workload {

  private final KnownNodes known;
  private final String reason;
  private final Calls calls = new Calls(Calls.GRACE);
  private final Map<KnownNodes.Node, SidecarVerdict> verdicts = new ConcurrentHashMap<>();

  /**
   * Creates an instance that has asked no sidecar yet.
   *
   * @param reason a sentence on why the API server is not used
   */
  NodeSidecars(KnownNodes known, String reason) {
    this.known = known;
    this.reason = reason;
  }

  /** Returns whether any sidecar gave a report. */
  boolean responds() {
    return !verdicts.isEmpty();
  }

  @Override
  public void askSidecars() throws InterruptedException {
    Map<String, Callable<Boolean>> each = new HashMap<>();
    known.nodes().forEach(node -> each.put(node.name(), () -> ask(node)));
    calls.toNodes(each);
    if (verdicts.values().stream()
            .map(SidecarVerdict::clusterId)
            .filter(id -> !id.isEmpty())
            .distinct()
            .count()
        > 1) {
      throw new KubernetesException(
          "the nodes belong to different etcd clusters. Pass those of one cluster with --nodes.");
    }
  }

  private boolean ask(KnownNodes.Node node) throws InterruptedException {
    List<String> members = known.nodes().stream().map(KnownNodes.Node::member).toList();
    // A remembered address may since have gone to another machine.
    Optional<SidecarVerdict> verdict =
        PodSidecars.verdict(URI.create(node.page()), Calls.GRACE)
            .filter(found -> node.member().isEmpty() || found.watches(members, node.member()));
    verdicts.compute(node, (_, _) -> verdict.orElse(null));
    return verdict.isPresent();
  }

  @Override
  public void connect(Access given) {
    // No member is asked.
  }

  @Override
  public List<URI> endpoints() {
    return List.of();
  }

  @Override
  public PodReadings readings() {
    Map<String, SidecarVerdict> byName = new TreeMap<>();
    verdicts.forEach((node, verdict) -> byName.put(node.name(), verdict));
    // One full report has the other sidecars' records too.
    if (byName.values().stream().anyMatch(each -> each.summary() == null)) {
      byName.values().removeIf(each -> each.summary() != null);
    }
    return PodReadings.withoutApiServer(byName, calls.silent(), reason);
  }

  @Override
  public List<LogSource> logs() {
    return List.of();
  }

  @Override
  public List<History> histories() throws InterruptedException {
    return PodSidecars.histories(
        known.nodes().stream()
            .filter(verdicts::containsKey)
            .map(node -> URI.create(node.page()))
            .toList(),
        calls);
  }

  @Override
  public Installation installation(Shell shell) {
    return Installation.throughKubectl(
        "",
        "",
        shell.withControlPlane(
            ControlPlane.withoutApiServer(ContainerRuntime.named(known.runtime()))));
  }

  @Override
  public void close() {
    calls.close();
  }
}
