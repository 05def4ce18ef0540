package io.etcdprobe.watch.engine;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds to the finding that the local member is down how its process has ended, and whether it is in
 * a restart loop. It looks only while the member is away, and never waits. Not thread-safe.
 */
final class ExitWatch {

  /** systemd forgets an exit at the next start, so it is asked every second for this long. */
  private static final long EAGER_NANOS = Duration.ofSeconds(30).toNanos();

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** A process can have been restarted this long before an evaluation misses it. */
  private static final long UNNOTICED_NANOS = 5 * SECOND;

  private final LongFunction<CompletableFuture<Optional<ProcessExit>>> supervisor;
  private @Nullable CompletableFuture<Optional<ProcessExit>> request;
  private @Nullable ProcessExit known;
  private boolean away;
  private long since;
  private long due;

  /** The member's socket when it was last seen without a response, or 0 if it had none. */
  private @Nullable Long socket;

  /** The processes that have opened the member's port since its last response. */
  private long starts;

  /** systemd's count of restarts when it was first asked. */
  private @Nullable Long restartsBefore;

  /** Takes a request for the exit, given the monotonic time from which a restart counts. */
  ExitWatch(LongFunction<CompletableFuture<Optional<ProcessExit>>> supervisor) {
    this.supervisor = supervisor;
  }

  /**
   * Counts the member's starts. etcd opens its ports first, and responds only when it is ready.
   *
   * @param listener reads the inode of the member's listening socket
   */
  void count(boolean responds, Supplier<OptionalLong> listener) {
    if (responds) {
      socket = null;
      starts = 0;
      restartsBefore = null;
      return;
    }
    long now = listener.get().orElse(0);
    starts += socket != null && now != 0 && now != socket ? 1 : 0;
    socket = now;
  }

  /**
   * Returns the report with what is known so far, and starts a request if one is due.
   *
   * @param stopped whether the member's process is gone, which shows before the finding does
   * @param now the monotonic time in nanoseconds
   */
  WatchReport addTo(WatchReport report, String member, boolean stopped, long now) {
    Predicate<Finding> down =
        each -> each.cause() == Cause.MEMBER_DOWN && each.member().equals(member);
    if (!stopped && starts == 0 && report.findings().stream().noneMatch(down)) {
      away = false;
      request = null;
      known = null;
      restartsBefore = null;
      return report;
    }
    if (!away) {
      away = true;
      since = now;
      due = now;
    }
    if (request != null && request.isDone()) {
      request.join().ifPresent(this::learn);
      request = null;
    }
    if (request == null && now - due >= 0) {
      due = now + (now - since < EAGER_NANOS ? SECOND : 10 * SECOND);
      request = supervisor.apply(since - UNNOTICED_NANOS);
    }
    ProcessExit counted = new ProcessExit(ProcessExit.Kind.REPLACED, 1, starts);
    ProcessExit exit = known != null ? counted.then(known) : counted.loops() ? counted : null;
    return exit == null
        ? report
        : report.withFindings(
            report.findings().stream()
                .map(each -> each.member().equals(member) ? with(exit, each, report) : each)
                .toList());
  }

  private void learn(ProcessExit asked) {
    long before = Objects.requireNonNullElse(restartsBefore, asked.starts());
    restartsBefore = before;
    ProcessExit later = asked.after(Math.max(0, asked.starts() - before));
    known = known == null ? later : known.then(later);
  }

  /** In a loop, the member is down also in the moments in which a process starts. */
  private static Finding with(ProcessExit exit, Finding finding, WatchReport report) {
    boolean starting =
        exit.loops()
            && finding.reason() == null
            && (finding.cause() == Cause.UNRESPONSIVE || finding.cause() == Cause.NOT_SERVING)
            && report.findings().stream()
                .noneMatch(each ->
                    each.cause() == Cause.MEMBER_DOWN && each.member().equals(finding.member()));
    if (!starting && finding.cause() != Cause.MEMBER_DOWN) {
      return finding;
    }
    Finding down =
        starting
            ? new Finding(
                finding.member(),
                Cause.MEMBER_DOWN,
                finding.severity() == Severity.INFO ? Severity.WARNING : finding.severity(),
                finding.since(),
                "none of its last " + exit.starts() + " starts got ready",
                List.of(),
                List.of())
            : finding;
    Impact impact = finding.impact();
    Finding ended = exit.addTo(impact == null ? down : down.withImpact(impact));
    return exit.loops() ? ended.withAdvice(exit.loopSteps(finding.member())) : ended;
  }
}
