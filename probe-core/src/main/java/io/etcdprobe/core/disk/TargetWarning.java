package io.etcdprobe.core.disk;

/**
 * A property of a directory that makes it unsuitable for etcd, or that distorts a measurement.
 *
 * @param code a stable identifier, such as {@code tmpfs}, {@code overlay}, {@code
 *     network-file-system}, {@code nobarrier}, {@code not-durable}, {@code ftruncate-preallocation}
 *     or {@code loop}
 * @param text the problem in one sentence, optionally followed by advice in a second sentence
 * @param judged true if it raises the status to warning, false if it is only a note
 */
public record TargetWarning(String code, String text, boolean judged) {

  /** The warning code for a run that stopped because other processes filled the volume. */
  public static final String SPACE_TAKEN = "space-taken";

  /** The warning code for a run whose writes waited for a CPU. */
  public static final String CPU_CONTENTION = "cpu-contention";

  /** The warning code for a run that was throttled by the CPU limit of its own cgroup. */
  public static final String CPU_LIMIT = "cpu-limit";

  /** The warning code for a run whose own cgroup has an I/O limit. */
  public static final String IO_LIMIT = "io-limit";

  /** The warning code for a RAID array that is degraded, or that is being checked or rebuilt. */
  public static final String RAID = "raid";

  /** Returns the first sentence, without its period. */
  public String problem() {
    int end = text.indexOf(". ");
    return end < 0 ? text : text.substring(0, end);
  }

  /** Returns the second sentence, or an empty string if there is no advice. */
  public String advice() {
    int end = text.indexOf(". ");
    return end < 0 ? "" : text.substring(end + 2);
  }
}
