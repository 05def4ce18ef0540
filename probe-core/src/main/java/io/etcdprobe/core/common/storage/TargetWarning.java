package io.etcdprobe.core.common.storage;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.Set;

/**
 * A property of a directory that makes it unsuitable for etcd, or that distorts a measurement.
 *
 * @param code a stable identifier, such as {@code tmpfs}, {@code overlay}, {@code
 *     network-file-system}, {@code nobarrier}, {@code not-durable}, {@code ftruncate-preallocation}
 *     or {@code loop}
 * @param text the problem in one sentence, without a final period
 * @param judged true if it raises the status to warning, false if it is only a note
 * @param advice the steps that fix the problem, if there are any
 */
public record TargetWarning(
    String code,
    String text,
    boolean judged,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Step> advice) {

  /** The warning code for a run that stopped because other processes filled the volume. */
  public static final String SPACE_TAKEN = "space-taken";

  /** The warning code for a run whose writes waited for a CPU. */
  public static final String CPU_CONTENTION = "cpu-contention";

  /** The warning code for a run that was throttled by the CPU limit of its own cgroup. */
  public static final String CPU_LIMIT = "cpu-limit";

  /** The warning code for a run whose own cgroup has an I/O limit. */
  public static final String IO_LIMIT = "io-limit";

  /** The warning code for a network file system. */
  public static final String NETWORK = "network-file-system";

  /** The warning code for a RAID array that is being checked or rebuilt. */
  public static final String RAID = "raid";

  /** The warning code for a layer that blocks writes, is nearly full, or has lost redundancy. */
  public static final String LAYER = "layer";

  /** The warning code for a volume with a classic LVM snapshot. */
  public static final String SNAPSHOT = "classic-snapshot";

  /** The warning code for a thin pool whose usage is not visible. */
  public static final String HIDDEN_POOL = "hidden-pool";

  /** The warning code for a volume that may have burst credits. */
  public static final String CREDITS = "burst-credits";

  /** The warning code for a device that the kernel sends no flushes. */
  public static final String NO_FLUSHES = "no-flushes";

  /**
   * The codes of what can slow the writes down although the device is fast, and looks like a cap.
   */
  public static final Set<String> OUTSIDE_DEVICE =
      Set.of(CPU_LIMIT, IO_LIMIT, RAID, "unseen-writers");

  public TargetWarning {
    advice = List.copyOf(advice);
  }

  public TargetWarning(String code, String text, boolean judged, Step... advice) {
    this(code, text, judged, List.of(advice));
  }
}
