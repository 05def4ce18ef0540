package io.etcdprobe.core.watch.protect;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Defragmentation;
import io.etcdprobe.core.watch.fact.Divergence;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LinkHeartbeats;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.fact.Pause;
import io.etcdprobe.core.watch.fact.WalHang;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.protect.Situation.Delays;
import io.etcdprobe.core.watch.protect.Situation.Member;
import io.etcdprobe.core.watch.protect.Situation.Problem;
import io.etcdprobe.core.watch.protect.Situation.Symptom;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Situation} from the results of the rules. It is the input for deciding whether to
 * move the leadership.
 */
public final class SituationReader {

  private static final Set<Cause> PROBLEMS =
      EnumSet.of(Cause.DISK_SLOW, Cause.DISK_STALL, Cause.CPU_STARVED, Cause.UNRESPONSIVE);

  private final Facts facts;
  private final ClusterWindow cluster;
  private final List<Finding> findings;
  private final long now;

  private SituationReader(Evaluation evaluation) {
    facts = evaluation.facts();
    cluster = facts.window();
    findings =
        evaluation.findings().stream().filter(found -> found.severity() != Severity.INFO).toList();
    now = cluster.nowNanos();
  }

  /**
   * Builds the input for leadership decisions from one evaluation of the rules.
   *
   * @param time the time of the evaluation, from a clock that does not jump
   */
  public static Situation read(
      Evaluation evaluation,
      Instant time,
      Situation.Hold hold,
      ClusterAvailability availability,
      StallRanking ranking) {
    return new SituationReader(evaluation).situation(time, hold, availability, ranking);
  }

  private Situation situation(
      Instant time, Situation.Hold hold, ClusterAvailability availability, StallRanking ranking) {
    List<Member> members =
        facts.members().stream()
            .filter(member -> !member.member().id().isEmpty())
            .map(this::member)
            .toList();
    RaftReading raft = leaderReading(members);
    // The probe counts as late if its own process was delayed by lateNanos or more. explains()
    // halves its last argument, so the call below passes 2 * lateNanos.
    long lateNanos = cluster.otherwise().timing().lateHeartbeatNanos();
    List<Long> changes = cluster.leaderChangesNanos();
    return new Situation(
        time,
        // Without the term, leader changes cannot be counted, so the leader is treated as unknown.
        raft == null || raft.term() == 0 ? null : raft.leaderId(),
        raft == null ? 0 : raft.term(),
        cluster.membership().known() ? cluster.voters() : 0,
        members,
        facts.probe().explains(now - Thresholds.FRESH_NANOS, now, 2 * lateNanos),
        !changes.isEmpty() && cluster.leaderMovesNanos().contains(changes.getLast()),
        hold,
        availability,
        ranking);
  }

  /**
   * Returns the Raft state that the leader reported. If the leader hangs, returns the state that a
   * follower reported. Returns null if neither is available.
   */
  private @Nullable RaftReading leaderReading(List<Member> members) {
    MemberWindow leader = cluster.leader().orElse(null);
    if (leader != null) {
      return Lookback.last(leader.raft());
    }
    String id = cluster.leaderId();
    boolean hangs =
        members.stream()
            .anyMatch(it -> it.id().equals(id) && it.problem() != null && it.problem().hanging());
    return cluster.members().stream()
        .map(member -> Lookback.fresh(member.raft(), now))
        .filter(raft -> hangs && raft != null && raft.leaderId().equals(id))
        .findFirst()
        .orElse(null);
  }

  private Member member(MemberFacts state) {
    MemberWindow member = state.member();
    Set<String> unheard =
        cluster.members().stream()
            .filter(peer -> !peer.is(member))
            .map(MemberWindow::id)
            .filter(
                id -> LinkHeartbeats.disconnected(member, id) || LinkHeartbeats.silent(state, id))
            .collect(Collectors.toSet());
    int peers = cluster.voters() + cluster.membership().learners() - 1;
    LinkHeartbeats links = LinkHeartbeats.of(member, peers - unheard.size());
    Delays delays = delays(state);
    return new Member(
        member.id(),
        member.name(),
        member.learner(),
        problem(state),
        delays,
        obstacle(state, delays),
        links == null ? null : links.atLeast(),
        unheard,
        writes(member));
  }

