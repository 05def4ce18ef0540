package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.common.timing.Schedule;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.WriteCounter;
import io.etcdprobe.fsync.host.noise.SlowestOperations;
import io.etcdprobe.fsync.pattern.wal.Wal;
import io.etcdprobe.fsync.posix.Posix;
import io.etcdprobe.fsync.posix.PosixException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes proposals and measures their latency. Proposals arrive on their own schedule, even if the
 * disk falls behind (open loop). As in etcd's raft loop, all waiting proposals form one batch,
 * which is written and made durable.
 *
 * <p>The loop uses {@link System#nanoTime} to time each {@code write} and {@code fdatasync} system
 * call. It also measures each proposal's response time, from its scheduled arrival to the end of
 * its batch.
 *
 * <p>While a call is timed, the loop does not allocate, log or lock, except when it switches to a
 * new WAL segment. The rest of the loop does not allocate or log either, but takes short locks to
 * record samples.
 *
 * <p>As in etcd, records are encoded before the timed calls. Encoding more than 128 KiB already
 * writes to the file, so a stall is measured from the start of encoding.
 *
 * <p>Only {@link #stop}, {@link #proposals}, {@link #batches} and {@link #underWaySince} may be
 * called from any thread.
 */
final class MeasuredLoop {

  /**
   * Maximum number of proposals in one batch, regardless of their size. The rest wait for the next
   * batch.
   */
  private static final int LARGEST_BATCH = 4096;

  /** The value of {@link #underWaySince} when no write is in progress. */
  static final long IDLE = Long.MIN_VALUE;

  private final NanoClock clock;
  private final LongConsumer park;
  private final DurableWriter writer;
  private final double ratePerSecond;
  private final long[] intended;
  private final SlowestOperations slowest;
  private final StallLog stalls;
  private final @Nullable EarlyEnd early;
  private final @Nullable WriteCounter writes;
  private PhaseRecorders recorders = new PhaseRecorders();
  private Schedule schedule = new Schedule(0, 1);
  private long nanos;
  private long limit;
  private long start;
  private long lastEnd;
  private long done;
  private volatile boolean stopped;
  private volatile long underWaySince = IDLE;
  private volatile long proposals;
  private volatile long batches;
  private long late;

  /**
   * Creates a loop that does not count its writes and does not check whether the run can end early.
   *
   * @param ratePerSecond proposals per second. With 0, each proposal starts as soon as the previous
   *     one is durable
   */
  MeasuredLoop(
      DurableWriter writer, double ratePerSecond, SlowestOperations slowest, StallLog stalls) {
    this(writer, ratePerSecond, 1, slowest, stalls, null, null);
  }

  /**
   * Creates a loop.
   *
   * @param ratePerSecond proposals per second. With 0, each proposal starts as soon as the previous
   *     one is durable
   * @param sizeBytes the payload size of one proposal
   * @param early receives the fdatasync latencies and decides whether the run can end early. May be
   *     null
   * @param writes the counter for the writes. If it is null, writes are not counted
   */
  MeasuredLoop(
      DurableWriter writer,
      double ratePerSecond,
      int sizeBytes,
      SlowestOperations slowest,
      StallLog stalls,
      @Nullable EarlyEnd early,
      @Nullable WriteCounter writes) {
    this(
        System::nanoTime,
        LockSupport::parkNanos,
        writer,
        ratePerSecond,
        sizeBytes,
        slowest,
        stalls,
        early,
        writes);
  }

  /**
   * Creates a loop on any clock.
   *
   * @param park sleeps on that clock, in the manner of {@link LockSupport#parkNanos(long)}
   */
  MeasuredLoop(
      NanoClock clock,
      LongConsumer park,
      DurableWriter writer,
      double ratePerSecond,
      int sizeBytes,
      SlowestOperations slowest,
      StallLog stalls,
      @Nullable EarlyEnd early,
      @Nullable WriteCounter writes) {
    this.clock = clock;
    this.park = park;
    this.writer = writer;
    this.ratePerSecond = ratePerSecond;
    this.intended = new long[largestBatch(ratePerSecond, sizeBytes)];
    this.slowest = slowest;
    this.stalls = stalls;
    this.early = early;
    this.writes = writes;
  }

  /**
   * Returns the maximum number of proposals in one batch. A batch is limited to the size of one WAL
   * segment. Without this limit, a stall could queue up so many proposals that the next batch fills
   * the disk.
   *
   * @param ratePerSecond proposals per second. With 0, each proposal starts as soon as the previous
   *     one is durable
   * @param sizeBytes the payload size of one proposal
   */
  static int largestBatch(double ratePerSecond, int sizeBytes) {
    return ratePerSecond == 0 ? 1 : Math.clamp(Wal.SEGMENT_BYTES / sizeBytes, 1, LARGEST_BATCH);
  }

  /**
   * Runs on the calling thread until the time limit or the proposal limit is reached. Returns the
   * length of the run in nanoseconds.
   *
   * @param recorders receive the latencies
   * @param nanos the time limit, or 0 for no limit
   * @param count the maximum number of proposals, or 0 for no limit
   * @throws PosixException if the disk fails
   */
  long run(PhaseRecorders recorders, long nanos, long count)
      throws PosixException, InterruptedException {
    Posix.minimizeTimerSlack();
    begin(recorders, nanos, count);
    while (!over()) {
      step();
    }
    return clock.nanoTime() - start;
  }

  /**
   * Starts a run. The caller must then call {@link #step} repeatedly, from one thread at a time.
   */
  void begin(PhaseRecorders recorders, long nanos, long count) {
    this.recorders = recorders;
    this.nanos = nanos;
    this.limit = count == 0 ? Long.MAX_VALUE : count;
    proposals = 0;
    batches = 0;
    late = 0;
    done = 0;
    start = clock.nanoTime();
    lastEnd = start;
    schedule = new Schedule(start, ratePerSecond == 0 ? 1 : ratePerSecond);
  }

  /** Returns whether the run has ended. */
  boolean over() {
    return stopped
        || done >= limit
        || writer.finished()
        || (nanos > 0 && clock.nanoTime() - start >= nanos);
  }

  /**
   * Writes the waiting proposals as one batch and makes it durable. If no proposal is waiting,
   * sleeps until the next one is due.
   *
   * @return whether a batch was made durable
   */
  boolean step() throws PosixException, InterruptedException {
    long now = clock.nanoTime();
    int batch;
    if (ratePerSecond == 0) {
      intended[0] = now;
      batch = 1;
    } else {
      batch = arrived(now, Math.min(intended.length, limit - done));
      if (batch == 0) {
        sleepUntil(schedule.intendedNanos(done), nanos > 0 ? start + nanos : Long.MAX_VALUE, now);
        return false;
      }
    }
    countLate(batch, lastEnd);
    lastEnd = durable(recorders, batch);
    done += batch;
    publish(done);
    return true;
  }

  private int arrived(long now, long atMost) {
    int batch = 0;
    while (batch < atMost) {
      long arrival = schedule.intendedNanos(done + batch);
      if (arrival - now > 0) {
        break;
      }
      intended[batch++] = arrival;
    }
    return batch;
  }

  private void sleepUntil(long arrival, long end, long now) {
    long wait = Math.min(arrival - now, end == Long.MAX_VALUE ? Long.MAX_VALUE : end - now);
    if (wait > 0) {
      park.accept(wait);
    }
  }

  private void countLate(int batch, long lastEnd) {
    if (ratePerSecond == 0) {
      return;
    }
    for (int i = 0; i < batch; i++) {
      if (intended[i] - lastEnd < 0) {
        late++;
      }
    }
  }

  private long durable(PhaseRecorders recorders, int batch)
      throws PosixException, InterruptedException {
    long began = clock.nanoTime();
    underWaySince = began;
    for (int i = 0; i < batch; i++) {
      writer.append();
    }
    long start = clock.nanoTime();
    long end;
    Phase longest;
    if (writer.full()) {
      writer.cut();
      end = clock.nanoTime();
      recorders.segmentCut.record(end - start);
      longest = Phase.SEGMENT_CUT;
    } else {
      writer.write();
      long written = clock.nanoTime();
      writer.sync();
      end = clock.nanoTime();
      if (writer.writesApart()) {
        recorders.write.record(written - start);
      } else {
        written = start;
      }
      recorders.walFsync.record(end - written);
      if (early != null) {
        early.durable(end - written);
      }
      longest = written - began > end - written ? Phase.WRITE : Phase.WAL_FSYNC;
    }
    underWaySince = IDLE;
    if (writes != null) {
      writes.add(end - this.start, end - start);
    }
    for (int i = 0; i < batch; i++) {
      recorders.response.record(end - intended[i]);
    }
    slowest.offer(start, end - start);
    // Some writers use O_DSYNC instead of a separate sync call. Such a writer may open its next
    // file in append(), but etcd does not. So its time in append() does not count as a stall.
    long stalled = writer.writesApart() ? began : start;
    stalls.offer(stalled, end - stalled, longest);
    writer.committed();
    return end;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes these fields.
  private void publish(long done) {
    proposals = done;
    batches++;
  }

  /**
   * Stops the run after the current batch. If a thread is sleeping in {@link #step}, the caller
   * must wake it.
   */
  void stop() {
    stopped = true;
  }

  /** Returns the number of proposals made durable so far in this run. */
  long proposals() {
    return proposals;
  }

  /** Returns the number of batches made durable so far in this run. */
  long batches() {
    return batches;
  }

  /**
   * Returns the number of proposals in this run that arrived while an earlier batch was in
   * progress.
   */
  long late() {
    return late;
  }

  /**
   * Returns the nanoTime at which the current write started, or {@link #IDLE} if no write is in
   * progress.
   */
  long underWaySince() {
    return underWaySince;
  }
}
