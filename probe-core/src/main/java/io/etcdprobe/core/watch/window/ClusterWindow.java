package io.etcdprobe.core.watch.window;

import static java.util.function.Predicate.not;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.member.CertificateChain;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.RaftReading;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest answers of a cluster's members, with its membership, alarms and timing.
 *
 * @param nowNanos the time of evaluation, monotonic
 * @param now the same moment, wall clock
 * @param members the watched members
 * @param membership the cluster's members
 * @param alarms raised alarms
 * @param otherwise the timing of members that do not show their own
 * @param leaderChangesNanos when the leader changed, monotonic, oldest first
 * @param leaderMovesNanos those of the leader changes that somebody requested with {@code etcdctl
 *     move-leader}. A change is added only once that is proven, usually within a polling interval
 * @param probeDelays the recent delays of the probe itself, oldest first
 * @param clockStepNanos how far the prober's wall clock jumped lately, 0 if it did not
 * @param kubernetes what was read about API servers; null before the first result
 * @param revisionDrop the latest time that the revision went back; null if it never did
 * @param certificates the certificates that could be read
 * @param comparison the readings that compare the members' data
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

  /** Whether another member could take the leadership from a leader. */
  public enum OtherVoters {
    /** The leader is the only member that votes. */
    NONE,
    /** Other members vote too. */
    SOME,
    /** The number of voters is unknown. */
    UNKNOWN
  }

  /** Takes copies of the lists. */
  public ClusterWindow {
    members = List.copyOf(members);
    alarms = List.copyOf(alarms);
    certificates = List.copyOf(certificates);
    // Older traces lack it.
    comparison = Objects.requireNonNullElse(comparison, DataComparison.NONE);
    probeDelays = List.copyOf(probeDelays);
    leaderChangesNanos = List.copyOf(leaderChangesNanos);
    leaderMovesNanos = List.copyOf(leaderMovesNanos);
  }

  /** How many members vote, as far as is known: see {@link Membership}. */
  public int voters() {
    return membership.voters();
  }

  /** Voting members needed to decide. */
  public int quorum() {
    return membership.quorum();
  }

  /** A member's timing. */
  public ElectionTiming timing(MemberWindow member) {
    return knownTiming(member).timing();
  }

  /**
   * A member's timing and its source: the member, else the user, else another member, as etcd
   * requires the same for all.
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
   * The members without metrics of their disks, which may be the cause of slow requests. Members
   * that do not answer are left out: no request waits for their disks.
   */
  public List<MemberWindow> disksUnseen() {
    return members.stream()
        .filter(member -> !member.diskSeen() && Lookback.fresh(member.raft(), nowNanos) != null)
        .toList();
  }

  /**
   * Whether other members vote besides this one. Without the right to list members, a leader's
   * progress list counts.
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

  /** Returns the leader changes that were not planned moves: monotonic times, oldest first. */
  public List<Long> electionsNanos() {
    return leaderChangesNanos.stream().filter(not(leaderMovesNanos::contains)).toList();
  }

  /**
   * Returns whether the leader changed less than so long ago. Planned moves count, because etcd
   * drops proposals during those too (raft.go, stepLeader).
   */
  public boolean leaderChangedWithin(long nanos) {
    return leaderChangesNanos.stream().anyMatch(change -> nowNanos - change < nanos);
  }

  /** The name of the member with this identifier, watched or not; the identifier if it has none. */
  public String displayName(String id) {
    return Stream.concat(
            members.stream().filter(member -> member.id().equals(id)).map(MemberWindow::name),
            membership.unwatched().stream()
                .filter(member -> member.id().equals(id))
                .map(MemberInfo::displayName))
        .findFirst()
        .orElse(id);
  }

  /** The leader, according to recent answers; of several, the one with the highest term. */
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

  /** The leader's identifier, also if only its followers answer; empty if there is none. */
  public String leaderId() {
    return members.stream()
        .map(member -> Lookback.fresh(member.raft(), nowNanos))
        .filter(raft -> raft != null && raft.hasLeader())
        .max(Comparator.comparingLong(RaftReading::term))
        .map(RaftReading::leaderId)
        .orElse("");
  }

  /** When a moment of the wall clock was, by the monotonic clock. */
  public long nanosAt(Instant time) {
    return nowNanos - Duration.between(time, now).toNanos();
  }

  /** Returns the wall-clock time of a moment of the monotonic clock. */
  public Instant instantAt(long nanos) {
    return now.minusNanos(nowNanos - nanos);
  }

  /** Whether this member is the leader. */
  public boolean leads(MemberWindow member) {
    return leader().filter(member::is).isPresent();
  }
}
