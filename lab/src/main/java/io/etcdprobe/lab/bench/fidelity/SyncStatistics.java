package io.etcdprobe.lab.bench.fidelity;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.lab.bench.fidelity.DescriptorWatch.Role;
import io.etcdprobe.lab.bench.parts.SwitchLine;
import io.etcdprobe.lab.bench.parts.TraceLine;
import io.etcdprobe.lab.bench.parts.WakingLine;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.HdrHistogram.Histogram;

/**
 * Reads the kernel trace of one process, and computes the duration of each fdatasync and the number
 * of bytes written. It covers one time window and counts the WAL and the database separately.
 *
 * <p>An fdatasync counts only if it starts and ends within the window.
 */
final class SyncStatistics {

  /** The write and fdatasync statistics for one kind of file, such as all WAL files. */
  static final class Files {
    final Histogram syncs = LatencyRecorder.emptyHistogram();

    /**
     * The fdatasync calls, grouped by the second in which they started. Index 0 is the first second
     * of the measured time window.
     */
    final List<List<Sync>> bySecond = new ArrayList<>();

    long writes;
    long writtenBytes;

    /** Returns the mean size of a write in bytes, or 0 if there were no writes. */
    double meanWriteBytes() {
      return writes == 0 ? 0 : (double) writtenBytes / writes;
    }
  }

  /**
   * One fdatasync call.
   *
   * @param micros the duration of the call in microseconds
   * @param waited how long the thread waited for a CPU during the call, in microseconds. It is 0 if
   *     the trace has no scheduler events.
   */
  record Sync(long micros, long waited) {}

  /** An fdatasync call that has not returned yet. */
  private static final class PendingSync {

    private static final long NOT_READY = -1;

    final long micros;
    final Role role;
    private long readySince = NOT_READY;
    private long waited;

    PendingSync(long micros, Role role) {
      this.micros = micros;
      this.role = role;
    }

    void ready(long now) {
      if (readySince == NOT_READY) {
        readySince = now;
      }
    }

    void runs(long now) {
      if (readySince != NOT_READY) {
        waited += now - readySince;
        readySince = NOT_READY;
      }
    }
  }

  private final long fromMicros;
  private final long toMicros;
  private final BiFunction<Long, Long, Role> roles;
  private final Map<Integer, PendingSync> inProgress = new HashMap<>();
  private final Map<Role, Files> files = new EnumMap<>(Role.class);
  private boolean complete = true;

  /**
   * Creates empty statistics for a time window.
   *
   * @param roles a function that takes a file descriptor and a time in microseconds. It tells
   *     whether the file was the WAL, the database or another file at that time.
   */
  SyncStatistics(long fromNanos, long toNanos, BiFunction<Long, Long, Role> roles) {
    this.fromMicros = fromNanos / 1000;
    this.toMicros = toNanos / 1000;
    this.roles = roles;
    for (Role role : Role.values()) {
      files.put(role, new Files());
    }
  }

  /** Adds the next line of the trace. */
  void accept(String text) {
    if (TraceLine.reportsLoss(text)) {
      complete = false;
      return;
    }
    TraceLine line = TraceLine.parse(text);
    if (line == null) {
      schedule(text);
      return;
    }
    switch (line.call()) {
      case "fdatasync" -> sync(line);
      case "write", "pwrite64" -> write(line);
      default -> {}
    }
  }

  private void sync(TraceLine line) {
    if (line.entry()) {
      inProgress.put(
          line.thread(),
          new PendingSync(line.micros(), roles.apply(line.descriptor(), line.micros())));
      return;
    }
    PendingSync begun = inProgress.remove(line.thread());
    if (begun != null && within(begun.micros) && within(line.micros()) && line.result() == 0) {
      long took = line.micros() - begun.micros;
      of(begun.role).syncs.recordValue(Math.max(1, took * 1000));
      List<List<Sync>> seconds = of(begun.role).bySecond;
      int second = (int) ((begun.micros - fromMicros) / 1_000_000);
      while (seconds.size() <= second) {
        seconds.add(new ArrayList<>());
      }
      seconds.get(second).add(new Sync(took, begun.waited));
    }
  }

  private void schedule(String text) {
    if (inProgress.isEmpty()) {
      return;
    }
    WakingLine waking = WakingLine.parse(text);
    if (waking != null) {
      PendingSync woken = inProgress.get(waking.thread());
      if (woken != null) {
        woken.ready(waking.micros());
      }
      return;
    }
    SwitchLine line = SwitchLine.parse(text);
    if (line == null) {
      return;
    }
    PendingSync previous = inProgress.get(line.previous());
    if (previous != null && line.ready()) {
      previous.ready(line.micros());
    }
    PendingSync next = inProgress.get(line.next());
    if (next != null) {
      next.runs(line.micros());
    }
  }

  private void write(TraceLine line) {
    if (line.entry() && within(line.micros()) && line.count() >= 0) {
      Files written = of(roles.apply(line.descriptor(), line.micros()));
      written.writes++;
      written.writtenBytes += line.count();
    }
  }

  private boolean within(long micros) {
    return micros >= fromMicros && micros <= toMicros;
  }

  Files of(Role role) {
    Files found = files.get(role);
    if (found == null) {
      throw new AssertionError(role);
    }
    return found;
  }

  /** Returns false if the kernel's trace buffer overflowed and events were lost. */
  boolean complete() {
    return complete;
  }
}
