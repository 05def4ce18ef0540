package io.etcdprobe.core.common.stall;

import org.jspecify.annotations.Nullable;

/**
 * A period in which the threads of a process were sampled, and all samples showed the same.
 *
 * @param fromNanos the start, on the monotonic clock
 * @param toNanos the end, on the monotonic clock
 * @param reason what the process waited for; null if it ran, was idle, or could not be read
 * @param detail where that reason is; null if unknown
 */
public record Wait(
    long fromNanos, long toNanos, @Nullable WaitReason reason, @Nullable WaitDetail detail) {}
