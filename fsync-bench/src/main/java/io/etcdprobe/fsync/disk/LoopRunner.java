package io.etcdprobe.fsync.disk;

import io.etcdprobe.fsync.host.noise.RunDelay;
import io.etcdprobe.fsync.posix.PosixException;
import org.jspecify.annotations.Nullable;

/**
 * Runs loops one after the other. With etcd's pattern at a given rate, a loop changes threads as
 * etcd's raft loop does. Without pauses between writes, one thread has no time to settle on a
 * processor.
 */
final class LoopRunner {

  private final boolean rotates;
  private volatile @Nullable ThreadRotation rotation;
  private volatile long runDelayNanos = -1;

  /**
   * @param rotates whether the loops change threads; else they run on the calling one
   */
  LoopRunner(boolean rotates) {
    this.rotates = rotates;
  }

  /** See {@link MeasuredLoop#run}. */
  long run(MeasuredLoop loop, PhaseRecorders target, long nanos, long count)
      throws PosixException, InterruptedException {
    if (!rotates) {
      return loop.run(target, nanos, count);
    }
    ThreadRotation threads = new ThreadRotation(loop);
    rotation = threads;
    return threads.run(target, nanos, count);
  }

  /** Like {@link #run}, and keeps the loop's {@link #runDelayNanos()}. */
  long measure(MeasuredLoop loop, PhaseRecorders target, long nanos, long count)
      throws PosixException, InterruptedException {
    long before = RunDelay.ofThisThread();
    long elapsed = run(loop, target, nanos, count);
    long after = RunDelay.ofThisThread();
    if (before >= 0 && after >= 0) {
      ThreadRotation threads = rotation;
      runDelayNanos = threads == null ? after - before : threads.runDelayNanos();
    }
    return elapsed;
  }

  /** Wakes the threads that a loop changes between. */
  void wake() {
    ThreadRotation threads = rotation;
    if (threads != null) {
      threads.wakeAll();
    }
  }

  /**
   * Time in which the measuring threads were ready to run but waited for a processor, nanoseconds;
   * -1 if the kernel does not report it.
   */
  long runDelayNanos() {
    return runDelayNanos;
  }
}
