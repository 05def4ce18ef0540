package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.FigureText;
import io.etcdprobe.core.watch.window.LaggingMembers;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Pauses;
import io.etcdprobe.core.watch.window.PeerPath;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A process without processor time: it is stopped or throttled, or others use its processor.
 *
 * <p>{@code /debug/vars} needs neither the disk nor the quorum. A member has no processor if it
 * answers that late, while others answer at once and the prober itself was on time. Its disk
 * latencies are then not reliable, as they include its waiting.
 */
final class ProcessorTimeRule implements MemberRule {

  private static final long WINDOW_NANOS = 10 * Lookback.SECOND;

  /**
   * A process waits for a processor if its median answer is this late. An answer from far away is
   * late only if it takes twice as long as the quickest: over a long path, times vary by as much.
   */
  private static final long LATE_NANOS = 20_000_000;

  private static final long LATE_WINDOW_NANOS = 6 * Lookback.SECOND;

  /** The window for members that are polled too seldom for the shorter one. */
  private static final long LONGER_WINDOW_NANOS = 12 * Lookback.SECOND;

  static final int ENOUGH = 8;

  /** Members known at the start of the watch are first polled within less time. */
  private static final long JOINED_NANOS = 5 * Lookback.SECOND;

  /** After two answers this late in a few seconds, the disk's figures are doubtful. */
  static final long VERY_LATE_NANOS = 50_000_000;

  /** An answer this late may explain an apparently slow disk at that time. */
  private static final long LATE_ENOUGH_NANOS = 25_000_000;

  private static final long AROUND_NANOS = 3 * Lookback.SECOND;
  private static final long DOUBT_WINDOW_NANOS = 8 * Lookback.SECOND;
  private static final int ENOUGH_VERY_LATE = 2;

