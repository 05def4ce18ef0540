package io.etcdprobe.cli.gate;

import io.etcdprobe.cli.common.Interrupt;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.fsync.ProbeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Polls cluster reports until it is certain whether a member can be stopped.
 *
 * <p>The stop is allowed only if two conditions are met. First, it has looked safe for 3s, or the
 * first burst of requests showed nothing unusual. Second, fresh data confirms that it is safe. Data
 * is fresh if it was read after polling started.
 */
public final class StopGate {

  private static final long SECOND = 1_000_000_000L;

  /**
   * The minimum time to observe the cluster before a stop is allowed. It is this long because the
   * member list and alarms are polled only every four seconds.
   */
  private static final long MIN_OBSERVATION_NANOS = 5 * SECOND;

  private static final long STEADY_NANOS = 3 * SECOND;

  /**
   * The maximum time to wait for new data that confirms whether the member can be stopped. It must
   * be this long because checking all network links in a seven-member cluster takes 11s.
   */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(15);

  /** A sidecar returns to its slow polling this long after the last request. */
  private static final Duration LONGEST_GAP = Duration.ofSeconds(5);

  /** A watch that keeps starting again is given up after this many times its duration. */
  private static final int ATTEMPTS = 3;

  private final Reports reports;
  private final @Nullable String member;
  private final StopPurpose purpose;
  private final @Nullable Handover handover;
  private final NanoClock clock;
  private final Interrupt interrupt;
  private final Consumer<StopAnswer> progress;
  private final long startNanos;

  /**
   * The preliminary verdict on whether the member can be stopped, based on the latest report.
   * {@code steadySince} is the time when it last changed.
   */
  private @Nullable StopVerdict estimate;

  private long steadySince;
  private @Nullable Instant first;
  private Duration duration = Duration.ZERO;

  /** Whether any report has ruled out the stop. */
  private boolean refused;

  /** The cluster report that was used for the latest can-stop answer. */
  private WatchReport report = WatchReport.unknown(Instant.EPOCH);

  /**
   * Creates an object that waits until one member can safely be stopped.
   *
   * @param member the member to check. If it is null, {@link Reports#defaultMember} is checked
   * @param handover the object that moves the leadership away from the member. If it is null, the
   *     leadership is not moved
   * @param interrupt ends the wait when it is requested. The answer is then "unknown"
   * @param progress the callback for each intermediate answer while the member cannot be stopped
   *     yet
   */
  public StopGate(
      Reports reports,
      @Nullable String member,
      StopPurpose purpose,
      @Nullable Handover handover,
      NanoClock clock,
      Interrupt interrupt,
      Consumer<StopAnswer> progress) {
    this.reports = reports;
    this.member = member;
    this.purpose = purpose;
    this.handover = handover;
    this.clock = clock;
    this.interrupt = interrupt;
    this.progress = progress;
    this.startNanos = clock.nanoTime();
  }

  /** Sets how long the cluster is watched at least before a yes, and returns this gate. */
  public StopGate watching(Duration least) {
    duration = least;
    return this;
  }

  /** Adds to a yes what the reports could not see. */
  public StopAnswer qualified(StopAnswer answer) {
    return answer.allowed() && losesVote()
        ? answer.with(
            StopReason.note(
                "the cluster was watched for "
                    + LatencyText.span(watched())
                    + ", so rarer pauses can be missed. Blocked log output on other nodes is not"
                    + " visible"))
        : answer;
  }

  private Duration watched() {
    ClusterAvailability cluster = report.availability();
    // A sidecar polls the other members too rarely to see a brief lag, unless it is being asked.
    Duration asked = Duration.between(Objects.requireNonNull(first), report.time());
    return cluster == null || cluster.watched() == null
        ? asked
        : Collections.min(List.of(asked, cluster.watched()));
  }

  /** Returns whether the stop makes writes depend on fewer voters than they do now. */
  private boolean losesVote() {
    ClusterAvailability cluster = report.availability();
    return purpose.kind() != StopPurpose.Kind.DEFRAG
        && cluster != null
        && cluster.find(query().member()).stream()
            .anyMatch(each -> !each.learner() && each.service().state() != ServingState.DOWN);
  }

