package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.OneLine;
import java.time.Instant;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A process, cgroup or container runtime action that put load on a member's node during a stall. It
 * did not cause this load while the member was healthy. The timing matches, but that does not prove
 * that the load caused the stall.
 *
 * @param use the type of load
 * @param process the process name; null if only the cgroup is known
 * @param pid the process ID on the host, 1 or more; null if unknown
 * @param unit the systemd unit; null if there is none
 * @param container the container name or ID; null if there is none
 * @param pod the pod as namespace/name, or the pod's UID; null if there is none
 * @param perSecond the amount of load, in bytes per second or as a number of CPUs
 * @param share this load as a fraction of all load of the same type on the device or the node, 0 to
 *     1; null if unknown
 * @param since when the load started, in UTC; null if it started before the first measurement
 * @param until when the load was last seen during a stall, in UTC; null if unknown
 */
public record Contributor(
    Use use,
    @Nullable String process,
    @Nullable Integer pid,
    @Nullable String unit,
    @Nullable String container,
    @Nullable String pod,
    double perSecond,
    @Nullable Double share,
    @Nullable Instant since,
    @Nullable Instant until) {

  /** The type of load that a process, cgroup or container runtime action caused. */
  public enum Use implements Keyed {
    /** The process or cgroup wrote to etcd's device. */
    DISK_WRITES,
    /** The process or cgroup read from etcd's device. */
    DISK_READS,
    /** The process or cgroup used CPU time. */
    CPU,
    /** The memory usage of the process or cgroup grew. */
    MEMORY,
    /** The container runtime pulled or imported an image onto etcd's device. */
    IMAGE_PULL,
    /**
     * The container runtime unmounted a container's root file system, which syncs the whole
     * underlying file system. The reported pod is the pod of the removed container. The reported
     * rate shows how fast pages were flushed.
     */
    CONTAINER_REMOVAL
  }

  /**
   * Returns whether this and {@code other} describe the same process or action, ignoring their
   * measured values.
   */
  public boolean isSameAs(Contributor other) {
    return use == other.use
        && Objects.equals(process, other.process)
        && Objects.equals(unit, other.unit)
        && Objects.equals(container, other.container)
        && Objects.equals(pod, other.pod);
  }

  /**
   * Returns the process name and its location, such as {@code tar (container backup of pod
   * jobs/nightly-1)}.
   */
  public String name() {
    return name(OneLine::brief);
  }

  /** Returns the same, with a function that makes each part safe, such as {@code Step::name}. */
  public String name(UnaryOperator<String> safe) {
    String place =
        pod != null
            ? (container == null ? "" : "container " + safe.apply(container) + " of ")
                + "pod "
                + safe.apply(pod)
            : container != null
                ? "container " + safe.apply(container)
                : unit == null ? "" : safe.apply(unit);
    if (process == null) {
      return place.isEmpty() ? "an unknown process" : OneLine.brief(place);
    }
    return safe.apply(process) + (place.isEmpty() ? "" : " (" + OneLine.brief(place) + ")");
  }

  /** Returns whether anything is known by which a user could find the load. */
  public boolean identified() {
    return process != null || pod != null || container != null || unit != null;
  }

  /** Returns the amount of load with its unit, such as {@code 31 MB/s} or {@code 1.9 CPUs}. */
  public String amount() {
    if (use != Use.CPU) {
      return ValueText.bytes(perSecond) + "/s";
    }
    double cpus = Math.round(perSecond * 100) / 100.0;
    return LatencyText.significant(cpus) + (cpus == 1 ? " CPU" : " CPUs");
  }
}
