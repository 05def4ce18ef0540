package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the ID, the name and the recent responses of one watched member. Any thread may read the
 * responses. Only the thread that evaluates the cluster may use the ID and the name.
 */
final class WatchedMember {

  private static final long SECOND = 1_000_000_000L;

  /**
   * The maximum number of responses kept. The diagnosis rules need the responses of the last
   * minute. This number is enough even when the member is polled every second.
   */
  private static final int KEPT = 120;

  /** After a hang, there are four reads a second, and the rules still look back a minute. */
  private static final int KEPT_READS = 300;

  private static final long KEPT_NANOS = 65 * SECOND;

  /**
   * The maximum number of metrics responses kept. The diagnosis rules need the last five minutes,
   * which is 300 responses at one per second.
   */
  private static final int KEPT_METRICS = 320;

  private static final long KEPT_METRICS_NANOS = 320 * SECOND;

  private static final int KEPT_OF_RARE = 8;

  final URI endpoint;
  final RecentResults<StatusReading> status = new RecentResults<>(KEPT, KEPT_NANOS);
  final RecentResults<MetricsReading> metrics =
      new RecentResults<>(KEPT_METRICS, KEPT_METRICS_NANOS);
  final RecentResults<RaftReading> raft = new RecentResults<>(KEPT, KEPT_NANOS);
  final RecentResults<HealthReading> health = new RecentResults<>(KEPT_OF_RARE, KEPT_METRICS_NANOS);
  final RecentResults<List<Alarm>> alarms = new RecentResults<>(KEPT_OF_RARE, KEPT_METRICS_NANOS);
  final RecentResults<List<MemberInfo>> members =
      new RecentResults<>(KEPT_OF_RARE, KEPT_METRICS_NANOS);
  final RecentResults<Long> puts = new RecentResults<>(KEPT, KEPT_NANOS);
  final RecentResults<Long> linearizable = new RecentResults<>(KEPT_READS, KEPT_NANOS);
  final RecentResults<Long> serializable = new RecentResults<>(KEPT, KEPT_NANOS);
  final TimingMeter timingMeter = new TimingMeter();
  final DailyStalls stalls;
  final DatabaseSizes sizes = new DatabaseSizes();

  /** The member's startup flags, or null if they are not readable. */
  volatile @Nullable FlagsReading start;

  /** When the member last announced a shutdown, or null if it has not. */
  volatile @Nullable Long shutdownNanos;

  /** Whether an attempt was made to read the startup flags. */
  volatile boolean triedStart;

  /**
   * The member ID from its responses or from the member list, or an empty string if it is unknown.
   */
  String id = "";

  /** The member's name in etcd, or an empty string if it is unknown. */
  String name = "";

  /** The ID of the cluster that the member is expected in, or an empty string if it is unknown. */
  String homeCluster = "";

  /** The member's display name when it was last seen in the watched cluster. */
  String homeName = "";

  /** Whether the member runs as a cluster of its own. See {@link ClusterChanges}. */
  boolean alone;

  /** Whether the member is a separate cluster with the same IDs as an earlier endpoint. */
  boolean twin;

  /** The latest commit index that the member reported while it had a leader. */
  long commit;

  /** The monotonic time of the Raft state request for {@link #commit}, or null before the first. */
  @Nullable Long commitAsked;

  /** The monotonic time at which the member's Raft log started over, or null if it has not. */
  @Nullable Long startedOver;

  /**
   * The reason why this endpoint is not treated as a member of the cluster, for example because it
   * is a proxy. Null if the endpoint appears to be a member.
   */
  volatile @Nullable UnwatchedMember unwatched;

  private final long assumedHeartbeatNanos;

  /**
   * Creates a member that has no results yet.
   *
   * @param assumedHeartbeatNanos the heartbeat interval to assume if the member does not report its
   *     own
   */
  WatchedMember(URI endpoint, long assumedHeartbeatNanos) {
    this.endpoint = endpoint;

    this.assumedHeartbeatNanos = assumedHeartbeatNanos;
    this.stalls = new DailyStalls(assumedHeartbeatNanos);
  }

  /** Takes over what identifies the member and its cluster, but no measurements. */
  void continueFrom(WatchedMember earlier) {
    raft.continueFrom(earlier.raft);
    status.continueFrom(earlier.status);
    members.continueFrom(earlier.members);
    id = earlier.id;
    name = earlier.name;
    homeCluster = earlier.homeCluster;
    homeName = earlier.homeName;
    alone = earlier.alone;
    commit = earlier.commit;
    commitAsked = earlier.commitAsked;
    startedOver = earlier.startedOver;
  }

  /**
   * Discards the metrics history, so that the next metrics response is not compared with an earlier
   * response. The time between the two responses is unknown. In a comparison, all counter increases
   * from that time would appear to have happened in one second.
   */
  void forgetMetrics() {
    metrics.clear();
    stalls.interrupt();
    sizes.clear();
  }

  /** Returns whether the endpoint belongs to a proxy or load balancer. */
  boolean proxied() {
    UnwatchedMember reason = unwatched;
    return reason != null && reason.kind() == UnwatchedMember.Kind.PROXY;
  }

