package io.etcdprobe.core.disk.ioping;

import io.etcdprobe.core.common.latency.LatencyProfile;
import org.jspecify.annotations.Nullable;

/**
 * The result of an ioping run.
 *
 * @param target the target of the requests
 * @param statistics the statistics of all requests
 * @param latencies the latencies of the valid requests; null if quantiles were not requested
 * @param verdict the verdict on slow requests; null if it was not requested
 */
public record RequestReport(
    RequestTarget target,
    RequestStatistics statistics,
    @Nullable LatencyProfile latencies,
    @Nullable SpikeVerdict verdict) {}
