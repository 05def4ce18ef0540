package io.etcdprobe.core.watch.window;

import static java.util.function.Predicate.not;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recent responses of a cluster's members, with the cluster's membership, alarms and election
 * timing.
 *
 * @param nowNanos the monotonic time at which the rules are evaluated
 * @param now the same moment as a wall-clock time
 * @param members the watched members
 * @param membership the cluster's members
 * @param alarms the active alarms
 * @param otherwise the election timing to use for members that do not report their own
 * @param leaderChangesNanos the monotonic times of the leader changes, oldest first
 * @param leaderMovesNanos the leader changes that were requested with {@code etcdctl move-leader}.
 *     A change is added only once there is proof of the request, usually within a polling interval
 * @param probeDelays the recent periods in which the probe itself did not run, oldest first
 * @param clockStepNanos how far the probe's wall clock jumped recently; 0 if it did not
 * @param kubernetes what was read about the Kubernetes API servers; null before the first result
 * @param revisionDrop the latest decrease of the revision; null if there was none
 * @param certificates the certificates that could be read
 * @param comparison the revisions and hashes for comparing the members' data
 */
public record ClusterWindow(
    long nowNanos,
    Instant now,
    List<MemberWindow> members,
    Membership membership,
    List<Alarm> alarms,
    MemberTiming otherwise,
    List<Long> leaderChangesNanos,
    List<Long> leaderMovesNanos,
    List<ProbeDelay> probeDelays,
    long clockStepNanos,
    @Nullable KubernetesReadings kubernetes,
    @Nullable RevisionDrop revisionDrop,
    List<CertificateChain> certificates,
    DataComparison comparison) {

  /** Indicates whether another member could take over the leadership. */
  public enum OtherVoters {
    /** The leader is the only member that votes. */
    NONE,
    /** Other members vote too. */
    SOME,
    /** The number of voters is unknown. */
    UNKNOWN
  }

  /** Copies the lists, and replaces a null {@code comparison} with an empty one. */
  public ClusterWindow {
    members = List.copyOf(members);
    alarms = List.copyOf(alarms);
    certificates = List.copyOf(certificates);
    // Older recordings (traces) do not have this field.
    comparison = Objects.requireNonNullElse(comparison, DataComparison.NONE);
    probeDelays = List.copyOf(probeDelays);
    leaderChangesNanos = List.copyOf(leaderChangesNanos);
    leaderMovesNanos = List.copyOf(leaderMovesNanos);
  }

  /** Returns the known number of voting members. See {@link Membership}. */
  public int voters() {
    return membership.voters();
  }

  /** Returns the member that runs on this machine. */
  public Optional<MemberWindow> localMember() {
    return members.stream().filter(member -> !member.local().host().isEmpty()).findFirst();
  }

  /** Returns the number of voters that form a quorum. */
  public int quorum() {
    return membership.quorum();
  }

  /** Returns a member's heartbeat interval and election timeout. */
  public ElectionTiming timing(MemberWindow member) {
    return knownTiming(member).timing();
  }

  /**
   * Returns a member's election timing and where it came from. The first choice is the member's own
   * setting. The second choice is the timing that the user gave. The last choice is the timing of
   * the other members, because etcd requires the same timing on all members.
   */
  public MemberTiming knownTiming(MemberWindow member) {
    ElectionTiming own = member.timing();
    if (own != null) {
      return MemberTiming.configured(own);
    }
    if (!otherwise.assumed() && otherwise.origin() != MemberTiming.Origin.MEASURED) {
      return otherwise;
    }
    ElectionTiming common = null;
    for (MemberWindow other : members) {
      ElectionTiming timing = other.timing();
      if (timing != null && common != null && !timing.equals(common)) {
        return otherwise;
      }
      common = timing == null ? common : timing;
    }
    return common == null ? otherwise : MemberTiming.configured(common);
  }

  /**
   * Returns the members that have no disk metrics. Their disks may be the cause of slow requests.
   * Members that do not respond are excluded, because no request waits for their disks.
   */
  public List<MemberWindow> disksUnseen() {
    return members.stream()
        .filter(member -> !member.diskSeen() && Lookback.fresh(member.raft(), nowNanos) != null)
        .toList();
  }

  /**
   * Returns whether the cluster has voters other than this member. The probe may have no permission
   * to list the members. In that case, the answer comes from the followers in the leader's Raft
   * state.
   */
  public OtherVoters otherVoters(MemberWindow member) {
    if (voters() > 1) {
      return OtherVoters.SOME;
    }
    if (membership.known()) {
      return OtherVoters.NONE;
    }
    RaftReading raft = Lookback.last(member.raft());
    int sent = raft == null ? 0 : raft.match().size();
    return sent == 0 ? OtherVoters.UNKNOWN : sent == 1 ? OtherVoters.NONE : OtherVoters.SOME;
  }

  /**
   * Returns the monotonic times of the unplanned leader changes, oldest first. Changes that were
   * requested with move-leader are not included.
   */
  public List<Long> electionsNanos() {
    return leaderChangesNanos.stream().filter(not(leaderMovesNanos::contains)).toList();
  }

  /**
   * Returns whether the leader changed within the given time. Changes that were requested with
   * move-leader count too, because etcd also drops proposals during such a move (raft.go,
   * stepLeader).
   */
  public boolean leaderChangedWithin(long nanos) {
    return leaderChangesNanos.stream().anyMatch(change -> nowNanos - change < nanos);
  }

  /**
   * Returns the name of the member with this ID, whether or not the member is watched. Returns the
   * ID itself if there is no such member.
   */
  public String displayName(String id) {
    return Stream.concat(
            members.stream().filter(member -> member.id().equals(id)).map(MemberWindow::name),
            membership.unwatched().stream()
                .filter(member -> member.id().equals(id))
                .map(MemberInfo::displayName))
        .findFirst()
        .orElse(id);
  }

  /**
   * Returns the leader according to recent responses. If several members claim to lead, the highest
   * term wins.
   */
  public Optional<MemberWindow> leader() {
    MemberWindow leader = null;
    long term = -1;
    for (MemberWindow member : members) {
      RaftReading raft = Lookback.fresh(member.raft(), nowNanos);
      if (raft != null && raft.leads() && raft.term() > term) {
        leader = member;
        term = raft.term();
      }
    }
    return Optional.ofNullable(leader);
  }

  /**
   * Returns the leader's ID, even if only its followers respond. Returns an empty string if there
   * is no leader.
   */
  public String leaderId() {
    return members.stream()
        .map(member -> Lookback.fresh(member.raft(), nowNanos))
        .filter(raft -> raft != null && raft.hasLeader() && !raft.leaderId().isEmpty())
        .filter(raft -> !steppedDown(raft))
        .max(Comparator.comparingLong(RaftReading::term))
        .map(RaftReading::leaderId)
        .orElse("");
  }

  /**
   * Returns whether the leader that a member names has had none in its last two responses. A
   * follower that hangs does not notice that. One such response can be from just before a victory.
   */
  private boolean steppedDown(RaftReading follower) {
    return members.stream()
            .filter(each -> each.id().equals(follower.leaderId()))
            .flatMap(each -> each.raft().reversed().stream().limit(2))
            .map(ReadResult::answer)
            .filter(own -> own != null && !own.hasLeader() && own.term() >= follower.term())
            .count()
        == 2;
  }

  /** Returns the name that belongs to {@link #leaderId}, or an empty string if there is none. */
  public String leaderName() {
    String id = leaderId();
    return id.isEmpty() ? "" : displayName(id);
  }

  /**
   * Returns whether a leader that does not respond to us still commits, according to a follower's
   * recent responses since a time on the monotonic clock.
   */
  public boolean hiddenLeaderCommitsSince(long sinceNanos) {
    long from = nowNanos - Math.min(nowNanos - sinceNanos, Thresholds.FRESH_NANOS);
    return leader().isEmpty() && members.stream().anyMatch(each -> each.commitsSince(from));
  }

  /** Converts a wall-clock time to monotonic nanoseconds. */
  public long nanosAt(Instant time) {
    return nowNanos - Duration.between(time, now).toNanos();
  }

  /** Converts monotonic nanoseconds to a wall-clock time. */
  public Instant instantAt(long nanos) {
    return now.minusNanos(nowNanos - nanos);
  }

  /** Returns whether this member is the leader. */
  public boolean leads(MemberWindow member) {
    return leader().filter(member::is).isPresent();
  }
}
