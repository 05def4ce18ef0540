package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.fact.Reach;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Comparator;
import java.util.List;

/** Builds steps. The commands in them contain the cluster's real endpoints and names. */
public final class ClusterSteps {
  private ClusterSteps() {}

  /** Returns the step for a history that a Kubernetes API server should have compacted. */
  public static Step apiServerCompacts() {
    return Step.of(
        "The API server first compacts ten minutes after its start. If it has run longer, make"
            + " sure that its --etcd-compaction-interval is not 0.");
  }

  /** Returns a step that runs etcdctl against this member. */
  public static Step etcdctl(String text, MemberWindow member, String arguments) {
    return Step.etcdctl(text, member.endpoint(), arguments);
  }

  /** Returns a step that runs etcdctl against a member that responds. */
  public static Step etcdctl(String text, ClusterWindow cluster, String arguments) {
    return etcdctl(text, responding(cluster), arguments);
  }

  private static MemberWindow responding(ClusterWindow cluster) {
    return cluster
        .leader()
        .orElseGet(() ->
            cluster.members().stream()
                .min(
                    Comparator.comparing((MemberWindow member) ->
                        Lookback.fresh(member.raft(), cluster.nowNanos()) == null))
                .orElseThrow());
  }

  /**
   * Returns a step that moves the leadership, if the member leads. {@code SafeSteps} removes it if
   * no other voter is fit.
   */
  public static List<Step> moveLeader(MemberWindow member, Facts facts) {
    return facts.window().leads(member) && facts.window().voters() > 1
        ? List.of(
            canStop(
                    "First move the leadership away from " + Step.name(member.name()),
                    member.name())
                .words("--move-leader --no-hold")
                .as(Step.Action.MOVE_LEADER))
        : List.of();
  }

  /**
   * Returns the advice for a slow or stalling disk. Measuring the disk adds writes, so a leader
   * should hand over the leadership first.
   *
   * @param hopeless whether the disk is so slow that there is no point in measuring it
   */
  public static List<Step> disk(MemberWindow member, Facts facts, boolean hopeless) {
    List<Step> usual = Cause.DISK_SLOW.advice(member.name());
    if (onNetwork(member)) {
      return Step.concat(
          moveLeader(member, facts), List.of(usual.getFirst(), LayerSteps.CHECK_TARGET));
    }
    Step replace =
        Step.of(
            "Unless another process slows it, raise its IOPS limit or use a faster disk, because it"
                + " is too slow for etcd.");
    return Step.concat(
        moveLeader(member, facts), hopeless ? List.of(usual.getFirst(), replace) : usual);
  }

  /** Returns the first steps for a disk that hangs now. */
  public static List<Step> hangingDisk(MemberWindow member) {
    return Remedies.hangingDisk(member.name(), onNetwork(member));
  }

  private static boolean onNetwork(MemberWindow member) {
    HostReading host = Lookback.last(member.local().host());
    MemberVolumes volumes = host == null ? null : host.memberVolumes();
    return (host != null && host.stacks().stream().anyMatch(each -> each.remote().isPresent()))
        || (volumes != null
            && volumes.ofWal().volume().warnings().stream()
                .anyMatch(each -> each.code().equals(TargetWarning.NETWORK)));
  }

  /** Returns a step that asks whether a member can be stopped. */
  static Step canStop(String text, String member) {
    return Step.run(text, "sudo etcd-probe can-stop").reported(member);
  }

  /**
   * Returns the steps for a member that cannot tell its own isolation from the loss of its peers.
   * They begin with the peers, unless this node's kernel has no carrier or no working route.
   */
  public static List<Step> isolated(MemberWindow local, Facts facts) {
    List<MemberWindow> missing =
        facts.window().members().stream()
            .filter(each -> !each.is(local) && Lookback.failures(each.raft()) > 0)
            .toList();
    String names =
        WordList.of(missing.stream().map(each -> Step.name(each.name())).sorted().toList());
    Step peers =
        Step.of("Check whether the nodes of " + names + " are up, and start those that are down.");
    PeerReading links = Lookback.last(local.local().connections());
    boolean unplugged = links != null && links.device() != null && !links.device().carrier();
    List<Step> routes =
        missing.stream()
            .flatMap(each -> Reach.peer(each.id(), facts.window()).stream())
            .flatMap(each -> ClimbSteps.wrongRoute(each, facts.window()).stream())
            .distinct()
            .toList();
    if (!routes.isEmpty()) {
      return Step.concat(
          routes, List.of(Step.of("If the route is right, start the nodes of " + names + ".")));
    }
    boolean own = unplugged || missing.stream().anyMatch(PeerReachability::noRoute);
    Step link =
        Step.run(
                (own ? "Check" : "If they are up, check")
                    + " the interface, the routes and the firewall",
                HostCommand.INTERFACE_ERRORS)
            .on(local.name());
    return own ? List.of(link, peers) : List.of(peers, link);
  }
}
