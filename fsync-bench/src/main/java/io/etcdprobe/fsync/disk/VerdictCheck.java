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

  /** Minimum warm-up length, even for a disk that is clearly too slow. */
  static final Duration SHORTEST_WARMUP = Duration.ofSeconds(1);

  /** Delay after which we know whether a garbage collection caused a stall. */
  private static final Duration ORIGIN_KNOWN = Duration.ofMillis(250);

  private final DiskOptions options;
  private final NoiseMonitor noise;
  private final StallLog stalls;

  /** The samples of the measurement. The next field holds the samples of the warm-up. */
  final EarlyEnd measured;

  final EarlyEnd warmup;
  private boolean failedInWarmup;
  private volatile boolean certain;

  /**
   * Creates the check for one run.
   *
   * @param commits whether commits are measured
   * @param writes counts the writes, or null if they are rate-limited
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
   * Returns whether the warm-up can end because the disk has clearly failed already. The
   * measurement then shows whether the disk stays that slow.
   *
   * @param nanos the length of the warm-up so far
   */
  boolean endsWarmup(long nanos) {
    failedInWarmup |= !options.full() && nanos >= SHORTEST_WARMUP.toNanos() && warmup.fails();
    return failedInWarmup;
  }

  /**
   * Returns whether the measurement can end. It can when the verdict is certain, or when it has run
   * long enough and the disk can no longer pass.
   *
   * @param nanos the length of the measurement so far
   * @param warmupNanos the length of the warm-up
   * @param burst the writes per second measured by an early burst, or null if another burst is
   *     needed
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

  /**
   * Returns the length of the longest stall above the soft limit, or 0. Ignores stalls that
   * etcd-probe caused itself and stalls whose origin is not known yet.
   */
  private long longestStallNanos() {
    long known = System.nanoTime() - ORIGIN_KNOWN.toNanos();
    return stalls.atLeast(options.bounds().stall().soft()).stream()
        .filter(stall -> stall.endNanos() - known < 0)
        .filter(stall -> noise.originOf(stall.startNanos(), stall.endNanos()) != StallOrigin.PROBE)
        .mapToLong(Spell::nanos)
        .max()
        .orElse(0);
  }

  /** Returns whether the run ended early because the verdict was certain. */
  boolean certain() {
    return certain;
  }

  /** Returns whether the run ended early because a value clearly exceeded its hard limit. */
  boolean fails() {
    return certain
        && (measured.certain().containsValue(Status.CRITICAL)
            || longestStallNanos() >= options.bounds().stall().hard());
  }
}