  /** This many are no coincidence: other processes take its processor. */
  private static final int MANY_VERY_LATE = 4;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, ClusterWindow cluster) {
    if (starting(member, cluster) || !member.live() || PathRule.cutPending(member, cluster)) {
      return null;
    }
    if (answersNothing(member, cluster)) {
      return hangs(member, cluster);
    }
    if (lateAlways(member, cluster)) {
      return starved(member, median(latelyLate(member, cluster)));
    }
    return lateAtTimes(member, cluster) ? doubted(member, cluster) : null;
  }

  /**
   * Whether it was down and has not answered since, or not for long, or joined a moment ago. A
   * member that reads its log answers late. One that waits for a quorum, or a new one that is not
   * published yet, does not answer at all: its port is open before it serves.
   */
  static boolean starting(MemberWindow member, ClusterWindow cluster) {
    if ((!member.everAnswered() && joined(member, cluster))
        || PeerPath.endedLately(member, cluster)
        || waitsForASnapshot(member, cluster)
        || LaggingMembers.writes(member, cluster)) {
      return true;
    }
    return Lookback.startedWithin(member.raft(), cluster.nowNanos(), WINDOW_NANOS);
  }

  /**
   * Whether a snapshot is sent to a member that does not answer, or was a moment ago. A new member
   * does not answer until it has loaded its data. A member that replaces another has the endpoint
   * of that one, and an id that is not known yet.
   */
  private static boolean waitsForASnapshot(MemberWindow member, ClusterWindow cluster) {
    if (Lookback.fresh(member.raft(), cluster.nowNanos()) != null) {
      return false;
    }
    Set<String> answering = new HashSet<>();
    for (MemberWindow other : cluster.members()) {
      if (Lookback.fresh(other.raft(), cluster.nowNanos()) != null) {
        answering.add(other.id());
      }
    }
    return cluster.members().stream()
        .flatMap(other -> other.metrics().stream())
        .filter(result -> cluster.nowNanos() - result.endNanos() <= WINDOW_NANOS)
        .map(ReadResult::answer)
        .filter(Objects::nonNull)
        .flatMap(metrics -> metrics.byLabel(EtcdMetric.SNAPSHOT_SENDING).entrySet().stream())
        .anyMatch(to -> to.getValue() > 0 && !answering.contains(to.getKey()));
  }

  /** Whether it was first polled within the window, and well after another member. */
  private static boolean joined(MemberWindow member, ClusterWindow cluster) {
    if (member.raft().isEmpty()) {
      return false;
    }
    long first = member.raft().getFirst().startNanos();
    return cluster.nowNanos() - first <= WINDOW_NANOS
        && cluster.members().stream()
            .filter(other -> !other.raft().isEmpty())
            .anyMatch(other -> first - other.raft().getFirst().startNanos() >= JOINED_NANOS);
  }

  /**
   * Whether it accepts connections but answers nothing at all. The first request without an answer
   * was sent over a connection from before, so the path may be cut. That it is not is shown by a
   * second one, which took a new connection, or by an answer of another member.
   */
  static boolean answersNothing(MemberWindow member, ClusterWindow cluster) {
    long silent = Lookback.failing(member.raft(), cluster.nowNanos());
    return timesOut(member.raft())
        && silent(member.status())
        && silent >= 15 * Lookback.SECOND / 10
        && (Lookback.failures(member.raft()) > 1
            || anotherAnswers(member, cluster, cluster.nowNanos() - silent))
        && proberRan(member.raft().getLast(), cluster);
  }

  /**
   * Whether the prober could have read an answer before this request timed out. After a long pause
   * of its own, only an answer of another member in the request's second half shows that.
   */
  private static boolean proberRan(ReadResult<?> timedOut, ClusterWindow cluster) {
    long half = timedOut.nanos() / 2;
    return cluster.ownDelayNanos() <= half
        || cluster.members().stream()
            .flatMap(other -> other.raft().stream())
            .anyMatch(
                answer ->
                    answer.ok()
                        && timedOut.endNanos() - answer.startNanos() <= half
                        && timedOut.endNanos() - answer.endNanos() >= 0);
  }

  private static boolean anotherAnswers(MemberWindow member, ClusterWindow cluster, long since) {
    return cluster.members().stream()
        .filter(other -> !other.is(member))
        .flatMap(other -> other.raft().stream())
        .anyMatch(answer -> answer.ok() && answer.startNanos() - since > 0);
  }

  private static <T> boolean timesOut(List<ReadResult<T>> outcomes) {
    ReadError error = outcomes.isEmpty() ? null : outcomes.getLast().error();
    return error != null && error.kind() == ReadError.Kind.TIMEOUT;
  }

  /** Over gRPC, a member that accepts connections but sends nothing may look like no connection. */
  private static boolean silent(List<ReadResult<StatusReading>> outcomes) {
    ReadError error = outcomes.isEmpty() ? null : outcomes.getLast().error();
    return error != null
        && (error.kind() == ReadError.Kind.TIMEOUT || error.kind() == ReadError.Kind.NO_CONNECTION);
  }

  /**
   * How late the answers were that need neither disk nor quorum, ascending. Lateness is counted
   * from the member's quickest answer of the last minute, so a distant member is not late.
   */
  private static long[] lateness(MemberWindow member, long fromNanos, long toNanos) {
    long best = best(member);
    return member.raft().stream()
        .filter(ReadResult::ok)
        .filter(
            outcome -> outcome.endNanos() - fromNanos >= 0 && outcome.startNanos() - toNanos <= 0)
        .mapToLong(outcome -> outcome.nanos() - best)
        .sorted()
        .toArray();
  }

  private static long[] lateness(MemberWindow member, ClusterWindow cluster, long window) {
    long age = Math.min(window, comparableNanos(member, cluster));
    return age < 0 ? new long[0] : lateness(member, cluster.nowNanos() - age, cluster.nowNanos());
  }

  /**
   * For how long its answers can be compared: since another member that still answers first did.
   * The member at a given endpoint is asked before the others are known. The prober is starting
   * then, and is late itself.
   *
   * @return negative if no other member has answered lately
   */
  private static long comparableNanos(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    long longest = -1;
    for (MemberWindow other : cluster.members()) {
      long first = -1;
      boolean lately = false;
      for (ReadResult<RaftReading> outcome : other.raft()) {
        if (outcome.ok()) {
          first = Math.max(first, now - outcome.startNanos());
          lately |= now - outcome.endNanos() <= LONGER_WINDOW_NANOS;
        }
      }
      if (lately && !other.is(member)) {
        longest = Math.max(longest, first);
      }
    }
    return longest;
  }

  private static long[] latelyLate(MemberWindow member, ClusterWindow cluster) {
    long[] late = lateness(member, cluster, LATE_WINDOW_NANOS);
    return late.length >= ENOUGH ? late : lateness(member, cluster, LONGER_WINDOW_NANOS);
  }

  private static long best(MemberWindow member) {
    return member.raft().stream()
        .filter(ReadResult::ok)
        .mapToLong(ReadResult::nanos)
        .min()
        .orElse(0);
  }

  private static long median(long[] ascending) {
    return ascending.length == 0 ? 0 : ascending[ascending.length / 2];
  }

  /** Whether its median answer is late and those of the other members are not. */
  static boolean lateAlways(MemberWindow member, ClusterWindow cluster) {
    long[] own = latelyLate(member, cluster);
    if (own.length < ENOUGH || median(own) < Math.max(LATE_NANOS, best(member))) {
      return false;
    }
    for (MemberWindow other : cluster.members()) {
      if (!other.is(member) && median(latelyLate(other, cluster)) > median(own) / 3) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether the process was paused or answered late in a step of its metrics, or all the time
   * around it, while the other members did not. The measured time of its fdatasync is then
   * doubtful.
   *
   * @param seconds that time; an answer that is late by an eighth of that explains it
   */
  static boolean lateMeanwhile(
      MemberWindow member, ClusterWindow cluster, Lookback.Step step, double seconds) {
    if (Pauses.heldUp(member, cluster, step)) {
      return true;
    }
    if (cluster.members().size() < 2 || !member.live()) {
      return false;
    }
    long late = Math.max(Math.max(LATE_ENOUGH_NANOS, best(member)), Math.round(seconds * 1e9 / 8));
    return aloneIn(member, cluster, each -> lateMeanwhile(each, step, late))
        || aloneIn(member, cluster, each -> lateAround(each, step));
  }

  private static boolean aloneIn(
      MemberWindow member, ClusterWindow cluster, Predicate<MemberWindow> error) {
    return error.test(member)
        && cluster.members().stream().noneMatch(other -> !other.is(member) && error.test(other));
  }

  private static boolean lateMeanwhile(MemberWindow member, Lookback.Step step, long late) {
    long best = best(member);
    for (ReadResult<RaftReading> outcome : member.raft()) {
      boolean meanwhile =
          outcome.startNanos() - step.toNanos() < 0 && step.fromNanos() - outcome.endNanos() < 0;
      ReadError error = outcome.error();
      boolean waited = error == null || error.kind() == ReadError.Kind.TIMEOUT;
      if (meanwhile && waited && outcome.nanos() - best >= late) {
        return true;
      }
    }
    return false;
  }

  private static boolean lateAround(MemberWindow member, Lookback.Step step) {
    long[] late = lateness(member, step.fromNanos() - AROUND_NANOS, step.toNanos() + AROUND_NANOS);
    return late.length >= ENOUGH && median(late) >= Math.max(LATE_NANOS, best(member));
  }

  private static boolean lateAtTimes(MemberWindow member, ClusterWindow cluster) {
    if (cluster.ownDelayNanos() >= VERY_LATE_NANOS) {
      return false;
    }
    for (MemberWindow other : cluster.members()) {
      if (!other.is(member) && veryLate(other, cluster) > 0) {
        return false;
      }
    }
    return veryLate(member, cluster) >= ENOUGH_VERY_LATE;
  }

  private static long veryLate(MemberWindow member, ClusterWindow cluster) {
    long veryLate = Math.max(VERY_LATE_NANOS, best(member));
    return Arrays.stream(lateness(member, cluster, DOUBT_WINDOW_NANOS))
        .filter(late -> late >= veryLate)
        .count();
  }

  private static Suspicion hangs(MemberWindow member, ClusterWindow cluster) {
    double since = Lookback.failing(member.raft(), cluster.nowNanos());
    RaftReading last = Lookback.last(member.raft());
    boolean led = last != null && last.leads() && cluster.leader().isEmpty();
    boolean noneToSpare = !member.learner() && Quorum.of(cluster).margin() <= 0;
    return Suspicion.of(
            member, Cause.CPU_STARVED, led || noneToSpare ? Severity.CRITICAL : Severity.WARNING)
        .text(
            (Lookback.failures(member.raft()) > 1
                    ? "it accepts connections and has answered nothing for %s: the process is"
                        + " paused or gets no processor"
                    : "it has answered nothing for %s, though its connections are open: the process"
                        + " is paused or gets no processor, or its host has just gone")
                .formatted(FigureText.nanos(since)))
        .evidence("silent_seconds", since / 1e9, "/debug/vars");
  }

  private static Suspicion starved(MemberWindow member, long late) {
    return Suspicion.of(member, Cause.CPU_STARVED, Severity.WARNING)
        .text(
            "answers that need no disk come "
                + FigureText.nanos(late)
                + " too late, and the other members' answers do not: it lacks processor time")
        .evidence("median_lateness_seconds", late / 1e9, "/debug/vars")
        .after(Lookback.SECOND);
  }

  private static Suspicion doubted(MemberWindow member, ClusterWindow cluster) {
    long late = veryLate(member, cluster);
    boolean often = late >= MANY_VERY_LATE;
    return Suspicion.of(member, Cause.CPU_STARVED, often ? Severity.WARNING : Severity.INFO)
        .text(
            "answers that need no disk came late %s times in a few seconds%s"
                .formatted(
                    late,
                    often
                        ? ", and the other members' answers did not: it lacks processor time"
                        : ": an apparently slow disk may be its processor"))
        .evidence("late_answers", late, "/debug/vars");
  }
}
