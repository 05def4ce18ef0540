package io.etcdprobe.export.server;

import io.etcdprobe.core.watch.fleet.ClusterState;
import java.time.Duration;

/** Evaluates the clusters of a scraper's requests, like Prometheus's multi-target exporters. */
@FunctionalInterface
public interface TargetJudge {

  /** The target is not permitted; the message has the reason. */
  class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    public RefusedException(String message) {
      super(message);
    }
  }

  /** The target cannot be watched now, because too many others are. */
  final class FullException extends RefusedException {

    private static final long serialVersionUID = 1L;

    public FullException(String message) {
      super(message);
    }
  }

  /**
   * Returns the state of a target, and waits for its first evaluation if necessary.
   *
   * @param target client URLs or addresses of its members, with commas
   * @param module the name of a module in the configuration; empty if none was given
   * @param timeout how long to wait
   * @throws RefusedException if the module is not configured or does not permit the target
   * @throws FullException if too many others are watched
   */
  ClusterState judge(String target, String module, Duration timeout)
      throws RefusedException, InterruptedException;
}
