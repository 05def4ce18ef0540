package io.etcdprobe.core.watch.heatmap;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import java.time.Instant;

/**
 * A finding that began in the last day. It may have ended.
 *
 * @param since when it began, UTC
 * @param member the member's etcd name, or {@code cluster}
 * @param cause why
 * @param severity how bad it was at its worst
 */
public record PastFinding(Instant since, String member, Cause cause, Severity severity) {}
