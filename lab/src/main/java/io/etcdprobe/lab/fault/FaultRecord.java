package io.etcdprobe.lab.fault;

import java.time.Instant;

/**
 * Records an injected fault with its actual start and end times.
 *
 * @param step the planned fault from the scenario's timeline
 * @param member the name of the affected member, or several names separated by commas
 * @param fromNanos the start time, as a {@link System#nanoTime} value
 * @param toNanos the end time, as a {@link System#nanoTime} value
 * @param began the wall-clock start time
 * @param ended the wall-clock end time
 * @param note a description of any problems with the injection, or empty if there were none
 */
public record FaultRecord(
    Step step,
    String member,
    long fromNanos,
    long toNanos,
    Instant began,
    Instant ended,
    String note) {}
