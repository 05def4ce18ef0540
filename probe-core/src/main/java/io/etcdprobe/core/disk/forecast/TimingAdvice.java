package io.etcdprobe.core.disk.forecast;

import io.etcdprobe.core.common.timing.ElectionTiming;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat interval and election timeout that a disk needs.
 *
 * @param timing the recommended timing; null if no timing that etcd accepts is sufficient
 * @param changes whether the recommendation differs from the current timing
 * @param reason the explanation, as one sentence without a final period
 */
public record TimingAdvice(@Nullable ElectionTiming timing, boolean changes, String reason) {}
