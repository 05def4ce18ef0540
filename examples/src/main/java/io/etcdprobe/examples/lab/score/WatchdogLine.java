package io.etcdprobe.examples.lab.score;

/**
 * A parsed line of the watchdog's output.
 *
 * @param atNanos the time when the line was received, as a {@link System#nanoTime} value. The
 *     timestamp in the line itself is not used.
 */
public record WatchdogLine(long atNanos, WatchdogReport report) {}
