package io.etcdprobe.core.common.stall;

import io.etcdprobe.core.common.latency.Phase;
import java.time.Instant;

/**
 * A stall of the raft loop that is longer than a heartbeat interval.
 *
 * @param at when it began, UTC
 * @param nanos its length, nanoseconds: write, fdatasync and, if the batch ended a segment, the cut
 * @param phase the part that took the longest
 * @param origin its origin
 */
public record Stall(Instant at, long nanos, Phase phase, StallOrigin origin) {}
