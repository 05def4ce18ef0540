package io.etcdprobe.cli.sidecar;

import java.util.function.LongSupplier;

/**
 * Collects the garbage in the old generation before it takes the sidecar over its memory budget.
 *
 * <p>The serial collector of JDK 25 expands that generation to {@code -Xmx} before it collects it,
 * and ignores {@code -XX:SoftMaxHeapSize}. A lower {@code -Xmx} would end the process if the live
 * set ever needed more. A collection pauses the measurements for about 100ms, so it must be rare.
 */
final class SoftHeapLimit {

  /** The least growth between two collections, in case the live set itself is near the limit. */
  private static final long LEAST_GROWTH_BYTES = 6 << 20;

  private final long limitBytes;
  private final LongSupplier usedBytes;
  private final Runnable collector;
  private long liveBytes;

  SoftHeapLimit(long limitBytes, LongSupplier usedBytes, Runnable collector) {
    this.limitBytes = limitBytes;
    this.usedBytes = usedBytes;
    this.collector = collector;
  }

  /** Returns the limit in {@code sidecar.args}. A JVM that was started in another way has none. */
  static SoftHeapLimit ofThisProcess() {
    Runtime runtime = Runtime.getRuntime();
    return new SoftHeapLimit(
        (long) Integer.getInteger("etcdprobe.softHeapMiB", Integer.MAX_VALUE) << 20,
        () -> runtime.totalMemory() - runtime.freeMemory(),
        runtime::gc);
  }

  /** Collects the heap if it is over the limit. */
  void enforce() {
    if (usedBytes.getAsLong() > Math.max(limitBytes, liveBytes + LEAST_GROWTH_BYTES)) {
      collector.run();
      liveBytes = usedBytes.getAsLong();
    }
  }
}
