/**
 * The state of many clusters, the most urgent first. {@link
 * io.etcdprobe.core.watch.fleet.FleetReport} combines the clusters' own reports.
 */
@NullMarked
package io.etcdprobe.core.watch.fleet;

import org.jspecify.annotations.NullMarked;