  /**
   * Waits until the member can safely be stopped, and returns that answer. If the wait times out,
   * returns the current answer.
   *
   * @param wait the maximum time to wait, counted from the creation of this object
   */
  public StopAnswer await(Duration wait)
      throws UsageException, ProbeException, InterruptedException {
    return repeat(wait, this::handOver);
  }

  /**
   * Polls the cluster until it is certain that the member can be stopped. After {@code wait} has
   * passed, polling also ends when a "no" or "unknown" answer is certain.
   */
  private StopAnswer poll(Duration wait)
      throws UsageException, ProbeException, InterruptedException {
    long asked = clock.nanoTime();
    long watchDeadline =
        asked + duration.multipliedBy(ATTEMPTS).plus(CONFIRMATION_TIMEOUT).toNanos();
    nextReport();
    Instant before = report.time();
    // The time when polling started. It is taken from the first new report and not from the local
    // clock, because the reports may come from another machine.
    Instant since = null;
    while (!interrupt.await(reports.interval())) {
      nextReport();
      StopQuery query = query();
      if (reports.ready()) {
        query.check(report);
      }
      StopAnswer latest = checked(query.estimate(report));
      see(latest.verdict());
      if (!report.time().equals(before)) {
        since = notBefore(since, report.time(), latest.verdict());
      }
      StopAnswer answer = query.confirm(report, since == null ? Instant.MAX : since);
      if (proceeds(latest)
          && answer.verdict() != StopVerdict.NO
          && losesVote()
          && watched().compareTo(duration) < 0) {
        // The time limit for an answer begins when a yes becomes possible.
        asked = clock.nanoTime();
        if (asked - watchDeadline > 0 && asked - startNanos > wait.plus(duration).toNanos()) {
          return StopAnswer.unknown(
              report.time(),
              query.member(),
              purpose,
              "etcd-probe was delayed too often to watch for %s without a gap. Run it on a less busy machine"
                  .formatted(LatencyText.span(duration)));
        }
        continue;
      }
      answer = proceeds(latest) ? doubted(answer, asked) : latest;
      // Give the links time to be verified before the leadership is moved without that proof.
      if (awaitsMove(answer) && clock.nanoTime() - steadySince >= CONFIRMATION_TIMEOUT.toNanos()) {
        return answer;
      }
      if (certain(answer, asked)) {
        if (last(answer, wait)) {
          return answer;
        }
        if (!awaitsMove(answer)) {
          progress.accept(answer);
        }
      }
    }
    return StopAnswer.unknown(report.time(), query().member(), purpose, "interrupted");
  }

  private void nextReport() throws UsageException, ProbeException, InterruptedException {
    Instant previous = report.time();
    report = reports.next();
    if (first == null || report.time().isAfter(previous.plus(LONGEST_GAP))) {
      first = report.time();
    }
  }

  /**
   * Waits until the member can safely be stopped, and then acquires the hold. The hold is the
   * cluster-wide lock for stopping a member.
   *
   * <p>The hold is acquired only when the stop looks safe, so that a waiting caller does not block
   * other callers. The cluster is then checked again, because another caller may have just stopped
   * a member and released the hold. The leadership is moved only while this caller has the hold.
   */
  public StopAnswer awaitHolding(Duration wait, Holds holds, HoldTerms terms)
      throws UsageException, ProbeException, InterruptedException {
    return repeat(
        wait,
        yes -> {
          // The member itself may hang, which is why it is to be stopped.
          holds.prefer(reports.remaining(yes));
          try (Holds.Claim claim = holds.claim(terms, reports)) {
            StopAnswer answer = claim.take(yes);
            answer = proceeds(answer) ? handOver(poll(Duration.ZERO)) : answer;
            return answer.allowed() ? claim.keep(answer) : claim.abandon(answer);
          }
        });
  }

  /** An action that runs after the checks find that the member can be stopped. */
  private interface Step {
    StopAnswer after(StopAnswer yes) throws UsageException, ProbeException, InterruptedException;
  }

