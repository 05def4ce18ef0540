/**
 * Describes a cluster's problems with their member, cause, severity, start time and evidence.
 *
 * <p>A {@link io.etcdprobe.core.finding.Finding} is one detected problem. A {@link
 * io.etcdprobe.core.finding.WatchReport} is the complete state of the cluster at one moment.
 */
@NullMarked
package io.etcdprobe.core.finding;

import org.jspecify.annotations.NullMarked;
