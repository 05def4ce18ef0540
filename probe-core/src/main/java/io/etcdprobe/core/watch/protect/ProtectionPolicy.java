package io.etcdprobe.core.watch.protect;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.NextLeader;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.protect.Situation.Delays;
import io.etcdprobe.core.watch.protect.Situation.Member;
import io.etcdprobe.core.watch.protect.Situation.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether to move the leadership. The decision depends only on a {@link Situation} and a
 * {@link ProtectionState}, and has no side effects.
 *
 * <p>Like TiKV's evict-slow-store scheduler, the policy acts only if a single member is slow. It
 * then keeps the leadership away from that member for 10 minutes (the recovery period). See {@code
 * docs/guides/protect-the-leadership.md}.
 */
public final class ProtectionPolicy {

  /**
   * The minimum time between two leadership moves. The diagnosis rules still report a stall for 20s
   * after it has ended, so this time must be longer than 20s.
   */
  static final Duration MIN_INTERVAL = Duration.ofSeconds(30);

  /**
   * The leadership is not moved if the leader has already changed this many times, for any reason,
   * within {@link #BUDGET_PERIOD}.
   */
  static final int BUDGET = 12;

  static final Duration BUDGET_PERIOD = Duration.ofHours(1);

  /**
   * How long a member should not be the leader after its last disk or CPU problem. All leadership
   * moves also pause for this time after a move that failed or did not help.
   */
  static final Duration RECOVERY = Duration.ofMinutes(10);

  /**
   * How long a member must be the leader before the leadership may be moved away from it. The wait
   * ensures that the measurements were taken while this member was the leader.
   */
  static final Duration SETTLED = Duration.ofSeconds(1);

  private final Situation situation;
  private final ProtectionState state;
  private final Member leader;

  /**
   * The leader's confirmed disk or CPU problem. It is null if the leader was unhealthy recently but
   * has no confirmed problem now. Such a member still should not lead.
   */
  private final @Nullable Problem problem;

  private ProtectionPolicy(Situation situation, ProtectionState state, Member leader) {
    this.situation = situation;
    this.state = state;
    this.leader = leader;
    this.problem = confirmed(leader);
  }

  /**
   * Returns a decision for each member that should not lead. At most one decision moves the
   * leadership.
   *
   * @param state the state, already updated with {@code situation}
   * @param local the ID of the local member, or an empty string while the ID is unknown. This
   *     process may move the leadership only if the local member is the leader. If the value is
   *     null, it may move the leadership away from any member
   */
  static List<Decision> decide(Situation situation, ProtectionState state, @Nullable String local) {
    List<Decision> decisions = new ArrayList<>();
    for (Member member : situation.members()) {
      Problem problem = confirmed(member);
      if (member.id().equals(situation.leader())) {
        if ((problem != null || state.reelected(member.id())) && settled(situation, state)) {
          new ProtectionPolicy(situation, state, member).decide(local).ifPresent(decisions::add);
        }
      } else if (problem != null && situation.leader() != null) {
        String obstacle = "it is not the leader, so a move cannot help";
        decisions.add(new Decision(Reason.FOLLOWER, member, null, text(problem), obstacle));
      }
    }
    return decisions;
  }

  private static boolean settled(Situation situation, ProtectionState state) {
    return state.changes().isEmpty()
        || !state.changes().getLast().plus(SETTLED).isAfter(situation.now());
  }

  /**
   * Decides whether to move the leadership away from the leader. Returns empty if a move is needed,
   * but the probe has not yet checked whether {@code can-stop --hold} blocks it.
   */
  private Optional<Decision> decide(@Nullable String local) {
    if (situation.voters() == 0) {
      return stay(
          Reason.INCOMPLETE, "the member list is unknown (some releases show it only to root)");
    }
    if (situation.voters() < 3) {
      return stay(
          Reason.SMALL_CLUSTER,
          (situation.voters() == 1 ? "it is the only voter" : "two voters both confirm every write")
              + (situation.members().stream().anyMatch(Member::learner)
                  ? ", and a learner cannot lead"
                  : ""));
    }
    if (local != null && !local.equals(leader.id())) {
      return stay(Reason.OTHER_SIDECAR, "only the sidecar on the leader's node acts");
    }
    if (situation.probeLate()) {
      return stay(Reason.PROBE_LATE, "etcd-probe itself was late, so its readings are unreliable");
    }
    if (leader.problem() != null && leader.problem().hanging()) {
      return stay(Reason.LEADER_HANGS, "a hung leader cannot transfer the leadership");
    }
    return limit().or(this::move);
  }

  private Optional<Decision> limit() {
    Instant until = state.suspendedUntil();
    if (until != null) {
      return stay(Reason.SUSPENDED, "protection is suspended until " + ValueText.time(until));
    }
    if (state.budgetLeft() <= 0) {
      return stay(Reason.BUDGET, "the leader has changed " + BUDGET + " times in the last hour");
    }
    // Normally the minimum interval counts from the last leader change. But if that change elected
    // a recently unhealthy member, count from the change before it. The leadership can then be
    // moved away again sooner.
    int index = state.changes().size() - (state.reelected(leader.id()) ? 2 : 1);
    if (index >= 0 && state.changes().get(index).plus(MIN_INTERVAL).isAfter(situation.now())) {
      return stay(
          Reason.TOO_SOON, "the leader changed less than " + MIN_INTERVAL.toSeconds() + "s ago");
    }
    return Optional.empty();
  }

