package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeReading;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Determines whether a member is unreachable, partitioned, starting or unresponsive. */
final class Liveness {

  private Liveness() {}

  /** Returns the reason why the probe cannot connect to a member, or null if it can connect. */
  static @Nullable ReadError unreachable(MemberWindow member, ClusterWindow cluster) {
    ReadError raft = error(member.raft());
    ReadError status = error(member.status());
    if (lookupHangs(member, cluster)) {
      return lasting(member, cluster) ? raft : null;
    }
    boolean gone =
        gone(raft, member)
            && (member.status().isEmpty()
                || gone(status, member)
                // If the port is closed, the gRPC client may still be trying to connect. So the
                // status request may fail with NO_CONNECTION instead.
                || (status != null && status.kind() == ReadError.Kind.NO_CONNECTION)
                // A starved probe can fake a timeout, but not a refusal.
                || (refuses(member) && timesOut(member.status())));
    return gone && lasting(member, cluster) ? raft : null;
  }

  /** Returns whether a member refuses connections, but not yet for long enough to be gone. */
  static boolean justRefused(MemberWindow member, ClusterWindow cluster) {
    return refuses(member) && !lasting(member, cluster);
  }

  private static boolean refuses(MemberWindow member) {
    ReadError raft = error(member.raft());
    return raft != null && raft.kind() == ReadError.Kind.REFUSED;
  }

  /** Returns whether our requests time out before they are sent, because the resolver is silent. */
  static boolean lookupHangs(MemberWindow member, ClusterWindow cluster) {
    Climb client = Reach.of(member, cluster).client();
    return client != null && client.lookupHangs();
  }

  /** Returns whether a member has refused a connection, and has not responded since. */
  static boolean stopped(MemberWindow member) {
    return member.raft().reversed().stream()
        .takeWhile(each -> !each.ok())
        .anyMatch(each -> Objects.requireNonNull(each.error()).kind() == ReadError.Kind.REFUSED);
  }

  /** Returns whether a member worked, fell silent some time ago, and later refused a connection. */
  static boolean refusedWithin(MemberWindow member, ClusterWindow cluster, long silentNanos) {
    return silentNanos >= PathState.SILENT_NANOS
        && Lookback.within(member.raft(), cluster.nowNanos(), silentNanos - PathState.SILENT_NANOS)
            .stream()
            .map(ReadResult::error)
            .anyMatch(error -> error != null && error.kind() == ReadError.Kind.REFUSED);
  }

  private static boolean lasting(MemberWindow member, ClusterWindow cluster) {
    return Lookback.failures(member.raft()) > 1
        && Lookback.failing(member.raft(), cluster.nowNanos()) >= Thresholds.OUTAGE_NANOS;
  }

