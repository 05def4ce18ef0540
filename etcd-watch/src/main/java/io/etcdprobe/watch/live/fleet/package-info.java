/**
 * Many clusters watched by one process. A {@link io.etcdprobe.watch.live.fleet.ClusterPlan} is the
 * configuration of one of them, and {@link io.etcdprobe.watch.live.fleet.Fleet} follows a list of
 * plans:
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
