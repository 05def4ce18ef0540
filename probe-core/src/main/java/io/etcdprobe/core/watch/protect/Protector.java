package io.etcdprobe.core.watch.protect;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.Protection.Mode;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.ProtectionEvent.Kind;
import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import io.etcdprobe.core.watch.protect.Situation.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to move the leadership to another member. It applies {@link ProtectionPolicy} to
 * each new {@link Situation} (the cluster's current state) and records the decisions as events.
 * After a move, it checks whether writes became faster.
 *
 * <p>The caller sends the MoveLeader requests. This class is not thread-safe.
 */
public final class Protector {

  /**
   * How long to wait after a leadership move before checking whether it helped. The check uses the
   * probe's test writes of the last 5s.
   */
  private static final Duration REVIEW_AFTER = Duration.ofSeconds(10);

  /**
   * A leadership move always counts as a success if the write latency after the move is at most
   * this value. The value is half of etcd's default heartbeat interval.
   */
  private static final long FAST_NANOS = 50_000_000;

  /**
   * Moving the leadership away from a slow leader counts as a success if the write latency falls to
   * this fraction of its earlier value.
   */
  private static final double IMPROVED = 0.75;

  private static final int KEPT_EVENTS = 5;

  /**
   * A member that should not lead. {@code beforeNanos} is the median write latency while this
   * member was the leader, or null if it was not measured.
   */
  private record Case(Reason reason, Member member, @Nullable Long beforeNanos) {}

  /** A pending check of whether writes improved after a member lost the leadership. */
  private record Review(Case of, String successor, Instant since, boolean requested) {}

  /**
   * A decision about the leadership that was already reported. It is not reported again until the
   * problem ends or the term changes.
   */
  private record Reported(String member, Reason reason) {}

  private final Mode mode;
  private final Set<Reported> reported = new HashSet<>();
  private final Map<String, Long> counts = new HashMap<>();
  private final List<ProtectionEvent> events = new ArrayList<>();
  private ProtectionState state;
  private List<Member> members = List.of();
  private @Nullable Instant leaderSeen;

  /** The current leader's problem, or null if it has none. */
  private @Nullable Case open;

  /** The leadership move whose request is still in progress; null if there is none. */
  private @Nullable Decision moving;

  /**
   * The problem for which a leadership move was requested. Cleared when the leader changes or the
   * request fails.
   */
  private @Nullable Case requested;

  private @Nullable Review review;

  /**
   * Creates a protector.
   *
   * @param mode on or dry-run
   * @param state the state of the previous run, or {@link ProtectionState#EMPTY}
   */
  public Protector(Mode mode, ProtectionState state) {
    this.mode = mode;
    this.state = state;
  }

  /**
   * Processes the cluster's latest state and returns the leadership move to request, if any. The
   * caller must report the result of the request to {@link #finished}. A dry run never returns a
   * move.
   *
   * @param local the ID of the local member, or an empty string while the ID is unknown. This
   *     process may move the leadership only if the local member is the leader. If the value is
   *     null, it may move the leadership away from any member
   */
  public Optional<Decision> update(Situation situation, @Nullable String local) {
    Instant now = situation.now();
    long termBefore = state.term();
    state = state.after(situation, leaderSeen == null ? null : Duration.between(leaderSeen, now));
    members = situation.members();
    leaderSeen = situation.leader() == null ? leaderSeen : now;
    if (state.term() != termBefore) {
      leaderChanged(situation);
    }
    reviewMove(situation);
    reported.removeIf(entry -> !troubled(entry.member, situation));
    // After a successful MoveLeader request, the polled data still shows the old leader for a
    // moment.
    if (moving != null || requested != null) {
      return Optional.empty();
    }
    situation.member(situation.leader()).ifPresent(leader -> open = caseOf(leader, situation));
    for (Decision decision : ProtectionPolicy.decide(situation, state, local)) {
      take(decision, situation);
    }
    return Optional.ofNullable(moving);
  }

  private boolean troubled(String id, Situation situation) {
    return state.recovering().containsKey(id)
        || situation.member(id).filter(member -> member.problem() != null).isPresent();
  }

  private @Nullable Case caseOf(Member leader, Situation situation) {
    Situation.Problem problem = leader.problem();
    Reason reason =
        state.reelected(leader.id()) ? Reason.REELECTED : problem == null ? null : problem.reason();
    return reason == null
        ? null
        : new Case(reason, leader, situation.writeNanosExcept(leader.id()));
  }

  /**
   * Schedules a check of whether a leadership move made writes faster. Every sidecar runs this
   * check, not only the one that requested the move. If the move did not help, the sidecar on the
   * new leader then also stops moving the leadership.
   */
  private void leaderChanged(Situation situation) {
    reported.removeIf(entry -> entry.reason != Reason.FOLLOWER);
    // If someone else moved the leadership, check the result only if the previous leader was
    // unhealthy. A move away from a healthy leader is not expected to make writes faster.
    boolean sick = open != null && state.recovering().containsKey(open.member.id());
    Case left = requested != null ? requested : sick ? open : null;
    Member successor = situation.member(situation.leader()).orElse(null);
    if (left != null && successor != null && !successor.id().equals(left.member.id())) {
      review = new Review(left, successor.name(), situation.now(), requested != null);
      reported.add(new Reported(left.member.id(), Reason.FOLLOWER));
    }
    open = null;
    requested = null;
  }

  private void take(Decision decision, Situation situation) {
    Member member = decision.member();
    Member target = decision.target();
    Case current = new Case(decision.reason(), member, situation.writeNanosExcept(member.id()));
    String subject = member.name() + " " + decision.problem();
    Instant now = situation.now();
    String choice =
        target == null || decision.why().isEmpty()
            ? ""
            : " %s is preferred, because %s.".formatted(target.name(), decision.why());
    if (target != null && mode == Mode.ON) {
      moving = decision;
      requested = current;
      String text = "Moving the leadership to %s, because %s.".formatted(target.name(), subject);
      add(now, Kind.MOVING, current, target.name(), text + choice + writes(current), null);
    } else if (reported.add(new Reported(member.id(), decision.reason()))) {
      String text =
          target == null
              ? "%s. Not moving the leadership, because %s.".formatted(subject, decision.why())
              : "Would move the leadership to %s, because %s.%s"
                  .formatted(target.name(), subject, choice + writes(current));
      Kind kind = target == null ? Kind.NOT_MOVING : Kind.WOULD_MOVE;
      add(now, kind, current, target == null ? null : target.name(), text, null);
    }
  }

  private static String writes(Case current) {
    return current.beforeNanos == null
        ? ""
        : " Writes through the other members take " + ValueText.nanos(current.beforeNanos) + ".";
  }

  /**
   * Records the result of the move that {@link #update} returned.
   *
   * @param error why the request failed, as a phrase; null if it succeeded
   * @throws IllegalStateException if no request is in progress
   */
  public void finished(Instant now, @Nullable String error) {
    Decision move = moving;
    if (move == null) {
      throw new IllegalStateException("no move is in progress");
    }
    moving = null;
    String from = move.member().name();
    String to = Objects.requireNonNull(move.target()).name();
    Case made = requested != null ? requested : review != null ? review.of : null;
    Case current = new Case(move.reason(), move.member(), made == null ? null : made.beforeNanos);
    if (error == null) {
      add(
          now,
          Kind.MOVED,
          current,
          to,
          "Moved the leadership from %s to %s.".formatted(from, to),
          null);
      return;
    }
    // If the request failed because an election had already changed the leader, it did no harm. So
    // leadership moves are not paused in that case.
    String next = requested == null ? " The leader changed anyway." : suspend(now);
    requested = null;
    review = null;
    String text = "Could not move the leadership from %s to %s: %s.".formatted(from, to, error);
    add(now, Kind.FAILED, current, to, text + next, null);
    reported.add(new Reported(move.member().id(), Reason.SUSPENDED));
  }

  private void reviewMove(Situation situation) {
    Review due = review;
    Instant now = situation.now();
    if (due == null || due.since.plus(REVIEW_AFTER).isAfter(now)) {
      return;
    }
    review = null;
    Long before = due.of.beforeNanos;
    Long after = situation.writeNanosExcept(due.of.member.id());
    // Check the result only after a requested leadership move, not after an election. The check
    // also needs the latency of test writes from before the move, to compare with.
    if (mode != Mode.ON || !(due.requested || situation.planned()) || before == null) {
      return;
    }
    String text =
        "After the move from %s to %s, %s (%s before)."
            .formatted(
                due.of.member.name(),
                due.successor,
                after == null ? "no test write succeeds" : "writes take " + ValueText.nanos(after),
                ValueText.nanos(before));
    if (after != null && after <= Math.max(FAST_NANOS, acceptable(due.of, before))) {
      add(now, Kind.HELPED, due.of, due.successor, text, after);
    } else {
      text += " The move did not help." + suspend(now);
      add(now, Kind.DID_NOT_HELP, due.of, due.successor, text, after);
    }
  }

  /**
   * Returns the highest acceptable write latency after a leadership move, in nanoseconds. If the
   * previous leader was always slow, the move must reduce the latency. If it only stalled, the move
   * prevents the next stall but cannot make writes faster. In that case, the latency may be up to
   * twice as high as before.
   */
  private static double acceptable(Case reviewed, long beforeNanos) {
    Situation.Problem problem = reviewed.member.problem();
    boolean slow = problem != null && problem.symptom() != Situation.Symptom.STALL;
    return beforeNanos * (slow ? IMPROVED : 2);
  }

  private String suspend(Instant now) {
    state = state.suspended(now);
    return " Protection is suspended for " + ProtectionPolicy.RECOVERY.toMinutes() + "m.";
  }

  private void add(
      Instant now,
      Kind kind,
      Case about,
      @Nullable String target,
      String text,
      @Nullable Long afterNanos) {
    counts.merge(kind.key(), 1L, Long::sum);
    long sequence = events.isEmpty() ? 1 : events.getLast().sequence() + 1;
    events.add(
        new ProtectionEvent(
            now,
            sequence,
            kind,
            about.reason,
            about.member.name(),
            target,
            text,
            about.beforeNanos,
            afterNanos));
    if (events.size() > KEPT_EVENTS) {
      events.removeFirst();
    }
  }

  /**
   * Returns whether all members must be polled every second. This is needed in three cases: the
   * leader has a problem, a leadership move is in progress, or the result of a move has not been
   * checked yet.
   */
  public boolean needsFastPolling() {
    return open != null || review != null || moving != null;
  }

  /** Returns the state to save across restarts. */
  public ProtectionState state() {
    return state;
  }

  /** Returns the current state of leadership protection, in the form that reports show. */
  public Protection report() {
    return new Protection(
        mode,
        state.budgetLeft(),
        state.suspendedUntil(),
        members.stream()
            .filter(member -> state.recovering().containsKey(member.id()))
            .map(Member::name)
            .sorted()
            .toList(),
        counts,
        events);
  }
}
