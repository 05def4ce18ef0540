package io.etcdprobe.cli.watch;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.trace.Replay;
import io.etcdprobe.watch.trace.TraceReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Replays a trace (a recording of a monitored cluster) for {@code watch --replay} and {@code demo}.
 *
 * @param name the name of the trace, for error messages
 */
record TraceReplay(String name, TraceReader.Source source) {

  /** The schedule of a replay at full speed. */
  static final UnaryOperator<Duration> AT_ONCE = _ -> Duration.ZERO;

  /** Receives the steps of a replay. */
  @FunctionalInterface
  interface Listener {
    void accept(Replay.Step step) throws IOException, ProbeException;
  }

  /**
   * Replays the trace until it ends or the {@code stop} latch is released. Returns the last report.
   *
   * @param schedule maps a time in the trace to the time at which it is due. The clock starts after
   *     the steps that are due at zero
   * @throws ProbeException if the trace cannot be read to its end. The listener has already
   *     received the steps before the error
   */
  WatchReport run(UnaryOperator<Duration> schedule, Listener listener, CountDownLatch stop)
      throws InterruptedException, ProbeException {
    try (Replay replay = new Replay(TraceReader.open(name, source))) {
      Replay.Step step = Objects.requireNonNull(replay.next());
      long origin = System.nanoTime();
      while (true) {
        listener.accept(step);
        if (schedule.apply(Duration.ofNanos(step.elapsedNanos())).isZero()) {
          origin = System.nanoTime();
        }
        Replay.Step next = replay.next();
        if (next == null) {
          return step.report();
        }
        long due = origin + schedule.apply(Duration.ofNanos(next.elapsedNanos())).toNanos();
        if (stop.await(due - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          return step.report();
        }
        step = next;
      }
    } catch (IOException unreadable) {
      throw new ProbeException(String.valueOf(unreadable.getMessage()));
    }
  }
}
