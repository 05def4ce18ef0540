package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.fsync.pattern.bolt.Backend;
import io.etcdprobe.fsync.pattern.bolt.CommitStream;
import io.etcdprobe.fsync.posix.PosixException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits the proposals that became durable since the last commit, on a separate thread. Each
 * commit starts 100ms after the previous one finished, as in etcd's backend (backend.go, run). The
 * commit is skipped if there are no new proposals.
 */
final class CommitLoop implements AutoCloseable {

  private final Backend backend;
  private final LongSupplier proposals;
  private final Runnable onFailure;
  private final Thread thread;
  private volatile Target target;
  private volatile boolean stopped;
  private volatile long underWaySince = MeasuredLoop.IDLE;
  private volatile @Nullable PosixException failure;
  private long committed;

  /**
   * The two objects that receive commit latencies. They are replaced together, so that a commit is
   * recorded by both or by neither.
   */
  private record Target(PhaseRecorders recorders, @Nullable EarlyEnd early) {}

  /**
   * Creates the loop without starting it.
   *
   * @param proposals supplies the number of proposals made durable since the start. The number
   *     never decreases
   * @param onFailure called once, on this loop's thread, if a commit fails
   */
  CommitLoop(
      Backend backend, LongSupplier proposals, PhaseRecorders recorders, Runnable onFailure) {
    this.backend = backend;
    this.proposals = proposals;
    this.target = new Target(recorders, null);
    this.onFailure = onFailure;
    this.thread = Thread.ofPlatform().daemon().name("bbolt-commits").unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /**
   * Sends the latencies of all later commits to the given recorders and to the {@link EarlyEnd}.
   * The {@code EarlyEnd} decides whether the run can stop early.
   */
  void recordTo(PhaseRecorders next, EarlyEnd end) {
    target = new Target(next, end);
  }

  private void run() {
    try {
      while (!stopped) {
        sleepInterval();
        long durable = proposals.getAsLong();
        if (durable > committed && !stopped) {
          Target to = target;
          long nanos = commit(durable - committed);
          to.recorders.backendCommit.record(nanos);
          if (to.early != null) {
            to.early.commit(nanos);
          }
          committed = durable;
        }
      }
    } catch (PosixException failed) {
      failure = failed;
      onFailure.run();
    }
  }

  private long commit(long proposals) throws PosixException {
    long start = System.nanoTime();
    underWaySince = start;
    try {
      backend.commit(proposals);
      return System.nanoTime() - start;
    } finally {
      underWaySince = MeasuredLoop.IDLE;
    }
  }

  /**
   * Returns the nanoTime at which the running commit started, or {@link MeasuredLoop#IDLE} if none
   * is running.
   */
  long underWaySince() {
    return underWaySince;
  }

  private void sleepInterval() {
    long end = System.nanoTime() + CommitStream.INTERVAL_NANOS;
    for (long now = System.nanoTime(); end - now > 0 && !stopped; now = System.nanoTime()) {
      LockSupport.parkNanos(this, end - now);
    }
  }

  /** Returns the error of a failed commit, or null if none failed. */
  @Nullable PosixException failure() {
    return failure;
  }

  /**
   * Stops the loop and waits up to 5s for the current commit. The database stays open if a commit
   * hangs.
   */
  @Override
  public void close() {
    stopped = true;
    LockSupport.unpark(thread);
    try {
      if (thread.join(java.time.Duration.ofSeconds(5))) {
        backend.close();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
