/**
 * Contains the lab, which scores {@code etcd-probe watch}. The lab injects faults into real
 * three-member clusters, in which each member has its own disk. It then compares what the
 * monitoring tool reports with what really happened. The code calls the monitoring tool the
 * watchdog.
 *
 * <p>A run starts by reading a {@link io.etcdprobe.lab.scenario.Scenario} from a file. A {@link
 * io.etcdprobe.lab.ScenarioRun} starts a cluster, a client load, a recorder of leader changes, and
 * the watchdog. It then injects the scenario's faults at the planned times. {@link
 * io.etcdprobe.lab.score.Scoring} compares the watchdog's reports with the expected findings, and
 * {@link io.etcdprobe.lab.score.Scoreboard} adds up the results. Scoring has no side effects and
 * reads no clock.
 */
@NullMarked
package io.etcdprobe.lab;

import org.jspecify.annotations.NullMarked;
