/**
 * Monitors many clusters from one process. A {@link io.etcdprobe.watch.live.fleet.ClusterPlan}
 * configures one cluster, and {@link io.etcdprobe.watch.live.fleet.Fleet} monitors a list of plans:
 *
 * <pre>{@code
 * try (Fleet fleet = Fleet.start(Duration.ofSeconds(15), state -> {})) {
 *   fleet.follow(plans);
 *   FleetReport report = fleet.report();
 * }
 * }</pre>
 */
@NullMarked
package io.etcdprobe.watch.live.fleet;

import org.jspecify.annotations.NullMarked;
