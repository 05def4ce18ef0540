package io.etcdprobe.examples.bench.fidelity;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.examples.bench.fidelity.DescriptorWatch.Role;
import io.etcdprobe.examples.bench.parts.SwitchLine;
import io.etcdprobe.examples.bench.parts.TraceLine;
import io.etcdprobe.examples.bench.parts.WakingLine;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.HdrHistogram.Histogram;

/**
 * Evaluates a trace of one process in a window of time: the length of each fdatasync and the bytes
 * written, separately for the WAL and the database.
 *
 * <p>An fdatasync counts if it began and ended within the window.
 */
final class SyncAccount {

  /** The calls on files of one role. */
  static final class Files {
    final Histogram syncs = LatencyRecorder.emptyHistogram();

    /** The fdatasyncs that began in each second of the window. */
    final List<List<Sync>> bySecond = new ArrayList<>();

    long writes;
    long writtenBytes;

    /** Mean bytes of one write, 0 if there was none. */
    double meanWriteBytes() {
      return writes == 0 ? 0 : (double) writtenBytes / writes;
    }
  }

  /**
   * One fdatasync.
   *
   * @param micros from entry to exit
   * @param waited the part of it in which the thread could have gone on and had no processor; 0
   *     where the trace has no scheduler events
   */
  record Sync(long micros, long waited) {}

  /** An fdatasync that has not ended. */
  private static final class Begun {

    private static final long NOT_READY = -1;

    final long micros;
    final Role role;
    private long readySince = NOT_READY;
    private long waited;

    Begun(long micros, Role role) {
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
  private final Map<Integer, Begun> underWay = new HashMap<>();
  private final Map<Role, Files> files = new EnumMap<>(Role.class);
  private boolean complete = true;

  /**
   * @param roles the role of a descriptor at a time in microseconds
   */
  SyncAccount(long fromNanos, long toNanos, BiFunction<Long, Long, Role> roles) {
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
      underWay.put(
          line.thread(), new Begun(line.micros(), roles.apply(line.descriptor(), line.micros())));
      return;
    }
    Begun begun = underWay.remove(line.thread());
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
    if (underWay.isEmpty()) {
      return;
    }
    WakingLine waking = WakingLine.parse(text);
    if (waking != null) {
      Begun woken = underWay.get(waking.thread());
      if (woken != null) {
        woken.ready(waking.micros());
      }
      return;
    }
    SwitchLine line = SwitchLine.parse(text);
    if (line == null) {
      return;
    }
    Begun previous = underWay.get(line.previous());
    if (previous != null && line.ready()) {
      previous.ready(line.micros());
    }
    Begun next = underWay.get(line.next());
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

  /** Whether the record is complete; false if the kernel's buffer overflowed. */
  boolean complete() {
    return complete;
  }
}
