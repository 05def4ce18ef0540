package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.FigureText;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.PeerReachability;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Members that are down, cut off or unreachable for the probe, and a cluster without a leader.
 *
 * <p>A member that its peers reach is not down, even if the probe does not reach it ({@link
 * PeerReachability}). A closed connection counts against a member only if it has answered before;
 * otherwise the probe may have a wrong port, scheme or certificate.
 *
 * <p>A member that answers but has no leader, while others follow one, is cut off from them. If no
 * member that answers has a leader, the cluster has none. A cluster with fewer members than its
 * quorum has none either.
 */
final class AvailabilityRule implements Rule {

  private static final long DOWN_NANOS = 15 * Lookback.SECOND / 10;
  private static final long NO_LEADER_NANOS = 15 * Lookback.SECOND / 10;
  private static final long STARTING_NANOS = 10 * Lookback.SECOND;
  private static final int ENOUGH_FAILURES = 2;

  @Override
  public List<Suspicion> suspect(ClusterWindow cluster) {
    List<Suspicion> suspicions = new ArrayList<>();
    Quorum quorum = Quorum.of(cluster);
    boolean answered = false;
    boolean network = false;
    boolean led = false;
    for (MemberWindow member : cluster.members()) {
      RaftReading raft = Lookback.fresh(member.raft(), cluster.nowNanos());
      answered |= raft != null;
      network |= raft != null && member.local().host().isEmpty(); // The local member needs none.
      led |= raft != null && raft.hasLeader();
    }
    for (MemberWindow member : cluster.members()) {
      ReadError error = absent(member, cluster);
      if (error != null && error.kind() == ReadError.Kind.NO_ROUTE && !network) {
        continue; // The probe's own network is down.
      }
      if (error != null && outOfReach(member, cluster)) {
        suspicions.add(notReachable(member, cluster, error));
      } else if (error != null && neverResolved(member, cluster, error)) {
        suspicions.add(refusesUs(member, cluster));
      } else if (error != null) {
        suspicions.add(downSuspicion(member, cluster, error, quorum, answered));
      } else if (unusable(member, cluster)) {
        suspicions.add(refusesUs(member, cluster));
      } else if (isCutOff(member, cluster)) {
        suspicions.add(cutOff(member, cluster, quorum));
      }
    }
    for (MemberInfo member : cluster.membership().unwatched()) {
      if (PeerReachability.of(member, cluster) == PeerReachability.UNREACHED) {
        suspicions.add(unreachedByAll(member, quorum));
      }
    }
    if (answered && !led && noneLed(cluster)) {
      suspicions.add(noLeader(quorum));
    }
    return suspicions;
  }

  /** Why a member does not answer; null if it answers or has another problem. */
  static @Nullable ReadError absent(MemberWindow member, ClusterWindow cluster) {
    ReadError raft = error(member.raft());
    ReadError status = error(member.status());
    boolean gone =
        gone(raft, member)
            && (member.status().isEmpty()
                || gone(status, member)
                // If the port is closed, gRPC may still be trying to connect.
                || (status != null && status.kind() == ReadError.Kind.NO_CONNECTION));
    return gone && lasting(member, cluster) ? raft : null;
  }

  private static boolean lasting(MemberWindow member, ClusterWindow cluster) {
    return Lookback.failures(member.raft()) >= ENOUGH_FAILURES
        && Lookback.failing(member.raft(), cluster.nowNanos()) >= DOWN_NANOS;
  }

  /** Whether a member is unreachable only for the probe. */
  private static boolean outOfReach(MemberWindow member, ClusterWindow cluster) {
    return PeerReachability.quorumWorksWithout(member, cluster)
        && switch (PeerReachability.of(member, cluster)) {
          case REACHED -> true;
          case UNREACHED -> false;
          case UNKNOWN -> !member.everAnswered();
        };
  }

  /**
   * Whether a member has only a name that never resolved here. A name that did resolve may be gone
   * with its member (headless services of Kubernetes).
   */
  private static boolean neverResolved(
      MemberWindow member, ClusterWindow cluster, ReadError error) {
    return error.kind() == ReadError.Kind.UNRESOLVABLE
        && !member.everAnswered()
        && PeerReachability.of(member, cluster) != PeerReachability.UNREACHED;
  }

