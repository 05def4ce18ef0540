package io.etcdprobe.core.watch.pod;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.watch.history.ReportedFinding;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that was read about a cluster through Kubernetes, apart from the members' own responses.
 *
 * @param namespace the namespace of the pods
 * @param statefulSet the name of their StatefulSet; empty for the control plane's static pods
 * @param pods the pods, by name; none if the API server was not used
 * @param exits what the log of each pod's last process says about its exit, by pod name
 * @param sidecars the current report of each pod's sidecar, by pod name
 * @param singleNode whether the Kubernetes cluster is known to have only one node
 * @param secrets the names of the Secrets that the credentials come from
 * @param lacking why we cannot ask the members everything, as a sentence; empty if we can
 * @param strangers the pods whose sidecars were ignored, because they report other members
 * @param initialMembers how many members the pods' --initial-cluster names; 0 if unknown
 * @param nodes the pods' nodes by name; empty if they could not be read
 * @param silent the pods whose nodes do not respond, or without the API server those nodes
 * @param nodesDenied the permission that is missing to read the nodes, as a sentence; else empty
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
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> silent,
    @JsonSetter(nulls = Nulls.AS_EMPTY) String nodesDenied) {

  /** A node that joins or boots starts its static pods within this time. */
  private static final Duration STARTUP = Duration.ofMinutes(5);

  /**
   * Returns what the sidecars of a control plane said when they were asked directly.
   *
   * @param reason a sentence on why the API server was not used
   */
  public static PodReadings withoutApiServer(
      Map<String, SidecarVerdict> sidecars, List<String> silent, String reason) {
    return new PodReadings(
        "kube-system",
        "",
        List.of(),
        Map.of(),
        sidecars,
        false,
        List.of(),
        reason,
        List.of(),
        0,
        Map.of(),
        silent,
        "");
  }

  /**
   * Returns the report that stands in for our own readings of the members, if we lack credentials
   * and so cannot send test requests or read the alarms. It gives the leader, the members' values,
   * the doubts and the notes. The incidents come from the records of all sidecars.
   */
  public Optional<WatchReport> overview() {
    // Sorted, so that a replay chooses the same one among equals.
    return sidecars.entrySet().stream()
        .filter(_ -> !lacking.isEmpty())
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .map(SidecarVerdict::watch)
        .max(
            Comparator.comparing((WatchReport each) -> !each.cluster().leader().isEmpty())
                .thenComparingInt(WatchReport::respondingCount)
                .thenComparing(each -> Finding.worst(each.findings()), Ranked.order())
                .thenComparing(each -> each.doubts().isEmpty()));
  }

  /** Returns the summary of the sidecar that sees most, if the sidecars gave only summaries. */
  public Optional<SidecarSummary> summary() {
    return new TreeMap<>(sidecars)
        .values().stream()
            .flatMap(each -> Stream.ofNullable(each.summary()))
            .max(
                Comparator.comparingLong(SidecarSummary::reached)
                    .thenComparing(SidecarSummary::status, Ranked.order()));
  }

  /** Returns the member whose sidecar gave {@link #summary}. */
  public Optional<String> summarizedBy() {
    return summary().map(SidecarSummary::member);
  }

  /** Returns the warnings in the sidecars' reports, in the order of their pods. */
  public List<ReportedFinding> warnings() {
    return new TreeMap<>(sidecars)
        .values().stream()
            .flatMap(sidecar ->
                sidecar.watch().findings().stream()
                    .filter(each -> each.severity() != Severity.INFO)
                    .map(each -> new ReportedFinding(sidecar.member(), each)))
            .toList();
  }

  /**
   * The reason for an exit.
   *
   * @param text what etcd logged, as a clause without a subject
   * @param advice the steps for that error, or none if it has no known cause
   */
  public record LoggedExit(Cause cause, String text, List<Step> advice) {}

  /** Returns what Kubernetes knows about why the static pods last started. */
  public List<MemberPeriod> starts() {
    List<MemberPeriod> all = new ArrayList<>();
    for (PodState pod : pods) {
      NodeState node = statefulSet.isEmpty() ? nodes.get(pod.node()) : null;
      Instant started = pod.started();
      if (node != null && started != null) {
        all.addAll(pod.restarts() == 0 ? replaced(pod, node, started) : booted(pod, node, started));
      }
    }
    return all;
  }

  /** A changed manifest gives a pod without restarts. So does a new node, but only at first. */
  private static List<MemberPeriod> replaced(PodState pod, NodeState node, Instant started) {
    Instant joined = node.created();
    return joined != null && started.isAfter(joined.plus(STARTUP))
        ? List.of(MemberPeriod.at(pod.member(), State.REPLACED, started))
        : List.of();
  }

  /** After a power loss, the container runtime reports the exit status 255 instead of 0. */
  private static List<MemberPeriod> booted(PodState pod, NodeState node, Instant started) {
    Instant rebooted = node.rebooted();
    PodState.Exit exit = pod.exit();
    if (rebooted == null
        || exit == null
        || exit.time().isAfter(rebooted)
        || exit.time().isAfter(started)
        || Duration.between(started, rebooted).abs().compareTo(STARTUP) > 0) {
      return List.of();
    }
    MemberPeriod boot = MemberPeriod.at(pod.member(), State.BOOTED, started);
    return exit.status() == 0
        ? List.of(
            new MemberPeriod(
                pod.member(), State.STOPPED, exit.time(), started, MemberPeriod.POLLED),
            boot)
        : List.of(boot);
  }

  /** Returns whether the sidecars were asked directly, without the API server. */
  public boolean direct() {
    return pods.isEmpty();
  }

  /** Returns sentences on the API server and the nodes that did not respond, or "". */
  public String unread() {
    List<String> names =
        direct()
            ? silent
            : pods.stream()
                .filter(pod -> silent.contains(pod.name()))
                .map(PodState::node)
                .distinct()
                .toList();
    String missing =
        names.isEmpty()
            ? ""
            : "No response from the %s on %s."
                .formatted(direct() ? "sidecar" : "kubelet", WordList.of(names));
    return direct() ? (lacking + " " + missing).strip() : missing;
  }

  /** Returns whether a member's own sidecar has responded. */
  public boolean hasReportOf(String member) {
    return sidecars.values().stream().anyMatch(sidecar -> sidecar.member().equals(member));
  }

  /** Returns whether a member loses its data when its pod is deleted. */
  public boolean ephemeral() {
    return pods.stream().anyMatch(pod -> pod.volume() != null && pod.volume().ephemeral());
  }

  /** Returns the majority of pods that share a node although there are other nodes, or none. */
  public List<PodState> crowded() {
    return singleNode ? List.of() : onOneNode(pods);
  }

  /**
   * Returns the control plane's nodes whose kubelets have stopped reporting. If etcd serves there,
   * the API server on that node is the usual reason, because the kubelet reports through it.
   */
  public List<String> unreported() {
    return pods.stream()
        .map(PodState::node)
        .filter(name -> statefulSet.isEmpty() && nodes.containsKey(name))
        .filter(name ->
            Objects.requireNonNull(nodes.get(name)).readiness() == NodeState.Readiness.SILENT)
        .distinct()
        .sorted()
        .toList();
  }

  /** Rates the pods. If the cluster has no problem, an unready pod has just not been probed yet. */
  public Status status(Status cluster) {
    boolean down =
        cluster.atLeast(Status.WARNING)
            && pods.stream().anyMatch(pod -> pod.phase() != PodState.Phase.READY);
    return down || !unreported().isEmpty() || ephemeral() || !crowded().isEmpty()
        ? Status.WARNING
        : Status.OK;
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
