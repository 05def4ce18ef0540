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

/**
 * Replays a trace, for {@code watch --replay} and {@code demo}.
 *
 * @param name the name of the trace, for error messages
 * @param start the offset in the trace up to which the replay runs at full speed
 */
record TraceReplay(String name, TraceReader.Source source, Duration start) {

  /** Receives the steps of a replay. */
  @FunctionalInterface
  interface Listener {
    void accept(Replay.Step step) throws IOException, ProbeException;
  }

  /**
   * Replays the trace until it ends or {@code stop} is counted down, and returns the last report.
   *
   * @param realTime whether to wait for the recorded intervals between steps
   * @throws ProbeException if the trace cannot be read to its end. The listener has already
   *     received the earlier steps
   */
  WatchReport run(boolean realTime, Listener listener, CountDownLatch stop)
      throws InterruptedException, ProbeException {
    try (Replay replay = new Replay(TraceReader.open(name, source))) {
      Replay.Step step = Objects.requireNonNull(replay.next());
      Long origin = null;
      while (true) {
        listener.accept(step);
        if (origin == null && step.elapsedNanos() >= start.toNanos()) {
          origin = System.nanoTime() - step.elapsedNanos();
        }
        Replay.Step next = replay.next();
        if (next == null) {
          return step.report();
        }
        long nanos =
            realTime && origin != null ? origin + next.elapsedNanos() - System.nanoTime() : 0;
        if (stop.await(nanos, TimeUnit.NANOSECONDS)) {
          return step.report();
        }
        step = next;
      }
    } catch (IOException unreadable) {
      throw new ProbeException(String.valueOf(unreadable.getMessage()));
    }
  }
}
