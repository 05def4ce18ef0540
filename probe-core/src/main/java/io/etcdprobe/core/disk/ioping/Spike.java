package io.etcdprobe.core.disk.ioping;

import io.etcdprobe.core.common.stall.StallOrigin;
import java.time.Instant;

/**
 * A request that took longer than the threshold.
 *
 * @param index the position of the request in the run, from 1
 * @param operation the type of the request
 * @param at the wall-clock start time
 * @param nanos the latency, in nanoseconds
 * @param warmup whether it is one of the first requests, which are often slow for unrelated reasons
 * @param origin whether the disk, the host or etcd-probe caused the delay
 */
public record Spike(
    long index, Operation operation, Instant at, long nanos, boolean warmup, StallOrigin origin) {}
