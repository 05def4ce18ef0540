package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.FlagsReading;
import io.etcdprobe.core.watch.member.HealthReading;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
import java.net.URI;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The member at a watched endpoint: its identity, and what it has answered lately. Any thread may
 * read the answers. The identity belongs to the thread that evaluates the cluster.
 */
final class WatchedMember {

  private static final long SECOND = 1_000_000_000L;

  /** Answers kept: the minute that rules need, at an interval of a second. */
  private static final int KEPT = 120;

  private static final long KEPT_NANOS = 65 * SECOND;

  /** Metrics kept: the five minutes that rules need, at the same interval. */
  private static final int KEPT_METRICS = 320;

  private static final long KEPT_METRICS_NANOS = 320 * SECOND;

  /**
   * Shorter with many clusters: a reading of metrics takes some 10 KB, and a thousand members are
   * watched.
   */
  private static final long KEPT_METRICS_OF_MANY_NANOS = 125 * SECOND;

  private static final int KEPT_OF_RARE = 8;

  final URI endpoint;
  final History<StatusReading> status = new History<>(KEPT, KEPT_NANOS);
  final History<MetricsReading> metrics;
  final History<RaftReading> raft = new History<>(KEPT, KEPT_NANOS);
  final History<HealthReading> health = new History<>(KEPT_OF_RARE, KEPT_METRICS_NANOS);
  final History<List<Alarm>> alarms = new History<>(KEPT_OF_RARE, KEPT_METRICS_NANOS);
  final History<List<MemberInfo>> members = new History<>(KEPT_OF_RARE, KEPT_METRICS_NANOS);
  final History<Long> puts = new History<>(KEPT, KEPT_NANOS);
  final History<Long> linearizable = new History<>(KEPT, KEPT_NANOS);
  final History<Long> serializable = new History<>(KEPT, KEPT_NANOS);
  final TimingMeter timingMeter = new TimingMeter();
  final DailyStalls stalls;
  final DatabaseSizes sizes = new DatabaseSizes();

  /** Its start options, if readable. */
  volatile @Nullable FlagsReading start;

  /** Whether reading its start options was tried. */
  volatile boolean triedStart;

  /** Its identifier, found in its answers or in the cluster's list; empty if unknown. */
  String id = "";

  /** Its etcd name; empty if unknown. */
  String name = "";

  /** Why the endpoint is not that of a member of this cluster; null if it is, as far as known. */
  volatile @Nullable UnwatchedMember unwatched;

  private final long assumedHeartbeatNanos;

  /**
   * @param many whether it is a member of one of many clusters
   * @param assumedHeartbeatNanos its heartbeat interval if it does not show its own
   * @param fsyncs receives its fdatasyncs, as {@link DailyStalls} does
   */
  WatchedMember(
      URI endpoint, boolean many, long assumedHeartbeatNanos, ObjLongConsumer<Buckets> fsyncs) {
    this.endpoint = endpoint;
    this.metrics =
        many
            ? new History<>(KEPT_METRICS, KEPT_METRICS_OF_MANY_NANOS, KEPT_OF_RARE)
            : new History<>(KEPT_METRICS, KEPT_METRICS_NANOS);
    this.assumedHeartbeatNanos = assumedHeartbeatNanos;
    this.stalls = new DailyStalls(assumedHeartbeatNanos, fsyncs);
  }

  /**
   * Forgets its metrics. The next reading is compared with none before: what the member counted in
   * an unknown time would look like the work of a second.
   */
  void forgetMetrics() {
    metrics.clear();
    stalls.interrupt();
    sizes.clear();
  }

  /** Returns whether the endpoint is that of a proxy or load balancer. */
  boolean proxied() {
    UnwatchedMember reason = unwatched;
    return reason != null && reason.kind() == UnwatchedMember.Kind.PROXY;
  }

  /** Whether the endpoint belongs to another cluster, which has another leader. */
  boolean foreign() {
    UnwatchedMember reason = unwatched;
    return reason != null && reason.kind() == UnwatchedMember.Kind.OTHER_CLUSTER;
  }

  /**
   * Its name for people. While it is unknown, or if we may not ask for it, the address stands for
   * it. On each machine the loopback address is another member's, so there the identifier does.
   */
  String displayName() {
    String host = String.valueOf(endpoint.getHost());
    boolean loopback = host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
    String address = loopback && !id.isEmpty() ? id : endpoint.getAuthority();
    return name.isEmpty() ? address : name;
  }

  /** The identifier in its latest answer; empty if it never answered. */
  String latestId() {
    RaftReading state = raft.last();
    StatusReading lastStatus = status.last();
    return state != null ? state.memberId() : lastStatus != null ? lastStatus.memberId() : "";
  }

  /** Returns whether its latest raft state and its latest status name different members. */
  boolean answersWithTwoIds() {
    StatusReading lastStatus = status.last();
    return lastStatus != null && !lastStatus.memberId().equals(latestId());
  }

  /** Whether it has ever answered. */
  boolean everAnswered() {
    return raft.last() != null || status.last() != null || metrics.last() != null;
  }

  /**
   * Whether it is a learner, by the cluster's list. A learner does not give the list, but its
   * status has it.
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

  /** Whether its latest raft state or status is an answer. */
  boolean answers() {
    return raft.answers() || status.answers();
  }

  /** Whether it answered none of the latest requests for its state. */
  boolean silent() {
    return raft.fails() && status.fails() && metrics.fails();
  }

  /** Whether it serves its live raft state, as far as known. */
  boolean servesRaft() {
    ReadResult<RaftReading> latest = raft.latest();
    return latest == null || latest.error() == null || latest.error().ofMember();
  }

  /**
   * The live raft state. If the member does not serve it, the status takes its place; if we may not
   * ask for the status either, the metrics do.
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

  /** Whether it knew a leader at this time, or did not answer. */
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
   * Whether there is an outcome, an answer or a failure, of its raft state, status, metrics, member
   * list and linearizable read, and its machine was asked.
   */
  boolean ready() {
    return raft.latest() != null
        && status.latest() != null
        && metrics.latest() != null
        && triedMembers()
        && triedStart
        && linearizable.latest() != null;
  }

  /** Whether it returned its list, or will not do so soon. */
  private boolean triedMembers() {
    return members.latest() != null
        && (members.last() != null || members.all().size() > 1 || raft.fails());
  }

  /** Its heartbeat interval. */
  long heartbeatNanos() {
    ElectionTiming timing = timing();
    return timing == null ? assumedHeartbeatNanos : timing.heartbeatNanos();
  }

  /** Its election timeout. */
  long electionNanos() {
    ElectionTiming timing = timing();
    return timing == null ? 10 * assumedHeartbeatNanos : timing.election().toNanos();
  }

  /** Returns the timing in its start options; null if unknown. */
  @Nullable ElectionTiming timing() {
    FlagsReading known = start;
    if (known != null && known.timing() != null) {
      return known.timing();
    }
    RaftReading last = raft.last();
    return last == null ? null : last.timing();
  }
}