  private Optional<Decision> move() {
    List<Member> others = situation.votersExcept(leader);
    List<Member> healthy = others.stream().filter(other -> objection(other) == null).toList();
    if (healthy.size() < situation.quorum()) {
      return withoutHealthyQuorum(others);
    }
    List<Member> candidates =
        healthy.stream().filter(other -> !state.recovering().containsKey(other.id())).toList();
    if (candidates.isEmpty()) {
      return stay(Reason.NO_TARGET, "the other voters are in their recovery periods");
    }
    List<Member> eligible =
        candidates.stream()
            .filter(other -> reachesQuorum(other, healthy))
            .sorted(Comparator.comparingLong(other -> delays(other).meanFsyncNanos()))
            .toList();
    if (eligible.isEmpty()) {
      return healthy.stream().anyMatch(other -> !other.unheard().isEmpty())
          ? stay(Reason.NO_TARGET, "the healthy members cannot reach each other")
          : stay(Reason.INCOMPLETE, "the links between the healthy members are not verified");
    }
    ClusterAvailability cluster = situation.availability();
    NextLeader next =
        NextLeader.choose(
                cluster,
                eligible.stream()
                    .flatMap(
                        other -> cluster.voters().stream().filter(it -> other.id().equals(it.id())))
                    .toList(),
                situation.ranking())
            .orElse(null);
    if (next == null) {
      return stay(Reason.NO_TARGET, "the other voters had recent delays or a broken link");
    }
    return switch (situation.hold()) {
      case PENDING -> Optional.empty();
      case ACTIVE -> stay(Reason.HOLD, "a hold of can-stop is active");
      case UNREADABLE -> stay(Reason.INCOMPLETE, "the key etcd-probe/hold could not be read");
      case NONE ->
          Optional.of(
              new Decision(
                  problem == null || state.reelected(leader.id())
                      ? Reason.REELECTED
                      : problem.reason(),
                  leader,
                  situation.member(next.member().id()).orElseThrow(),
                  text(),
                  next.reason()));
    };
  }

  /**
   * Returns the decision not to move the leadership because too few members are healthy. Without a
   * quorum of healthy members, writes would still wait for an unhealthy member.
   */
  private Optional<Decision> withoutHealthyQuorum(List<Member> others) {
    long ruledOut = others.stream().filter(this::ruledOut).count();
    String objections =
        others.stream()
            .filter(other -> objection(other) != null)
            .map(other -> other.name() + " " + objection(other))
            .collect(Collectors.joining(", "));
    return stay(
        situation.voters() - 1 - ruledOut < situation.quorum()
            ? Reason.NO_TARGET
            : Reason.INCOMPLETE,
        "no healthy quorum is proven without it: "
            + (objections.isEmpty() ? "not all voters are watched" : objections));
  }

  private boolean ruledOut(Member other) {
    return objection(other) != null && (other.obstacle() != null || other.delays() != null);
  }

  /** Returns the reason why a voter does not count as healthy, or null if it is healthy. */
  private @Nullable String objection(Member other) {
    if (other.obstacle() != null) {
      return other.obstacle();
    } else if (other.delays() == null) {
      return "has no recent disk metrics";
    } else if (other.problem() != null || (problem != null && !clearlyBetter(other, problem))) {
      return "is not clearly faster";
    }
    return null;
  }

  /**
   * Returns whether the proposed new leader can certainly reach a quorum of healthy members. The
   * probe knows how many peers that member is connected to, but not which ones. So this method
   * assumes the worst case: as many of these peers as possible are unhealthy or not watched.
   */
  private boolean reachesQuorum(Member target, List<Member> healthy) {
    long useless =
        situation.members().stream()
            .filter(other -> !healthy.contains(other) && !target.unheard().contains(other.id()))
            .count();
    int unwatched = situation.voters() - 1 - situation.votersExcept(leader).size();
    return target.heard() != null
        && !target.unheard().contains(leader.id())
        && 1L + target.heard() - useless - unwatched >= situation.quorum();
  }

  /**
   * Returns whether only this member is unhealthy. The member must have a confirmed problem, and a
   * quorum of the other members must be clearly healthier.
   */
  static boolean unhealthyAlone(Member member, Situation situation) {
    Problem problem = confirmed(member);
    return problem != null
        && !situation.probeLate()
        && situation.voters() > 0
        && situation.votersExcept(member).stream()
                .filter(other -> other.obstacle() == null && clearlyBetter(other, problem))
                .count()
            >= situation.quorum();
  }

  private static boolean clearlyBetter(Member other, Problem problem) {
    Delays delays = other.delays();
    return delays != null
        && delays.of(problem.symptom()) * Thresholds.OUTLIER_FACTOR <= problem.nanos();
  }

  private static Delays delays(Member healthy) {
    return Objects.requireNonNull(healthy.delays());
  }

  private static @Nullable Problem confirmed(Member member) {
    Problem problem = member.problem();
    return problem != null && problem.confirmed() ? problem : null;
  }

  private Optional<Decision> stay(Reason reason, String obstacle) {
    return Optional.of(new Decision(reason, leader, null, text(), obstacle));
  }

  private String text() {
    return problem == null || state.reelected(leader.id())
        ? "got the leadership during its recovery period"
        : text(problem);
  }

  private static String text(Problem problem) {
    String time = ValueText.nanos(problem.nanos());
    return switch (problem.symptom()) {
      case SLOW_FSYNC -> "has a slow disk (fsync takes " + time + ")";
      case LATENESS ->
          (problem.reason() == Reason.CPU ? "is short of CPU" : "responds slowly")
              + " (responses are "
              + time
              + " late)";
      case STALL ->
          (problem.reason() == Reason.DISK ? "had a disk stall of " : "did not respond for ")
              + time;
    };
  }
}
