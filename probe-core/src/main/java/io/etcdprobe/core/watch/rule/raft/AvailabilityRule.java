package io.etcdprobe.core.watch.rule.raft;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.fact.Quorum;
import io.etcdprobe.core.watch.fact.Reach;
import io.etcdprobe.core.watch.rule.Absence;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports the members that cannot be reached, each with its {@link ReachVerdict}, and a cluster
 * without a leader.
 *
 * <p>A member is partitioned if it responds without a leader while the other members have a leader.
 * The whole cluster has no leader if none of the responding members has a leader. It also has no
 * leader if too few members are left for a quorum.
 */
public final class AvailabilityRule implements Rule {

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> suspicions = new ArrayList<>();
    Quorum quorum = facts.quorum();
    boolean answered = false;
    boolean network = false;
    boolean led = false;
    for (MemberWindow member : cluster.members()) {
      RaftReading raft = Lookback.fresh(member.raft(), cluster.nowNanos());
      answered |= raft != null;
      network |=
          raft != null
              && member
                  .local()
                  .host()
                  .isEmpty(); // Only a response from a remote member proves that the probe's
      // network works.
      led |= raft != null && raft.hasLeader();
    }
    boolean ledElsewhere =
        !led && cluster.members().stream().anyMatch(each -> servesReads(each, cluster));
    boolean noLeader = answered && !led && !ledElsewhere && noneLed(facts);
    if (!answered && facts.majorityRefuses()) {
      quorum =
          new Quorum(
              quorum.voters(), quorum.needed(), quorum.voters() - facts.refusing().size(), true);
      noLeader = true;
    }
    // The finding about the missing leader already says how many members are left.
    String left = noLeader ? "" : ", and " + quorum.text();
    for (MemberWindow member : cluster.members()) {
      ReadError error = facts.of(member).unreachable();
      if (error != null && error.kind() == ReadError.Kind.NO_ROUTE && !network) {
        continue; // The probe's own network is down.
      }
      new ReachVerdict(member, facts)
          .find(
              facts.of(member).cutOff() || (ledElsewhere && facts.of(member).leaderless()),
              answered || noLeader ? left : alone(cluster))
          .ifPresent(suspicions::add);
    }
    for (MemberInfo member : cluster.membership().unwatched()) {
      if (PeerReachability.of(member, cluster) == PeerReachability.UNREACHED) {
        suspicions.add(
            Absence.explain(unreachedByAll(member, cluster, quorum, left), member.id(), facts));
      }
    }
    suspicions.addAll(WrongAddresses.find(cluster));
    if (noLeader) {
      suspicions.add(
          facts
              .isolated()
              .map(local -> isolated(local, facts))
              .orElse(
                  noLeader(quorum).after(mayBeIsolated(facts) ? Thresholds.SUSTAINED_NANOS : 0)));
    }
    return suspicions;
  }

  private static boolean noneLed(Facts facts) {
    ClusterWindow cluster = facts.window();
    for (MemberWindow member : cluster.members()) {
      if (Lookback.fresh(member.raft(), cluster.nowNanos()) != null
          && !facts.of(member).leaderless()) {
        return false;
      }
    }
    return true;
  }

  private static String alone(ClusterWindow cluster) {
    return cluster.members().size() == 1
        ? ", and no other member is known"
        : ", and no other member responds, so check this machine's network too";
  }

  private static Suspicion unreachedByAll(
      MemberInfo member, ClusterWindow cluster, Quorum quorum, String left) {
    String port =
        Reach.peer(member.id(), cluster)
            .map(each -> " (peer port: " + each.result() + ")")
            .orElse("");
    return Suspicion.of(member.displayName(), Cause.MEMBER_DOWN, Severity.WARNING)
        .text("its peers cannot reach it" + port + left)
        .evidence(Measure.MEMBERS_RESPONDING, quorum.serving(), EtcdMetric.ACTIVE_PEERS)
        .after(Thresholds.SUSTAINED_NANOS);
  }

  /** Returns whether most links look bad, while our requests over them have not timed out yet. */
  private static boolean mayBeIsolated(Facts facts) {
    List<MemberWindow> members = facts.window().members();
    return members.stream()
            .filter(each ->
                each.raft().isEmpty()
                    || PeerReachability.noRoute(each)
                    || facts.linkInDoubt(each.name())
                    || facts.behindBadLink(each, Long.MAX_VALUE))
            .count()
        >= facts.window().quorum();
  }

  /** A read proves a leader even if the member's larger Raft state does not get through to us. */
  private static boolean servesReads(MemberWindow member, ClusterWindow cluster) {
    return Lookback.fresh(member.raft(), cluster.nowNanos()) == null
        && Lookback.within(
                member.canary().linearizable(), cluster.nowNanos(), Thresholds.LASTING_NANOS)
            .reversed()
            .stream()
            .limit(1)
            .anyMatch(Lookback::reachedQuorum);
  }

  private static Suspicion isolated(MemberWindow local, Facts facts) {
    return Suspicion.of(local, Cause.NETWORK_PARTITION, Severity.CRITICAL)
        .text("it has no leader, and reaches too few members to tell whether they have one")
        .evidence(Measure.QUORUM_UNSEEN, 1, "/debug/vars")
        .advice(ClusterSteps.isolated(local, facts));
  }

  private static Suspicion noLeader(Quorum quorum) {
    // Members that cannot elect a leader may not reach each other, so they are no quorum.
    String count =
        quorum.known() && quorum.margin() >= 0 && quorum.voters() > 1
            ? quorum.serving() + " of " + quorum.voters() + " members are up, but"
            : quorum.text() + ", and";
    return Suspicion.of(Finding.CLUSTER, Cause.NO_LEADER, Severity.CRITICAL)
        .text(count + " none has a leader")
        .evidence(Measure.MEMBERS_RESPONDING, quorum.serving(), "/debug/vars")
        .evidence(Measure.QUORUM, quorum.needed(), "Cluster.MemberList")
        .advice(
            quorum.margin() < 0
                ? Step.of("Start the members that are down until " + quorum.needed() + " are up.")
                    .then(Step.check("To see why one is down", Role.THAT_MEMBER))
                : Step.check("Check the disk and the network", Role.EACH_MEMBER));
  }
}
