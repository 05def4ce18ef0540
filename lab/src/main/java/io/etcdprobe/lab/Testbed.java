package io.etcdprobe.lab;

import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.Scratch;
import io.etcdprobe.lab.kubernetes.ControlPlane;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Provides the cluster for each scenario run. A cluster with a Kubernetes control plane is slow to
 * start, so it is reused while consecutive scenarios need the same setup. Every other run gets a
 * new cluster.
 */
final class Testbed implements AutoCloseable {

  /**
   * A running cluster.
   *
   * @param controlPlane the Kubernetes control plane, or null if the scenario has none
   */
  record Running(Scratch scratch, Cluster cluster, @Nullable ControlPlane controlPlane) {

    /** Returns the log files of the members and of Kubernetes. */
    List<Path> logs() {
      List<Path> logs = new ArrayList<>(cluster.members().stream().map(Member::log).toList());
      if (controlPlane != null) {
        logs.addAll(controlPlane.logs());
      }
      return logs;
    }
  }

  private final Path disks;
  private final Path etcd;
  private @Nullable Cleanup cleanup;
  private @Nullable Running running;
  private Cluster.@Nullable Plan reusableFor;

  /**
   * Creates a testbed without starting a cluster.
   *
   * @param disks the directory for the disks' backing files and for logs
   * @param etcd the etcd executable
   */
  Testbed(Path disks, Path etcd) {
    this.disks = disks;
    this.etcd = etcd;
  }

  /** Returns a healthy cluster for a scenario. In Kubernetes scenarios, m2 is the leader. */
  Running prepare(Scenario scenario) throws IOException, InterruptedException {
    Running ready = running;
    if (ready == null || !scenario.plan().equals(reusableFor)) {
      ready = start(scenario.plan());
    }
    if (ready.controlPlane() != null) {
      ready.cluster().clearAlarms();
      ready.cluster().moveLeader(ready.cluster().member("m2"));
      ready.controlPlane().awaitHealthy();
      for (Path log : ready.logs()) {
        Files.writeString(log, "");
      }
    }
    reusableFor = ready.controlPlane() == null || scenario.restores() ? null : scenario.plan();
    return ready;
  }

  /** Replaces the cluster with a new one. */
  Running start(Cluster.Plan plan) throws IOException, InterruptedException {
    close();
    Cleanup owner = new Cleanup("lab");
    cleanup = owner;
    Scratch scratch = owner.own(new Scratch(disks));
    Cluster cluster = new Cluster(owner, scratch, etcd, plan);
    cluster.start();
    running =
        new Running(
            scratch,
            cluster,
            plan.layout().kubernetes()
                ? new ControlPlane(owner, scratch, cluster, plan.layout())
                : null);
    return running;
  }

  /** Removes the cluster, so that the next run gets a new one. */
  @Override
  public void close() {
    running = null;
    if (cleanup != null) {
      cleanup.close();
    }
  }
}
