package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Detects a hung write to a member's WAL, without access to the member's machine. The fdatasync
 * histogram cannot show a hung write, because etcd counts an fdatasync only when it ends.
 *
 * <p>etcd's Raft loop first writes and syncs the WAL, and then advances the Raft state machine
 * (server/etcdserver/raft.go, start; node.Advance). While a write hangs, the state machine still
 * receives commits from other members. But {@code applied} in {@code raft.status} does not grow.
 * The same is true for a leader that was replaced during the hang. If no other member can take
 * over, the sign of a hang is that the leader accepts proposals but does not sync them.
 *
 * <p>An idle member is not mistaken for a hung disk, because it has no waiting entries. Neither is
 * a paused process, because it does not respond. The Raft loop also waits while the member loads a
 * snapshot, changes the membership or defragments. Nothing is reported in those cases.
 *
 * <p>The loop also waits for a second if nobody takes the confirmation of a linearizable read
 * (raft.go, "timed out sending read state"). For example, m1's link to the leader loses packets, so
 * m1 repeats its request and gets several responses. After late reads, a hang must therefore be
 * longer than that wait.
 */
public final class WalHang {

  /**
   * The shortest hang to report. It is the 1s polling interval minus the response time. A shorter
   * hang has usually ended before the probe sees it, so it appears as a completed fdatasync with a
   * known duration.
   */
  private static final long MIN_NANOS = 9 * Lookback.SECOND / 10;

  /** The Raft loop's wait of one second for a reader, and some time to be scheduled. */
  private static final long READ_STATE_NANOS = 3 * Lookback.SECOND / 2;

  /** A member repeats its request for a read index after this time (v3_server.go). */
  private static final long READ_RETRY_NANOS = Lookback.SECOND / 2;

  private WalHang() {}

  /**
   * Returns whether a finding rests only on a hang that may have been a wait for a reader. If it
   * was the disk, the hang goes on or the histogram shows it.
   */
  public static boolean unconfirmed(Finding finding) {
    return finding.inferredHang() && finding.stallNanos() < READ_STATE_NANOS;
  }

  /**
   * Returns how long a write has been hanging, in nanoseconds. The real time may be longer. Returns
   * 0 if no hang is known.
   *
   * <p>To detect a hang, the metrics must be read twice with no fdatasync completing in between.
   * The second read must happen during the hang.
   */
  public static long nanos(MemberFacts facts, ClusterWindow cluster) {
    MemberWindow member = facts.member();
    long now = cluster.nowNanos();
    MetricsReading last = Lookback.fresh(member.metrics(), now);
    if (last == null || facts.loadingSnapshot()) {
      return 0;
    }
    long since = noProgressSince(member.metrics(), last);
    long requested = member.metrics().getLast().startNanos();
    long waiting = Math.max(entriesWait(member, now), proposalsWait(member.metrics(), since));
    long hanging = Math.min(waiting, requested - since);
    boolean meanwhile = requested - (now - waiting) > 0;
    return meanwhile
            && hanging >= (readLate(member, now, now - hanging) ? READ_STATE_NANOS : MIN_NANOS)
            && !Defragmentation.overlaps(facts.defragmentations(), now - hanging, now)
        ? hanging
        : 0;
  }

  /** Returns whether a member may have repeated a read request shortly before a time. */
  private static boolean readLate(MemberWindow member, long now, long before) {
    long recent = Thresholds.EVENT_WINDOW_NANOS;
    return Lookback.growthOf(member, EtcdMetric.SLOW_READ_INDEXES, now, recent) > 0
        || Lookback.within(member.canary().linearizable(), now, recent).stream()
            .filter(read -> read.nanos() >= READ_RETRY_NANOS)
            // The hang may have begun a poll earlier, and then it has caused a timeout itself.
            .anyMatch(
                read -> before - read.endNanos() > (read.ok() ? 0 : Thresholds.LASTING_NANOS));
  }

  /**
   * Returns how long a member has been hanging by any sign, in nanoseconds, or 0.
   *
   * @param all the facts of all watched members
   */
  public static long longest(MemberFacts facts, List<MemberFacts> all, ClusterWindow cluster) {
    return facts.unsafe()
        ? 0
        : Math.max(nanos(facts, cluster), missedElection(facts, all, cluster));
  }

  /**
   * Returns how long a voter has been hanging without a working leader, in nanoseconds, or 0. Such
   * a member has no waiting entries, because it receives none. But its election timer runs in the
   * Raft loop. So if it has not campaigned after the longest election timeout, and has synced
   * nothing, that loop is blocked.
   */
  private static long missedElection(
      MemberFacts facts, List<MemberFacts> all, ClusterWindow cluster) {
    MemberWindow member = facts.member();
    long now = cluster.nowNanos();
    RaftReading raft = member.live() ? Lookback.fresh(member.raft(), now) : null;
    MetricsReading last = Lookback.fresh(member.metrics(), now);
    if (raft == null
        || last == null
        || raft.leads()
        || member.learner()
        || facts.loadingSnapshot()) {
      return 0;
    }
    long waiting =
        raft.hasLeader()
            ? all.stream()
                .filter(each -> !raft.leaderId().isEmpty())
                .filter(each -> each.member().id().equals(raft.leaderId()))
                .mapToLong(leader -> withoutHeartbeats(member, leader, cluster))
                .findFirst()
                .orElse(0)
            : always(member, now, each -> each.term() == raft.term() && awaitsTimer(each));
    // The timer stands still while the whole process is paused, and restarts with a new leader,
    // whose own latest response may be from before its election.
    waiting =
        Math.min(waiting, always(member, now, each -> each.leaderId().equals(raft.leaderId())));
    long began = member.raft().getLast().startNanos() - waiting;
    long timeout =
        Math.max(
            cluster.timing(member).leadershipLostNanos(),
            2 * cluster.knownTiming(member).surelyAtRiskNanos());
    long idle = member.metrics().getLast().startNanos() - noProgressSince(member.metrics(), last);
    boolean paused = facts.pauses().stream().anyMatch(pause -> pause.toNanos() - began > 0);
    // A member that synced meanwhile had received a message, which restarted its timer.
    long hanging = Math.min(waiting, idle);
    return hanging >= Math.max(timeout, MIN_NANOS) && !paused ? hanging : 0;
  }

