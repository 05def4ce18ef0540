package io.etcdprobe.watch.kubernetes;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.discovery.LogSource;
import java.net.URI;
import java.util.List;

/**
 * A cluster as the kubectl plugin reaches it, which is through the API server or else only through
 * the sidecars on its nodes. Methods throw {@link KubernetesException} if kubectl fails.
 */
public sealed interface Workload extends AutoCloseable permits PodCluster, NodeSidecars {

  /**
   * Looks up the credentials. Call this once, before anything that needs them.
   *
   * @param given the user's own credentials, which have precedence over the pods' Secrets
   */
  void connect(Access given) throws InterruptedException;

  /** Returns the members' client URLs. */
  List<URI> endpoints();

  /** Returns what is known now, without waiting. */
  PodReadings readings();

  /** Asks the sidecars again, so that {@link #readings} has their latest reports. */
  void askSidecars() throws InterruptedException;

  /** Returns the logs that can be read, with those of the members' previous processes. */
  List<LogSource> logs();

  /** Returns the history of each sidecar that responds. */
  List<History> histories() throws InterruptedException;

  /**
   * Returns the installation that steps are fitted to.
   *
   * @param shell the plugin's shell, with the user's own credentials as its options
   */
  Installation installation(Shell shell);

  @Override
  void close();
}
