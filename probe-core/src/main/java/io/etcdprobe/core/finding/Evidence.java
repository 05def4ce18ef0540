package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Entry;
import io.etcdprobe.core.common.json.MaybeUnknown;

/**
 * A figure that supports a finding.
 *
 * @param key its name in JSON, in snake case with its unit: {@code slowest_fsync_seconds}
 * @param value the figure, may be negative; null if it is not finite
 * @param source a metric's name, an endpoint, a call
 */
public record Evidence(String key, @MaybeUnknown double value, String source) implements Entry {}