  private Stream<Finding> findingsOf(MemberWindow member) {
    return findings.stream().filter(found -> found.member().equals(member.name()));
  }

  /**
   * Returns a member's disk or CPU problem, or null if it has none.
   *
   * <p>This method uses the measurements to check how long the problem has lasted and whether it
   * continues. The member's finding cannot show this. A finding opens early, while its severity is
   * still INFO, and it stays open after its cause is gone.
   */
  private @Nullable Problem problem(MemberFacts state) {
    MemberWindow member = state.member();
    List<Finding> own =
        findingsOf(member).filter(found -> PROBLEMS.contains(found.cause())).toList();
    if (own.isEmpty()) {
      return null;
    }
    Set<Cause> causes = own.stream().map(Finding::cause).collect(Collectors.toSet());
    boolean disk = causes.contains(Cause.DISK_SLOW) || causes.contains(Cause.DISK_STALL);
    boolean late = causes.contains(Cause.CPU_STARVED) || causes.contains(Cause.UNRESPONSIVE);
    Reason whyLate = causes.contains(Cause.CPU_STARVED) ? Reason.CPU : Reason.UNRESPONSIVE;
    long hang =
        Math.max(WalHang.nanos(state, cluster), Lookback.timingOutNanos(member.raft(), now));
    boolean started = !state.starting();
    Buckets latest = disk ? fsyncs(member, Thresholds.SETTLING_NANOS) : null;
    // An fdatasync also takes longer when etcd has to wait for a CPU. So blame the disk only if the
    // fdatasync takes much longer than the CPU wait.
    if (latest != null
        && nanos(latest.mean())
            >= Thresholds.OUTLIER_FACTOR * (late ? state.lateness().medianNanos() : 0)
        && isSlow(latest)
        && latest.surelyOver(WalSyncs.SLOW_SECONDS) > 1) {
      boolean lasted = earlierSteps(member).anyMatch(step -> isSlow(step.events()));
      return new Problem(
          Reason.DISK, Symptom.SLOW_FSYNC, nanos(latest.mean()), started && lasted, hang > 0);
    }
    if (late && state.lateness().always()) {
      boolean lasted = own.stream().anyMatch(found -> old(cluster.nanosAt(found.since())));
      return new Problem(
          whyLate, Symptom.LATENESS, state.lateness().medianNanos(), started && lasted, hang > 0);
    }
    return new Problem(
        disk ? Reason.DISK : whyLate,
        Symptom.STALL,
        Math.max(hang, longestStall(state)),
        started && (hang >= Thresholds.SUSTAINED_NANOS || stalledEarlier(state)),
        hang > 0);
  }

  private static boolean isSlow(Buckets fsyncs) {
    return fsyncs.mean() >= Thresholds.SLOW_FSYNC_MEAN_SECONDS;
  }

  /**
   * Returns whether the member had a dangerous stall that ended at least 5s ago. A stall is
   * dangerous if it is long enough to trigger an election. Waiting 5s leaves time to see whether
   * the other members stalled too.
   */
  private boolean stalledEarlier(MemberFacts state) {
    MemberWindow member = state.member();
    long risky = cluster.timing(member).leadershipAtRiskNanos();
    return state.recentPauses(now).stream()
            .anyMatch(pause -> old(pause.toNanos()) && pause.aboutNanos() >= risky)
        || earlierSteps(member)
            .filter(step -> step.events().slowestAtMost() >= risky / 1e9)
            .anyMatch(
                step -> nanos(Lookback.slowest(member, EtcdMetric.WAL_FSYNC, now, step)) >= risky);
  }

  private Stream<Lookback.Step> earlierSteps(MemberWindow member) {
    return Lookback.slowSteps(
            member, EtcdMetric.WAL_FSYNC, now, Thresholds.EVENT_WINDOW_NANOS, WalSyncs.SLOW_SECONDS)
        .stream()
        .filter(step -> old(step.toNanos()));
  }

  private boolean old(long nanos) {
    return now - nanos >= Thresholds.SUSTAINED_NANOS;
  }

