package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.WriteCounter;
import io.etcdprobe.core.disk.forecast.StallHistory.Spell;
import io.etcdprobe.fsync.host.noise.NoiseMonitor;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides whether the rest of a measurement can still change its verdict. */
final class VerdictCheck {

  /** Minimum warm-up length, even for a disk that is clearly too slow. */
  static final Duration SHORTEST_WARMUP = Duration.ofSeconds(1);

  /**
   * Time to wait after a stall until we know whether etcd-probe's own garbage collection caused the
   * stall.
   */
  private static final Duration ORIGIN_KNOWN = Duration.ofMillis(250);

  private final DiskOptions options;
  private final NoiseMonitor noise;
  private final StallLog stalls;

  /**
   * Decides from the latencies whether the measurement can end early. The {@code warmup} field does
   * the same for the warm-up.
   */
  final EarlyEnd measured;

  final EarlyEnd warmup;
  private boolean failedInWarmup;
  private volatile boolean certain;

  /**
   * Creates the check for one run.
   *
   * @param commits whether bbolt commits are measured
   * @param writes the write counter if the run writes as fast as possible. It is null for a
   *     rate-limited run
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
   * Returns whether the warm-up can end early because the disk is clearly too slow. The measurement
   * that follows shows whether the disk stays slow.
   *
   * @param nanos the length of the warm-up so far
   */
  boolean endsWarmup(long nanos) {
    failedInWarmup |= !options.full() && nanos >= SHORTEST_WARMUP.toNanos() && warmup.fails();
    return failedInWarmup;
  }

  /**
   * Returns whether the measurement can end. It can end when more samples would not change the
   * verdict. It can also end if an OK verdict is no longer possible and it has run for at least
   * {@code options.enoughNanos()}, or the CPUs are too busy to learn more.
   *
   * @param nanos the length of the measurement so far
   * @param warmupNanos the length of the warm-up
   */
  boolean endsMeasuredTime(long nanos, long warmupNanos) {
    if (options.full()) {
      return false;
    }
    failedInWarmup |= warmup.fails();
    long stall = longestStallNanos();
    certain =
        measured.canStop(
            stall, nanos, failedInWarmup ? Math.min(warmupNanos, SHORTEST_WARMUP.toNanos()) : 0);
    if (options.saved() && !measured.hasPercentiles()) {
      certain = false;
      return false;
    }
    return certain || (!measured.mayPass(stall) && longEnough(nanos));
  }

  private boolean longEnough(long nanos) {
    return nanos >= options.enoughNanos()
        || (options.enoughNanos() < options.durationNanos()
            && EarlyEnd.isTooBusy(nanos, noise.lateRatio(nanos)));
  }

  /**
   * Returns the length of the longest stall in nanoseconds, or 0 if no stall reached the warning
   * threshold. Ignores stalls that etcd-probe caused itself. Also ignores very recent stalls,
   * because their cause is not known yet.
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

  /** Returns the statuses that the verdict takes over, whatever the last samples were. */
  Map<Bound, Status> statuses() {
    Map<Bound, Status> all = measured.certain();
    all.entrySet()
        .removeIf(each -> !certain && !each.equals(Map.entry(Bound.BACKEND_COMMIT_P99, Status.OK)));
    return all;
  }

  /** Returns whether the run ended early because the verdict was certain. */
  boolean certain() {
    return certain;
  }

  /**
   * Returns whether the run ended early because a metric clearly crossed its hard limit, which is
   * the threshold for a CRITICAL verdict.
   */
  boolean fails() {
    return certain
        && (measured.certain().containsValue(Status.CRITICAL)
            || longestStallNanos() >= options.bounds().stall().hard());
  }
}
