package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.stat.SettledMean;
import io.etcdprobe.core.disk.SequentialIops.Faster;
import java.util.Arrays;

/**
 * Counts back-to-back writes in time windows and estimates the number of writes per second.
 *
 * <p>The rate cannot be computed from latencies. An IOPS cap allows some writes at full speed and
 * then blocks the rest for up to a second. The windows must therefore be long. In the first four
 * seconds, a window is between 1/15 and 1/8 of the elapsed time. After that, it is a whole number
 * of seconds.
 *
 * <p>This class is thread-safe, and adding a write does not allocate memory.
 */
public final class WriteCounter {

  /**
   * The minimum number of time windows in which writes are counted. Fewer windows give a poor
   * estimate of the variance, and more would make each window shorter.
   */
  private static final int MIN_WINDOWS = 8;

  private static final int BLOCKS = 16 * MIN_WINDOWS;

  private static final long SECOND_NANOS = 1_000_000_000;

  /**
   * The number of seconds that must pass before writes are counted in one-second windows. Fewer
   * windows than this give a poor estimate of the variance.
   */
  private static final int MIN_SECONDS = 4;

  /**
   * The initial length of the blocks of time in which writes are counted. It is 1/512 of a second,
   * so that blocks can add up to whole seconds.
   */
  private static final long FIRST_BLOCK_NANOS = 1_953_125;

  private final long[] blocks = new long[BLOCKS];
  private long blockNanos = FIRST_BLOCK_NANOS;
  private long writes;
  private long longestNanos;

  /**
   * Records a write that became durable.
   *
   * @param atNanos the completion time, in nanoseconds since the first write started
   * @param tookNanos the latency of the write
   */
  public synchronized void add(long atNanos, long tookNanos) {
    makeRoom(atNanos);
    blocks[(int) (atNanos / blockNanos)]++;
    writes++;
    longestNanos = Math.max(longestNanos, tookNanos);
  }

  private void makeRoom(long nanos) {
    while (nanos / blockNanos >= BLOCKS) {
      for (int i = 0; i < BLOCKS / 2; i++) {
        blocks[i] = blocks[2 * i] + blocks[2 * i + 1];
      }
      Arrays.fill(blocks, BLOCKS / 2, BLOCKS, 0);
      blockNanos *= 2;
    }
  }

  /**
   * Returns the write rate so far.
   *
   * <p>A disk that has already accepted many writes cannot have a low IOPS cap, even if the writes
   * completed unevenly. Early in the measurement, this gives a minimum for the lower end of the
   * confidence interval. The minimum is the number of writes so far divided by {@link
   * EarlyEnd#MIN_NANOS_TO_PASS}, as if no more writes completed in that time.
   *
   * @param nanos the time since the first write started, in nanoseconds
   */
  public synchronized SequentialIops rate(long nanos) {
    makeRoom(nanos);
    int whole = (int) (nanos / blockNanos);
    int each = Math.max(1, Integer.highestOneBit(whole / MIN_WINDOWS));
    if (each * blockNanos < SECOND_NANOS && whole * blockNanos >= MIN_SECONDS * SECOND_NANOS) {
      each = (int) (SECOND_NANOS / blockNanos);
    }
    double[] parts = new double[whole / each];
    // Writes are counted in short blocks of time, and several blocks form one window. If some
    // blocks are left over, skip the earliest blocks, because they say the least about the
    // long-term rate.
    int skipped = whole - parts.length * each;
    for (int i = 0; i < parts.length * each; i++) {
      parts[i / each] += blocks[skipped + i];
    }
    SettledMean settled = SettledMean.of(parts);
    double seconds = each * blockNanos / 1e9;
    boolean bounded = Double.isFinite(settled.high());
    // Even at a steady rate, the write count in a period can be off by one.
    double one = 1 / (Math.max(1, settled.values()) * seconds);
    double least =
        nanos < EarlyEnd.MIN_NANOS_TO_PASS
            ? settled.mean() * settled.values() * 1e9 / EarlyEnd.MIN_NANOS_TO_PASS
            : 0;
    return new SequentialIops(
        parts.length == 0 ? writes * 1e9 / Math.max(1, nanos) : settled.mean() / seconds,
        bounded
            ? new Interval(
                Math.max(least, settled.low() / seconds - one), settled.high() / seconds + one)
            : new Interval(0, Double.POSITIVE_INFINITY),
        settled.values(),
        writes,
        nanos,
        longestNanos,
        settled.from() == 0
            ? null
            : new Faster(
                settled.before() / seconds, (skipped + (long) settled.from() * each) * blockNanos),
        null);
  }
}
