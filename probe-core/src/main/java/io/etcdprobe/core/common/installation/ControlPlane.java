package io.etcdprobe.core.common.installation;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The control plane of a reader who has kubectl, but no etcd-probe on the nodes (decision 0091).
 * That is a user of the plugin, or someone who reads what a sidecar of the chart has written.
 *
 * @param namespace the namespace of the sidecars
 * @param nodes the node of each member, as far as the API server has told us
 * @param sidecars the known pods of sidecars, by node
 * @param home the node whose sidecar's pod we run in; empty for the plugin
 * @param absent the members that do not respond, so that their nodes may be down too
 * @param apiServerDown whether kubectl will fail
 */
public record ControlPlane(
    String namespace,
    Map<String, String> nodes,
    Map<String, String> sidecars,
    String home,
    ContainerRuntime runtime,
    Set<String> absent,
    boolean apiServerDown) {

  /** The namespace of etcd's static pods. */
  public static final String SYSTEM = "kube-system";

  /** A control plane without the chart. */
  static final ControlPlane BARE =
      throughApiServer(Map.of(), Map.of(), ContainerRuntime.CONTAINERD);

  /**
   * Matches the name of a Kubernetes object. No shell or selector gives its characters a meaning.
   */
  static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

  /** What k3s and RKE2 append to the node's name to name its member. */
  private static final String SUFFIX = "-[0-9a-f]{8}$";

  /** The names that a member has until it has responded. */
  private static final Set<String> UNKNOWN = Set.of("", "default");

  public ControlPlane {
    nodes = Map.copyOf(nodes);
    sidecars = Map.copyOf(sidecars);
    absent = Set.copyOf(absent);
  }

  /** Returns the control plane as the plugin has listed it. */
  public static ControlPlane throughApiServer(
      Map<String, String> nodes, Map<String, String> sidecars, ContainerRuntime runtime) {
    return new ControlPlane(SYSTEM, nodes, sidecars, "", runtime, Set.of(), false);
  }

  /** Returns the control plane of a plugin that has asked the sidecars directly. */
  public static ControlPlane withoutApiServer(ContainerRuntime runtime) {
    return new ControlPlane(SYSTEM, Map.of(), Map.of(), "", runtime, Set.of(), true);
  }

  /** Returns the control plane as it is known inside a sidecar's pod. */
  public static ControlPlane inPod(
      String namespace, String pod, String node, ContainerRuntime runtime) {
    return new ControlPlane(namespace, Map.of(), Map.of(node, pod), node, runtime, Set.of(), false);
  }

  /** Returns whether we run in a sidecar's pod. */
  boolean inPod() {
    return !home.isEmpty();
  }

  /** Returns whether we run in a pod whose own member does not respond. */
  boolean lacksHome(String local) {
    return inPod() && (UNKNOWN.contains(local) || absent.contains(local));
  }

  /** Returns a copy for the state of etcd. The plugin knows better whether kubectl works. */
  ControlPlane during(Set<String> missing, boolean outage) {
    return new ControlPlane(
        namespace, nodes, sidecars, home, runtime, missing, inPod() ? outage : apiServerDown);
  }

  /**
   * Returns the node of a member. A sidecar cannot ask the API server, so it assumes that all
   * members are named after their nodes in the same way as its own.
   *
   * @param local the member of {@link #home}
   */
  Optional<String> node(String member, String local) {
    if (!inPod()) {
      return Optional.ofNullable(nodes.get(member));
    }
    if (member.equals(local)) {
      return Optional.of(home);
    }
    boolean same = UNKNOWN.contains(local) || local.equals(home);
    return Optional.of(same ? member : member.replaceFirst(SUFFIX, ""))
        .filter(_ -> same || local.replaceFirst(SUFFIX, "").equals(home))
        .filter(NAME.asMatchPredicate());
  }

  /**
   * Returns the pod of a node's sidecar, if its name is known. A static pod has its node's name.
   */
  Optional<String> sidecar(String node) {
    String own = sidecars.getOrDefault(home, "");
    return inPod() && own.endsWith("-" + home)
        ? Optional.of(own.substring(0, own.length() - home.length()) + node)
        : Optional.ofNullable(sidecars.get(node));
  }
}
