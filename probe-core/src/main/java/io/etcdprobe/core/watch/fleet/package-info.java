/**
 * The state of many clusters, most urgent first. {@link io.etcdprobe.core.watch.fleet.FleetReport}
 * combines the reports of the individual clusters.
 */
@NullMarked
package io.etcdprobe.core.watch.fleet;

import org.jspecify.annotations.NullMarked;
