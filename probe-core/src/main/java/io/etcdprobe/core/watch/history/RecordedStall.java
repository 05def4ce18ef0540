package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.finding.Finding;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A time in which a member did not run or waited for its disk.
 *
 * @param member the member's name
 * @param at when the stall began, in UTC. Without a finding, it may be up to five minutes early
 * @param nanos the duration in nanoseconds
 * @param finding the finding with the reason and the culprit; null if only etcd's histogram showed
 *     the stall
 */
public record RecordedStall(String member, Instant at, long nanos, @Nullable Finding finding) {}
