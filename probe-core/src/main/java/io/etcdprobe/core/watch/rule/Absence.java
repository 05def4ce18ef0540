package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.NodeReading.Stopped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Completes the finding about a member that is down or never started. Only the operator knows
 * whether the member will return, so the advice covers both cases. If the member belongs to this
 * node, its files are compared with the cluster's member list.
 */
public final class Absence {

  /** Matches the URL of a StatefulSet's pod, and captures the pod and its namespace. */
  private static final Pattern POD =
      Pattern.compile("https?://([a-z0-9-]+-\\d+)\\.[a-z0-9-]+\\.([a-z0-9-]+)\\.svc[.:].*");

  private Absence() {}

  /**
   * Returns the suspicion with advice, and with the reason if this node's files show it.
   *
   * @param id the absent member's ID, or an empty string if it is unknown
   */
  public static Suspicion explain(Suspicion absent, String id, Facts facts) {
    ClusterWindow cluster = facts.window();
    MemberInfo member = cluster.membership().member(id).orElse(null);
    Stopped local = cluster.membership().node().stopped();
    if (member == null || local == null || !isOfThisNode(member, local, cluster)) {
      return absent.advice(Step.concat(findReason(absent.member(), member), remove(id, facts)));
    }
    List<Step> steps = new ArrayList<>();
    String text = absent.text();
    if (!member.id().equals(local.id())) {
      text += ". This node still has the data of the previous member " + local.id();
      steps.add(
          Step.of(
              "Move the old data directory away. Then start etcd with"
                  + " --initial-cluster-state=existing and all members in --initial-cluster."));
    } else {
      steps.add(Step.run("Find out why etcd exited", local.logCommand()));
      if (!local.peerUrls().isEmpty() && !member.hasPeerUrl(local.peerUrls())) {
        String urls = String.join(",", local.peerUrls());
        text +=
            ". Its peer URL is %s in its flags, but %s in the cluster"
                .formatted(urls, String.join(",", member.peerUrls()));
        steps.add(
            Advice.etcdctl("If its address has changed, tell the cluster", cluster, "member update")
                .value(id)
                .words("--peer-urls")
                .value(urls));
      }
    }
    return absent.text(text).advice(Step.concat(steps, remove(id, facts)));
  }

  /** Returns this node's stopped member if the cluster has removed it and not added it again. */
  public static Optional<Stopped> removed(ClusterWindow cluster) {
    List<MemberInfo> listed = cluster.membership().listed();
    return Optional.ofNullable(cluster.membership().node().stopped())
        .filter(local -> !listed.isEmpty() && wasIn(cluster, local))
        .filter(local -> listed.stream().noneMatch(member -> isOfThisNode(member, local, cluster)));
  }

  private static boolean isOfThisNode(MemberInfo member, Stopped local, ClusterWindow cluster) {
    return cluster.membership().member(local.id()).isPresent()
        ? member.id().equals(local.id())
        : member.hasPeerUrl(local.peerUrls());
  }

  private static boolean wasIn(ClusterWindow cluster, Stopped local) {
    return cluster.members().stream()
        .anyMatch(member -> {
          StatusReading status = Lookback.last(member.status());
          return status != null && status.clusterId().equals(local.clusterId());
        });
  }

  private static List<Step> findReason(String name, @Nullable MemberInfo member) {
    Step look =
        Optional.ofNullable(member).stream()
            .flatMap(known -> known.peerUrls().stream())
            .map(POD::matcher)
            .filter(Matcher::matches)
            .findFirst()
            .map(pod ->
                Step.run(
                        "If the pod should run, see why it exits",
                        "kubectl logs --previous --namespace")
                    .value(pod.group(2))
                    .value(pod.group(1)))
            .orElseGet(() ->
                Step.run(
                    "If " + name + " should run, make sure that its node is up. Then run there",
                    "sudo etcd-probe check"));
    return member != null && member.neverStarted()
        ? List.of(
            Step.of(
                "An added member needs --initial-cluster-state=existing and an empty data"
                    + " directory, so move any old data away."),
            look)
        : List.of(look);
  }

  /** Returns how to give up a member. A removal needs a quorum. */
  private static List<Step> remove(String id, Facts facts) {
    if (id.isEmpty() || !facts.quorum().known() || facts.quorum().serving() == 0) {
      return List.of();
    }
    return List.of(
        facts.quorum().margin() < 0
            ? Step.of(
                "If a majority is gone for good, follow \"Recover from a lost majority\" in"
                    + " docs/runbook.md.")
            : Advice.etcdctl(
                    "Only if it is gone for good or has lost its data, remove it",
                    facts.window(),
                    "member remove")
                .value(id));
  }
}
