package io.etcdprobe.cli.canstop;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.canstop.ClusterAvailability;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.fsync.ProbeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads reports until the answer is certain. A yes must hold for three seconds, and readings from
 * after the question must prove it.
 */
final class StopGate {

  private static final long SECOND = 1_000_000_000L;
  private static final long POLL_MILLIS = 500;

  /** The member list and the alarms are polled every four seconds. */
  private static final long SHORTEST_NANOS = 5 * SECOND;

  private static final long STEADY_NANOS = 3 * SECOND;

  /** Proof that has not arrived by then is not coming. The links of seven members take 11s. */
  private static final Duration LONGEST = Duration.ofSeconds(15);

  private final Reports reports;
  private final @Nullable String member;
  private final StopPurpose purpose;
  private final @Nullable Handover handover;
  private final NanoClock clock;
  private final CountDownLatch interrupt;
  private final Consumer<StopAnswer> progress;
  private final long began;

  /** The verdict by the latest readings, and since when it has been the same. */
  private @Nullable StopVerdict estimate;

  private long steadySince;

  /** The report behind the latest answer. */
  private WatchReport report = WatchReport.unknown(Instant.EPOCH);

  /**
   * @param member null for the default member of the reports
   * @param handover null to leave the leadership where it is
   * @param interrupt ends the wait with an unknown answer
   * @param progress receives each certain answer while the gate waits for a yes
   */
  StopGate(
      Reports reports,
      @Nullable String member,
      StopPurpose purpose,
      @Nullable Handover handover,
      NanoClock clock,
      CountDownLatch interrupt,
      Consumer<StopAnswer> progress) {
    this.reports = reports;
    this.member = member;
    this.purpose = purpose;
    this.handover = handover;
    this.clock = clock;
    this.interrupt = interrupt;
    this.progress = progress;
    this.began = clock.nanoTime();
  }

  /**
   * Returns the first yes, or the answer when the wait is over.
   *
   * @param wait how long to wait for a yes, counted from the creation of the gate
   */
  StopAnswer await(Duration wait) throws UsageException, ProbeException, InterruptedException {
    return repeat(wait, this::handOver);
  }

  /** Polls until the answer is certain, and is either a yes or the last one within the wait. */
  private StopAnswer poll(Duration wait)
      throws UsageException, ProbeException, InterruptedException {
    long asked = clock.nanoTime();
    Instant before = reports.next().time();
    // The reports' clock may be another machine's. Their next time is after the question.
    Instant since = null;
    while (!interrupt.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
      report = reports.next();
      Question question = question();
      if (reports.ready()) {
        question.check(report);
      }
      StopAnswer latest = checked(question.estimate(report));
      see(latest.verdict());
      if (!report.time().equals(before)) {
        since = notBefore(since, report.time(), latest.verdict());
      }
      StopAnswer answer = question.confirm(report, since == null ? Instant.MAX : since);
      answer = latest.allowed() ? answer : latest;
      if (certain(answer, asked)) {
        if (last(answer, wait)) {
          return answer;
        }
        progress.accept(answer);
      }
    }
    return StopAnswer.unknown(Instant.now(), question().member(), purpose, "interrupted");
  }

  /**
   * Returns a yes only together with a hold. The hold is taken after a first yes, so that a caller
   * that waits blocks nobody. Then the yes is confirmed, because another caller may have stopped a
   * member and released its hold since the readings were taken. The leadership is moved only under
   * the hold.
   *
   * @param time how long the hold lasts after the answer
   */
  StopAnswer awaitHolding(Duration wait, Holds holds, Duration time)
      throws UsageException, ProbeException, InterruptedException {
    return repeat(
        wait,
        yes -> {
          try (Holds.Claim claim = holds.claim(time)) {
            StopAnswer answer = claim.take(yes);
            answer = answer.allowed() ? handOver(poll(Duration.ZERO)) : answer;
            return answer.allowed() ? claim.keep(answer) : claim.abandon(answer);
          }
        });
  }

  /** The work between a first yes and the final answer. */
  private interface Step {
    StopAnswer after(StopAnswer yes) throws UsageException, ProbeException, InterruptedException;
  }

  /** Waits for a yes and runs the step, until the yes survives it or the wait is over. */
  private StopAnswer repeat(Duration wait, Step step)
      throws UsageException, ProbeException, InterruptedException {
    while (true) {
      StopAnswer answer = poll(wait);
      answer = answer.allowed() ? step.after(answer) : answer;
      if (last(answer, wait)) {
        return handover == null ? answer : handover.reported(answer);
      }
      progress.accept(answer);
    }
  }

  /** Moves the leadership after a yes for the leader, and confirms the yes with new readings. */
  private StopAnswer handOver(StopAnswer answer)
      throws UsageException, ProbeException, InterruptedException {
    if (handover == null || !handover.needed(answer, report)) {
      return answer;
    }
    StopAnswer moved = handover.move(answer, report);
    // The three seconds start again under the new leader.
    estimate = null;
    return moved.allowed() ? poll(Duration.ZERO) : moved;
  }

  private StopAnswer checked(StopAnswer answer) {
    return handover == null ? answer : handover.check(answer, report);
  }

  private Question question() {
    return new Question(member == null ? reports.defaultMember() : member, purpose);
  }

  private void see(StopVerdict verdict) {
    if (verdict != estimate) {
      estimate = verdict;
      steadySince = clock.nanoTime();
    }
  }

  /** Returns the time from which readings count. A no, or a long wait, voids the earlier ones. */
  private static Instant notBefore(@Nullable Instant since, Instant now, StopVerdict verdict) {
    if (since == null || verdict == StopVerdict.NO) {
      return now;
    }
    return Collections.max(List.of(since, now.minus(LONGEST)));
  }

  private boolean certain(StopAnswer answer, long asked) {
    long now = clock.nanoTime();
    boolean steady = now - steadySince >= STEADY_NANOS;
    boolean overdue = now - asked >= LONGEST.toNanos();
    ClusterAvailability cluster = report.availability();
    boolean unreachable = cluster != null && cluster.listError() != null;
    return switch (answer.verdict()) {
      case YES -> steady && now - began >= SHORTEST_NANOS && reports.mature();
      case NO -> overdue || (steady && reports.ready());
      case UNKNOWN -> overdue || (steady && reports.ready() && unreachable);
    };
  }

  /** Returns whether this answer ends the wait. */
  private boolean last(StopAnswer answer, Duration wait) {
    return answer.allowed()
        || clock.nanoTime() - began >= wait.toNanos()
        || interrupt.getCount() == 0
        || (handover != null && handover.exhausted(answer, report));
  }
}
