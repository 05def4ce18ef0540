package io.etcdprobe.lab.score;

/**
 * A parsed line of output from the watchdog, which is the monitoring command under test.
 *
 * @param atNanos the time when the line was received, as a {@link System#nanoTime} value. The
 *     timestamp in the line itself is not used.
 */
public record WatchdogLine(long atNanos, WatchdogReport report) {}
