package io.etcdprobe.export.text.disk;

import io.etcdprobe.core.disk.WritePattern;

/**
 * The plan of a disk measurement.
 *
 * @param pattern the write pattern
 * @param ratePerSecond writes per second, or 0 to write as fast as possible
 * @param sizeBytes the payload size of one write
 * @param plannedNanos the planned duration of the run, or 0 for no limit
 * @param count the number of writes, or 0 for no limit
 * @param warmupNanos the duration of the warm-up before the run
 * @param full whether the run continues to the end even if the verdict is certain earlier
 * @param burstNanos the time limit for the test after the run, which writes as fast as possible. 0
 *     skips that test
 */
public record DiskPlan(
    WritePattern pattern,
    double ratePerSecond,
    int sizeBytes,
    long plannedNanos,
    long count,
    long warmupNanos,
    boolean full,
    long burstNanos) {}
