package io.etcdprobe.core.watch.rule.raft;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LaggingMembers;
import io.etcdprobe.core.watch.fact.Quorum;
import io.etcdprobe.core.watch.rule.Absence;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership.Moved;
import io.etcdprobe.core.watch.window.Membership.NeverStarted;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports members that were added but never started. Such a voter increases the size of the
 * cluster, but never votes. For example, take three running members and a fourth that never
 * started. If one running member fails, the cluster loses its quorum.
 *
 * <p>The member list shows no name for a member until it starts. A member is usually started right
 * after it is added. So it is reported only if its name is still missing several seconds later. If
 * it is connected to a peer, it has started, and {@link ServingRule} reports it instead.
 *
 * <p>Also reports a member that has come back in another cluster, and endpoints that belong to
 * separate clusters.
 */
public final class MembershipRule implements Rule {

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> suspicions = new ArrayList<>();
    for (NeverStarted member : cluster.membership().neverStarted()) {
      boolean runs = LaggingMembers.connected(member.member().id(), cluster);
      if (member.seenNanos() >= Thresholds.SETTLING_NANOS && !runs) {
        suspicions.add(Absence.explain(suspicion(member, facts), member.member().id(), facts));
      }
    }
    cluster.membership().moved().forEach(moved -> suspicions.add(suspicion(moved, cluster)));
    cluster.membership().separate().forEach(name -> suspicions.add(separate(name, cluster)));
    return suspicions;
  }

  private static Suspicion separate(String name, ClusterWindow cluster) {
    List<String> others = cluster.members().stream().map(MemberWindow::name).sorted().toList();
    return Suspicion.of(name, Cause.OTHER_CLUSTER, Severity.CRITICAL)
        .text("a separate cluster that shares no writes with " + WordList.of(others))
        .evidence("voters", cluster.voters(), "Cluster.MemberList")
        .advice(
            Step.of(
                "If these endpoints should be one cluster, keep all data directories and follow"
                    + " \"other-cluster\" in docs/runbook.md. Otherwise, pass the endpoints of one"
                    + " cluster at a time."))
        .asMeasured();
  }

  private static Suspicion suspicion(Moved moved, ClusterWindow cluster) {
    String replace =
        "Stop etcd on %s and keep its data directory. Then follow \"other-cluster\" in"
            + " docs/runbook.md.";
    String restored =
        "If you restored or recreated the cluster on purpose, restart etcd-probe. Otherwise, stop"
            + " etcd on %s and check that it uses the right data directory.";
    return Suspicion.of(moved.name(), Cause.OTHER_CLUSTER, Severity.CRITICAL)
        .text(
            moved.from().equals(moved.to())
                ? "it came back as a cluster of its own, without the other members"
                : "it was in cluster %s, and came back in cluster %s"
                    .formatted(moved.from(), moved.to()))
        .evidence("voters", cluster.voters(), "Cluster.MemberList")
        .advice(Step.of((moved.split() ? replace : restored).formatted(Step.name(moved.name()))))
        .asMeasured();
  }

  private static Suspicion suspicion(NeverStarted listed, Facts facts) {
    ClusterWindow cluster = facts.window();
    MemberInfo member = listed.member();
    Quorum quorum = facts.quorum();
    return Suspicion.of(
            member.displayName(),
            Cause.NOT_STARTED,
            member.learner() ? Severity.INFO : Severity.WARNING)
        .text(
            "member %s was added but never started, %s"
                .formatted(
                    member.id(),
                    member.learner()
                        ? "and as a learner it does not vote"
                        : "so "
                            + quorum.text()
                            + (quorum.margin() > 0 ? "" : ", with none to spare")))
        .evidence(Measure.MEMBERS_RESPONDING, quorum.serving(), "/debug/vars")
        .evidence(Measure.QUORUM, cluster.quorum(), "Cluster.MemberList")
        .evidence("voters", cluster.voters(), "Cluster.MemberList");
  }
}