  /**
   * Waits until the member can be stopped, and then runs {@code step}. If the stop is no longer
   * allowed after that, starts again from the beginning. Gives up when {@code wait} has passed.
   */
  private StopAnswer repeat(Duration wait, Step step)
      throws UsageException, ProbeException, InterruptedException {
    while (true) {
      StopAnswer answer = poll(wait);
      answer = proceeds(answer) ? step.after(answer) : answer;
      if (last(answer, wait)) {
        return handover == null
            ? answer
            : handover.reported(Handover.withDirectMove(answer, report));
      }
      progress.accept(answer);
    }
  }

  /**
   * Moves the leadership to another member if the member to stop is the leader. Then checks with
   * new data that the stop is still safe.
   */
  private StopAnswer handOver(StopAnswer answer)
      throws UsageException, ProbeException, InterruptedException {
    if (handover == null || !handover.needed(answer, report)) {
      return answer;
    }
    StopAnswer moved = handover.move(answer, report);
    // The leader changes, so restart the timer. The can-stop verdict must stay the same for another
    // 3s.
    estimate = null;
    if (!proceeds(moved)) {
      return moved;
    }
    WatchReport before = report;
    StopAnswer after = poll(Duration.ZERO);
    if (!answer.allowed() && !after.allowed()) {
      handover.undoIfHarmful(after, before, report);
    }
    return after;
  }

  /** Returns whether the answer is good enough to take the hold and to move the leadership. */
  private boolean proceeds(StopAnswer answer) {
    return answer.allowed() || awaitsMove(answer);
  }

  private boolean awaitsMove(StopAnswer answer) {
    return handover != null && answer.doubtsOnlyElection();
  }

  private StopAnswer checked(StopAnswer answer) {
    return handover == null ? answer : handover.check(answer, report);
  }

  private StopQuery query() {
    return new StopQuery(member == null ? reports.defaultMember() : member, purpose);
  }

  private void see(StopVerdict verdict) {
    refused |= verdict == StopVerdict.NO;
    // The first requests time out if this process starts slowly, so leave time to repeat them.
    if (verdict != estimate || (verdict == StopVerdict.UNKNOWN && !reports.ready())) {
      estimate = verdict;
      steadySince = clock.nanoTime();
    }
  }

  /**
   * Returns a cutoff time. Only data that was read after this time can confirm that the member can
   * be stopped. A "no" verdict moves the cutoff to now. The cutoff is never more than 15s in the
   * past.
   */
  private static Instant notBefore(@Nullable Instant since, Instant now, StopVerdict verdict) {
    if (since == null || verdict == StopVerdict.NO) {
      return now;
    }
    return Collections.max(List.of(since, now.minus(CONFIRMATION_TIMEOUT)));
  }

  /** Replaces a yes that has waited too long for a suspected problem to be confirmed or to end. */
  private StopAnswer doubted(StopAnswer answer, long asked) {
    List<Finding> suspected = report.unconfirmed();
    if (!answer.allowed()
        || suspected.isEmpty()
        || clock.nanoTime() - asked < 2 * CONFIRMATION_TIMEOUT.toNanos()) {
      return answer;
    }
    return StopAnswer.unknown(
        report.time(),
        answer.member(),
        purpose,
        "a problem is suspected but not confirmed (" + Headline.title(suspected.getFirst()) + ")");
  }

  private boolean certain(StopAnswer answer, long asked) {
    long now = clock.nanoTime();
    boolean steady = now - steadySince >= STEADY_NANOS;
    boolean overdue = now - asked >= CONFIRMATION_TIMEOUT.toNanos();
    ClusterAvailability cluster = report.availability();
    boolean unreachable = cluster != null && cluster.listError() != null;
    return switch (answer.verdict()) {
      case YES ->
          ((steady && now - startNanos >= MIN_OBSERVATION_NANOS) || (!refused && reports.settled()))
              && reports.mature()
              && report.unconfirmed().isEmpty();
      case NO -> overdue || (steady && reports.ready());
      case UNKNOWN -> overdue || (steady && reports.ready() && unreachable);
    };
  }

  /** Returns whether can-stop should stop waiting and give this answer as its final one. */
  private boolean last(StopAnswer answer, Duration wait) {
    return answer.allowed()
        || clock.nanoTime() - startNanos >= wait.toNanos()
        || interrupt.requested()
        || (handover != null && handover.exhausted(answer, report));
  }
}
