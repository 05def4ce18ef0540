/**
 * Finds a cluster's problems: pure functions from windows of samples to findings.
 *
 * <p>{@link io.etcdprobe.core.watch.judge.ClusterJudge} applies every {@link
 * io.etcdprobe.core.watch.rule.Rule} and drops suspicions that another one explains: a paused
 * process makes its disk look slow, and a member that is cut off lags. {@link
 * io.etcdprobe.core.watch.judge.FindingTracker} turns a suspicion into a finding when it lasts, and
 * ends the finding when there is no more evidence. Thresholds are in the cluster's own units: H,
 * the heartbeat interval, and E, the election timeout in heartbeats.
 */
@NullMarked
package io.etcdprobe.core.watch.judge;

import org.jspecify.annotations.NullMarked;
