package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Amounts;
import java.time.Duration;

/**
 * Decides when to scan the usage of all processes. Scans are rare while the machine is quiet, run
 * every second during a problem, and run immediately when the disks or CPUs get busier. This finds
 * the start of a job to the second, at little cost before it.
 */
final class ScanSchedule {

  private static final long SECOND = 1_000_000_000L;

  /**
   * While the machine is quiet, scans use at most 1/8000 of a CPU, but still run at least once a
   * minute.
   */
  private static final int QUIET_INTERVAL_FACTOR = 8000;

  private static final long QUIET_MIN_INTERVAL_NANOS = 15 * SECOND;
  private static final long QUIET_MAX_INTERVAL_NANOS = 60 * SECOND;

  /**
   * During a problem or a rise in load, scans use at most 1/100 of a CPU, but still run at least
   * every 5s.
   */
  private static final int ACTIVE_INTERVAL_FACTOR = 100;

  private static final long ACTIVE_MAX_INTERVAL_NANOS = 5 * SECOND;

  /**
   * Delay of the scan that establishes the baseline. That scan runs no matter how expensive the
   * first one was.
   */
  private static final long BASELINE_NANOS = 5 * SECOND;

  /** How long frequent scans continue after a problem or a rise in load. */
  private static final long ACTIVE_PERIOD_NANOS = Duration.ofSeconds(10).toNanos();

  /**
   * A rise in load triggers an immediate scan at most once in this period. That scan separates the
   * usage before and after the rise.
   */
  private static final long TRIGGER_COOLDOWN_NANOS = Duration.ofSeconds(30).toNanos();

  /**
   * Maximum saved CPU budget for the extra scans after a rise in load. The budget builds up in
   * quiet minutes. It keeps the long-term cost of extra scans at or below that of regular scans,
   * because repeated rises in load reveal nothing new.
   */
  private static final long MAX_SAVED_NANOS = 100_000_000;

  /** Weight of each sample in the moving average, which adapts to a new baseline within minutes. */
  private static final double WEIGHT = 0.01;

  private long looks;
  private final Load disks = new Load(2, 2e6);
  private final Load cpus = new Load(1.5, 0.5e9);
  private final Load pageCache = new Load(2, 20e6);
  private long busyUntil;
  private long wrongUntil;
  private long looked;
  private long baselineAt;
  private long saved = MAX_SAVED_NANOS;
  private long last;
  private long took;
  private boolean hasRead;

  /**
   * Returns whether a scan is due.
   *
   * @param wrong whether there is a problem that process usage may explain
   * @param perSecond the disk and CPU usage in the last second
   * @param dirtied how fast the dirty pages grew in the last second, in bytes per second. A process
   *     can write hundreds of megabytes and exit before the disk receives any of them
   */
  boolean due(long nanoTime, boolean wrong, Amounts perSecond, double dirtied) {
    saved =
        Math.min(
            MAX_SAVED_NANOS,
            saved + (looks == 0 ? 0 : (nanoTime - looked) / QUIET_INTERVAL_FACTOR));
    looked = nanoTime;
    if (wrong) {
      wrongUntil = nanoTime + ACTIVE_PERIOD_NANOS;
    }
    if (looks == 0) {
      // Take a baseline early, because a problem may start soon and must be compared with earlier
      // usage.
      baselineAt = nanoTime + BASELINE_NANOS;
      busyUntil = nanoTime + ACTIVE_PERIOD_NANOS;
    }
    boolean ofDisks =
        disks.triggersScan(nanoTime, (double) perSecond.writtenBytes() + perSecond.readBytes());
    boolean ofCpus = cpus.triggersScan(nanoTime, (double) perSecond.processorNanos());
    boolean ofPageCache = pageCache.triggersScan(nanoTime, dirtied);
    looks++;
    long pause =
        nanoTime - wrongUntil < 0 || (nanoTime - busyUntil < 0 && saved > took)
            ? Math.clamp(ACTIVE_INTERVAL_FACTOR * took, 0, ACTIVE_MAX_INTERVAL_NANOS)
            : Math.clamp(
                QUIET_INTERVAL_FACTOR * took, QUIET_MIN_INTERVAL_NANOS, QUIET_MAX_INTERVAL_NANOS);
    boolean baseline = nanoTime - baselineAt >= 0 && last - baselineAt < 0;
    return !hasRead || baseline || ofDisks || ofCpus || ofPageCache || nanoTime - last >= pause;
  }

  /** Records when a scan started and how long it took. */
  void read(long nanoTime, long nanos) {
    hasRead = true;
    last = nanoTime;
    took = nanos;
    saved -= nanoTime - busyUntil < 0 && nanoTime - wrongUntil >= 0 ? nanos : 0;
  }

  /**
   * Tracks the load on one resource. Each resource is tracked separately, so that busy CPUs do not
   * hide the start of a disk job.
   */
  private final class Load {
    private final double factor;
    private final double margin;
    private double usual;
    private boolean busy;
    private long lastTrigger = -TRIGGER_COOLDOWN_NANOS;

    Load(double factor, double margin) {
      this.factor = factor;
      this.margin = margin;
    }

    /** Records the usage of one second, and returns whether to scan immediately. */
    boolean triggersScan(long nanoTime, double perSecond) {
      // The first samples have no baseline to compare with.
      boolean busier = looks > 1 && perSecond > factor * usual + margin;
      boolean first = false;
      if (busier && !busy) {
        busyUntil = nanoTime + ACTIVE_PERIOD_NANOS;
        first = nanoTime - lastTrigger >= TRIGGER_COOLDOWN_NANOS;
        lastTrigger = first ? nanoTime : lastTrigger;
      }
      busy = busier;
      // Use the plain mean in the first minutes, or normal load would look like a rise. The first
      // sample covers no time, so the second one replaces it.
      usual += Math.max(WEIGHT, 1.0 / Math.max(1, looks)) * (perSecond - usual);
      return first;
    }
  }
}