  /** Returns whether the endpoint belongs to another cluster, which has its own leader. */
  boolean foreign() {
    UnwatchedMember reason = unwatched;
    return reason != null && reason.kind() == UnwatchedMember.Kind.OTHER_CLUSTER;
  }

  /**
   * Returns the member's name to show to users. If the name is unknown or the probe is not allowed
   * to read it, returns the address. A loopback address is replaced with the member ID, because a
   * loopback address means a different member on each machine.
   */
  String displayName() {
    String host = String.valueOf(endpoint.getHost());
    boolean loopback = host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
    String address = loopback && !id.isEmpty() ? id : endpoint.getAuthority();
    FlagsReading flags = start;
    String configured = flags == null || flags.name() == null ? "" : OneLine.brief(flags.name());
    return !name.isEmpty() ? name : configured.isEmpty() ? address : configured;
  }

  /**
   * Returns the member ID from the latest response, or an empty string if the member has never
   * responded.
   */
  String latestId() {
    RaftReading state = raft.last();
    StatusReading lastStatus = status.last();
    return state != null ? state.memberId() : lastStatus != null ? lastStatus.memberId() : "";
  }

  /**
   * Returns whether the latest Raft state has a different member ID than the latest status. This
   * can happen if the endpoint is a load balancer.
   */
  boolean respondsWithTwoIds() {
    StatusReading lastStatus = status.last();
    return lastStatus != null && !lastStatus.memberId().equals(latestId());
  }

  /** Returns whether the member has ever responded. */
  boolean everResponded() {
    return raft.last() != null || status.last() != null || metrics.last() != null;
  }

  /**
   * Returns whether the member is a learner according to the member list. Falls back to the
   * member's status, because a learner does not serve the list.
   */
  boolean learner(List<MemberInfo> listed) {
    for (MemberInfo member : listed) {
      if (member.id().equals(id)) {
        return member.learner();
      }
    }
    StatusReading lastStatus = status.last();
    return lastStatus != null && lastStatus.learner();
  }

  /** Returns whether the latest Raft state request or the latest status request succeeded. */
  boolean answers() {
    return raft.answers() || status.answers();
  }

  /**
   * Returns whether the member serves its Raft state at {@code /debug/vars}. Returns true until a
   * response shows that it does not.
   */
  boolean servesRaft() {
    ReadResult<RaftReading> latest = raft.latest();
    return latest == null || latest.error() == null || latest.error().ofMember();
  }

  /**
   * Returns the history of the member's Raft state. If the member does not serve {@code
   * /debug/vars}, the state is derived from the status. If the status is not readable either, it is
   * derived from the metrics.
   */
  List<ReadResult<RaftReading>> raftStates() {
    if (servesRaft()) {
      return raft.all();
    }
    Stream<ReadResult<RaftReading>> states =
        status.last() == null && metrics.last() != null
            ? metrics.all().stream().map(page -> page.map(RaftReading::of))
            : status.all().stream().map(answer -> answer.map(RaftReading::of));
    return states.toList();
  }

  /**
   * Returns whether the member had a leader at the given time. Returns true if it had not responded
   * by then.
   */
  boolean hadLeader(long nanos) {
    RaftReading then = null;
    for (ReadResult<RaftReading> outcome : raftStates()) {
      if (outcome.answer() != null && outcome.endNanos() - nanos <= 0) {
        then = outcome.answer();
      }
    }
    return then == null || then.hasLeader();
  }

  /**
   * Returns whether each essential request has completed at least once, successfully or not. The
   * essential requests are the Raft state, the status, the metrics, the member list and a
   * linearizable read. The probe must also have tried to read the startup flags.
   */
  boolean ready() {
    return raft.latest() != null
        && status.latest() != null
        && metrics.latest() != null
        && triedMembers()
        && triedStart
        && linearizable.latest() != null;
  }

  /**
   * Returns whether the probe can stop waiting for the member list. This is true once the member
   * has returned the list. It is also true if the request failed and a quick retry is not expected
   * to succeed.
   */
  private boolean triedMembers() {
    return members.latest() != null
        && (members.last() != null || members.all().size() > 1 || raft.fails());
  }

  /** Returns the member's heartbeat interval, or the assumed one if it is unknown. */
  long heartbeatNanos() {
    ElectionTiming timing = timing();
    return timing == null ? assumedHeartbeatNanos : timing.heartbeatNanos();
  }

  /**
   * Returns the member's election timeout. If it is unknown, returns ten times the assumed
   * heartbeat interval.
   */
  long electionNanos() {
    ElectionTiming timing = timing();
    return timing == null ? 10 * assumedHeartbeatNanos : timing.election().toNanos();
  }

  /**
   * Returns the election timing from the member's startup flags, or else from its latest Raft
   * state. Returns null if it is unknown.
   */
  @Nullable ElectionTiming timing() {
    FlagsReading known = start;
    if (known != null && known.timing() != null) {
      return known.timing();
    }
    RaftReading last = raft.last();
    return last == null ? null : last.timing();
  }
}