  /** Whether no answer is usable because of the probe's configuration. */
  private static boolean unusable(MemberWindow member, ClusterWindow cluster) {
    ReadError raft = error(member.raft());
    return raft != null
        && !gone(raft, member)
        && raft.kind() != ReadError.Kind.TIMEOUT
        && lasting(member, cluster)
        && Lookback.last(member.status()) == null
        && Lookback.last(member.metrics()) == null
        && Lookback.last(member.canary().linearizable()) == null
        && Lookback.last(member.canary().serializable()) == null
        && Lookback.last(member.canary().puts()) == null
        && error(member.status()) != null;
  }

  private static <T> @Nullable ReadError error(List<ReadResult<T>> outcomes) {
    return outcomes.isEmpty() ? null : outcomes.getLast().error();
  }

  private static boolean gone(@Nullable ReadError error, MemberWindow member) {
    return error != null
        && switch (error.kind()) {
          case REFUSED, NO_ROUTE, UNRESOLVABLE, UNAVAILABLE, NO_CONNECTION -> true;
          case OTHER -> member.everAnswered();
          case TIMEOUT,
              TLS,
              UNAUTHENTICATED,
              FORBIDDEN,
              NOT_ETCD,
              GARBAGE,
              TOO_LARGE,
              NO_SPACE,
              CORRUPT ->
              false;
        };
  }

  /** Whether it answers but has no leader, while others follow one. */
  static boolean isCutOff(MemberWindow member, ClusterWindow cluster) {
    return leaderless(member, cluster) && othersFollow(member, cluster);
  }

  /**
   * Whether it has had no leader for a while. One such answer is not enough: it may date from an
   * election that is over.
   */
  private static boolean leaderless(MemberWindow member, ClusterWindow cluster) {
    ReadResult<RaftReading> first = firstLeaderless(member);
    return first != null
        && cluster.nowNanos() - first.startNanos() >= NO_LEADER_NANOS
        && member.raft().getLast().startNanos() - first.startNanos() >= NO_LEADER_NANOS / 2
        && Lookback.fresh(member.raft(), cluster.nowNanos()) != null;
  }

  /** The first of the latest answers without a leader; null if there are none. */
  private static @Nullable ReadResult<RaftReading> firstLeaderless(MemberWindow member) {
    ReadResult<RaftReading> first = null;
    for (int i = member.raft().size() - 1; i >= 0; i--) {
      ReadResult<RaftReading> outcome = member.raft().get(i);
      RaftReading raft = outcome.answer();
      if (raft == null || raft.hasLeader()) {
        break;
      }
      first = outcome;
    }
    return first;
  }

  /**
   * Whether another member leads a quorum, by answers since this one has had no leader. During an
   * election no member leads, and older answers do not count.
   */
  private static boolean othersFollow(MemberWindow member, ClusterWindow cluster) {
    ReadResult<RaftReading> first = firstLeaderless(member);
    if (first == null) {
      return false;
    }
    int follow = 0;
    boolean led = false;
    for (MemberWindow other : cluster.members()) {
      RaftReading raft = Lookback.fresh(other.raft(), cluster.nowNanos());
      if (raft != null
          && other.raft().getLast().startNanos() - first.endNanos() >= 0
          && !other.is(member)) {
        follow += raft.hasLeader() ? 1 : 0;
        led |= raft.leads();
      }
    }
    return led && follow >= cluster.quorum();
  }

  private static boolean noneLed(ClusterWindow cluster) {
    for (MemberWindow member : cluster.members()) {
      if (Lookback.fresh(member.raft(), cluster.nowNanos()) != null
          && !leaderless(member, cluster)) {
        return false;
      }
    }
    return true;
  }