  private @Nullable Delays delays(MemberFacts state) {
    Buckets recent = fsyncs(state.member(), Thresholds.WINDOW_NANOS);
    Buckets longer = fsyncs(state.member(), Thresholds.EVENT_WINDOW_NANOS);
    if (recent == null || longer == null || recent.count() == 0) {
      return null;
    }
    return new Delays(
        nanos(recent.mean()),
        Math.max(longestStall(state), nanos(longer.slowestOver())),
        state.lateness().medianNanos());
  }

  private long longestStall(MemberFacts state) {
    return state.recentPauses(now).stream()
        .mapToLong(Pause::aboutNanos)
        .reduce(nanos(state.longestFsyncSeconds()), Math::max);
  }

  /**
   * Returns a histogram of the member's fdatasyncs during roughly the last {@code ageNanos}. The
   * period starts at the newest metrics that are at least {@code ageNanos} old. Returns null if
   * there are no metrics for the start or the end of the period.
   *
   * <p>The period can be longer than requested, because a sidecar rarely polls other members while
   * the cluster is healthy. Shortly after the probe or the member has started, the period can be as
   * short as 5s.
   */
  private @Nullable Buckets fsyncs(MemberWindow member, long ageNanos) {
    MetricsReading last = Lookback.fresh(member.metrics(), now);
    if (last == null) {
      return null;
    }
    MetricsReading first = null;
    for (ReadResult<MetricsReading> result : member.metrics().reversed()) {
      MetricsReading reading = result.answer();
      long age = now - result.endNanos();
      if (reading != null
          && reading.sameProcess(last)
          && age >= Math.min(ageNanos, Thresholds.SUSTAINED_NANOS)) {
        first = reading;
        if (age >= ageNanos) {
          break;
        }
      }
    }
    return first == null ? null : last.histogramGrowth(EtcdMetric.WAL_FSYNC, first);
  }

  private @Nullable String obstacle(MemberFacts state, @Nullable Delays delays) {
    MemberWindow member = state.member();
    Finding finding =
        findingsOf(member).filter(found -> found.cause().bearsOnLeading()).findFirst().orElse(null);
    RaftReading raft = Lookback.fresh(member.raft(), now);
    if (finding != null) {
      return "has a finding (" + finding.cause().text() + ")";
    } else if (raft == null) {
      return "is not responding";
    } else if (state.starting()) {
      return "has just started";
    } else if (state.defragmentations().stream().anyMatch(Defragmentation::underWay)) {
      return "is defragmenting";
    } else if (state.loadingSnapshot() || !raft.hasLeader() || raft.applied() < committed(member)) {
      return "is not caught up";
    } else if (!Divergence.of(member, cluster).isEmpty()) {
      return "has different data than another member";
    } else if (state.unsafe()) {
      return "does not sync its WAL";
    } else if (delays != null && isSlow(delays, member)) {
      return "is slow too";
    }
    return null;
  }

  /**
   * Returns whether a member is too slow to count as healthy. A stall of half the election timeout
   * is already too long, because a follower cannot respond to the leader while it waits for an
   * fdatasync.
   */
  private boolean isSlow(Delays delays, MemberWindow member) {
    return delays.meanFsyncNanos() > nanos(WalSyncs.SLOW_SECONDS)
        || delays.longestStallNanos() >= cluster.timing(member).election().toNanos() / 2;
  }

  /**
   * Returns the cluster's commit index at an earlier time. That time is a few seconds before the
   * probe last read this member's Raft state.
   */
  private long committed(MemberWindow member) {
    long before = member.raft().getLast().startNanos() - Thresholds.SETTLING_NANOS;
    long index = 0;
    for (MemberWindow other : cluster.members()) {
      for (ReadResult<RaftReading> result : other.raft().reversed()) {
        RaftReading raft = result.answer();
        if (raft != null && result.endNanos() - before <= 0) {
          index = Math.max(index, raft.commit());
          break;
        }
      }
    }
    return index;
  }

  /**
   * Returns the latencies of the recent test writes. A write that timed out counts with the time
   * that it waited.
   */
  private List<Long> writes(MemberWindow member) {
    return Lookback.within(member.canary().puts(), now, Thresholds.FRESH_NANOS).stream()
        .filter(put -> put.error() == null || put.error().kind() == ReadError.Kind.TIMEOUT)
        .map(ReadResult::nanos)
        .toList();
  }

  private static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }
}
