package io.etcdprobe.core.watch.pod;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * All that was read about a cluster through Kubernetes, apart from the members' own responses.
 *
 * @param namespace the namespace of the pods
 * @param statefulSet the name of their StatefulSet; empty for the control plane's static pods
 * @param pods the pods, by name
 * @param exits what the log of each pod's last process says about its exit, by pod name
 * @param sidecars the current report of each pod's sidecar, by pod name
 * @param singleNode whether the Kubernetes cluster is known to have only one node
 * @param secrets the names of the Secrets that the credentials come from
 * @param lacking why there are no credentials although etcd needs them; empty otherwise
 * @param strangers the pods whose sidecars were ignored, because they report other members
 * @param initialMembers how many members the pods' --initial-cluster names; 0 if unknown
 * @param nodes the pods' nodes by name; empty if they could not be read
 * @param sidecarPods the pod in which each pod's sidecar runs, by pod name. It is in the same
 *     namespace, and may not respond
 */
public record PodReadings(
    String namespace,
    String statefulSet,
    List<PodState> pods,
    Map<String, LoggedExit> exits,
    Map<String, SidecarVerdict> sidecars,
    boolean singleNode,
    List<String> secrets,
    String lacking,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> strangers,
    int initialMembers,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, NodeState> nodes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> sidecarPods) {

  /**
   * The reason for an exit.
   *
   * @param text what etcd logged, as a clause without a subject
   * @param advice the steps for that error, or none if it has no known cause
   */
  public record LoggedExit(Cause cause, String text, List<Step> advice) {}

  /** Returns whether a member loses its data when its pod is deleted. */
  public boolean ephemeral() {
    return pods.stream().anyMatch(pod -> pod.volume() != null && pod.volume().ephemeral());
  }

  /** Returns the majority of pods that share a node although there are other nodes, or none. */
  public List<PodState> crowded() {
    return singleNode ? List.of() : onOneNode(pods);
  }

  /** Rates the pods. If the cluster has no problem, an unready pod has just not been probed yet. */
  public Status status(Status cluster) {
    boolean down =
        cluster.atLeast(Status.WARNING)
            && pods.stream().anyMatch(pod -> pod.phase() != PodState.Phase.READY);
    return down || ephemeral() || !crowded().isEmpty() ? Status.WARNING : Status.OK;
  }

  /**
   * Returns whether a risky placement is the headline. It lasts, so any other problem comes first.
   */
  public boolean leads(Status cluster) {
    return cluster == Status.OK && status(cluster) != Status.OK;
  }

  /** Returns the pods of a node that runs a majority of several members, or else none. */
  public static List<PodState> onOneNode(List<PodState> pods) {
    return pods.stream()
        .filter(pod -> !pod.node().isEmpty())
        .collect(Collectors.groupingBy(PodState::node))
        .values()
        .stream()
        .filter(same -> same.size() > 1 && Majority.reached(same.size(), pods.size()))
        .findFirst()
        .orElse(List.of());
  }
}
