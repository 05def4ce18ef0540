package io.etcdprobe.cli.watch;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Prints the reports of a trace, for {@code watch --replay}. */
final class TraceReplay {

  private TraceReplay() {}

  /**
   * Replays a trace until its end or until {@code stop} opens, and returns the last report.
   *
   * @throws ProbeException if the trace cannot be read to its end. The output has what came before
   */
  static WatchReport run(Path trace, boolean realTime, WatchOutput output, CountDownLatch stop)
      throws InterruptedException, ProbeException {
    try (Replay replay = new Replay(trace)) {
      Replay.Step step = Objects.requireNonNull(replay.next());
      long start = System.nanoTime();
      while (true) {
        output.show(step.report(), step.evaluation());
        Replay.Step next = replay.next();
        if (next == null
            || stop.await(
                realTime ? start + next.elapsedNanos() - System.nanoTime() : 0,
                TimeUnit.NANOSECONDS)) {
          return step.report();
        }
        step = next;
      }
    } catch (IOException unreadable) {
      throw new ProbeException(String.valueOf(unreadable.getMessage()));
    }
  }
}
