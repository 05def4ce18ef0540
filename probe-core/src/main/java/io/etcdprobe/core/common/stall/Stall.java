package io.etcdprobe.core.common.stall;

import io.etcdprobe.core.common.latency.Phase;
import java.time.Instant;

/**
 * A stall of the Raft loop that is longer than a heartbeat interval.
 *
 * @param at when the stall started, in UTC
 * @param nanos the duration in nanoseconds, including the write, the fdatasync and the segment cut
 *     if the batch filled a WAL segment
 * @param phase the phase that took the longest
 * @param origin the source of the stall
 */
public record Stall(Instant at, long nanos, Phase phase, StallOrigin origin) {}
