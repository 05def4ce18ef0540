package io.etcdprobe.fsync.probe;

import java.util.random.RandomGenerator;

/**
 * Schedules the samples of the disk probe.
 *
 * <p>Time is divided into slots, each as long as the configured interval. Each sample is due at a
 * random time in the first part of its slot. The slots are fixed and do not move when a sample
 * takes longer. While the disk is healthy, every slot has a sample.
 *
 * <p>The stride is the number of slots per sample. For example, a stride of 4 means one sample in
 * every fourth slot. A slow or failed sample doubles the stride, up to a maximum. {@link
 * #GOOD_SAMPLES_TO_RECOVER} good samples in a row halve the stride.
 *
 * <p>A slot counts as skipped if it gets no sample. That happens when the stride is above 1, or
 * when an earlier sample is still running. Skipped samples are never taken later.
 *
 * <p>The class reads no clock. Callers pass in nanoTime values, and only the differences between
 * these values matter. Thread-safe.
 */
final class SampleSchedule {

  /**
   * Slow or failed samples make the schedule slow down. After this many good samples in a row, it
   * speeds up again by halving the time between samples.
   */
  static final int GOOD_SAMPLES_TO_RECOVER = 3;

  private final long origin;
  private final long intervalNanos;
  private final double jitter;
  private final long longestStride;
  private final RandomGenerator random;
  private long slot;
  private long due;
  private long last = -1;
  private long made;
  private long stride = 1;
  private int completed;
  private long skipped;

  /**
   * Creates a schedule that divides time into slots of equal length, with at most one sample per
   * slot. The first sample is in slot 0.
   *
   * @param origin the start of slot 0
   * @param intervalNanos the length of a slot
   * @param jitter how much the time of a sample varies at random, 0 to 1. For example, 0.5 places
   *     each sample somewhere in the first half of its slot
   * @param longestNanos the maximum time between two samples. Each slow or failed sample doubles
   *     the time between samples, as long as the result stays within this maximum
   */
  SampleSchedule(
      long origin, long intervalNanos, double jitter, long longestNanos, RandomGenerator random) {
    this.origin = origin;
    this.intervalNanos = intervalNanos;
    this.jitter = jitter;
    this.longestStride = Math.max(1, Long.highestOneBit(longestNanos / intervalNanos));
    this.random = random;
    place(0);
  }

  private void place(long in) {
    slot = in;
    due = origin + in * intervalNanos + (long) (random.nextDouble() * jitter * intervalNanos);
  }

  private long slotOf(long now) {
    return Math.floorDiv(now - origin, intervalNanos);
  }

  /** Returns when the next sample is due. */
  synchronized long due() {
    return due;
  }

  /**
   * Continues at the full rate after a pause, in the slot after the one that contains {@code now}.
   */
  synchronized void restart(long now) {
    stride = 1;
    completed = 0;
    place(slotOf(now) + 1);
  }

  /** Records that the scheduled sample has started. */
  synchronized void begin() {
    last = slot;
    made++;
  }

  /** Records that the scheduled sample could not be taken. */
  synchronized void miss() {
    last = slot;
  }

  /**
   * Records a good sample, which is one that succeeded and was not slow. Schedules the next sample
   * one interval later. If that time has already passed, schedules it in the time slot that
   * contains {@code now}.
   */
  synchronized void completed(long now) {
    if (stride > 1 && ++completed >= GOOD_SAMPLES_TO_RECOVER) {
      stride /= 2;
      completed = 0;
    }
    place(Math.max(last + stride, slotOf(now)));
  }

  /**
   * Records a slow or failed sample. Doubles the interval between samples, up to the maximum. The
   * next sample is scheduled one such interval after {@code now}.
   */
  synchronized void failed(long now) {
    stride = Math.min(longestStride, stride * 2);
    completed = 0;
    place(Math.max(last, slotOf(now)) + stride);
  }

  /**
   * Returns the number of sampling intervals that passed without a sample. The value never
   * decreases.
   *
   * <p>A late sample can start after its interval was already counted as skipped. The count is then
   * one too high. To correct that, the next skipped interval is not counted.
   */
  synchronized long skipped(long now) {
    skipped = Math.max(skipped, last + 1 - made + Math.max(0, slotOf(now) - (last + 1)));
    return skipped;
  }

  /** Returns the current average time between two samples. */
  synchronized long intervalNanos() {
    return stride * intervalNanos;
  }

  /** Returns whether samples are less frequent than configured. */
  synchronized boolean backingOff() {
    return stride > 1;
  }
}
