/**
 * The rules, one in each class. A rule reads a {@link io.etcdprobe.core.watch.window.ClusterWindow}
 * and returns its suspicions. It is a pure function: it reads no clock and keeps no state.
 *
 * <p>Thresholds are in the cluster's own units: H, the heartbeat interval, and E, the election
 * timeout in heartbeats. A failed request of the probe alone is never evidence against a member.
 */
@NullMarked
package io.etcdprobe.core.watch.rule;

import org.jspecify.annotations.NullMarked;
