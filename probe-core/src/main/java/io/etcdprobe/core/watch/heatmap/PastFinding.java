package io.etcdprobe.core.watch.heatmap;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import java.time.Instant;

/**
 * A finding that started in the last 24 hours. It may have ended since then.
 *
 * @param since when the finding started, in UTC
 * @param member the member's etcd name, or {@code cluster}
 * @param cause the cause of the problem
 * @param severity the highest severity that the finding reached
 */
public record PastFinding(Instant since, String member, Cause cause, Severity severity) {}