  /** Returns whether the probe gets no usable response because its own configuration is wrong. */
  static boolean misconfigured(MemberWindow member, ClusterWindow cluster) {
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

  /** Returns whether the member responds but has no leader, while the other members have one. */
  static boolean cutOff(MemberWindow member, ClusterWindow cluster) {
    return leaderless(member, cluster) && othersFollow(member, cluster);
  }

  /**
   * Returns whether the member has had no leader for a while. One response without a leader is not
   * enough, because it may come from an election that has already finished.
   */
  static boolean leaderless(MemberWindow member, ClusterWindow cluster) {
    ReadResult<RaftReading> first = firstLeaderless(member);
    return first != null
        && cluster.nowNanos() - first.startNanos() >= Thresholds.OUTAGE_NANOS
        && member.raft().getLast().startNanos() - first.startNanos() >= Thresholds.OUTAGE_NANOS / 2
        && Lookback.fresh(member.raft(), cluster.nowNanos()) != null;
  }

  /**
   * Returns the response in which the member began to report that it has no leader. Returns null if
   * the latest request failed or shows a leader.
   */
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
   * Returns whether another member is the leader and has a quorum. Responses are ignored if they
   * date from before this member lost its leader. An election may have begun since then, so the
   * leader that they show may be gone.
   */
  private static boolean othersFollow(MemberWindow member, ClusterWindow cluster) {
    ReadResult<RaftReading> first = firstLeaderless(member);
    if (first == null) {
      return false;
    }
    // The member needs a moment to hear of a new leader.
    long settled = member.raft().getLast().startNanos() - Thresholds.OUTAGE_NANOS / 2;
    int follow = 0;
    boolean led = false;
    for (MemberWindow other : cluster.members()) {
      RaftReading raft = Lookback.fresh(other.raft(), cluster.nowNanos());
      if (raft != null
          && other.raft().getLast().startNanos() - first.endNanos() >= 0
          && !other.is(member)) {
        follow += hadLeaderAt(other, settled) ? 1 : 0;
        led |= raft.leads();
      }
    }
    return (led && follow >= cluster.quorum())
        || cluster.hiddenLeaderCommitsSince(first.endNanos());
  }

  /** Returns whether a member has reported a leader ever since a time, or earlier. */
  private static boolean hadLeaderAt(MemberWindow member, long nanos) {
    return member.raft().reversed().stream()
        .filter(ReadResult::ok)
        .takeWhile(each -> Objects.requireNonNull(each.answer()).hasLeader())
        .anyMatch(each -> each.startNanos() - nanos <= 0);
  }

  /**
   * Returns whether a member has just started or joined. Such a member responds slowly while it
   * reads its log. It may also be waiting for a quorum or for its data. Then its port is open, but
   * it does not respond at all.
   *
   * <p>A starved member can also serve its peers and no clients. So that counts only if etcd's
   * threads give no other reason.
   */
  static boolean starting(MemberWindow member, ClusterWindow cluster) {
    return (!member.everAnswered() && (joined(member, cluster) || peerCertificateExpired(cluster)))
        || waitsForASnapshot(member, cluster)
        || ((servesOnlyPeers(member, cluster) || LaggingMembers.writes(member, cluster))
            && !Blockage.ongoing(member, cluster))
        || Lookback.startedWithin(member.raft(), cluster.nowNanos(), Thresholds.STARTING_NANOS);
  }

  /** Returns whether a peer port shows that the member, which has never responded, is starting. */
  private static boolean servesOnlyPeers(MemberWindow member, ClusterWindow cluster) {
    NodeReading.Waiting waiting = cluster.membership().node().waiting();
    return waiting != null
        && waiting.includes(member.id())
        && Lookback.last(member.raft()) == null
        && Lookback.last(member.status()) == null;
  }

  /**
   * Returns whether a peer certificate has expired, which may prevent a restarted member from
   * reconnecting.
   */
  private static boolean peerCertificateExpired(ClusterWindow cluster) {
    return cluster.certificates().stream()
        .filter(chain -> chain.use() == CertificateChain.Use.PEER)
        .flatMap(chain -> chain.certificates().stream())
        .anyMatch(certificate -> certificate.expired(cluster.now()));
  }

  /**
   * Returns whether a member accepts connections but does not respond.
   *
   * <p>One timeout is not enough. That request used an existing connection, so the network may have
   * failed instead. The network is ruled out if a request on a new connection also times out, or if
   * another member responds. Timeouts shorter than a heartbeat interval are ignored.
   */
  static boolean unresponsive(MemberWindow member, ClusterWindow cluster) {
    long silent = Lookback.failing(member.raft(), cluster.nowNanos());
    return timesOut(member.raft())
        && !lookupHangs(member, cluster)
        && member.raft().getLast().nanos() >= cluster.timing(member).heartbeatNanos()
        && silent(member.status())
        && silent >= Thresholds.OUTAGE_NANOS
        && (Lookback.failures(member.raft()) > 1
            || anotherAnswers(member, cluster, cluster.nowNanos() - silent))
        && !ProbeLateness.of(cluster).explains(member.raft().getLast());
  }

  /**
   * Returns whether a member does not respond because it is waiting for a snapshot. A new member
   * does not respond until it has loaded its data. The method checks whether a snapshot is being
   * sent or was just sent.
   *
   * <p>It does not compare the receiver's ID with this member's ID. A replacement member uses the
   * old endpoint, but its new ID is not known yet.
   */
  private static boolean waitsForASnapshot(MemberWindow member, ClusterWindow cluster) {
    if (Lookback.fresh(member.raft(), cluster.nowNanos()) != null) {
      return false;
    }
    Set<String> answering = new HashSet<>();
    for (MemberWindow other : cluster.members()) {
      if (Lookback.fresh(other.raft(), cluster.nowNanos()) != null) {
        answering.add(other.id());
      }
    }
    return cluster.members().stream()
        .flatMap(other -> other.metrics().stream())
        .filter(result -> cluster.nowNanos() - result.endNanos() <= Thresholds.STARTING_NANOS)
        .map(ReadResult::answer)
        .filter(Objects::nonNull)
        .flatMap(metrics -> metrics.byLabel(EtcdMetric.SNAPSHOT_SENDING).entrySet().stream())
        .anyMatch(to -> to.getValue() > 0 && !answering.contains(to.getKey()));
  }

  /**
   * Returns whether the member seems to have just joined the cluster. That is the case if the probe
   * began to poll this member only recently, and had already been polling another member for a
   * while.
   */
  private static boolean joined(MemberWindow member, ClusterWindow cluster) {
    if (member.raft().isEmpty()) {
      return false;
    }
    long first = member.raft().getFirst().startNanos();
    return cluster.nowNanos() - first <= Thresholds.STARTING_NANOS
        && cluster.members().stream()
            .filter(other -> !other.raft().isEmpty())
            .anyMatch(
                other -> first - other.raft().getFirst().startNanos() >= Thresholds.FRESH_NANOS);
  }

  private static boolean anotherAnswers(MemberWindow member, ClusterWindow cluster, long since) {
    return cluster.members().stream()
        .filter(other -> !other.is(member))
        .flatMap(other -> other.raft().stream())
        .anyMatch(answer -> answer.ok() && answer.startNanos() - since > 0);
  }

  private static <T> boolean timesOut(List<ReadResult<T>> outcomes) {
    ReadError error = outcomes.isEmpty() ? null : outcomes.getLast().error();
    return error != null && error.kind() == ReadError.Kind.TIMEOUT;
  }

  /**
   * Returns whether the last gRPC request got no response. A member that accepts connections but
   * sends nothing may also appear as a connection failure.
   */
  private static boolean silent(List<ReadResult<StatusReading>> outcomes) {
    ReadError error = outcomes.isEmpty() ? null : outcomes.getLast().error();
    return error != null
        && (error.kind() == ReadError.Kind.TIMEOUT || error.kind() == ReadError.Kind.NO_CONNECTION);
  }
}
