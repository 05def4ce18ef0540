package io.etcdprobe.core.incident;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.timeline.Harm;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A problem that a member has counted since it started. The counters do not say when it happened.
 *
 * @param kind what was counted
 * @param peer the other member of a lost connection; otherwise null
 * @param count how often it happened
 * @param recent whether it is probably recent or recurring, given the member's uptime
 * @param totals the member's counters
 * @param throttling what its cgroup has counted, if that is the problem; otherwise null
 */
public record CountedProblem(
    Kind kind,
    @Nullable String peer,
    long count,
    boolean recent,
    ProcessTotals totals,
    @Nullable Throttling throttling) {

  /** Creates a problem that etcd itself has counted. */
  public CountedProblem(
      Kind kind, @Nullable String peer, long count, boolean recent, ProcessTotals totals) {
    this(kind, peer, count, recent, totals, null);
  }

  /** Returns the member that counted it. */
  @JsonProperty(access = READ_ONLY)
  public String member() {
    return totals.member();
  }

  /** Returns the status that it gives a check. A late start may have been a crash or planned. */
  @JsonProperty(access = READ_ONLY)
  public Status status() {
    return Verdict.of(this);
  }

  /** Returns the cause that the count suggests, or null if it suggests none. */
  @JsonProperty(access = READ_ONLY)
  public @Nullable Cause cause() {
    return kind.cause();
  }

  /** Returns a copy that is recent or not, because another source has settled that. */
  public CountedProblem withRecent(boolean known) {
    return new CountedProblem(kind, peer, count, known, totals, throttling);
  }

  /** Returns whether the member recently stalled, paused or lagged, which can come back. */
  public boolean unsteady() {
    return recent
        && switch (kind) {
          case THROTTLED, DISK_STALLS, SLOW_TO_PEERS, LOST_LEADER, SLOW_READS -> true;
          default -> false;
        };
  }

  /** Returns when it ended, if the member's start shows that. */
  public Optional<Instant> end(Instant now) {
    return Optional.ofNullable(totals.uptime()).filter(_ -> kind.endsAtStart()).map(now::minus);
  }

  /** What was counted. Causes come before their effects. */
  public enum Kind implements Keyed, Ranked<Kind> {
    /** Delays of a member that its CPU limit has held up for much of its time. */
    THROTTLED(-1),
    /** WAL fsyncs or database commits that took over a second. */
    DISK_STALLS(0),
    /** WAL fsyncs that took longer than half a heartbeat interval. */
    SLOW_FSYNCS(1),
    /** Late responses to all peers, which themselves responded in time. */
    SLOW_TO_PEERS(2),
    /** Leader changes that no transfer or restart accounts for. */
    ELECTIONS(3),
    /** Losses of the leader that only this member counted, while a quorum kept it. */
    LOST_LEADER(4),
    /** Lost connections to a peer that was running all the time, or that keeps restarting. */
    DISCONNECTS(5),
    /** Client requests that failed at this member. */
    FAILED_REQUESTS(6),
    /** Reads that waited long for the leader. */
    SLOW_READS(7),
    /** A recent start while other members ran. It is only a note, because it may be planned. */
    LATE_START(8);

    private final int rank;

    Kind(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }

    /** Returns what clients lost. */
    public Harm.Kind harm() {
      return switch (this) {
        case THROTTLED, DISK_STALLS, SLOW_FSYNCS, SLOW_TO_PEERS, DISCONNECTS, SLOW_READS ->
            Harm.Kind.SLOW_REQUESTS;
        case FAILED_REQUESTS -> Harm.Kind.FAILED_REQUESTS;
        case LATE_START, LOST_LEADER -> Harm.Kind.MEMBER_OUT;
        case ELECTIONS -> Harm.Kind.LEADER_LOST;
      };
    }

    /** Returns the cause that the count suggests, or null if it suggests none. */
    public @Nullable Cause cause() {
      return switch (this) {
        case THROTTLED -> Cause.CPU_STARVED;
        case DISK_STALLS -> Cause.DISK_STALL;
        case SLOW_FSYNCS -> Cause.DISK_SLOW;
        case SLOW_TO_PEERS -> Cause.UNRESPONSIVE;
        default -> null;
      };
    }

    /** Returns whether the problem ended when the member started. */
    public boolean endsAtStart() {
      return this == LATE_START;
    }

    /** Returns whether the count says that the member itself is at fault. */
    public boolean blamesMember() {
      return this == THROTTLED || this == DISK_STALLS || this == SLOW_FSYNCS;
    }
  }
}
