package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.fsync.pattern.bolt.Backend;
import io.etcdprobe.fsync.pattern.bolt.CommitStream;
import io.etcdprobe.fsync.posix.PosixException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits the proposals made durable since the last commit, on a separate thread. Each commit
 * begins 100 ms after the last one's end, as in etcd's backend (backend.go, run). If there is
 * nothing new, it does not commit.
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

  /** The recorders of a commit's latency. One object, so that both or neither record a commit. */
  private record Target(PhaseRecorders recorders, @Nullable EarlyEnd early) {}

  /**
   * @param proposals number of proposals made durable since the start; never falls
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

  /** From the next commit on, records latencies in these recorders and adds them to this test. */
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

  /**
   * Commits at once, and returns how long it took in nanoseconds. One other thread may call it.
   *
   * @param proposals how many the commit has, 1 or more
   */
  long commitNow(long proposals) throws PosixException {
    underWaySince = System.nanoTime();
    try {
      return commit(proposals);
    } finally {
      underWaySince = MeasuredLoop.IDLE;
    }
  }

  private long commit(long proposals) throws PosixException {
    synchronized (backend) {
      long start = System.nanoTime();
      backend.commit(proposals);
      return System.nanoTime() - start;
    }
  }

  /**
   * When the {@link #commitNow} under way began, in nanoTime ticks, or {@link MeasuredLoop#IDLE}.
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

  /** The error of a commit that failed, or null. */
  @Nullable PosixException failure() {
    return failure;
  }

  /**
   * Ends the loop and waits for its commit under way, for at most five seconds. While a commit
   * hangs, the database remains open.
   */
  @Override
  public void close() {
    stopped = true;
    LockSupport.unpark(thread);
    try {
      if (thread.join(java.time.Duration.ofSeconds(5)) && underWaySince == MeasuredLoop.IDLE) {
        backend.close();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
