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
 * Reports members that are down, partitioned or unreachable from the probe. Also reports a cluster
 * without a leader.
 *
 * <p>If its peers can reach a member, the member is not down, even if the probe cannot reach it
 * ({@link PeerReachability}). A closed connection is a sign of a down member only if the member has
 * responded before. Otherwise the probe may be using the wrong port, scheme or certificate.
 *
 * <p>A member is partitioned if it responds without a leader while the other members have a leader.
 * The whole cluster has no leader if none of the responding members has a leader. It also has no
 * leader if too few members are left for a quorum.
 */
public final class AvailabilityRule implements Rule {

  /** By then, a restart or a bad link has shown itself, so only the client port is left. */
  private static final long CLOSED_NANOS = 30 * Lookback.SECOND;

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
      if (error != null && PeerReachability.outOfReach(member, cluster)) {
        suspicions.add(notReachable(member, cluster, error));
      } else if (error != null && neverResolved(member, cluster, error)) {
        suspicions.add(refusesUs(member, cluster));
      } else if (error != null) {
        suspicions.add(
            Absence.explain(
                downSuspicion(member, facts, error, answered || noLeader ? left : alone(cluster)),
                member.id(),
                facts));
      } else if (facts.of(member).misconfigured()) {
        suspicions.add(refusesUs(member, cluster));
      } else if (facts.of(member).cutOff() || (ledElsewhere && facts.of(member).leaderless())) {
        suspicions.add(cutOff(member, facts));
      }
    }
    for (MemberInfo member : cluster.membership().unwatched()) {
      if (PeerReachability.of(member, cluster) == PeerReachability.UNREACHED) {
        suspicions.add(Absence.explain(unreachedByAll(member, quorum, left), member.id(), facts));
      }
    }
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

  /**
   * Returns whether a member's host name has never resolved on this machine. A name that resolved
   * earlier is a different case. It may have disappeared because the member went down, as with
   * Kubernetes headless services.
   */
  private static boolean neverResolved(
      MemberWindow member, ClusterWindow cluster, ReadError error) {
    return error.kind() == ReadError.Kind.UNRESOLVABLE
        && !member.everAnswered()
        && PeerReachability.of(member, cluster) != PeerReachability.UNREACHED;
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

  /**
   * Creates the {@link Suspicion} that a member is down.
   *
   * @param others the end of the sentence, which is about the other members
   */
  private static Suspicion downSuspicion(
      MemberWindow member, Facts facts, ReadError error, String others) {
    ClusterWindow cluster = facts.window();
    Quorum quorum = facts.quorum();
    double since = Lookback.failing(member.raft(), cluster.nowNanos());
    Suspicion down =
        Suspicion.of(
                member,
                Cause.MEMBER_DOWN,
                facts.cannotSpare(member) ? Severity.CRITICAL : Severity.WARNING)
            .text(
                "no response for %s (%s)%s"
                    .formatted(Absence.length(since), reason(member, error), others))
            .evidence(Measure.SILENT_SECONDS, since / 1e9, "/debug/vars")
            .evidence(Measure.MEMBERS_RESPONDING, quorum.serving(), "/debug/vars");
    boolean silent =
        error.kind() == ReadError.Kind.NO_ROUTE || error.kind() == ReadError.Kind.NO_CONNECTION;
    return silent ? down.evidence(Measure.HOST_SILENT, 1, "/debug/vars") : down;
  }

  private static String alone(ClusterWindow cluster) {
    return cluster.members().size() == 1
        ? ", and no other member is known"
        : ", and no other member responds, so check this machine's network too";
  }

  private static Suspicion notReachable(
      MemberWindow member, ClusterWindow cluster, ReadError error) {
    boolean reached = PeerReachability.of(member, cluster) == PeerReachability.REACHED;
    double since = Lookback.failing(member.raft(), cluster.nowNanos());
    // A member that shuts down closes its client port first, and replicates a little longer.
    boolean mayBeStopping =
        reached && member.everAnswered() && error.kind() == ReadError.Kind.REFUSED;
    // A port that we never reached may be closed on purpose, but one that worked had clients.
    boolean lost = member.everAnswered() && since >= CLOSED_NANOS;
    Suspicion found =
        Suspicion.of(
                member, Cause.NOT_REACHABLE, reached && !lost ? Severity.INFO : Severity.WARNING)
            .text(
                "no response for "
                    + Absence.length(since)
                    + " ("
                    + reason(member, error)
                    + "), "
                    + (reached
                        ? "but the other members reach it"
                            + (error.kind() == ReadError.Kind.REFUSED
                                ? ". A firewall rule may reject its client port"
                                : "")
                        : "so it may be down, although the cluster works"))
            .evidence(Measure.UNREACHED_SECONDS, since / 1e9, "/debug/vars")
            .evidence(Measure.REACHED_BY_PEERS, reached ? 1 : 0, "/debug/vars")
            .after(mayBeStopping ? Thresholds.SUSTAINED_NANOS : Thresholds.LASTING_NANOS);
    String here =
        cluster.members().stream()
            .filter(each -> !each.local().connections().isEmpty())
            .map(each -> Step.name(each.name()))
            .findFirst()
            .orElse("the machine that runs etcd-probe");
    String name = Step.name(member.name());
    if (error.kind() == ReadError.Kind.NO_ROUTE) {
      return found.advice(Step.of("Check the route to " + name + " from " + here + "."));
    }
    // The usual advice is a check on its node, which would say OK.
    return lost
        ? found.advice(
            Step.of("Look for a new firewall rule that blocks the client port of " + name + "."))
        : found;
  }

  private static Suspicion unreachedByAll(MemberInfo member, Quorum quorum, String left) {
    return Suspicion.of(member.displayName(), Cause.MEMBER_DOWN, Severity.WARNING)
        .text("its peers cannot reach it" + left)
        .evidence(Measure.MEMBERS_RESPONDING, quorum.serving(), EtcdMetric.ACTIVE_PEERS)
        .after(Thresholds.SUSTAINED_NANOS);
  }

  private static Suspicion refusesUs(MemberWindow member, ClusterWindow cluster) {
    double since = Lookback.failing(member.raft(), cluster.nowNanos());
    ReadError error = member.status().isEmpty() ? null : member.status().getLast().error();
    return Suspicion.of(member, Cause.NOT_REACHABLE, Severity.INFO)
        .text(
            "etcd-probe cannot read its status"
                + (error == null ? "" : " (" + reason(member, error) + ")"))
        .evidence(Measure.UNREACHED_SECONDS, since / 1e9, "Maintenance.Status")
        .advice(
            Step.of(
                    "Check --endpoints, --cacert, --cert, --key and --user, or run check with sudo"
                        + " on a member's node.")
                .as(Step.Action.RERUN_ON_NODE))
        .after(Thresholds.LASTING_NANOS);
  }

  private static Suspicion cutOff(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    String leader = cluster.leader().map(MemberWindow::name).orElse("a leader");
    return Suspicion.of(
            member,
            Cause.NETWORK_PARTITION,
            facts.cannotSpare(member) ? Severity.CRITICAL : Severity.WARNING)
        .text("it responds but has no leader, while the others follow " + leader)
        .evidence("has_leader", 0, "/debug/vars")
        .after(freshlyStarted(cluster) ? Thresholds.SUSTAINED_NANOS : 0);
  }

  /**
   * Returns whether any member has just started. Such a member has no leader for a short time. If
   * it had to wait for a quorum, it learns who the leader is slightly later than the other members.
   */
  private static boolean freshlyStarted(ClusterWindow cluster) {
    return cluster.members().stream()
        .flatMap(member ->
            Lookback.within(member.metrics(), cluster.nowNanos(), Thresholds.STARTING_NANOS)
                .stream())
        .anyMatch(outcome -> !outcome.ok());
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

  /**
   * Returns a short form of the error. The full text includes the endpoint and may include advice.
   */
  private static String reason(MemberWindow member, ReadError error) {
    return error.kind() == ReadError.Kind.REFUSED
        ? "connection refused"
        : error.textWithout(member.endpoint());
  }
}
