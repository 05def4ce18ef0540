package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.stat.SettledMean;
import io.etcdprobe.core.disk.SequentialIops.Faster;
import java.util.Arrays;

/**
 * Counts writes that are made back to back, in parts of the time, and estimates how many of them a
 * second brings.
 *
 * <p>Latencies would not show it. A cap on writes lets some through at full speed and then none for
 * a while, up to the end of a second. So the parts are long: whole seconds from four seconds on,
 * and an eighth to a fifteenth of any other time.
 *
 * <p>Adding allocates nothing. Any thread may call it.
 */
public final class WriteCounter {

  /** Fewer parts hardly show how much they differ; with more of them each would be shorter. */
  private static final int FEWEST_PARTS = 8;

  private static final int BLOCKS = 16 * FEWEST_PARTS;

  private static final long SECOND_NANOS = 1_000_000_000;

  /** Too few seconds hardly show how much they differ. */
  private static final int FEWEST_SECONDS = 4;

  /** A 512th of a second, so that parts can be whole seconds. */
  private static final long FIRST_BLOCK_NANOS = 1_953_125;

  private final long[] blocks = new long[BLOCKS];
  private long blockNanos = FIRST_BLOCK_NANOS;
  private long writes;
  private long longestNanos;

  /**
   * Adds a write that became durable.
   *
   * @param atNanos when, in nanoseconds since the first write began
   * @param tookNanos how long it took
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
   * Returns the rate so far. Its lower end is at least what it would be if no write followed until
   * {@link EarlyEnd#LEAST_TO_PASS_NANOS}: a disk that lets many writes through at once has no cap
   * that is low, however unevenly they came.
   *
   * @param nanos how long it has been written, in nanoseconds since the first write began
   */
  public synchronized SequentialIops rate(long nanos) {
    makeRoom(nanos);
    int whole = (int) (nanos / blockNanos);
    int each = Math.max(1, Integer.highestOneBit(whole / FEWEST_PARTS));
    if (each * blockNanos < SECOND_NANOS && whole * blockNanos >= FEWEST_SECONDS * SECOND_NANOS) {
      each = (int) (SECOND_NANOS / blockNanos);
    }
    double[] parts = new double[whole / each];
    // What is left over is the beginning, which shows least where the rate has settled.
    int skipped = whole - parts.length * each;
    for (int i = 0; i < parts.length * each; i++) {
      parts[i / each] += blocks[skipped + i];
    }
    SettledMean settled = SettledMean.of(parts);
    double seconds = each * blockNanos / 1e9;
    boolean bounded = Double.isFinite(settled.high());
    // A steady stream can have one write more or less in a time than its rate gives.
    double one = 1 / (Math.max(1, settled.values()) * seconds);
    double least =
        nanos < EarlyEnd.LEAST_TO_PASS_NANOS
            ? settled.mean() * settled.values() * 1e9 / EarlyEnd.LEAST_TO_PASS_NANOS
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
                settled.before() / seconds, (skipped + (long) settled.from() * each) * blockNanos));
  }
}