  /**
   * @param answered whether any member answers. If none does, the probe's own network may be why
   */
  private static Suspicion downSuspicion(
      MemberWindow member,
      ClusterWindow cluster,
      ReadError error,
      Quorum quorum,
      boolean answered) {
    double since = Lookback.failing(member.raft(), cluster.nowNanos());
    boolean noneToSpare = !member.learner() && quorum.margin() <= 0;
    return Suspicion.of(
            member, Cause.MEMBER_DOWN, noneToSpare ? Severity.CRITICAL : Severity.WARNING)
        .text(
            "it has not answered for %s (%s); %s"
                .formatted(
                    FigureText.nanos(since),
                    error.text(),
                    answered
                        ? quorum.text()
                        : "no member answers, so it may also be the network of etcd-probe"))
        .evidence("silent_seconds", since / 1e9, "/debug/vars")
        .evidence("members_answering", quorum.serving(), "/debug/vars");
  }

  private static Suspicion notReachable(
      MemberWindow member, ClusterWindow cluster, ReadError error) {
    boolean reached = PeerReachability.of(member, cluster) == PeerReachability.REACHED;
    double since = Lookback.failing(member.raft(), cluster.nowNanos());
    return Suspicion.of(member, Cause.NOT_REACHABLE, reached ? Severity.INFO : Severity.WARNING)
        .text(
            "the probe has not reached it for "
                + FigureText.nanos(since)
                + " ("
                + error.text()
                + "); requests through others are answered, and "
                + (reached
                    ? "the other members reach it; the state of its disk and processor is unknown"
                    : "whether the other members reach it is unknown: it may be down"))
        .evidence("unreached_seconds", since / 1e9, "/debug/vars")
        .after(2 * Lookback.SECOND);
  }

  private static Suspicion unreachedByAll(MemberInfo member, Quorum quorum) {
    return Suspicion.of(member.displayName(), Cause.MEMBER_DOWN, Severity.WARNING)
        .text(
            "it is not watched, and the watched members do not reach it either: it is down or cut"
                + " off; "
                + quorum.text())
        .evidence("members_answering", quorum.serving(), EtcdMetric.ACTIVE_PEERS)
        .advice("check its log and its host; give an endpoint that reaches it")
        .after(5 * Lookback.SECOND);
  }

  private static Suspicion refusesUs(MemberWindow member, ClusterWindow cluster) {
    double since = Lookback.failing(member.raft(), cluster.nowNanos());
    ReadError error = error(member.status());
    return Suspicion.of(member, Cause.NOT_REACHABLE, Severity.INFO)
        .text(
            "the probe gets no useful answer ("
                + (error == null ? "" : error.text())
                + "): nothing is known about it")
        .evidence("unreached_seconds", since / 1e9, "Maintenance.Status")
        .advice("correct what the probe was given: address, port, certificates, user")
        .after(2 * Lookback.SECOND);
  }

  private static Suspicion cutOff(MemberWindow member, ClusterWindow cluster, Quorum quorum) {
    String leader = cluster.leader().map(MemberWindow::name).orElse("another");
    return Suspicion.of(
            member,
            Cause.NETWORK_PARTITION,
            !member.learner() && quorum.margin() <= 0 ? Severity.CRITICAL : Severity.WARNING)
        .text(
            "it answers but has no leader, while the others follow "
                + leader
                + ": its peers do not reach it")
        .evidence("has_leader", 0, "/debug/vars")
        .after(freshlyStarted(cluster) ? 5 * Lookback.SECOND : 0);
  }

  /**
   * Whether a member has just started: it then has no leader for a moment. A member that had to
   * wait for a quorum gets the leader a moment after the others.
   */
  private static boolean freshlyStarted(ClusterWindow cluster) {
    return cluster.members().stream()
        .flatMap(
            member ->
                Lookback.within(member.metrics(), cluster.nowNanos(), STARTING_NANOS).stream())
        .anyMatch(outcome -> !outcome.ok());
  }

  private static Suspicion noLeader(Quorum quorum) {
    return Suspicion.of(Finding.CLUSTER, Cause.NO_LEADER, Severity.CRITICAL)
        .text(
            "no member that answers has a leader; "
                + quorum.text()
                + ": nothing can be written through them")
        .evidence("members_answering", quorum.serving(), "/debug/vars")
        .evidence("quorum", quorum.needed(), "Cluster.MemberList")
        .advice(
            quorum.margin() < 0
                ? "bring back the members that are down; one is enough if it restores the quorum"
                : "check the members' disks and the network between them");
  }
}
