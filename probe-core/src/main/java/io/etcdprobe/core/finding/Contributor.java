package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A process or group that used the disk, the processors or the memory of a member's machine more
 * than before while a finding about them lasted.
 *
 * @param use what it did
 * @param process name of the process; null if only its control group is known
 * @param pid process identifier on the host, 1 or more; null if unknown
 * @param unit systemd unit; null if it runs in none
 * @param container name of its container, or its identifier; null if it runs in none
 * @param pod its pod, as namespace/name, or the pod's UID; null if it runs in none
 * @param perSecond bytes a second; of processor time the number of processors, 0.5 is half of one
 * @param share part of all such use on the device or the machine, 0 to 1; null if unknown
 * @param since when it began, UTC; null if it did so before the records begin
 * @param confidence how well the data support it as the cause; null if it was not recorded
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
    @Nullable Confidence confidence) {

  /** How well the data support a cause. Even the best is a coincidence in time, not a proof. */
  public enum Confidence implements Keyed {
    /** Its disk is inferred from amounts and times, or less than 5 s before are known. */
    LOW,
    /** It used more than before, but a condition of {@link #HIGH} is not met. */
    MEDIUM,
    /**
     * It has half or more of the total's increase, and did not use half as much in the time before,
     * of which a minute or more is known.
     */
    HIGH
  }

  /** What a process can take from etcd. */
  public enum Use implements Keyed {
    /** Bytes written to the device of etcd's data. */
    DISK_WRITES,
    /** Bytes read from it. */
    DISK_READS,
    /** Time on the machine's processors. */
    PROCESSOR,
    /** Growth of memory. */
    MEMORY
  }
}
