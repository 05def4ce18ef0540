package io.etcdprobe.core.watch.protect;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster at one moment. It is the input for deciding whether to move the
 * leadership. {@link SituationReader} creates it.
 *
 * @param now the time at which the diagnosis rules ran, from a clock that does not jump while the
 *     process runs
 * @param leader the leader's ID; null if there is none
 * @param term the leader's Raft term
 * @param voters the number of voting members; 0 if the member list is unknown
 * @param members the watched members
 * @param probeLate whether etcd-probe itself was delayed in the last few seconds
 * @param planned whether there is proof that a MoveLeader request caused the latest leader change
 * @param hold whether {@code can-stop --hold} is blocking leadership moves
 * @param availability the state that {@code can-stop} judges, which can rule out a new leader
 * @param ranking the members' recurring stalls
 */
public record Situation(
    Instant now,
    @Nullable String leader,
    long term,
    int voters,
    List<Member> members,
    boolean probeLate,
    boolean planned,
    Hold hold,
    ClusterAvailability availability,
    StallRanking ranking) {

  /**
   * Whether {@code can-stop --hold} is blocking leadership moves. That command blocks them by
   * writing a key to etcd.
   */
  public enum Hold {
    NONE,
    ACTIVE,
    /**
     * The key that blocks leadership moves has not been read recently, so its state is not known
     * yet.
     */
    PENDING,
    /** The latest read failed. */
    UNREADABLE
  }

  /**
   * One watched member.
   *
   * @param id the member's ID, in lower-case hexadecimal
   * @param problem the member's disk or CPU problem; null if it has none
   * @param delays the member's recent delays; null if its recent metrics are missing or cover less
   *     than 5s
   * @param obstacle any other reason why the member should not lead; null if there is none. The
   *     text is printed after the member's name
   * @param heard the member receives messages from at least this many peers; null if not known yet
   * @param unheard the IDs of the peers whose messages are known not to reach the member
   * @param writesNanos the latencies of the test writes that were sent through the member in the
   *     last 5s
   */
  public record Member(
      String id,
      String name,
      boolean learner,
      @Nullable Problem problem,
      @Nullable Delays delays,
      @Nullable String obstacle,
      @Nullable Integer heard,
      Set<String> unheard,
      List<Long> writesNanos) {}

  /** The ways in which a member delays writes. */
  public enum Symptom {
    SLOW_FSYNC,
    STALL,
    LATENESS
  }

  /**
   * A member's disk or CPU problem.
   *
   * @param reason {@link Reason#DISK}, {@link Reason#CPU} or {@link Reason#UNRESPONSIVE}
   * @param nanos the length of the delay that the problem causes
   * @param confirmed whether the problem is confirmed. It is confirmed if it has lasted 5s and
   *     still continues. A stall that ended at least 5s ago is also confirmed if it was long enough
   *     to trigger an election
   * @param hanging whether the member is stuck right now
   */
  public record Problem(
      Reason reason, Symptom symptom, long nanos, boolean confirmed, boolean hanging) {}

  /** A member's recent delay for each {@link Symptom}. */
  public record Delays(long meanFsyncNanos, long longestStallNanos, long latenessNanos) {

    long of(Symptom symptom) {
      return switch (symptom) {
        case SLOW_FSYNC -> meanFsyncNanos;
        case STALL -> longestStallNanos;
        case LATENESS -> latenessNanos;
      };
    }
  }

  /** Returns the member with this ID, if it is watched. */
  public Optional<Member> member(@Nullable String id) {
    return members.stream().filter(member -> member.id.equals(id)).findFirst();
  }

  int quorum() {
    return Majority.of(voters);
  }

  List<Member> votersExcept(Member member) {
    return members.stream().filter(other -> !other.learner && !other.id.equals(member.id)).toList();
  }

  /**
   * Returns the median latency of the probe's test writes, in nanoseconds. It uses the writes
   * through every voter except the given member. Returns null if there are no such writes.
   */
  @Nullable Long writeNanosExcept(String id) {
    long[] writes =
        members.stream()
            .filter(other -> !other.learner && !other.id.equals(id))
            .flatMap(other -> other.writesNanos.stream())
            .mapToLong(Long::longValue)
            .sorted()
            .toArray();
    return writes.length == 0 ? null : writes[writes.length / 2];
  }
}
