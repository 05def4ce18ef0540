package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.fact.WalHang;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.NodeReading.Stopped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Completes the finding about a member that is down or never started. Only the operator knows
 * whether the member will return, so the advice covers both cases. If the member belongs to this
 * node, its files are compared with the cluster's member list.
 */
public final class Absence {

  private Absence() {}

  /**
   * Describes how long a member has not responded, from nanoseconds. Only the requests of about a
   * minute are kept, so a longer silence has no known length.
   */
  public static String length(double nanos) {
    return nanos > Thresholds.LONG_WINDOW_NANOS ? "over a minute" : ValueText.nanos(nanos);
  }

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
      String down =
          WordList.of(facts.majorityRefuses() ? facts.refusing() : List.of(absent.member()));
      List<Step> first =
          facts.majorityRefuses()
              ? List.of(
                  Step.of("Start etcd on " + Step.name(down) + ".")
                      .then(Step.check("To see why it is down", down)))
              : findReason(down, member, facts.refusing().contains(down));
      return needsSetup(absent, member != null && member.neverStarted())
          .advice(Step.concat(first, giveUp(id, facts, justLeft(id, cluster))));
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
      steps.add(Step.readLog("Find out why etcd exited", null));
      if (!local.peerUrls().isEmpty() && !member.hasPeerUrl(local.peerUrls())) {
        String urls = String.join(",", local.peerUrls());
        text +=
            ". Its peer URL is %s in its flags, but %s in the cluster"
                .formatted(urls, String.join(",", member.peerUrls()));
        steps.add(
            ClusterSteps.etcdctl(
                    "If its address has changed, tell the cluster", cluster, "member update")
                .reported(id)
                .words("--peer-urls")
                .reported(urls));
      }
      steps.add(Step.start("If it should run, start it.", null));
    }
    return needsSetup(absent, !text.equals(absent.text()))
        .text(text)
        .advice(Step.concat(steps, giveUp(id, facts, true)));
  }

  /** Marks a member that cannot simply be started. */
  private static Suspicion needsSetup(Suspicion absent, boolean applies) {
    return applies ? absent.evidence(Measure.NEEDS_SETUP, 1, "Cluster.MemberList") : absent;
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

  /** Returns whether a member has responded in the last minute. */
  private static boolean justLeft(String id, ClusterWindow cluster) {
    return cluster.members().stream()
        .filter(each -> each.id().equals(id) && each.everAnswered())
        .anyMatch(each ->
            Lookback.failing(each.raft(), cluster.nowNanos()) <= Thresholds.LONG_WINDOW_NANOS);
  }

  private static List<Step> findReason(String name, @Nullable MemberInfo member, boolean nodeUp) {
    Step look =
        Step.check(
            "If %s should run, %s why etcd is down"
                .formatted(
                    Step.name(name), nodeUp ? "see" : "make sure that its node is up. Then see"),
            name);
    return member != null && member.neverStarted()
        ? List.of(
            Step.of(
                "An added member needs --initial-cluster-state=existing and an empty data"
                    + " directory, so move any old data away."),
            look)
        : List.of(look);
  }

  /**
   * Returns how to give up a member. A removal must be committed like any write.
   *
   * @param mayReturn whether it is this node's member or has only just left, so that it is too
   *     early to remove it
   */
  private static List<Step> giveUp(String id, Facts facts, boolean mayReturn) {
    if (id.isEmpty() || !facts.quorum().known() || facts.quorum().serving() == 0) {
      return List.of();
    }
    if (mayReturn && facts.quorum().margin() >= 0) {
      return List.of();
    }
    boolean commits =
        !facts.window().leaderId().isEmpty()
            && RequestWait.severity(facts.commitStallNanos()) == Severity.INFO
            && facts.members().stream().allMatch(each -> WalHang.nanos(each, facts.window()) == 0);
    if (facts.quorum().margin() >= 0 && !commits) {
      return List.of();
    }
    return List.of(
        facts.quorum().margin() < 0
            ? Step.of(
                "If a majority is gone for good, follow \"Recover from a lost majority\" in"
                    + " docs/runbook.md.")
            : ClusterSteps.etcdctl(
                    "Only if it is gone for good, remove it", facts.window(), "member remove")
                .reported(id));
  }
}
