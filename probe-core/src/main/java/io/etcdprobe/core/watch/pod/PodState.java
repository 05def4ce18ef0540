package io.etcdprobe.core.watch.pod;

import io.etcdprobe.core.common.limit.Ranked;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A member's pod, as the API server describes it.
 *
 * @param name the pod's name
 * @param member the member's name in the pod's settings, or else the pod's name
 * @param endpoint the client URL at which the member is polled
 * @param peerUrl the peer URL in the pod's settings; empty if unknown
 * @param node the pod's node; empty if it has none
 * @param container the name of etcd's container
 * @param phase the state of that container
 * @param reason why it does not run, in Kubernetes' words; empty if that is not stated
 * @param restarts how often the container has restarted
 * @param started when its present process started; null if it has none
 * @param exit how its last process ended; null if none has
 * @param limits the container's limits
 * @param volume where the data directory is; null if unknown
 */
public record PodState(
    String name,
    String member,
    String endpoint,
    String peerUrl,
    String node,
    String container,
    Phase phase,
    String reason,
    int restarts,
    @Nullable Instant started,
    @Nullable Exit exit,
    Limits limits,
    @Nullable Volume volume) {

  /** The state of etcd's container, from the least available to the most. */
  public enum Phase implements Ranked<Phase> {
    /** The StatefulSet should have this pod, but it does not exist. */
    MISSING(0),
    /** The container has never started. */
    PENDING(1),
    /** The container has exited, and waits for its restart. */
    EXITED(2),
    /** The container runs, but fails its readiness probe, or its node is not ready. */
    NOT_READY(3),
    /** The container runs and is ready. */
    READY(4);

    private final int rank;

    Phase(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }

    /** Returns whether there is a process to connect to. */
    public boolean runs() {
      return this == NOT_READY || this == READY;
    }
  }

  /**
   * The end of a container's process.
   *
   * @param outOfMemory whether the kernel killed it for lack of memory
   * @param status its exit status
   */
  public record Exit(boolean outOfMemory, int status, Instant time) {}

  /**
   * A container's limits, which are 0 if there is none.
   *
   * @param guaranteed whether the pod's requests equal its limits, which a resize must preserve
   */
  public record Limits(double cpus, long memoryBytes, boolean guaranteed) {}

  /**
   * The volume of a data directory.
   *
   * @param ephemeral whether it is deleted with the pod
   * @param claim the name of its PersistentVolumeClaim; empty if it has none
   * @param storageClass that claim's class; empty if unknown
   * @param bytes that claim's size; 0 if unknown
   */
  public record Volume(boolean ephemeral, String claim, String storageClass, long bytes) {}
}
