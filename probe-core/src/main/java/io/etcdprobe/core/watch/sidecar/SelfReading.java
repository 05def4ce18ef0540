package io.etcdprobe.core.watch.sidecar;

import org.jspecify.annotations.Nullable;

/**
 * The resource usage and delays of the etcd-probe process. The counters are cumulative.
 *
 * @param cpuNanos the CPU time used, in nanoseconds
 * @param residentBytes the resident memory in bytes, including mapped files
 * @param anonymousBytes the resident memory that is not backed by a file, in bytes
 * @param threads the number of threads
 * @param openDescriptors the number of open file descriptors
 * @param gcCount the number of garbage collections
 * @param gcNanos the time spent in garbage collections, in nanoseconds
 * @param longestDelayNanos the longest wake-up delay of a sleeping thread in the last 15s, in
 *     nanoseconds. It shows a pause of this process or its machine
 * @param droppedEvents the number of events that could not be written
 * @param historyProblem why the history cannot be saved; null if it can, or is off
 * @param afterCrash whether the previous sidecar crashed or was killed. It is false without a
 *     history
 * @param startSeconds when the process started, in seconds since the epoch; null if unknown
 */
public record SelfReading(
    long cpuNanos,
    long residentBytes,
    long anonymousBytes,
    int threads,
    int openDescriptors,
    long gcCount,
    long gcNanos,
    long longestDelayNanos,
    long droppedEvents,
    @Nullable String historyProblem,
    boolean afterCrash,
    @Nullable Double startSeconds) {}
