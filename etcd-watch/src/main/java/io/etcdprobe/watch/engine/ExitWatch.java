package io.etcdprobe.watch.engine;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds to the finding that the local member is down how its process has ended. It asks only while
 * the member is stopped or that finding is open, and never waits. Not thread-safe.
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

  /** Takes a request for the exit, given the monotonic time from which a restart counts. */
  ExitWatch(LongFunction<CompletableFuture<Optional<ProcessExit>>> supervisor) {
    this.supervisor = supervisor;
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
    if (!stopped && report.findings().stream().noneMatch(down)) {
      away = false;
      request = null;
      known = null;
      return report;
    }
    if (!away) {
      away = true;
      since = now;
      due = now;
    }
    if (request != null && request.isDone()) {
      request.join().ifPresent(later -> known = known == null ? later : known.then(later));
      request = null;
    }
    if (request == null && now - due >= 0) {
      due = now + (now - since < EAGER_NANOS ? SECOND : 10 * SECOND);
      request = supervisor.apply(since - UNNOTICED_NANOS);
    }
    ProcessExit exit = known;
    return exit == null
        ? report
        : report.withFindings(
            report.findings().stream()
                .map(each -> down.test(each) ? exit.addTo(each) : each)
                .toList());
  }
}
