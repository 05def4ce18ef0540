package io.etcdprobe.core.watch.pod;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A node, as the API server describes it.
 *
 * @param readiness its Ready condition
 * @param since when that condition last changed; null if unknown
 * @param created when the node joined the cluster; null if unknown
 * @param cordoned whether it is marked as unschedulable, as during a drain
 * @param rebooted when its kubelet last reported a new boot ID; null if unknown. Kubernetes keeps
 *     that event for an hour by default
 */
public record NodeState(
    Readiness readiness,
    @Nullable Instant since,
    @Nullable Instant created,
    boolean cordoned,
    @Nullable Instant rebooted) {

  /** Returns whether the node is ready. */
  public boolean ready() {
    return readiness == Readiness.READY;
  }

  /** The status of a node's Ready condition. */
  public enum Readiness {
    /** The kubelet reports that the node is ready. */
    READY,
    /** The kubelet reports a problem, or that the node is shutting down. */
    NOT_READY,
    /** The kubelet has stopped reporting. Kubernetes notices that after about 50s. */
    SILENT
  }
}
