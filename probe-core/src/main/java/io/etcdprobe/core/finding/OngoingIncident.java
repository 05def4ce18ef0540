package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.limit.Status;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a report says about an incident that has not ended.
 *
 * @param status warning or critical
 * @param member the member's name, or {@code cluster}
 * @param cause the best-supported cause; null if it is unknown
 * @param since when it began, in UTC
 */
public record OngoingIncident(Status status, String member, @Nullable Cause cause, Instant since) {}
