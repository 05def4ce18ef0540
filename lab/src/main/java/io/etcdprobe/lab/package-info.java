/**
 * Contains the lab, which injects faults into real clusters and compares what etcd-probe reports
 * with what really happened. {@link io.etcdprobe.lab.Lab} lists the commands. They get a cluster
 * from {@link io.etcdprobe.lab.Testbed}, and faults from {@link io.etcdprobe.lab.fault.Injector}.
 *
 * <p>A scenario run starts by reading a {@link io.etcdprobe.lab.scenario.Scenario} from a file. A
 * {@link io.etcdprobe.lab.ScenarioRun} starts a cluster, a client load, a recorder of leader
 * changes, and the monitoring tool (the watchdog). It then injects the scenario's faults at the
 * planned times. {@link io.etcdprobe.lab.score.Scoring} compares the watchdog's reports with the
 * expected findings, and {@link io.etcdprobe.lab.score.Scoreboard} adds up the results. Scoring has
 * no side effects and reads no clock.
 */
@NullMarked
package io.etcdprobe.lab;

import org.jspecify.annotations.NullMarked;
