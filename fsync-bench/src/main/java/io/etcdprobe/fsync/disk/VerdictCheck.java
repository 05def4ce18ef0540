package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.WriteCounter;
import io.etcdprobe.core.disk.forecast.StallHistory.Spell;
import io.etcdprobe.fsync.host.noise.NoiseMonitor;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides whether the rest of a measurement can still change its verdict. */
final class VerdictCheck {

  /** Shortest warm-up, even of a disk that is certainly too slow. */
  static final Duration SHORTEST_WARMUP = Duration.ofSeconds(1);

  /** Time after which it is known whether a garbage collection caused a stall. */
  private static final Duration ORIGIN_KNOWN = Duration.ofMillis(250);

  private final DiskOptions options;
  private final NoiseMonitor noise;
  private final StallLog stalls;

  /** The samples of the measured time, and those of the warm-up. */
  final EarlyEnd measured;

  final EarlyEnd warmup;
  private boolean failedInWarmup;
  private volatile boolean certain;

  /**
   * @param commits whether commits are measured
   * @param writes counts the writes; null if they are paced
   */
  VerdictCheck(
      DiskOptions options,
      NoiseMonitor noise,
      StallLog stalls,
      boolean commits,
      @Nullable WriteCounter writes) {
    this.options = options;
    this.noise = noise;
    this.stalls = stalls;
    this.measured = new EarlyEnd(options.bounds(), commits, writes);
    this.warmup = new EarlyEnd(options.bounds(), false);
  }

  /**
   * Whether the disk certainly fails already, so that the warm-up may end. The measured time then
   * finds out whether it stays so.
   *
   * @param nanos length of the warm-up so far
   */
  boolean endsWarmup(long nanos) {
    failedInWarmup |= !options.full() && nanos >= SHORTEST_WARMUP.toNanos() && warmup.fails();
    return failedInWarmup;
  }

  /**
   * Whether the measured time may end: the verdict is certain, or after a while the disk can no
   * longer pass.
   *
   * @param burst how many writes a second an early burst showed; null if another has to show it
   * @param nanos its length so far
   * @param warmupNanos length of the warm-up
   */
  boolean endsMeasuredTime(long nanos, long warmupNanos, @Nullable SequentialIops burst) {
    if (options.full()) {
      return false;
    }
    long stall = longestStallNanos();
    certain =
        measured.due(
            stall, nanos, failedInWarmup ? Math.min(warmupNanos, SHORTEST_WARMUP.toNanos()) : 0);
    return certain || (nanos >= options.enoughNanos() && !measured.mayPass(stall, burst));
  }

  /** The longest stall beyond its soft limit that was not our own, of those with a known origin. */
  private long longestStallNanos() {
    long known = System.nanoTime() - ORIGIN_KNOWN.toNanos();
    return stalls.atLeast(options.bounds().stall().soft()).stream()
        .filter(stall -> stall.endNanos() - known < 0)
        .filter(stall -> noise.originOf(stall.startNanos(), stall.endNanos()) != StallOrigin.PROBE)
        .mapToLong(Spell::nanos)
        .max()
        .orElse(0);
  }

  /** Whether the run ended early because the verdict was certain. */
  boolean certain() {
    return certain;
  }

  /** Whether it ended early because a value was certainly beyond its hard limit. */
  boolean fails() {
    return certain
        && (measured.certain().containsValue(Status.CRITICAL)
            || longestStallNanos() >= options.bounds().stall().hard());
  }
}
