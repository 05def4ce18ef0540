package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.finding.Finding;

/**
 * A finding in a sidecar's latest report, which can be newer than its history.
 *
 * @param observer the name of the sidecar's member; empty if it is unknown
 * @param finding the finding as it is now
 */
public record ReportedFinding(String observer, Finding finding) {}