  /**
   * Returns whether the next timeout would change the member's state or term. A pre-candidate
   * repeats its requests without any change. A member that has no log yet, or has not applied a
   * change of the membership, does not campaign (raft.go, hup).
   */
  private static boolean awaitsTimer(RaftReading raft) {
    return !raft.hasLeader()
        && !raft.state().equals("StatePreCandidate")
        && raft.commit() > 0
        && raft.applied() == raft.commit();
  }

  /**
   * Returns for how long, up to a follower's latest response, its leader has hung, has stepped down
   * or has been stopped.
   */
  private static long withoutHeartbeats(
      MemberWindow follower, MemberFacts facts, ClusterWindow cluster) {
    MemberWindow leader = facts.member();
    long now = cluster.nowNanos();
    long nanos;
    long until;
    if (Liveness.stopped(leader)
        && PeerReachability.of(leader, cluster) == PeerReachability.UNREACHED) {
      nanos = Lookback.failing(leader.raft(), now);
      until = now;
    } else {
      boolean leads = cluster.leads(leader);
      nanos = leads ? nanos(facts, cluster) : always(leader, now, raft -> !raft.leads());
      if (nanos == 0) {
        return 0;
      }
      until = (leads ? leader.metrics() : leader.raft()).getLast().startNanos();
    }
    return nanos - Math.max(0, until - follower.raft().getLast().startNanos());
  }

  /** Returns for how long all responses of a member, up to its latest, have met a condition. */
  private static long always(MemberWindow member, long now, Predicate<RaftReading> condition) {
    if (Lookback.fresh(member.raft(), now) == null) {
      return 0;
    }
    long latest = member.raft().getLast().startNanos();
    return member.raft().reversed().stream()
        .takeWhile(each -> {
          RaftReading raft = each.answer();
          return raft != null && condition.test(raft);
        })
        .mapToLong(each -> latest - each.endNanos())
        .reduce(0, Math::max);
  }

  /**
   * Returns the time when the metrics first showed the current numbers of completed fdatasync calls
   * and applied entries. The member has made no progress since then.
   */
  private static long noProgressSince(
      List<ReadResult<MetricsReading>> readings, MetricsReading last) {
    long since = readings.getLast().endNanos();
    for (ReadResult<MetricsReading> outcome : readings.reversed()) {
      MetricsReading reading = outcome.answer();
      if (reading == null || !noProgress(reading, last)) {
        break;
      }
      since = outcome.endNanos();
    }
    return since;
  }

  private static boolean noProgress(MetricsReading then, MetricsReading now) {
    Buckets before = then.histogram(EtcdMetric.WAL_FSYNC);
    Buckets after = now.histogram(EtcdMetric.WAL_FSYNC);
    return before != null
        && after != null
        && before.count() == after.count()
        && then.value(EtcdMetric.PROPOSALS_APPLIED) == now.value(EtcdMetric.PROPOSALS_APPLIED)
        && now.sameProcess(then);
  }

  /**
   * Returns how long committed entries have been waiting for the Raft loop to pass them on to be
   * applied. Returns 0 if the member was also slow to respond to the probe during that time.
   */
  private static long entriesWait(MemberWindow member, long now) {
    RaftReading last = member.live() ? Lookback.fresh(member.raft(), now) : null;
    if (last == null) {
      return 0;
    }
    long until = member.raft().getLast().startNanos();
    long since = until;
    List<ReadResult<RaftReading>> waiting = new ArrayList<>();
    for (ReadResult<RaftReading> outcome : member.raft().reversed()) {
      if (!waits(outcome.answer(), last.applied())) {
        break;
      }
      since = outcome.endNanos();
      waiting.add(outcome);
    }
    return until - since >= Thresholds.NEGLIGIBLE_FACTOR * Lookback.median(waiting)
        ? until - since
        : 0;
  }

  private static boolean waits(@Nullable RaftReading raft, long applied) {
    return raft != null && raft.applied() == applied && raft.commit() > applied;
  }

  /**
   * Returns how long a leader has had proposals that are not synced to its WAL. etcd counts a
   * proposal as pending once Raft has appended it to the log. A leader must sync every such
   * proposal.
   *
   * @param since the start of the period in which the metrics show no completed fdatasync
   */
  private static long proposalsWait(List<ReadResult<MetricsReading>> readings, long since) {
    double before = Double.NaN;
    for (ReadResult<MetricsReading> outcome : readings) {
      MetricsReading reading = outcome.answer();
      if (reading == null || outcome.endNanos() - since < 0) {
        continue;
      }
      if (reading.value(EtcdMetric.IS_LEADER) != 1) {
        return 0;
      }
      double pending = reading.value(EtcdMetric.PROPOSALS_PENDING);
      if (pending > before) {
        return readings.getLast().startNanos() - outcome.endNanos();
      }
      before = pending;
    }
    return 0;
  }
}
