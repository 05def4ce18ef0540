package io.etcdprobe.export.server;

import io.etcdprobe.core.watch.fleet.ClusterState;
import java.time.Duration;

/**
 * Evaluates the cluster that a scrape request names as its target, following the Prometheus
 * multi-target exporter pattern.
 */
@FunctionalInterface
public interface TargetJudge {

  /** Thrown when a target is not permitted. The message gives the reason. */
  class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    public RefusedException(String message) {
      super(message);
    }
  }

  /**
   * Thrown when a target cannot be monitored because too many other targets are already being
   * monitored.
   */
  final class FullException extends RefusedException {

    private static final long serialVersionUID = 1L;

    public FullException(String message) {
      super(message);
    }
  }

  /**
   * Returns the state of a target, waiting for its first evaluation if necessary.
   *
   * @param target the comma-separated client URLs or addresses of the cluster's members
   * @param module the name of a module in the configuration, or empty if none was given
   * @param timeout the maximum time to wait
   * @throws RefusedException if the module is not configured or does not permit the target
   * @throws FullException if too many other targets are being monitored
   */
  ClusterState judge(String target, String module, Duration timeout)
      throws RefusedException, InterruptedException;
}
